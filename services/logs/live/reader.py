"""Merges the logs of a service's containers: first the existing lines in time order, then new lines as they arrive."""

from __future__ import annotations

import asyncio
from bisect import bisect_right
from collections.abc import AsyncGenerator, Sequence
from contextlib import aclosing, suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from itertools import groupby
from operator import attrgetter
from typing import Any

from anywhere.kubernetes.errors import GatewayError, Invalid, NotFound, TimedOut
from anywhere.kubernetes.watch import ClusterStream
from anywhere.lib.times import format_time, second_prefix
from services.core.live.pods import LogTarget, ServicePods
from services.core.rules.observing.containers import Container, ContainerRun
from services.logs import errors
from services.logs.live.pod_secrets import PodSecrets
from services.logs.live.stalls import Stalled, until_stalled
from services.logs.rules.cursor import Cursor, Position
from services.logs.rules.lines import Line, LineFilter, Log, LogSource, split_time
from services.logs.rules.order import MOST as MOST_HELD
from services.logs.rules.order import HeldLines, LastLines, by_order, share

MOST = 50  # containers that are read for one reader
RATE = 10 * 1024 * 1024  # bytes per second for one reader: splitting and cleaning takes CPU time from other readers
BURST_SECONDS = 0.25  # of RATE that may be read at once after a pause
BATCH_SECONDS = 0.1
BATCH_LINES = 500  # live lines in one batch: a page decodes that many between two frames
SLOW_READER_SECONDS = 10.0  # how long logs wait for a stalled reader; a node keeps only the newest lines
KEEP_SECONDS = 8.0  # between keep-alive batches
QUIET_SECONDS = 60.0  # some nodes fall silent when a log is rotated: then it is requested again
STATUS_SECONDS = 5.0  # time for a cluster to report that a container ended
LONGEST_WAIT = 10.0
TOO_MANY = f"Not read: {MOST} containers are read at once. Choose a pod or container."


@dataclass(frozen=True)
class LogRequest:
    """What a reader requests; empty `pods` or `containers` means all."""

    pods: frozenset[str] = frozenset()
    containers: frozenset[str] = frozenset()
    previous: bool = False  # the run before the last restart
    since: int = 0  # seconds since 1970, 0 for all
    limit: int = 0  # number of existing lines to return, 0 for all
    only: LineFilter = field(default_factory=LineFilter)
    follow: bool = True

    def includes(self, one: Container) -> bool:
        """Return whether a container is asked for."""
        return (not self.pods or one.pod in self.pods) and (not self.containers or one.name in self.containers)


@dataclass
class Batch:
    """One batch for a reader: `skipped` lines were dropped before `lines`; `gaps` lost an unknown number of lines."""

    lines: Sequence[Line] = ()
    skipped: int = 0
    gaps: Sequence[LogSource] = ()
    containers: Sequence[dict[str, Any]] | None = None  # sent when they changed
    cursor: Cursor | None = None  # where to resume after these lines


