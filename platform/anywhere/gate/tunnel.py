"""Many TCP streams over one connection that carries messages. Both ends use this file; it needs the standard library.

A message is its kind (1 byte), the number of its stream (4 bytes) and a payload. Whoever reads a stream grants credit
for what it has handed on. So a stream that nobody reads holds WINDOW bytes at most and delays no other one.

The portal upgrades agents through the tunnel, so it has to understand those of the version before.
"""

from __future__ import annotations

import asyncio
import itertools
import struct
import time
from collections import deque
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress

HELLO, OPEN, DATA, CREDIT, END, RESET, BEAT = range(7)
HEAD = struct.Struct("!BI")
WINDOW = 1024 * 1024
PIECE = 64 * 1024
LARGEST_MESSAGE = HEAD.size + PIECE
BEAT_SECONDS = 15.0  # load balancers drop silent connections; the shortest common limit is 30 s
SILENCE_SECONDS = 45.0  # after so long without a message the connection is dead
LINGER_SECONDS = 60.0  # for the other half of a stream, once one half has ended


class StreamBroken(ConnectionError):
    """The stream was refused or reset, or its tunnel is gone."""


class Stream:
    """One TCP stream in a tunnel."""

    def __init__(self, tunnel: Tunnel, number: int) -> None:
        self.tunnel = tunnel
        self.number = number
        self.reason = ""  # why it is broken
        self._pieces: deque[bytes] = deque()
        self._held = 0
        self._credit = WINDOW
        self._owed = 0
        self._ended = False
        self._arrived = asyncio.Event()
        self._has_credit = asyncio.Event()

    async def read(self) -> bytes:
        """Return the next bytes, none at the end; StreamBroken when the stream was reset."""
        while not self._pieces:
            if self._ended:
                return b""
            if self.reason:
                raise StreamBroken(self.reason)
            self._arrived.clear()
            await self._arrived.wait()
        piece = self._pieces.popleft()
        self._held -= len(piece)
        self._owed += len(piece)
        if self._owed >= WINDOW // 4 and not self._ended:
            owed, self._owed = self._owed, 0
            with suppress(StreamBroken):  # what has arrived is handed on all the same
                await self.tunnel.send(CREDIT, self.number, owed.to_bytes(4, "big"))
        return piece

    async def write(self, data: bytes) -> None:
        """Return when all is sent; wait while the other end has not read enough."""
        view = memoryview(data)
        while view:
            while self._credit <= 0 and not self.reason:
                self._has_credit.clear()
                await self._has_credit.wait()
            if self.reason:
                raise StreamBroken(self.reason)
            size = min(len(view), self._credit, PIECE)
            self._credit -= size
            await self.tunnel.send(DATA, self.number, view[:size])
            view = view[size:]

    async def end(self) -> None:
        """Say that nothing more will be written."""
        if not self.reason:
            await self.tunnel.send(END, self.number)

    def receive(self, kind: int, payload: bytes) -> None:
        """Handle one message without waiting; StreamBroken when the other end sends more than it may."""
        if kind == DATA:
            self._held += len(payload)
            if self._held > WINDOW:
                raise StreamBroken("the other end sends more than it may")
            if payload:  # none would be taken for the end
                self._pieces.append(payload)
        elif kind == CREDIT:
            self._credit += int.from_bytes(payload, "big")
            self._has_credit.set()
        elif kind == END:
            self._ended = True
        elif kind == RESET:
            self.stop(payload.decode("utf-8", "replace") or "the other end closed it")
        self._arrived.set()

    def stop(self, reason: str) -> None:
        """Wake whoever reads or writes with a reason."""
        self.reason = reason
        self._arrived.set()
        self._has_credit.set()


class Tunnel:
    """All streams of one connection; `accept` is called with those that the other end opens."""

    def __init__(
        self, send: Callable[[bytes], Awaitable[None]], accept: Callable[[Stream], Awaitable[None]] | None = None
    ) -> None:
        self.streams: dict[int, Stream] = {}
        self.reason = ""  # why it is closed
        self._heard = time.monotonic()
        self._send = send
        self._accept = accept
        self._numbers = itertools.count(1)
        self._turn = asyncio.Lock()  # first come, first served: streams take turns message by message
        self._tasks: set[asyncio.Future[None]] = set()

    async def send(self, kind: int, number: int = 0, payload: bytes | memoryview = b"") -> None:
        """Return when the message is handed to the connection."""
        if self.reason:
            raise StreamBroken(self.reason)
        message = b"".join((HEAD.pack(kind, number), payload))
        async with self._turn:
            await self._send(message)

    async def open(self) -> Stream:
        """Return a new stream. The other end connects it meanwhile, and resets it when it cannot."""
        number = next(self._numbers)
        stream = self.streams[number] = Stream(self, number)
        await self.send(OPEN, number)
        return stream

    def receive(self, message: bytes) -> None:
        """Handle one message without waiting, so that no stream blocks the others; StreamBroken if it is invalid."""
        if not HEAD.size <= len(message) <= LARGEST_MESSAGE:
            raise StreamBroken("the other end sends something else")
        self._heard = time.monotonic()
        kind, number = HEAD.unpack_from(message)
        payload = message[HEAD.size :]
        if kind == OPEN and self._accept is not None:
            stream = self.streams[number] = Stream(self, number)
            task = asyncio.ensure_future(self._accept(stream))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)
        elif number in self.streams:
            self.streams[number].receive(kind, payload)

    def close(self, reason: str) -> None:
        """End every stream: the connection is gone."""
        self.reason = reason
        for stream in self.streams.values():
            stream.stop(reason)
        self.streams.clear()

    async def run(self, receiving: Awaitable[None]) -> None:
        """End as `receiving` does, which reads messages until the connection ends; StreamBroken after a long silence.

        A message goes out every few seconds, whatever else does.
        """
        tasks = [asyncio.ensure_future(work) for work in (receiving, self._beat(), self._listen())]
        try:
            ended, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            for task in ended:
                task.result()
        finally:
            self.close("the connection to the other end is gone")
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    async def _beat(self) -> None:
        while True:
            await asyncio.sleep(BEAT_SECONDS)
            await self.send(BEAT)

    async def _listen(self) -> None:
        while (left := self._heard + SILENCE_SECONDS - time.monotonic()) > 0:
            await asyncio.sleep(left)
        raise StreamBroken(f"nothing was heard for {SILENCE_SECONDS:.0f} s")


async def carry(stream: Stream, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Carry bytes both ways between a stream and a socket, until both have ended."""

    async def to_stream() -> None:
        while data := await reader.read(PIECE):
            await stream.write(data)
        await stream.end()

    async def to_socket() -> None:
        while data := await stream.read():
            writer.write(data)
            await writer.drain()
        if writer.can_write_eof():
            writer.write_eof()

    tasks = [asyncio.ensure_future(to_stream()), asyncio.ensure_future(to_socket())]
    try:
        await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        await asyncio.wait(tasks, timeout=0 if _has_failed(tasks) else LINGER_SECONDS)
        if _has_failed(tasks) or not all(task.done() for task in tasks):
            await stream.tunnel.send(RESET, stream.number)
    except StreamBroken:
        pass  # the tunnel is gone, and the stream with it
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        stream.tunnel.streams.pop(stream.number, None)
        writer.close()


def _has_failed(tasks: Sequence[asyncio.Future[None]]) -> bool:
    return any(task.done() and not task.cancelled() and task.exception() is not None for task in tasks)
