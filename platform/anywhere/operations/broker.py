"""Reads which operations still have a message in the broker: they are waiting for a free worker and are not lost."""

from __future__ import annotations

import base64
import json
from typing import Any, cast

import redis
from celery import current_app
from django.conf import settings

from anywhere.operations import pubsub
from anywhere.operations.actions import RUN_TASK


def queued_ids() -> set[str]:
    """Return the ids of the operations whose message is still queued; an empty set if the broker does not answer.

    A message that a worker has taken is not included, even if the worker died before starting the operation.
    """
    if not settings.REDIS_URL:
        return set()
    try:
        messages = cast(list[bytes], pubsub.client().lrange(current_app.conf.task_default_queue, 0, -1))
    except redis.RedisError:
        return set()
    return {_operation_id(message) for message in map(json.loads, messages) if message["headers"]["task"] == RUN_TASK}


def _operation_id(message: dict[str, Any]) -> str:
    arguments, *_ = json.loads(base64.b64decode(message["body"]))
    return str(arguments[0])
