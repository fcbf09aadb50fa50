"""Detects a followed log that its node has stopped sending.

A kubelet starts watching for rotation when it first reaches the end of a log file. If the file was rotated before that,
the kubelet sends nothing until the next rotation and then skips the whole file in between. A new request reads that
file.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import aclosing

BUSY_BYTES = 64 * 1024  # a log that sent less will not rotate twice before the idle request is retried anyway
STALL_SECONDS = 1.5


class Stalled(Exception):
    """The node has sent its file to the end, and the newer one has to be requested."""


async def until_stalled(
    chunks: AsyncGenerator[bytes], has_newer_line: Callable[[], Awaitable[bool]], seconds: float = STALL_SECONDS
) -> AsyncGenerator[bytes]:
    """Yield the chunks of a followed log; raise Stalled when a busy log is silent but its node has a newer line.

    A log that was silent with no newer line is at the end of its current file, where its node watches for rotation.
    """
    size = 0
    async with aclosing(chunks):
        async for first in chunks:
            yield first
            size += len(first)
            if size >= BUSY_BYTES:
                break
        is_watched = False
        while not is_watched:
            read = asyncio.ensure_future(anext(chunks, None))
            try:
                if not await _ends_within(read, seconds):
                    is_watched = not await has_newer_line()
                    if not is_watched and not await _ends_within(read, seconds / 3):
                        raise Stalled
                chunk = await read
            finally:
                if read.cancel():
                    await asyncio.wait([read])
            if chunk is None:
                return
            yield chunk
        async for later in chunks:
            yield later


async def _ends_within(read: asyncio.Future[bytes | None], seconds: float) -> bool:
    await asyncio.wait([read], timeout=seconds)
    return read.done()
