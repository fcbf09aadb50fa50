"""One forwarded connection: relays bytes until a side closes it or a limit is reached."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Protocol

from anywhere.kubernetes.errors import Unreachable
from anywhere.kubernetes.port_forward import PodPort

KEEPALIVE_SECONDS = 20.0  # between keep-alives: proxies close idle connections
RENEW_SECONDS = 60.0  # between renewals of the forward's record
LINGER_SECONDS = 30.0  # for a response after the client stops sending; port forwarding has no half-close


class PortClient(Protocol):
    """The program at the other end."""

    async def read(self) -> bytes | None:
        """Return the next bytes; b"" when the client has finished sending; None when it has disconnected."""
        ...

    async def write(self, data: bytes) -> None:
        """Send bytes, waiting while the client is not reading."""
        ...

    async def sign(self) -> None:
        """Send a keep-alive, unless bytes are in flight."""
        ...


@dataclass(frozen=True)
class Limits:
    """How long a connection may be open, in seconds."""

    idle: float
    longest: float


class PortStream:
    """Relays one connection between a client and a port of a pod."""

    def __init__(self, port: PodPort, client: PortClient, limits: Limits, renew: Callable[[], Awaitable[None]]) -> None:
        self.port, self.client, self.limits, self._renew = port, client, limits, renew
        self.sent = self.received = 0
        self._clock = asyncio.get_running_loop().time
        self._begun = self._moved = self._clock()
        self._has_sent_all = False

    async def run(self) -> str:
        """Return why it ended: closed (by the pod), left, idle or longest. Cluster and `renew` errors propagate."""
        tasks = [asyncio.create_task(part) for part in (self._from_pod(), self._to_pod(), self._watch())]
        try:
            done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            return next(task for task in tasks if task in done).result()
        finally:
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    async def _from_pod(self) -> str:
        try:
            while data := await self.port.read():
                await self.client.write(data)
                self.received += len(data)
                self._moved = self._clock()
        except Unreachable as error:
            if error.code != "pod.connection_reset":  # as a server does that closes before it has read everything
                raise
        return "closed"

    async def _to_pod(self) -> str:
        while (data := await self.client.read()) is not None:
            if not data:
                self._has_sent_all = True
                self._moved = self._clock()
                continue
            await self.port.write(data)
            self.sent += len(data)
            self._moved = self._clock()
        return "left"

    async def _watch(self) -> str:
        signed = renewed = self._clock()
        while True:
            await asyncio.sleep(1)
            now = self._clock()
            if now - self._begun > self.limits.longest:
                return "longest"
            if now - self._moved > (LINGER_SECONDS if self._has_sent_all else self.limits.idle):
                return "left" if self._has_sent_all else "idle"
            if now - signed >= KEEPALIVE_SECONDS:
                signed = now
                await self.client.sign()
            if now - renewed >= RENEW_SECONDS:
                renewed = now
                await self._renew()
