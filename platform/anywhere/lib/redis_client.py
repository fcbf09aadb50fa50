"""The connection to Redis, or Valkey, that the threads of a process share."""

from __future__ import annotations

import functools

import redis
from django.conf import settings


@functools.cache
def client(timeout_seconds: float = 2) -> redis.Redis:
    """Return the shared client with this socket timeout."""
    return redis.Redis.from_url(
        settings.REDIS_URL, socket_timeout=timeout_seconds, socket_connect_timeout=timeout_seconds
    )