class LogReader:
    """Reads the logs of a service for one reader, over one connection to the cluster."""

    def __init__(
        self,
        stream: ClusterStream,
        target: LogTarget,
        wanted: LogRequest,
        cursor: Cursor | None = None,
        *,
        most: int = MOST_HELD,
    ) -> None:
        self.stream = stream
        self.wanted = wanted
        self.most = most  # characters buffered for a reader that is slower than the logs
        self.pods = ServicePods(stream, target.service)
        self._secrets = target.secrets
        self._pod_secrets = PodSecrets(stream, target.service.namespace)
        self._since = cursor.since if cursor else wanted.since
        self._limit = 0 if cursor else wanted.limit
        self._given = {run: at.copy() for run, at in cursor.positions.items()} if cursor else {}
        self._start = max((at.latest for at in self._given.values()), default=second_prefix(datetime.now(UTC)))
        self._logs: dict[str, Log] = {}  # by run
        self._problems: dict[tuple[str, str], str] = {}
        self._gaps: list[LogSource] = []
        self._reading: set[tuple[str, str]] = set()
        self._sent_containers: list[dict[str, Any]] | None = None
        self._next_at = 0.0  # when the next chunk may be read, on the event loop's clock
        self._taken_at = 0.0  # when the reader last took lines, on the same clock

    async def read(self) -> AsyncGenerator[Batch]:
        """Yield the existing lines, then new lines if following; an empty batch is a keep-alive.

        A GatewayError means that the cluster cannot be read; a new reader resumes from the last cursor.
        """
        await self.pods.read()
        self._reading = {one.place for one in self._chosen()[:MOST]}
        yield Batch(containers=self._changed_containers())
        async with aclosing(self._history()) as batches:
            async for batch in batches:
                yield batch
        if not self.wanted.follow or self.wanted.previous:
            yield Batch(containers=self._changed_containers())
            return
        async with aclosing(self._live()) as batches:
            async for batch in batches:
                yield batch

    def _chosen(self) -> list[Container]:
        return [one for one in self.pods.containers.values() if self.wanted.includes(one)]

    def _changed_containers(self) -> list[dict[str, Any]] | None:
        """Return all containers as the API shows them, the failing ones first; None when they are unchanged."""
        unread = {one.place for one in self._chosen()} - self._reading
        problems = self._problems | dict.fromkeys(unread, TOO_MANY)
        found = [one.document(problems.get(one.place, "")) for one in self.pods.containers.values()]
        if found == self._sent_containers:
            return None
        self._sent_containers = found
        return found

    def _make_batch(self, lines: Sequence[Line], skipped: int = 0) -> Batch:
        """Return the lines as a batch, and advance the cursor past them."""
        for source, its_lines in groupby(lines, attrgetter("source")):
            position = self._given.setdefault(source.run, Position())
            for line in its_lines:
                position.add(line.time)
        there = {run.id for one in self.pods.containers.values() for run in (one.run, one.previous) if run}
        self._given = {run: at for run, at in self._given.items() if run in there}
        gaps, self._gaps = self._gaps, []
        positions = {run: at.copy() for run, at in self._given.items()}
        return Batch(self.wanted.only.choose(lines), skipped, gaps, cursor=Cursor(self._since, positions))

    # existing lines

    async def _history(self) -> AsyncGenerator[Batch]:
        """Yield the existing lines in time order; with a limit, only the last ones."""
        read = [self._whole(one) for one in self.pods.containers.values() if one.place in self._reading]
        failing = {one.place for one in self.pods.containers.values() if one.is_failing}
        last = {True: LastLines(self._limit), False: LastLines(self._limit)}
        clock = asyncio.get_running_loop().time
        batch, sent_at = Batch(), clock()
        async with aclosing(in_order(read)) as parts:
            async for lines in parts:
                batch = self._make_batch(lines)
                if not self._limit:
                    yield batch
                    continue
                for line in batch.lines:
                    last[line.source[:2] in failing].add(line)
                if clock() - sent_at > KEEP_SECONDS:
                    sent_at = clock()
                    yield Batch()
        if self._limit:
            yield Batch(share(last[True], last[False], self._limit), cursor=batch.cursor)

    async def _whole(self, one: Container) -> AsyncGenerator[list[Line]]:
        for run in self._runs(one):
            try:
                async with aclosing(self._read(one, run)) as parts:
                    async for lines in parts:
                        yield lines
            except GatewayError as error:
                newer = await self._after_crash(one) if self.wanted.previous and isinstance(error, NotFound) else None
                if newer is None:
                    self._note_problem(one, run, error)
                    continue
                async with aclosing(self._whole(newer)) as parts:
                    async for lines in parts:
                        yield lines

    async def _after_crash(self, one: Container) -> Container | None:
        """Wait for the updated status of a container whose previous log is gone; return None if it does not change.

        When the next run ends, a node removes that log or answers with the next, before the pod's status shows it.
        """
        for _ in range(int(STATUS_SECONDS)):
            await asyncio.sleep(1)
            await self.pods.read()
            newer = self.pods.containers.get(one.place)
            if newer is None or newer.previous != one.previous:
                return newer
        return None

    def _runs(self, one: Container) -> list[ContainerRun]:
        if self.wanted.previous:
            return [one.previous] if one.previous else []
        return one.wanted_runs({*self._given, *self._logs}, self._start)

    def _note_problem(self, one: Container, run: ContainerRun, error: GatewayError) -> None:
        is_extra = run.is_previous and not self.wanted.previous
        if not is_extra or not isinstance(error, Invalid | NotFound):  # else the node no longer has that log
            self._problems[one.place] = error.detail

    async def _read(self, one: Container, run: ContainerRun, *, follow: bool = False) -> AsyncGenerator[list[Line]]:
        """Yield the lines of a run that were not read yet."""
        if run.id not in self._logs:
            source = LogSource(one.pod, one.name, run.id)
            secrets = {*self._secrets, *await self._pod_secrets.texts(one.secret_names)}
            new = Log(source, secrets, self._given.get(run.id))
            new.succeed(log for log in self._logs.values() if log.source[:2] == one.place)
            self._logs[run.id] = new
        log = self._logs[run.id]
        log.begin(run.ended, is_restarted=one.previous is not None and one.previous.id == run.id)
        query = {"container": one.name, "timestamps": "true", **self._from(log)}
        query |= {"previous": "true"} if run.is_previous else {"follow": "true"} if follow else {}
        answer = self.stream.text(f"{self.pods.path}/{one.pod}/log", query, quiet_seconds=QUIET_SECONDS)
        if follow:
            answer = until_stalled(answer, partial(self._has_newer_line, log))
        try:
            async with aclosing(answer) as chunks:
                async for chunk in chunks:
                    await self._throttle(len(chunk))
                    lines = log.feed(chunk)
                    if log.has_gap:
                        self._gaps.append(log.source)
                        log.has_gap = False
                    if lines:
                        yield lines
        except Stalled:
            yield log.end()  # rotation may have split a line
            raise
        if lines := log.end():
            yield lines
        if log.is_removed or (log.is_of_later_run and self.wanted.previous):
            raise errors.log_removed()

    async def _has_newer_line(self, log: Log) -> bool:
        """Return whether the container's last line on the node is newer than the last line read."""
        query = {"container": log.source.container, "timestamps": "true", "tailLines": "1", "limitBytes": "100"}
        answer = self.stream.text(f"{self.pods.path}/{log.source.pod}/log", query, quiet_seconds=STATUS_SECONDS)
        try:
            line = b"".join([chunk async for chunk in answer])
        except GatewayError:
            return False
        return split_time(line.decode("utf-8", "replace"))[0] > log.position.latest

    async def _throttle(self, size: int) -> None:
        """Throttle reading to RATE. A short pause earns credit, since logs come in bursts and timers fire late."""
        now = asyncio.get_running_loop().time()
        wait, self._next_at = self._next_at - now, max(self._next_at, now - BURST_SECONDS) + size / RATE
        await asyncio.sleep(max(0.0, wait))

    def _from(self, log: Log) -> dict[str, str]:
        """Return the query parameters that select the lines to read; the server ignores fractions of a second."""
        if log.position.last:
            return {"sinceTime": format_time(log.position.moment, "seconds")}
        if self._since:
            return {"sinceTime": format_time(self._since, "seconds")}
        return {"tailLines": str(self._limit)} if self._limit and not self.wanted.only else {}

    # new lines

    async def _live(self) -> AsyncGenerator[Batch]:
        self._limit = 0
        held, woken = HeldLines(most=self.most), asyncio.Event()
        tasks: dict[tuple[str, str], asyncio.Task[None]] = {}
        watch = asyncio.create_task(self.pods.follow())
        watch.add_done_callback(lambda _: woken.set())
        clock = asyncio.get_running_loop().time
        try:
            while True:
                changed = self.pods.changed
                for task in [one for one in (watch, *tasks.values()) if one.done()]:
                    task.result()  # re-raises the task's exception
                tasks = {place: task for place, task in tasks.items() if not task.done()}
                for one in self._chosen():
                    if one.place not in tasks and len(tasks) < MOST:
                        tasks[one.place] = task = asyncio.create_task(self._follow(one.place, held, woken))
                        task.add_done_callback(lambda _: woken.set())
                self._reading = set(tasks)
                woken.clear()
                self._taken_at = clock()
                lines, skipped, held.skipped = held.take(clock(), len(tasks) < 2), held.skipped, 0
                first = lines[:BATCH_LINES]
                batch = self._make_batch(first, skipped) if first or skipped or self._gaps else Batch()
                batch.containers = self._changed_containers()
                if batch.cursor or batch.containers is not None:
                    yield batch
                for start in range(BATCH_LINES, len(lines), BATCH_LINES):
                    yield self._make_batch(lines[start : start + BATCH_LINES])
                if not held and not await _first_of(woken, changed, KEEP_SECONDS):
                    yield Batch()
                await asyncio.sleep(BATCH_SECONDS)
        finally:
            for task in (watch, *tasks.values()):
                task.cancel()
            await asyncio.gather(watch, *tasks.values(), return_exceptions=True)

    async def _follow(self, place: tuple[str, str], held: HeldLines, woken: asyncio.Event) -> None:
        """Read the log of a container, across restarts, until its pod is gone."""
        clock, wait = asyncio.get_running_loop().time, 1.0
        finished: ContainerRun | None = None  # read again as the previous one: the next run may have answered for it
        while (one := self.pods.containers.get(place)) is not None:
            pause: float | None = None
            for run in [run for run in self._runs(one) if run != finished]:
                try:
                    async with aclosing(self._read(one, run, follow=not run.is_previous)) as parts:
                        async for lines in parts:
                            await self._make_room(held)
                            held.add(lines, clock())
                            woken.set()
                    self._problems.pop(place, None)
                    wait = 1.0
                    if one.state == "running":
                        pause = STATUS_SECONDS
                    else:
                        finished = run
                except Stalled:
                    pause = 0
                except TimedOut:
                    pause = 1
                except GatewayError as error:
                    self._note_problem(one, run, error)
                    woken.set()
                    pause = wait = min(wait * 2, LONGEST_WAIT)
            with suppress(TimeoutError):
                async with asyncio.timeout(pause):
                    while self.pods.containers.get(place) == one:
                        await self.pods.changed.wait()

    async def _make_room(self, held: HeldLines) -> None:
        """Wait for the reader to take lines; drop the oldest when it takes none for too long."""
        clock = asyncio.get_running_loop().time
        while not held.has_room and clock() - self._taken_at < SLOW_READER_SECONDS:
            await asyncio.sleep(BATCH_SECONDS / 2)  # backpressure: the server waits too
        if not held.has_room:
            held.drop_oldest()


