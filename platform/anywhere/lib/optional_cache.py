"""The cache, for results that can be computed again: while Valkey is down, nothing is found and nothing is stored."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from django.core.cache import cache
from redis.exceptions import RedisError


def get(key: str) -> Any:
    """Return the cached value, or None."""
    with suppress(RedisError, OSError):
        return cache.get(key)
    return None


def put(key: str, value: Any, seconds: int) -> None:
    """Cache a value."""
    with suppress(RedisError, OSError):
        cache.set(key, value, seconds)
