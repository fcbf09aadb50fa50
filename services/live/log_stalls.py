"""Notices a followed log that its node has stopped sending.

A kubelet begins to watch for rotation when it first reaches the end of a log file. When the file was rotated before
that, it sends nothing until the next rotation and then leaves out the whole file between. A new request reads that
file.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncGenerator, Callable
from contextlib import aclosing

BUSY_BYTES = 64 * 1024  # a log that gave less is not rotated twice before a silent request is repeated anyway
STALL_SECONDS = 2.0


class Stalled(Exception):
    """The log has to be requested again."""


async def until_stalled(
    chunks: AsyncGenerator[bytes], has_new_lines: Callable[[], bool], seconds: float = STALL_SECONDS
) -> AsyncGenerator[bytes]:
    """Yield the chunks of a followed log; Stalled when its first silence follows a lot of them, with new lines.

    A log that has continued after a silence is watched by its node, and may be silent again.
    """
    clock = asyncio.get_running_loop().time
    size, is_watched = 0, False
    async with aclosing(chunks):
        while True:
            began = clock()
            may_stall = size >= BUSY_BYTES and not is_watched and has_new_lines()
            try:
                async with asyncio.timeout(seconds if may_stall else None):
                    chunk = await anext(chunks, None)
            except TimeoutError:
                raise Stalled from None
            if chunk is None:
                return
            is_watched = is_watched or (size > 0 and clock() - began >= seconds)
            size += len(chunk)
            yield chunk