async def _first_of(one: asyncio.Event, other: asyncio.Event, seconds: float) -> bool:
    """Return whether one of two events is set within some seconds."""
    waiting = [asyncio.ensure_future(event.wait()) for event in (one, other)]
    try:
        done, _ = await asyncio.wait(waiting, timeout=seconds, return_when=asyncio.FIRST_COMPLETED)
        return bool(done)
    finally:
        for task in waiting:
            task.cancel()


async def in_order(logs: Sequence[AsyncGenerator[list[Line]]]) -> AsyncGenerator[list[Line]]:
    """Merge finite logs in time order, reading no log further ahead than the merge requires."""
    waiting: dict[int, list[Line]] = {number: [] for number in range(len(logs))}
    try:
        while waiting:
            empty = [number for number, lines in waiting.items() if not lines]
            parts = await asyncio.gather(*(anext(logs[number], None) for number in empty), return_exceptions=True)
            for number, lines in zip(empty, parts, strict=True):
                if isinstance(lines, BaseException):
                    raise lines
                if lines is None:
                    del waiting[number]
                else:
                    waiting[number] = lines
            if not waiting:
                return
            until = min(lines[-1].order for lines in waiting.values())
            ripe: list[Line] = []
            for number, lines in waiting.items():
                count = bisect_right(lines, until, key=by_order)
                ripe += lines[:count]
                waiting[number] = lines[count:]
            yield sorted(ripe, key=by_order)
    finally:
        for log in logs:
            await log.aclose()
