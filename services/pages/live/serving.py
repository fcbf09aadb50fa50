"""The web pages of services, each at a host name of its own, which the gate serves for browsers.

A browser arrives with a code from the portal and exchanges it for a cookie that no other page can read. Services are
same-site to each other, so SameSite does not isolate them: requests from another page are rejected here.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from urllib.parse import quote, urlsplit

from aiohttp import web
from django.conf import settings

from anywhere.lib.api.errors import as_app_error
from anywhere.lib.errors import AppError
from anywhere.operations.api.changes import in_thread
from catalog.rules.pages import S3
from services.pages import actions, errors
from services.pages.live import buckets, exchange
from services.pages.live.clients import PageClients
from services.pages.live.notice import notice
from services.pages.live.visits import Visits

logger = logging.getLogger(__name__)
ENTER = "/.anywhere/enter"
SAFE = "/?&=%:@!$'()*+,;~[]#"  # characters that are not percent-encoded in a URL
COOKIE = "__Host-anywhere-page"
CHECK_SECONDS = 1.0  # during a long response, between checks that the client is connected and still authorized

_clients = PageClients()
_visits = Visits()


async def serve(request: web.Request) -> web.StreamResponse:
    """Return the response to one request to a page's host."""
    host = urlsplit(f"//{request.host}").hostname or ""
    label = host.rstrip(".").removesuffix(f".{urlsplit(settings.PAGES_URL).hostname}")
    if request.path == ENTER:
        return await _enter(request, label)
    cookie = request.cookies.get(COOKIE, "")
    try:
        target = await _visits.target(label, cookie)
    except errors.VisitEnded as error:
        return _send_to_portal(request, label) if is_navigation(request) else notice(request, error)
    except Exception as error:
        return notice(request, as_app_error(error))
    if is_foreign(request):
        return notice(request, errors.foreign_page())
    try:
        async with _clients.using(target) as client, _while_connected_and_allowed(request, label, cookie):
            if target.page.kind == S3 and not target.service.cluster.is_practice:
                return await buckets.serve(request, client)
            return await exchange.exchange(request, client, COOKIE)
    except AppError as error:
        return notice(request, error, target.service)
    except Exception as error:
        if request.transport is None or request.writer.output_size:
            raise  # the client is gone, or part of the response was already sent
        return notice(request, as_app_error(error), target.service)


def is_navigation(request: web.Request) -> bool:
    """Return whether the request is a top-level navigation. Without Sec-Fetch-Mode, a GET for HTML counts as one."""
    mode, into = request.headers.get("Sec-Fetch-Mode"), request.headers.get("Sec-Fetch-Dest", "document")
    if mode is None:
        return request.method == "GET" and "text/html" in request.headers.get("Accept", "")
    return request.method in ("GET", "HEAD") and mode == "navigate" and into == "document"


def is_foreign(request: web.Request) -> bool:
    """Return whether the request comes from another page. For a WebSocket, only the Origin header shows this."""
    origin, site = request.headers.get("Origin"), request.headers.get("Sec-Fetch-Site")
    if origin is not None and site != "same-origin" and urlsplit(origin).netloc != request.host:
        return True
    return site in ("same-site", "cross-site") and not is_navigation(request)


async def _enter(request: web.Request, label: str) -> web.Response:
    """Exchange a code for the cookie, and redirect to the page."""
    path = request.query.get("to", "/")
    path = path if path.startswith("/") and not path.startswith(("//", "/\\", ENTER)) else "/"
    cookie = await in_thread(actions.enter, label, request.query.get("code", ""))
    if not cookie and COOKIE not in request.cookies:
        return notice(request, errors.code_used())
    headers = {"Referrer-Policy": "no-referrer", "Cache-Control": "no-store", "Location": quote(path, safe=SAFE)}
    response = web.Response(status=303, headers=headers)
    if cookie:
        response.set_cookie(COOKIE, cookie, path="/", secure=True, httponly=True, samesite="Lax")
    return response


def _send_to_portal(request: web.Request, label: str) -> web.Response:
    """Return a redirect to the portal, which authenticates the visitor and sends them back with a code."""
    address = f"{settings.PUBLIC_URL}/open/{quote(label, safe='')}?to={quote(request.raw_path, safe='')}"
    return web.Response(status=303, headers={"Location": address, "Cache-Control": "no-store"})


@asynccontextmanager
async def _while_connected_and_allowed(request: web.Request, label: str, cookie: str) -> AsyncIterator[None]:
    """End the response when the client disconnects or is no longer authorized."""
    serving = asyncio.current_task()

    async def check() -> None:
        while request.transport is not None and not request.transport.is_closing():
            await asyncio.sleep(CHECK_SECONDS)
            try:
                await _visits.target(label, cookie)
            except AppError:
                if request.transport is not None:
                    request.transport.close()
            except Exception:  # for example, the database is down: access is unknown, so check again later
                logger.warning("page.not_checked", extra={"page": label})
        assert serving is not None
        serving.cancel()

    checking = asyncio.create_task(check())
    try:
        yield
    finally:
        checking.cancel()
