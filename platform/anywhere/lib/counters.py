"""Counters and histograms of the whole portal.

Each process counts locally and adds its counts to one Valkey hash every two seconds, so any process can report
the sum over all web processes and workers, on any number of machines. Shared files, as in the
multi-process mode of prometheus_client, would only work on one machine. When Valkey is emptied the counters restart
at 0, as after a restart; Prometheus expects that. A killed process loses its unflushed counts.
"""

from __future__ import annotations

import atexit
import json
import logging
import threading
from bisect import bisect_left
from collections import Counter as Sums
from dataclasses import dataclass, field

import redis
from django.conf import settings

from anywhere.lib import redis_client

logger = logging.getLogger(__name__)
HASH = "aw:counters"
INTERVAL_SECONDS = 2.0
SUM, INFINITY = "sum", "+Inf"
Key = tuple[str, ...]  # the metric name, a histogram's bucket or sum, then the label values

_uncounted: Sums[Key] = Sums()  # counts not yet written to Valkey
_lock = threading.Lock()
_thread: threading.Thread | None = None


@dataclass(frozen=True)
class Counter:
    """A counter metric. Label values come from a bounded set: never a user-supplied name."""

    name: str
    help: str
    labels: tuple[str, ...]

    def add(self, *labels: str) -> None:
        """Increment the counter."""
        _add({(self.name, "", *labels): 1})


@dataclass(frozen=True)
class Histogram:
    """A histogram of durations."""

    name: str
    help: str
    labels: tuple[str, ...]
    bounds: tuple[float, ...] = field(repr=False)

    def observe(self, seconds: float, *labels: str) -> None:
        """Record one duration."""
        place = bisect_left(self.bounds, seconds)
        bound = str(self.bounds[place]) if place < len(self.bounds) else INFINITY
        _add({(self.name, bound, *labels): 1, (self.name, SUM, *labels): max(seconds, 0.0)})


def totals() -> dict[Key, float]:
    """Return what all processes have counted; raise redis.RedisError when Valkey does not answer."""
    if not settings.REDIS_URL:
        return dict(_uncounted)
    write()
    found: dict[bytes, bytes] = redis_client.client().hgetall(HASH)  # type: ignore[assignment]  # a synchronous client
    return {tuple(json.loads(key)): float(value) for key, value in found.items()}


def write() -> None:
    """Add this process's counts to the totals in Valkey; keep the counts when Valkey is unreachable."""
    global _uncounted
    with _lock:
        counted, _uncounted = _uncounted, Sums()
    if not counted:
        return
    try:
        with redis_client.client().pipeline() as pipeline:
            for key, amount in counted.items():
                pipeline.hincrbyfloat(HASH, json.dumps(key), amount)
            pipeline.execute()
    except redis.RedisError:
        with _lock:
            _uncounted.update(counted)
        raise


def _add(amounts: dict[Key, float]) -> None:
    global _thread
    with _lock:
        for key, amount in amounts.items():
            _uncounted[key] += amount  # type: ignore[assignment]  # seconds are not integers
        if _thread is None and settings.REDIS_URL:
            _thread = threading.Thread(target=_keep_writing, name="counters", daemon=True)
            _thread.start()
            atexit.register(_write_quietly)


def _keep_writing() -> None:
    pause = threading.Event()
    while not pause.wait(INTERVAL_SECONDS):
        _write_quietly()


def _write_quietly() -> None:
    try:
        write()
    except redis.RedisError as error:
        logger.debug("counters.not_written", extra={"error": type(error).__name__})
