"""A cache of page visits in one gate process; an entry is dropped after a minute, or when its access ends."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from functools import partial
from uuid import UUID

from anywhere.clusters.connection import access_of
from anywhere.operations.api.access_watch import until_revoked
from anywhere.operations.api.changes import in_thread
from services.core.models import Service
from services.core.selectors.service_details import switched_off
from services.pages import actions, errors, selectors
from services.pages.live.client import PageTarget

ASK_AGAIN_SECONDS = 60.0


class Visits:
    """Maps visitors' cookies to the pages they give access to."""

    def __init__(self) -> None:
        self._known: dict[tuple[str, str], asyncio.Task[tuple[PageTarget, UUID]]] = {}
        self._watches: set[asyncio.Task[None]] = set()

    async def target(self, label: str, cookie: str) -> PageTarget:
        """Return the page at a host name that the cookie gives access to; raise AppError when there is none."""
        if not cookie:
            raise errors.visit_ended()
        key = label, cookie
        if key not in self._known:
            self._known[key] = asyncio.create_task(in_thread(_target, label, cookie))
            self._known[key].add_done_callback(partial(self._keep, key))
        target, _ = await asyncio.shield(self._known[key])
        return target

    def _keep(self, key: tuple[str, str], answered: asyncio.Task[tuple[PageTarget, UUID]]) -> None:
        """Cache a successful lookup for a while, but not a failed one: anybody can send cookies."""
        if answered.cancelled() or answered.exception():
            del self._known[key]
        else:
            watch = asyncio.create_task(self._drop_later(key, answered.result()[1]))
            self._watches.add(watch)
            watch.add_done_callback(self._watches.discard)

    async def _drop_later(self, key: tuple[str, str], user_id: UUID) -> None:
        try:
            with suppress(TimeoutError):
                async with asyncio.timeout(ASK_AGAIN_SECONDS):
                    await until_revoked(user_id, lambda: in_thread(actions.visited_page, *key))
        finally:
            del self._known[key]


def _target(label: str, cookie: str) -> tuple[PageTarget, UUID]:
    visited, user = actions.visited_page(label, cookie)
    return target_of(visited.service, visited.name), user.pk


def target_of(service: Service, name: str) -> PageTarget:
    """Return the target for a page of a service; raise PageNotFound when its package no longer declares the page."""
    pages = {page.name: page for page in selectors.pages(service)}
    if name not in pages:
        if settings := switched_off(service, "pages").get(name):
            raise errors.page_switched_off(service.name, name, settings)
        raise errors.unknown_page(name, list(pages))
    return PageTarget(service, pages[name], access_of(service.cluster))
