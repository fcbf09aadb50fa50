"""The gate: accepts agents of clusters that the portal cannot reach, and serves the web pages of services.

It is a separate process, so that upgrading the portal drops none of the connections that pass through it.
"""

from __future__ import annotations

import argparse
import os
from urllib.parse import urlsplit

from aiohttp import web
from aiohttp.typedefs import Handler, Middleware
from django.conf import settings

LEAVE_SECONDS = 2.0  # grace period for in-flight requests on shutdown


def application(pages_url: str) -> web.Application:
    """Return the application; every page has its own subdomain of `pages_url`, which may be ""."""
    app = web.Application(middlewares=[_pages(pages_url)] if pages_url and "services.pages" in settings.APPS else [])
    app.router.add_get("/livez", _alive)
    return app


def _pages(pages_url: str) -> Middleware:
    from services.pages.live import serving

    below = f".{urlsplit(pages_url).hostname}"

    @web.middleware
    async def choose_by_host(request: web.Request, handler: Handler) -> web.StreamResponse:
        host = (urlsplit(f"//{request.host}").hostname or "").rstrip(".")
        if host.endswith(below):
            return await serving.serve(request)
        return await handler(request)

    return choose_by_host


async def _alive(_: web.Request) -> web.Response:
    return web.json_response({"status": "ok"})


def main() -> None:
    """Serve until the process is stopped."""
    parser = argparse.ArgumentParser(prog="anywhere.web.gate", description=__doc__)
    parser.add_argument("--host", default="127.0.0.1")
    parser.add_argument("--port", type=int, default=8002)
    parser.add_argument("--proxy-host", default="127.0.0.1", help="where the portal's own processes connect")
    parser.add_argument("--proxy-port", type=int, default=8004)
    options = parser.parse_args()

    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "anywhere.web.settings")
    from services.watcher.tables import ApprovalTables, set_up

    set_up(ApprovalTables)
    from anywhere.web import heartbeats
    from anywhere.web.tunnels import Tunnels

    heartbeats.start("gate")
    app = application(settings.PAGES_URL)
    Tunnels(settings.REDIS_URL, options.proxy_host, options.proxy_port).add_to(app)
    web.run_app(app, host=options.host, port=options.port, shutdown_timeout=LEAVE_SECONDS, access_log=None, print=None)


if __name__ == "__main__":
    main()
