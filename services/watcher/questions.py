"""Asks pods what no object shows: which member leads, whether writes go on, and why one stopped.

Only a change raises a question.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Coroutine, Hashable, Mapping, Sequence
from contextlib import aclosing, suppress
from typing import Any
from uuid import UUID

from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.exec_protocol import STDOUT
from anywhere.kubernetes.watch import ClusterStream
from services.watcher.crash_logs import CrashLogs, LogQuestion, read_log
from services.watcher.members import MemberState, Question
from services.watcher.writability import StallQuestion, Writability

logger = logging.getLogger(__name__)
AT_ONCE = 8  # for each cluster
COMMAND_SECONDS, LOG_SECONDS = 60.0, 10.0
FIRST_WAIT, LONGEST_WAIT = 2.0, 30.0
ATTEMPTS = 4  # then a question rests until the next change, unless a known leader is missing
LOG_LINES, MOST_BYTES = 100, 65_536
PASSES, PROBE_SECONDS = 5, 4.0  # a stall is over after so many quick probes in a row: one may miss the lost node


class Questions:
    """The open questions about a cluster's services; `on_answer` is called with the service of each answer."""

    def __init__(self, stream: ClusterStream, on_answer: Callable[[UUID], None]) -> None:
        self.stream = stream
        self.on_answer = on_answer
        self._tasks: dict[UUID, dict[Hashable, asyncio.Task[None]]] = {}
        self._slots = asyncio.Semaphore(AT_ONCE)

    def put(self, service: UUID, namespace: str, writes: Writability | None, logs: CrashLogs | None) -> None:
        """Start the service's new questions, and drop those that no longer stand."""
        before, tasks = self._tasks.pop(service, {}), dict[Hashable, asyncio.Task[None]]()
        for members in writes.groups.values() if writes else ():
            if question := members.question:
                tasks[question] = before.get(question) or _start(
                    self._find_leaders(service, namespace, members, question)
                )
        if writes and (stall := writes.question):
            tasks[stall] = before.get(stall) or _start(self._await_writes(service, namespace, writes, stall))
        for about in logs.questions if logs else ():
            assert logs is not None
            tasks[about] = before.get(about) or _start(self._read_log(service, namespace, logs, about))
        for dropped in before.keys() - tasks.keys():
            before[dropped].cancel()
        if tasks:
            self._tasks[service] = tasks

    def keep_only(self, services: Mapping[UUID, object]) -> None:
        """Drop the questions about all other services."""
        for service in self._tasks.keys() - services.keys():
            self.put(service, "", None, None)

    async def _find_leaders(self, service: UUID, namespace: str, members: MemberState, question: Question) -> None:
        order = sorted((name for name, _ in question.pods), key=lambda name: (name not in question.first, name))
        attempt, wait = 0, FIRST_WAIT
        while attempt < ATTEMPTS or members.outage:
            roles: dict[str, str | None] = {}
            leaders: list[str] = []
            for name in order:
                words = await self._run(namespace, name, question.leader.container, question.leader.command)
                roles[name] = words[-1] if words else None
                leaders += [name] if roles[name] == question.leader.name else []
                if len(leaders) == question.count:
                    break
            # The answers take time, so one round can miss a leader that changes meanwhile.
            if len(leaders) == question.count or (attempt and None not in roles.values()):
                members.answer = (question, tuple(sorted(leaders)))
                self.on_answer(service)
            if len(leaders) == question.count:
                return
            await asyncio.sleep(wait)
            attempt, wait = attempt + 1, min(wait * 1.5, LONGEST_WAIT)

    async def _await_writes(self, service: UUID, namespace: str, writes: Writability, question: StallQuestion) -> None:
        probe, passes = question.probe, 0
        while passes < PASSES:
            if await self._run(namespace, question.pod, probe.container, probe.command, PROBE_SECONDS) is None:
                passes = 0
                await asyncio.sleep(FIRST_WAIT)
            else:
                passes += 1
        writes.end_stall()
        self.on_answer(service)

    async def _run(
        self, namespace: str, pod: str, container: str, arguments: Sequence[str], seconds: float = COMMAND_SECONDS
    ) -> list[str] | None:
        """Return the words that a command prints in a pod; None when it fails."""
        output = b""
        with suppress(GatewayError, TimeoutError):
            async with (
                self._slots,
                asyncio.timeout(seconds),
                self.stream.command(kinds.path("Pod", namespace, pod), container, arguments) as command,
                aclosing(command.output()) as pieces,
            ):
                async for channel, data in pieces:
                    output = (output + data)[-MOST_BYTES:] if channel == STDOUT else output
            if command.exit_code == 0:
                return output.decode(errors="replace").split()
        return None

    async def _read_log(self, service: UUID, namespace: str, logs: CrashLogs, question: LogQuestion) -> None:
        path = kinds.path("Pod", namespace, question.pod, "log")
        query = {"container": question.container, "tailLines": str(LOG_LINES), "limitBytes": str(MOST_BYTES)}
        query |= {"previous": "true"} if question.is_previous else {}
        for attempt in range(ATTEMPTS):
            with suppress(GatewayError, TimeoutError):
                async with self._slots, asyncio.timeout(LOG_SECONDS), aclosing(self.stream.text(path, query)) as chunks:
                    log = b""
                    async for chunk in chunks:
                        log = (log + chunk)[-MOST_BYTES:]
                answer = read_log(log.decode(errors="replace"), question)
                if answer.is_full or attempt:  # the log of a container that has just ended may be missing for a moment
                    logs.answers[question.uid] = answer
                    self.on_answer(service)
                    return
            await asyncio.sleep(FIRST_WAIT * 2**attempt)


def _start(work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
    task = asyncio.create_task(work)
    task.add_done_callback(_log_crash)
    return task


def _log_crash(task: asyncio.Task[None]) -> None:
    if not task.cancelled() and task.exception() is not None:
        logger.error("watcher.question_crashed", exc_info=task.exception())
