"""Paces the requests whose answers cost the watcher processor time: new watches, lists and releases."""

from __future__ import annotations

import asyncio

GAP_SECONDS = 0.002


class Pacer:
    """Lets one request start in each iteration of the event loop, in the order of arrival.

    A busy loop has long iterations, so it starts fewer. Thousands at once would make its probes time out, and the
    clusters would count as unreachable. A slow cluster delays no other, since nothing is held until it answers.
    """

    def __init__(self) -> None:
        self._lock = asyncio.Lock()

    async def wait(self) -> None:
        """Wait for the caller's turn."""
        async with self._lock:
            await asyncio.sleep(GAP_SECONDS)
