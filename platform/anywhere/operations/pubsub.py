"""The Redis channels of events: hints that may be lost; the database rows are authoritative."""

from __future__ import annotations

from typing import Any

import redis

from anywhere.lib import redis_client


def channel(operation_id: Any) -> str:
    """Return the channel on which an operation's events are published."""
    return f"aw:operation:{operation_id}"


def client() -> redis.Redis:
    """Return the connection to Redis, which is the broker, too."""
    return redis_client.client(1)
