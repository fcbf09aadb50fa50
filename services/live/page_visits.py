"""Who is on a page, as one process of the gate knows it: the database is asked again every minute."""

from __future__ import annotations

import asyncio
from functools import partial

from anywhere.clusters.connection import access_of
from anywhere.operations.api.changes import in_thread
from services import errors
from services.actions import page_visits
from services.live.page_client import PageTarget
from services.models import Service
from services.selectors import service_details

ASK_AGAIN_SECONDS = 60.0


class Visits:
    """The pages that cookies lead to."""

    def __init__(self) -> None:
        self._known: dict[tuple[str, str], asyncio.Task[PageTarget]] = {}

    async def target(self, label: str, cookie: str) -> PageTarget:
        """Return the page of a host name that the owner of a cookie may be on; an AppError when there is none."""
        if not cookie:
            raise errors.visit_ended()
        key = label, cookie
        if key not in self._known:
            self._known[key] = asyncio.create_task(in_thread(_target, label, cookie))
            self._known[key].add_done_callback(partial(self._keep, key))
        return await asyncio.shield(self._known[key])

    def _keep(self, key: tuple[str, str], answered: asyncio.Task[PageTarget]) -> None:
        """Keep an answer for a while, but no refusal: anybody can send cookies."""
        if answered.cancelled() or answered.exception():
            del self._known[key]
        else:
            asyncio.get_running_loop().call_later(ASK_AGAIN_SECONDS, self._known.pop, key)


def _target(label: str, cookie: str) -> PageTarget:
    visited = page_visits.visited_page(label, cookie)
    return target_of(visited.service, visited.name)


def target_of(service: Service, name: str) -> PageTarget:
    """Return the way to a page of a service; PageNotFound when its package does not name it any more."""
    pages = {page.name: page for page in service_details.pages(service)}
    if name not in pages:
        raise errors.unknown_page(name, list(pages))
    return PageTarget(service, pages[name], access_of(service.cluster))
