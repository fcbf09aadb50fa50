"""An interactive command in a container: input and output, terminal size, and exit code."""

from __future__ import annotations

import json
from collections.abc import AsyncGenerator

import aiohttp

from anywhere.kubernetes.errors import Unreachable
from anywhere.kubernetes.exec_protocol import PROTOCOLS, STATUS, STDERR, STDOUT, exit_code_of

STDIN, RESIZE, CLOSE = 0, 4, 255
LARGEST_WRITE = 64 * 1024
BROKEN = "The connection to the container broke."


class InteractiveCommand:
    """One running command, over the WebSocket that started it."""

    def __init__(self, socket: aiohttp.ClientWebSocketResponse) -> None:
        self._socket = socket
        self.exit_code: int | None = None  # set once `output` is exhausted

    @property
    def can_end_input(self) -> bool:
        """Return whether the cluster supports closing only stdin, as Kubernetes does since 1.30."""
        return self._socket.protocol == PROTOCOLS[0]

    async def write(self, data: bytes) -> None:
        """Write to the command's input; Unreachable when the connection broke."""
        for start in range(0, len(data), LARGEST_WRITE):
            await self._send(bytes([STDIN]) + data[start : start + LARGEST_WRITE])

    async def resize(self, columns: int, rows: int) -> None:
        """Send the size of the terminal."""
        await self._send(bytes([RESIZE]) + json.dumps({"Width": columns, "Height": rows}).encode())

    async def end_input(self) -> None:
        """Close the command's stdin."""
        await self._send(bytes([CLOSE, STDIN]))

    async def _send(self, message: bytes) -> None:
        try:
            await self._socket.send_bytes(message)
        except (aiohttp.ClientError, ConnectionError) as exc:
            raise Unreachable(BROKEN, outcome_unknown=True) from exc

    async def output(self) -> AsyncGenerator[tuple[int, bytes]]:
        """Yield (stream, data), 1 for stdout and 2 for stderr, until the command ended; then `exit_code` is known.

        Raise `command.not_started` when the container does not have it, Unreachable when the connection broke.
        """
        async for message in self._socket:
            if message.type is not aiohttp.WSMsgType.BINARY or not message.data:
                continue
            channel, data = message.data[0], message.data[1:]
            if channel in (STDOUT, STDERR) and data:
                yield channel, data
            elif channel == STATUS:
                self.exit_code = exit_code_of(data)
                return
        raise Unreachable(BROKEN, outcome_unknown=True)
