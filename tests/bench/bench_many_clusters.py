"""A whole portal at 100 simulated clusters and at ANYWHERE_BENCH_CLUSTERS (default 1 000)."""

from __future__ import annotations

import math
import os
import resource
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import TYPE_CHECKING

import django
import psutil
from django.db.models import Q
from django.utils import timezone

from anywhere.launcher.inside import environment_of
from anywhere.launcher.options import read_options
from anywhere.launcher.paths import ROOT, Home
from tests.bench.bench_watcher import practice_server
from tests.bench.memory import peak_mib, resident_mib
from tests.bench.result import Result, percentile
from tests.support.portal import Portal, running_portal
from tests.support.waiting import wait_for

if TYPE_CHECKING:
    from tests.bench.fleet import Fleet

FEW, MANY = 100, int(os.environ.get("ANYWHERE_BENCH_CLUSTERS", "1000"))
PER_WATCHER = 170  # clusters, as the page on sizing advises
REST_SECONDS = 60  # at 100 clusters: the period of most periodic work
LONG_REST_SECONDS = 300  # also that of inventories, and about that in which watches are renewed
CRASHES = 20
PATIENCE = 900
WATCHER = r"-m services\.watcher"


def measure() -> Iterator[Result]:
    """Yield the figures."""
    _, limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (limit, limit))  # for the practice server
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="anywhere-bench-")))
        server = stack.enter_context(practice_server(folder))
        os.nice(10)  # real API servers do not wait for the portal's processors
        portal = stack.enter_context(running_portal(is_first_start=True))
        _use_database_of(portal)
        from tests.bench.fleet import Fleet

        fleet, watchers = Fleet(server, folder), set(portal.find(WATCHER))
        added = _add_watcher(stack, watchers)
        yield from _growth(portal, fleet, watchers, lambda: added.update(_add_watcher(stack, watchers)))
        yield _crashes(portal, fleet)
        yield from _takeover(fleet, added)
        yield from _outage(fleet)
        yield _figure("peak memory of a watcher", max(map(peak_mib, filter(psutil.pid_exists, watchers))), "MB")


def _use_database_of(portal: Portal) -> None:
    for name in ("DATABASE_URL", "REDIS_URL", "ANYWHERE_SECRET_KEY", "ANYWHERE_FIELD_KEYS"):
        del os.environ[name]
    os.environ.update(ANYWHERE_HOME=str(portal.home), ANYWHERE_PORT=str(portal.port), ANYWHERE_LOG_LEVEL="WARNING")
    os.environ.update(environment_of(read_options(), Home(portal.home)))
    django.setup()


def _add_watcher(stack: ExitStack, watchers: set[int]) -> dict[str, subprocess.Popen[bytes]]:
    """Start a watcher, and return it by the name of its lease."""
    from services.core.models import WatcherLease

    wait_for(WatcherLease.objects.exists, "the portal's watcher runs")
    new = WatcherLease.objects.exclude(pk__in=list(WatcherLease.objects.values_list("pk", flat=True)))
    process = stack.enter_context(subprocess.Popen([sys.executable, "-m", "services.watcher"], cwd=ROOT))
    stack.callback(process.kill)
    watchers.add(process.pid)
    return {wait_for(new.first, "the watcher runs").pk: process}


def _figure(what: str, ours: float, unit: str, limit: float | None = None, note: str = "") -> Result:
    goal = "none" if limit is None else f"≤ {limit:.4g} {unit}"
    return Result(
        f"many clusters, {what}", ours, None, unit, goal, limit is None or ours <= limit, note, is_required=limit == 0
    )


def _growth(portal: Portal, fleet: Fleet, watchers: set[int], add_watcher: Callable[[], object]) -> Iterator[Result]:
    from tests.bench.fleet import SEPARATE, SERVICES

    base = _memory_when_watched(watchers)
    fleet.grow(SEPARATE, with_services=False)
    _memory_when_watched(watchers)  # each watcher gets half of the clusters in which pods crash
    fleet.grow(FEW, with_services=False)
    empty = _memory_when_watched(watchers)
    yield _figure("memory per empty cluster", (empty - base) / FEW, "MB", 0.7, f"two idle watchers: {base:.0f} MB")
    for cluster in fleet.clusters:
        fleet.add_services(cluster)
    few = _memory_when_watched(watchers)
    yield _figure(
        "memory per service, with its share of the watches",
        (few - empty) * 1024 / FEW / SERVICES,
        "KB",
        40,
        f"in all: {few:.0f} MB",
    )
    yield (rest := _at_rest(portal, watchers, fleet, 0.5, REST_SECONDS))
    if MANY > FEW:
        while len(watchers) < math.ceil(MANY / PER_WATCHER):
            add_watcher()
        started = time.monotonic()
        fleet.grow(MANY, with_services=True)
        many, idle = _memory_when_watched(watchers), base / 2 * len(watchers)
        yield _figure(f"until {MANY - FEW} new clusters are read", time.monotonic() - started, "s")
        yield _figure(f"memory of {len(watchers)} watchers at {MANY}", many, "MB", idle + (few - base) * MANY / FEW)
        of_services = many - idle - (empty - base) * MANY / FEW
        yield _figure(f"memory per service at {MANY}", of_services * 1024 / MANY / SERVICES, "KB", 40)
        yield _at_rest(portal, watchers, fleet, min(0.5, rest.ours * MANY / FEW), LONG_REST_SECONDS)
    descriptors = sum(psutil.Process(pid).num_fds() for pid in watchers)
    yield _figure("file descriptors per cluster", descriptors / len(fleet.clusters), "descriptors")


