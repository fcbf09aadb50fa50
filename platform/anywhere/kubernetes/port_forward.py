"""One TCP connection to a port of a pod, which the API server forwards over a WebSocket."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress

import aiohttp

from anywhere.kubernetes.errors import BadResponse, Unreachable

PROTOCOL = "v4.channel.k8s.io"
DATA, ERROR = 0, 1
PING_SECONDS = 20.0  # load balancers drop silent connections
LARGEST_WRITE = 64 * 1024
BROKEN = "The connection to the pod broke."


def failure(has_answered: bool) -> Unreachable:
    """Return what a message on the error channel means. Its text differs between container runtimes."""
    if has_answered:
        return Unreachable("The pod has reset the connection.", code="pod.connection_reset")
    return Unreachable("Nothing answers on this port of the pod.", code="pod.port_closed")


class PodPort:
    """An open connection. There is no half-close: closing either side ends both directions."""

    def __init__(self, socket: aiohttp.ClientWebSocketResponse) -> None:
        self._socket = socket
        self._greeted: set[int] = set()  # channels whose first message, which repeats the port, has arrived
        self._has_answered = False

    async def read(self) -> bytes:
        """Return the next bytes; empty once the pod has closed the connection.

        Raise Unreachable when nothing listens on the port or the connection broke.
        """
        while True:
            message = await self._socket.receive()
            if message.type in (aiohttp.WSMsgType.CLOSE, aiohttp.WSMsgType.CLOSING, aiohttp.WSMsgType.CLOSED):
                return b""
            if message.type is aiohttp.WSMsgType.ERROR:
                raise Unreachable(BROKEN)
            if message.type is not aiohttp.WSMsgType.BINARY or not message.data:
                raise BadResponse("The server's response is not a valid port-forward stream.")
            channel, data = message.data[0], message.data[1:]
            if channel not in self._greeted:
                self._greeted.add(channel)
            elif channel == ERROR:
                raise failure(self._has_answered)
            elif data:
                self._has_answered = True
                return bytes(data)

    async def write(self, data: bytes) -> None:
        """Send bytes; block while the pod is not reading.

        Bytes written after the connection has ended are lost, as with any socket; `read` reports how it ended.
        """
        with suppress(aiohttp.ClientError, ConnectionError):
            for start in range(0, len(data), LARGEST_WRITE):
                await self._socket.send_bytes(bytes([DATA]) + data[start : start + LARGEST_WRITE])


@asynccontextmanager
async def opened(socket: aiohttp.ClientWebSocketResponse) -> AsyncIterator[PodPort]:
    """Yield a PodPort for an open WebSocket, and close the WebSocket afterwards.

    Pings are sent without waiting for the pong, which a slow reader would receive late.
    """

    async def ping() -> None:
        with suppress(aiohttp.ClientError, ConnectionError):
            while True:
                await asyncio.sleep(PING_SECONDS)
                await socket.ping()

    pinging = asyncio.create_task(ping())
    try:
        yield PodPort(socket)
    finally:
        pinging.cancel()
        await socket.close()
