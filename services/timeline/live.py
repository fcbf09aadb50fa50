"""Counts a service's log lines and errors per minute from the logs still on the nodes; the portal stores no logs."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from contextlib import aclosing
from datetime import UTC, datetime
from typing import Any

from anywhere.clusters.connection import access_of
from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.errors import Invalid, NotFound
from anywhere.kubernetes.watch import ClusterStream
from anywhere.lib.errors import AppError
from anywhere.lib.times import format_time, second_prefix
from services.core.live.pods import ServicePods
from services.core.live.response_cache import get_or_read
from services.core.models import Service
from services.core.rules.observing.containers import Container, ContainerRun
from services.core.rules.observing.time_grid import Grid
from services.timeline import errors, oom_kills
from services.timeline.rules import CountedLog, LogCounts, spikes
from services.timeline.selectors import Entry, entry

MOST_LINES = 60_000  # of all logs together
MOST_LOGS = 20  # the failing containers first
AT_ONCE = 4
SECONDS = 8.0  # a request occupies a thread of the web process
CACHE_SECONDS = 30
SHORTEST_STEP = 60
LIMIT = f"the newest {MOST_LINES:,} lines of at most {MOST_LOGS} containers".replace(",", " ")
NOT_KEPT = "The nodes keep no lines from this time range."
COUNTED = f"Log lines are counted from what the nodes still keep: {LIMIT}. The portal stores no logs."


def read_log_counts(service: Service, start: float, end: float) -> dict[str, Any]:
    """Return {state, detail, step, times, lines, errors, known_from, entries} for a time range.

    `entries` are timeline entries for the periods with many more errors than usual, and for processes that were
    killed for memory.

    A cluster that cannot be read is reported in `state`, not raised as an error.
    """
    grid = _grid(start, end)
    return get_or_read(f"log-counts:{service.pk}:{grid}", CACHE_SECONDS, lambda: _read(service, grid))


def _grid(start: float, end: float) -> Grid:
    grid = Grid.covering(start, end)
    step = max(grid.step, SHORTEST_STEP)
    return Grid(grid.start // step * step, grid.end // step * step, step)


def _read(service: Service, grid: Grid) -> dict[str, Any]:
    counts = LogCounts(grid)
    state, detail = "ready", COUNTED
    kills: list[Entry] = []
    try:
        kills = asyncio.run(_count(service, access_of(service.cluster), counts))
    except AppError as error:
        state, detail = "unreachable", error.detail
    found = counts.document()
    if state == "ready" and all(count is None for count in found["lines"]):
        state, detail = "no_lines", NOT_KEPT
    entries = [_entry(one, grid.step) for one in spikes(found)]
    return {"state": state, "detail": detail, **found, "entries": entries + kills}


def _entry(spike: dict[str, int], step: int) -> Entry:
    at, until = (datetime.fromtimestamp(spike[key], UTC) for key in ("at", "until"))
    usual = f"Usually {spike['usual'] or 'none'} in {step // 60} min."
    title = f"{spike['count']} errors in the logs"
    return entry("log", spike["at"], at, until, title, severity="warning", detail=usual, count=spike["count"])


async def _count(service: Service, access: ClusterAccess, counts: LogCounts) -> list[Entry]:
    """Count the lines of all containers, also of their runs before the last restart; return their OOM kills."""
    ends = asyncio.get_running_loop().time() + SECONDS
    async with ClusterStream(access) as cluster:
        pods = ServicePods(cluster, service)
        try:
            async with asyncio.timeout_at(ends):
                await pods.read()
        except TimeoutError:
            raise errors.pods_not_listed() from None
        logs = _logs(pods.containers.values(), counts.grid.start)
        reading = _Reading(cluster, pods.path, counts, MOST_LINES // max(len(logs), 1), ends)
        start = datetime.fromtimestamp(counts.grid.start, UTC)
        end = min(datetime.fromtimestamp(counts.grid.end + counts.grid.step, UTC), datetime.now(UTC))
        running = [one for one, run in logs if not run.ended and one.started < format_time(end)]
        running = [] if service.cluster.is_practice else running  # its containers are simulated
        kills, _ = await asyncio.gather(
            asyncio.gather(*(oom_kills.count(cluster, pods.path, one) for one in running)),
            asyncio.gather(*(reading.count(one, run) for one, run in logs)),
        )
    found = zip(running, kills, strict=True)
    entries = (oom_kills.entry_of(one, n, reading.killed_at.get(one.place, []), start, end) for one, n in found if n)
    return [one for one in entries if one]


def _logs(containers: Iterable[Container], start: int) -> list[tuple[Container, ContainerRun]]:
    """Return the logs to read, those of failing containers first."""
    begin = second_prefix(start)
    found = []
    for one in containers:
        before = one.previous
        if before and one.run and before.id != one.run.id and before.ended >= begin:
            found.append((one, before))
        if one.run:
            found.append((one, one.run))
    return found[:MOST_LOGS]


class _Reading:
    """Reads a few logs at a time until a deadline: the newest lines if the range ends now, else the oldest."""

    def __init__(self, cluster: ClusterStream, path: str, counts: LogCounts, most: int, ends: float) -> None:
        self.cluster, self.path, self.counts, self.most, self.ends = cluster, path, counts, most, ends
        self._turn = asyncio.Semaphore(AT_ONCE)
        self.killed_at: dict[tuple[str, str], list[str]] = {}
        grid = counts.grid
        self._is_until_now = datetime.now(UTC).timestamp() < grid.end + 2 * grid.step
        self._query = {
            "timestamps": "true",
            "sinceTime": format_time(grid.start, "seconds"),
        }
        if self._is_until_now:
            self._query["tailLines"] = str(most)

    async def count(self, one: Container, run: ContainerRun) -> None:
        """Count the lines of one log; skip a log that the node does not have."""
        log = CountedLog(self.counts)
        try:
            async with self._turn, asyncio.timeout_at(self.ends):
                is_whole = await self._read(one, run, log)
        except TimeoutError:
            is_whole = False
        except NotFound, Invalid:
            return
        if not run.is_previous:
            self.killed_at[one.place] = log.killed_at
        if log.first is not None:
            self.counts.begin(log.first, is_cut=self._is_until_now and log.read >= self.most)
        if not is_whole:
            self.counts.end(max(log.last, 0))

    async def _read(self, one: Container, run: ContainerRun, log: CountedLog) -> bool:
        """Read one log and return whether all lines in the time range were read."""
        query = {**self._query, "container": one.name} | ({"previous": "true"} if run.is_previous else {})
        async with aclosing(self.cluster.text(f"{self.path}/{one.pod}/log", query, quiet_seconds=SECONDS)) as chunks:
            async for chunk in chunks:
                if not log.feed(chunk):
                    return True
                if log.read > self.most:
                    return False
        return True
