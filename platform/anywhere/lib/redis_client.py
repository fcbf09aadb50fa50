"""The connection to Redis, or Valkey, that the threads of a process share."""

from __future__ import annotations

import functools
import json
import logging
from typing import Any

import redis
from django.conf import settings

logger = logging.getLogger(__name__)


@functools.cache
def client(timeout_seconds: float = 2) -> redis.Redis:
    """Return the shared client with this socket timeout."""
    return redis.Redis.from_url(
        settings.REDIS_URL, socket_timeout=timeout_seconds, socket_connect_timeout=timeout_seconds
    )


def publish(channel: str, message: dict[str, Any]) -> bool:
    """Publish a message to the subscribers, and return whether it was sent; when Redis is down, only log it."""
    if not settings.REDIS_URL:
        return False
    try:
        client(1).publish(channel, json.dumps(message, default=str))
    except redis.RedisError:
        logger.warning("live.publish_failed", extra={"channel": channel})
        return False
    return True
