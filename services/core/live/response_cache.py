"""A short-lived cache for responses from clusters, since many people may view the same page."""

from __future__ import annotations

import hashlib
from collections.abc import Callable
from typing import Any

from django.core.cache import cache
from redis.exceptions import RedisError


def get_or_read(key: str, seconds: int, read: Callable[[], dict[str, Any]]) -> dict[str, Any]:
    """Return the cached result, or read and cache it; a result in the state "unreachable" is not cached."""
    name = hashlib.sha256(key.encode()).hexdigest()
    try:
        if (found := cache.get(name)) is not None:
            return dict(found)
    except (RedisError, OSError):
        return read()
    found = read()
    if found["state"] != "unreachable":
        try:
            cache.set(name, found, seconds)
        except (RedisError, OSError):
            return found
    return found
