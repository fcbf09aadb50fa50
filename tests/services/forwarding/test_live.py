"""Tests of one forwarded connection: closing, and backpressure from slow readers."""

from __future__ import annotations

import asyncio
from unittest.mock import AsyncMock, Mock

import pytest
from aiohttp import WSMessage, WSMsgType

from anywhere.kubernetes.errors import Unreachable
from anywhere.kubernetes.port_forward import PodPort
from services.forwarding import live
from services.forwarding.live import Limits, PortStream
from tests.support.waiting import PATIENCE

pytestmark = pytest.mark.ci

LONG = Limits(60, 60)


class Side:
    """A fake port or client: the data that it sends, and the data that it received."""

    def __init__(self, *says: bytes | None, slow: float = 0) -> None:
        self.says, self.slow, self.heard, self.signs = list(says), slow, b"", 0

    async def read(self) -> bytes | None:
        if not self.says:
            await asyncio.sleep(3600)
        return self.says.pop(0)

    async def write(self, data: bytes) -> None:
        await asyncio.sleep(self.slow)
        self.heard += data

    async def sign(self) -> None:
        self.signs += 1


async def allowed() -> None:
    pass


async def run(port: Side | PodPort, client: Side, limits: Limits = LONG) -> tuple[str, PortStream]:
    stream = PortStream(port, client, limits, allowed)  # type: ignore[arg-type]
    async with asyncio.timeout(PATIENCE):
        return await stream.run(), stream


async def test_all_that_the_pod_sent_arrives_before_it_ends():
    client = Side(slow=0.1)
    why, stream = await run(Side(b"a" * 9, b"b", b""), client)
    assert (why, client.heard, stream.received) == ("closed", b"a" * 9 + b"b", 10)


async def test_a_reset_closes_the_connection_unless_the_pod_has_never_answered():
    def pod(*messages: bytes) -> PodPort:
        frames = [WSMessage(WSMsgType.BINARY, data, None) for data in (b"\0\x38\x15", b"\1\x38\x15", *messages)]
        return PodPort(Mock(receive=AsyncMock(side_effect=frames)))

    client = Side()
    why, _ = await run(pod(b"\0bye", b"\1error forwarding port 5432: read: connection reset by peer"), client)
    assert (why, client.heard) == ("closed", b"bye")
    with pytest.raises(Unreachable, match="Nothing answers"):
        await run(pod(b"\1error forwarding port 5432: connect: connection refused"), Side())


async def test_the_answer_is_waited_for_when_the_client_has_sent_all(monkeypatch):
    monkeypatch.setattr(live, "LINGER_SECONDS", 2)
    port = Side()
    why, stream = await run(port, Side(b"question", b""))
    assert (why, port.heard, stream.sent) == ("left", b"question", 8)
    assert (await run(Side(), Side(None)))[0] == "left"


@pytest.mark.parametrize(("limits", "why"), [(Limits(1.5, 60), "idle"), (Limits(60, 1.5), "longest")])
async def test_heartbeats_are_sent_until_a_limit_ends_the_stream(monkeypatch, limits, why):
    monkeypatch.setattr(live, "KEEPALIVE_SECONDS", 0.5)
    client = Side()
    assert (await run(Side(), client, limits))[0] == why
    assert client.signs >= 1
