"""The HTTP clients of all pages that one process serves: created on first request, closed when idle."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from anywhere.kubernetes.errors import Unreachable
from services.pages.live.client import PageClient, PageTarget

IDLE_SECONDS = 120.0


class PageClients:
    """Keeps one client for each page while somebody uses it, and a while longer."""

    def __init__(self) -> None:
        self._clients: dict[tuple[Any, ...], PageClient] = {}
        self._users: dict[tuple[Any, ...], int] = {}
        self._timers: dict[tuple[Any, ...], asyncio.TimerHandle] = {}
        self._closing: set[asyncio.Task[None]] = set()

    @asynccontextmanager
    async def using(self, target: PageTarget) -> AsyncIterator[PageClient]:
        """Return the client of a page."""
        key = target.key
        if key not in self._clients:
            self._clients[key] = PageClient(target)
        if timer := self._timers.pop(key, None):
            timer.cancel()
        self._users[key] = self._users.get(key, 0) + 1
        try:
            await self._clients[key].open()
            yield self._clients[key]
        except Unreachable:
            self._clients[key].is_lost = True
            raise
        finally:
            self._users[key] -= 1
            if not self._users[key]:
                self._timers[key] = asyncio.get_running_loop().call_later(IDLE_SECONDS, self._close, key)

    def _close(self, key: tuple[Any, ...]) -> None:
        del self._timers[key], self._users[key]
        task = asyncio.create_task(self._clients.pop(key).close())
        self._closing.add(task)
        task.add_done_callback(self._closing.discard)
