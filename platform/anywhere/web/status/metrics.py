"""GET /metrics: everything in Prometheus' text format, for the whole portal whichever web process answers.

Counters and histograms come from Valkey (anywhere.lib.counters); gauges are read from the database.
"""

from __future__ import annotations

import logging
import platform
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from typing import Any

import redis
from django.db.models import Count
from django.utils import timezone
from prometheus_client import CollectorRegistry, generate_latest
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, HistogramMetricFamily, Metric
from prometheus_client.registry import Collector

from anywhere import __version__
from anywhere.alerts.models import Alert, AlertState, Notice, NoticeState, Severity
from anywhere.alerts.portal import PROCESSES
from anywhere.lib import counters
from anywhere.lib.counters import INFINITY, SUM, Counter, Histogram, Key
from anywhere.operations import backlog, ended, process_heartbeats
from anywhere.operations.queue import queue
from anywhere.web import request_counts
from anywhere.web.status import watched
from anywhere.web.status.database import database

logger = logging.getLogger(__name__)
COUNTERS = (request_counts.REQUESTS, ended.ENDED)
HISTOGRAMS = (request_counts.DURATION, ended.DURATION)
KINDS = ("web", "events", "gate", *PROCESSES)


def exposition() -> bytes:
    """Return all metrics as text."""
    registry = CollectorRegistry()
    registry.register(_Portal())
    return generate_latest(registry)


class _Portal(Collector):
    """Collects the metrics of the portal."""

    def describe(self) -> Iterable[Metric]:
        """Return no descriptions: the metrics are only known when they are collected."""
        return []

    def collect(self) -> Iterator[Metric]:
        """Return the metrics."""
        now = timezone.now()
        yield _gauge("anywhere_build_info", "The version of the portal.", {(__version__, platform.python_version()): 1},
                     ("version", "python"))  # fmt: skip
        yield from _counted()
        yield from _operations(now)
        yield _periodic(now)
        yield from _processes()
        yield from _clusters(now)
        yield from _database()
        yield from _alerts()


def _counted() -> Iterator[Metric]:
    try:
        totals = counters.totals()
    except redis.RedisError as error:
        logger.warning("metrics.no_counters", extra={"error": type(error).__name__})
        totals = None
    yield _gauge("anywhere_broker_up", "Whether Valkey answers; counters are left out while it does not.",
                 {(): int(totals is not None)})  # fmt: skip
    if totals is None:
        return
    for counter in COUNTERS:
        yield _counter(counter, totals)
    for histogram in HISTOGRAMS:
        yield _histogram(histogram, totals)


def _counter(counter: Counter, totals: dict[Key, float]) -> Metric:
    family = CounterMetricFamily(counter.name, counter.help, labels=counter.labels)
    for (name, _, *labels), value in sorted(totals.items()):
        if name == counter.name and len(labels) == len(counter.labels):
            family.add_metric(labels, value)
    return family


def _histogram(histogram: Histogram, totals: dict[Key, float]) -> Metric:
    family = HistogramMetricFamily(histogram.name, histogram.help, labels=histogram.labels)
    found = [key for key in totals if key[0] == histogram.name and len(key) == len(histogram.labels) + 2]
    for labels in sorted({key[2:] for key in found}):
        buckets, count = [], 0.0
        for bound in (*map(str, histogram.bounds), INFINITY):
            count += totals.get((histogram.name, bound, *labels), 0)
            buckets.append((bound, count))
        family.add_metric(labels, buckets, totals.get((histogram.name, SUM, *labels), 0))
    return family


def _operations(now: datetime) -> Iterator[Metric]:
    found = queue(now)
    values = {(kind, "waiting"): number for kind, number in found.waiting.items()}
    values |= {(kind, "running"): number for kind, number in found.running.items()}
    yield _gauge("anywhere_operations", "Operations that wait or run now.", values, ("kind", "state"))
    age = (now - found.oldest_since).total_seconds() if found.oldest_since else 0
    yield _gauge("anywhere_operations_oldest_waiting_seconds",
                 "Wait time of the oldest operation that only needs a worker.",
                 {(): max(age, 0)})  # fmt: skip


def _periodic(now: datetime) -> Metric:
    age = max((now - (backlog.state().oldest_since or now)).total_seconds(), 0)
    return _gauge("anywhere_periodic_oldest_waiting_seconds", "Wait time of the oldest due periodic task.", {(): age})


def _processes() -> Iterator[Metric]:
    alive = [one for one in process_heartbeats.processes() if one.is_alive]
    numbers = {(kind,): sum(one.kind == kind for one in alive) for kind in KINDS}
    yield _gauge("anywhere_processes", "Processes seen within the last minute.", numbers, ("kind",))
    yield _gauge("anywhere_event_streams", "Event streams that are open.", {(): sum(one.streams for one in alive)})


def _clusters(now: datetime) -> Iterator[Metric]:
    found = watched.clusters(now)
    states = {True: "connected", False: "unreachable", None: "unknown"}
    numbers = {(name,): sum(one.reachable is state for one in found) for state, name in states.items()}
    yield _gauge("anywhere_clusters", "Clusters of all organizations.", numbers, ("state",))
    lag = max((one.lag for one in found if one.lag is not None), default=0)
    yield _gauge("anywhere_watch_lag_seconds", "Time since the watcher checked the least recently checked cluster.",
                 {(): lag})  # fmt: skip


def _database() -> Iterator[Metric]:
    found = database()
    yield _gauge("anywhere_database_size_bytes", "Size of the database.", {(): found.size})
    yield _gauge("anywhere_database_connections", "Connections to the database.", {(): found.connections})
    yield _gauge("anywhere_database_max_connections", "Maximum connections that the database server accepts.",
                 {(): found.max_connections})  # fmt: skip


def _alerts() -> Iterator[Metric]:
    rows = Alert.objects.filter(state=AlertState.OPEN).order_by("severity").values_list("severity")
    numbers = {(severity,): 0 for severity in Severity.values} | {(s,): n for s, n in rows.annotate(n=Count("pk"))}
    yield _gauge("anywhere_alerts", "Open alerts.", numbers, ("severity",))
    waiting = Notice.objects.filter(state=NoticeState.WAITING).count()
    yield _gauge("anywhere_notices_waiting", "Notifications that are not delivered yet.", {(): waiting})


def _gauge(name: str, help: str, values: Mapping[Any, float], labels: tuple[str, ...] = ()) -> Metric:
    family = GaugeMetricFamily(name, help, labels=labels)
    for names, value in values.items():
        family.add_metric(names, value)
    return family
