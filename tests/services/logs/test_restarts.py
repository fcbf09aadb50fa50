"""A container's last line arrives although its node restarts it while its log is being read."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from types import SimpleNamespace
from typing import Any

import pytest

from services.core.rules.observing.containers import Container, ContainerRun
from services.logs.live.reader import LogReader, LogRequest
from tests.support.waiting import wait_for_async

pytestmark = pytest.mark.ci

FIRST = [b"2126-01-31T12:00:01.000000000Z starting\n", b"2126-01-31T12:00:02.100000000Z failed\n"]
SECOND = [b"2126-01-31T12:00:02.900000000Z starting again\n"]
ENDED = "2126-01-31T12:00:02"


class Node:
    """A pod's status and its logs, which are requested by container and not by run, as from a kubelet."""

    path = "pods"

    def __init__(self) -> None:
        self.changed, self.answered = asyncio.Event(), 0
        self.logs: dict[bool, list[bytes]] = {}  # by whether the previous one is requested

    async def show(self, state: str, run: ContainerRun, previous: ContainerRun | None = None) -> None:
        """Change the pod's status, and wait until a log was requested and answered."""
        self.containers = {("web-0", "web"): Container("web-0", "web", state, run=run, previous=previous)}
        before, changed, self.changed = self.answered, self.changed, asyncio.Event()
        changed.set()
        await wait_for_async(lambda: self.answered > before)

    async def read(self) -> None:
        """List the pods."""

    async def follow(self) -> None:
        await asyncio.Event().wait()

    async def text(self, _path: str, query: dict[str, str], **_: Any) -> AsyncIterator[bytes]:
        yield b"".join(self.logs["previous" in query])
        self.answered += 1


def reader_of(node: Any, wanted: LogRequest) -> LogReader:
    target: Any = SimpleNamespace(service=SimpleNamespace(namespace="shop"), secrets=())
    reader = LogReader(node, target, wanted)
    reader.pods = node
    return reader


async def test_the_last_line_is_read_from_the_previous_log_when_the_next_run_took_its_place() -> None:
    node, shown, gaps = Node(), [], []
    reader = reader_of(node, LogRequest())

    async def read() -> None:
        async for batch in reader.read():
            shown.extend((line.source.run, line.text) for line in batch.lines)
            gaps.extend(batch.gaps)

    node.logs[False] = FIRST[:1]  # a followed log ends with its container, whose last line may not be stored yet
    running = asyncio.create_task(node.show("running", ContainerRun("first")))
    reading = asyncio.create_task(read())
    try:
        await running
        await wait_for_async(lambda: node.answered == 2, "the existing lines are read, and the log is followed")
        node.logs = {True: FIRST, False: SECOND}
        await node.show("ended", ContainerRun("first", ENDED), ContainerRun("first", ENDED))
        await node.show("running", ContainerRun("second"), ContainerRun("first", ENDED, is_previous=True))
        await wait_for_async(lambda: "starting again" in dict(shown).values())
    finally:
        reading.cancel()
        await asyncio.wait([reading])
    assert shown == [("first", "starting"), ("first", "failed"), ("second", "starting again")]
    assert not gaps


@pytest.mark.parametrize("is_restarted", [True, False])
@pytest.mark.parametrize("first_lines", [[], SECOND])
async def test_the_last_output_is_found_when_the_container_ends_again_meanwhile(is_restarted, first_lines) -> None:
    """The status names the first run, but the node has gone on and answers with the second."""
    statuses = [ContainerRun("first", ENDED, is_restarted), ContainerRun("second", "2126-01-31T12:00:13", True)]
    second = [*first_lines, b"2126-01-31T12:00:12.500000000Z failed again\n"]

    class LaterNode(Node):
        async def read(self) -> None:
            self.containers = {("web-0", "web"): Container("web-0", "web", "waiting", previous=statuses.pop(0))}

    node = LaterNode()
    node.logs = {True: second, False: second}
    batches = [batch async for batch in reader_of(node, LogRequest(previous=True)).read()]
    texts = [line.text for batch in batches for line in batch.lines]
    assert texts == ["starting again"] * len(first_lines) + ["failed again"]
