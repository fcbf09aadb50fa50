"""What a browser's session holds between two steps of signing in: sealed, and for ten minutes."""

from __future__ import annotations

import time
from typing import Any

from django.contrib.auth import SESSION_KEY
from django.http import HttpRequest

from anywhere.lib.encryption import seal, unseal

SECONDS = 600


def shorten_anonymous(request: HttpRequest) -> None:
    """Let the session expire soon unless somebody is signed in, since anybody can create one."""
    if SESSION_KEY not in request.session:
        request.session.set_expiry(SECONDS)


def put(request: HttpRequest, name: str, value: Any) -> None:
    """Store a JSON value."""
    request.session[f"signon.{name}"] = [time.time() + SECONDS, seal(value, f"signon.{name}").hex()]
    shorten_anonymous(request)


def get(request: HttpRequest, name: str) -> Any:
    """Return a value, or None if it is missing or has expired."""
    until, sealed = request.session.get(f"signon.{name}", (0, ""))
    return unseal(bytes.fromhex(sealed), f"signon.{name}") if until > time.time() else None


def drop(request: HttpRequest, *names: str) -> None:
    """Forget values."""
    for name in names:
        request.session.pop(f"signon.{name}", None)
