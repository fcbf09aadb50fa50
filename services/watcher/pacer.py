"""Paces the requests whose answers cost the watcher processor time: new watches, lists and releases."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

GAP_SECONDS = 0.002
FEW = 20
FULL_READS = 8  # clusters whose objects are listed at the same time
SAMPLES, SLOW_SECONDS = 5, 0.1  # iterations of the event loop; a request on a new connection takes dozens


class Pacer:
    """Lets one request start in each iteration of the event loop, in the order of arrival.

    A busy loop has long iterations, so it starts fewer. Thousands at once would make its probes time out, and the
    clusters would count as unreachable.
    """

    def __init__(self) -> None:
        self._lock = asyncio.Lock()
        self._reads = asyncio.Semaphore(FULL_READS)
        self._waiting = 0

    async def wait(self) -> None:
        """Wait for the caller's turn."""
        self._waiting += 1
        try:
            async with self._lock:
                await asyncio.sleep(GAP_SECONDS)
        finally:
            self._waiting -= 1

    @asynccontextmanager
    async def full_read(self) -> AsyncIterator[None]:
        """Hold one of the slots for listing a whole cluster.

        After a wide outage, all lists at once would congest what the clusters share, such as a gate or the network.
        Probes would time out, and each of those restarts a cluster's lists.
        """
        self._waiting += 1
        try:
            async with self._reads:
                yield
        finally:
            self._waiting -= 1

    async def drain(self) -> None:
        """Wait until few requests and full reads are queued."""
        while self._waiting > FEW:
            await asyncio.sleep(SLOW_SECONDS)


async def is_overloaded() -> bool:
    """Return whether the event loop is so slow that a request may time out though its cluster answers."""
    started = time.monotonic()
    for _ in range(SAMPLES):
        await asyncio.sleep(GAP_SECONDS)
    return time.monotonic() - started > SAMPLES * SLOW_SECONDS
