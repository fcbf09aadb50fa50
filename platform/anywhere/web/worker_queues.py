"""Lets one worker process serve all queues: it takes messages only from those that have a free thread."""

from __future__ import annotations

from collections import Counter

from celery.worker import state
from kombu.utils.scheduling import round_robin_cycle

from anywhere.operations.task_queues import QUEUES


class QueuesWithFreeThreads(round_robin_cycle):
    """The broker's `queue_order_strategy`. The messages of a full queue stay in the broker, for any worker."""

    def consume(self, n: int) -> list[str]:
        """Return the queues to read next; the worker asks after each message, and every second."""
        busy = Counter(request.delivery_info["routing_key"] for request in list(state.requests.values()))
        return [name for name in self.items[:n] if name not in QUEUES or busy[name] < QUEUES[name].threads]
