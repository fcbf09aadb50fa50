"""What all WebSockets of the API share: whose request one is, and where it may come from."""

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
    """Return the WebSocket's request as one of HTTP, with its session read again."""
    scheme = {"ws": "http", "wss": "https"}.get(scope.get("scheme", ""), "http")
    request = ASGIRequest({**scope, "type": "http", "method": "GET", "scheme": scheme}, io.BytesIO())
    SessionMiddleware(_answer).process_request(request)
    AuthenticationMiddleware(_answer).process_request(request)
    return request


def is_from_here(scope: Scope) -> bool:
    """Return whether the portal's own pages ask, or a program with a token: browsers send cookies for any page."""
    request = request_of(scope)
    origin = request.headers.get("Origin")
    if origin is None:
        return "Authorization" in request.headers
    try:
        return origin in settings.CSRF_TRUSTED_ORIGINS or urlsplit(origin).netloc == request.get_host()
    except (DisallowedHost, ValueError):
        return False


def query_of(scope: Scope) -> dict[str, str]:
    """Return the query, the last of several values of one name."""
    return {key: values[-1] for key, values in parse_qs(scope["query_string"].decode("latin-1")).items()}


class SocketSender:
    """Sends messages until the other side has left."""

    def __init__(self, send: Send) -> None:
        self._send = send
        self.is_gone = False

    async def __call__(self, message: Mapping[str, Any]) -> None:
        """Send a message; nothing happens when nobody is there any more."""
        if self.is_gone:
            return
        try:
            await self._send(message)
        except (OSError, RuntimeError):  # the server says so when the other side has left
            self.is_gone = True
