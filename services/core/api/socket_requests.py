"""Code shared by the API's WebSockets: authentication and origin checks."""

from __future__ import annotations

import io
from collections.abc import Awaitable, Callable, Mapping
from typing import Any
from urllib.parse import parse_qs, urlsplit

from django.conf import settings
from django.contrib.auth.middleware import AuthenticationMiddleware
from django.contrib.sessions.middleware import SessionMiddleware
from django.core.exceptions import DisallowedHost
from django.core.handlers.asgi import ASGIRequest
from django.http import HttpRequest, HttpResponse

Scope = dict[str, Any]
Receive = Callable[[], Awaitable[Mapping[str, Any]]]
Send = Callable[[Mapping[str, Any]], Awaitable[None]]


def _answer(request: HttpRequest) -> HttpResponse:
    raise AssertionError("nothing is answered here")


def request_of(scope: Scope) -> HttpRequest:
    """Return the WebSocket's request as an HTTP request, with its session reloaded."""
    scheme = {"ws": "http", "wss": "https"}.get(scope.get("scheme", ""), "http")
    request = ASGIRequest({**scope, "type": "http", "method": "GET", "scheme": scheme}, io.BytesIO())
    SessionMiddleware(_answer).process_request(request)
    AuthenticationMiddleware(_answer).process_request(request)
    return request


def is_from_here(scope: Scope) -> bool:
    """Return whether the request comes from the portal's pages or has a token: browsers send cookies from any site."""
    request = request_of(scope)
    origin = request.headers.get("Origin")
    if origin is None:
        return "Authorization" in request.headers
    try:
        return origin in settings.CSRF_TRUSTED_ORIGINS or urlsplit(origin).netloc == request.get_host()
    except DisallowedHost, ValueError:
        return False


def query_of(scope: Scope) -> dict[str, str]:
    """Return the query parameters; the last value of a repeated parameter wins."""
    return {key: values[-1] for key, values in parse_qs(scope["query_string"].decode("latin-1")).items()}


class SocketSender:
    """Sends messages until the client disconnects."""

    def __init__(self, send: Send) -> None:
        self._send = send
        self.is_gone = False

    async def __call__(self, message: Mapping[str, Any]) -> None:
        """Send a message; do nothing once the client has disconnected."""
        if self.is_gone:
            return
        try:
            await self._send(message)
        except OSError, RuntimeError:  # raised by the server when the client has disconnected
            self.is_gone = True
