"""Reads the messages that wait in the broker for a free worker."""

from __future__ import annotations

import base64
import json
import time
from typing import Any, cast

import redis
from django.conf import settings

from anywhere.operations import pubsub
from anywhere.operations.sending import RUN_TASK
from anywhere.operations.task_queues import QUEUES, SENT_AT, TaskQueue


def queued_ids() -> set[str]:
    """Return the ids of the operations whose message is still queued; an empty set if the broker does not answer.

    A message that a worker has taken is not included, even if the worker died before starting the operation.
    """
    return {_operation_id(message) for _, message in _messages(0) if message["headers"]["task"] == RUN_TASK}


def stuck_queues(now: float | None = None) -> list[TaskQueue]:
    """Return the queues whose oldest message has waited for too long."""
    now = now or time.time()
    waits = {queue: now - message["headers"].get(SENT_AT, now) for queue, message in _messages(-1)}
    return [queue for queue, seconds in waits.items() if seconds > queue.stuck_after_seconds]


def _messages(start: int) -> list[tuple[TaskQueue, dict[str, Any]]]:
    """Return the messages of each queue from this index on, the oldest last; none if the broker does not answer."""
    if not settings.REDIS_URL:
        return []
    try:
        lists = {queue: cast(list[bytes], pubsub.client().lrange(name, start, -1)) for name, queue in QUEUES.items()}
    except redis.RedisError:
        return []
    return [(queue, json.loads(message)) for queue, messages in lists.items() for message in messages]


def _operation_id(message: dict[str, Any]) -> str:
    arguments, *_ = json.loads(base64.b64decode(message["body"]))
    return str(arguments[0])