def _memory_when_watched(watchers: set[int]) -> float:
    from anywhere.clusters.models import Cluster
    from services.core.models import Service

    clusters, services = Cluster.objects.exclude(reachable=True), Service.objects.exclude(verdict="healthy")
    wait_for(lambda: not clusters.exists() and not services.exists(), "all are healthy", PATIENCE, longest_pause=2)
    time.sleep(5)
    return sum(map(resident_mib, watchers))


def _cpu(pids: Iterable[int]) -> float:
    """Return the CPU seconds of processes and of their children that have ended."""
    seconds = 0.0
    for pid in pids:
        with suppress(psutil.NoSuchProcess):
            seconds += sum(psutil.Process(pid).cpu_times()[:4])
    return seconds


def _at_rest(portal: Portal, watchers: set[int], fleet: Fleet, limit: float, seconds: int) -> Result:
    assert portal.process is not None
    launcher = psutil.Process(portal.process.pid)

    def used() -> list[float]:
        everything = {launcher.pid, *watchers, *(child.pid for child in launcher.children(recursive=True))}
        return [_cpu(everything), _cpu(watchers), _cpu(portal.find(r"celery .* worker"))]

    fleet.settle()
    before = used()
    time.sleep(seconds)
    total, watching, working = ((end - start) / seconds for start, end in zip(before, used(), strict=True))
    note = f"with PostgreSQL and Valkey; watchers {watching:.2f}, worker {working:.2f}"
    return _figure(f"CPU of the portal at rest at {len(fleet.clusters)}", total, "cores", limit, note)


def _outage(fleet: Fleet) -> Iterator[Result]:
    """Make all clusters unreachable at once, as a fault of the portal's network does, and bring them back."""
    from anywhere.alerts.models import Alert
    from anywhere.clusters.models import Cluster
    from services.core.models import Service

    fleet.server.send(signal.SIGSTOP)
    try:
        wait_for(lambda: not Cluster.objects.filter(reachable=True).exists(), "none answers", PATIENCE, longest_pause=1)
    finally:
        fleet.server.send(signal.SIGCONT)
    started = time.monotonic()
    crashed = Q(pk__in=[service.pk for service in fleet.crashed])
    wrong = Service.objects.exclude(crashed, verdict__in=("degraded", "failed")).exclude(~crashed, verdict="healthy")
    wait_for(lambda: not wrong.exists(), "all verdicts are right", PATIENCE, longest_pause=2)
    yield _figure("until all verdicts are right after an outage of all clusters", time.monotonic() - started, "s")
    false = Alert.objects.exclude(state="pending").filter(service_id__in=Service.objects.exclude(crashed).values("pk"))
    yield _figure("alerts about healthy services after the outage", false.count(), "alerts", 0)


def _crashes(portal: Portal, fleet: Fleet) -> Result:
    with portal.client() as api:

        def until_shown() -> float:
            started = time.monotonic()
            path = f"/api/v1/services/{fleet.crash().pk}/"
            wait_for(lambda: api.get(path).json()["health"]["verdict"] != "healthy", "it shows", longest_pause=0.05)
            return time.monotonic() - started

        return _figure(
            "from a crash to the API, p95", percentile([until_shown() for _ in range(CRASHES)], 0.95), "s", 2
        )


def _takeover(fleet: Fleet, watchers: dict[str, subprocess.Popen[bytes]]) -> Iterator[Result]:
    """Kill a watcher, and crash more services before the other takes over."""
    from anywhere.alerts.models import Alert
    from services.core.models import ClusterLease, Service, Sighting
    from tests.bench.fleet import SEPARATE

    holders = dict(ClusterLease.objects.values_list("pk", "holder"))
    victim = max(watchers, key=[holders[cluster.pk] for cluster in fleet.clusters[:SEPARATE]].count)
    watchers[victim].kill()
    watchers[victim].wait()
    started, killed_at = time.monotonic(), timezone.now()
    crashed = [fleet.crash() for _ in range(SEPARATE)]
    lost = {cluster for cluster, holder in holders.items() if holder == victim}
    unwatched = sum(service.cluster_id in lost for service in crashed)
    assert unwatched, "the killed watcher had none of the clusters with a crash"
    unobserved = Service.objects.filter(cluster__in=lost, observed_at__lt=killed_at)
    wait_for(lambda: not unobserved.exists(), "its services are observed again", PATIENCE, longest_pause=1)
    yield _figure(f"until a killed watcher's {len(lost)} clusters are watched", time.monotonic() - started, "s", 30)

    expected = {service.pk for service in fleet.crashed}
    opened = Alert.objects.filter(state="open", service_id__in=expected)
    with suppress(AssertionError):
        wait_for(lambda: opened.count() >= len(expected), "every crash has an alert", 120, longest_pause=1)
    note = f"{len(expected)} crashes, {unwatched} of them while nobody watched"
    yield _figure("lost alerts", len(expected - {alert.service_id for alert in opened}), "alerts", 0, note)
    false = [alert.code for alert in Alert.objects.exclude(state="pending") if alert.service_id not in expected]
    yield _figure("false alerts", len(false), "alerts", 0, ", ".join(sorted(set(false))))
    unknown = Sighting.objects.filter(kind="health", reason="unknown")
    yield _figure("times that a service was wrongly shown as unknown", unknown.count(), "times", 0)
