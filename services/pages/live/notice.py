"""What the browser shows in place of a service's page: why it cannot be opened, and what to do."""

from __future__ import annotations

from aiohttp import web
from django.conf import settings

from anywhere.lib.errors import AppError
from services.core.models import Service
from services.pages import errors
from services.pages.rules.page_text import page_text

HEADERS = {
    "Cache-Control": "no-store",
    "Content-Security-Policy": "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'",
}


def notice(request: web.Request, error: AppError, service: Service | None = None) -> web.Response:
    """Return the response that says what is wrong: a page for people, a line of text for programs."""
    link = f"/o/{service.organization.slug}/services/{service.pk}" if service else "/"
    label = "To the service" if service else "To Anywhere"
    if service and service.suspension:
        error, link, label = errors.page_of_suspended(service.name), f"{link}?do=resume", "Resume it"
    if "text/html" not in request.headers.get("Accept", ""):
        return web.Response(status=error.http_status, text=f"{error.title}. {error.detail}\n", headers=HEADERS)
    text = page_text(error.title, error.detail, settings.PUBLIC_URL + link, label)
    return web.Response(status=error.http_status, text=text, content_type="text/html", headers=HEADERS)
