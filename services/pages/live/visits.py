"""A cache of page visits in one gate process; each entry is checked against the database again after a minute."""

from __future__ import annotations

import asyncio
from functools import partial

from anywhere.clusters.connection import access_of
from anywhere.operations.api.changes import in_thread
from services.core.models import Service
from services.core.selectors.service_details import switched_off
from services.pages import actions, errors, selectors
from services.pages.live.client import PageTarget

ASK_AGAIN_SECONDS = 60.0


class Visits:
    """Maps visitors' cookies to the pages they give access to."""

    def __init__(self) -> None:
        self._known: dict[tuple[str, str], asyncio.Task[PageTarget]] = {}

    async def target(self, label: str, cookie: str) -> PageTarget:
        """Return the page at a host name that the cookie gives access to; raise AppError when there is none."""
        if not cookie:
            raise errors.visit_ended()
        key = label, cookie
        if key not in self._known:
            self._known[key] = asyncio.create_task(in_thread(_target, label, cookie))
            self._known[key].add_done_callback(partial(self._keep, key))
        return await asyncio.shield(self._known[key])

    def _keep(self, key: tuple[str, str], answered: asyncio.Task[PageTarget]) -> None:
        """Cache a successful lookup for a while, but not a failed one: anybody can send cookies."""
        if answered.cancelled() or answered.exception():
            del self._known[key]
        else:
            asyncio.get_running_loop().call_later(ASK_AGAIN_SECONDS, self._known.pop, key)


def _target(label: str, cookie: str) -> PageTarget:
    visited = actions.visited_page(label, cookie)
    return target_of(visited.service, visited.name)


def target_of(service: Service, name: str) -> PageTarget:
    """Return the target for a page of a service; raise PageNotFound when its package no longer declares the page."""
    pages = {page.name: page for page in selectors.pages(service)}
    if name not in pages:
        if settings := switched_off(service, "pages").get(name):
            raise errors.page_switched_off(service.name, name, settings)
        raise errors.unknown_page(name, list(pages))
    return PageTarget(service, pages[name], access_of(service.cluster))
