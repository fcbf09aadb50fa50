"""Limits how many threads of a queue one organization holds in this worker, so that some stay free for the others.

Work over the limit gives its thread back at once, and is sent to the end of its queue when the organization's other
work ends. That is remembered only in memory: after a restart the sweeper or the next periodic task sends it.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from uuid import UUID

from anywhere.operations.task_queues import TaskQueue


@dataclass
class _Share:
    running: int = 0
    deferred: dict[str, Callable[[], object]] = field(default_factory=dict)  # oldest first


_lock = threading.Lock()
_shares: dict[tuple[TaskQueue, UUID], _Share] = {}


@contextmanager
def thread_of(
    queue: TaskQueue, organization: UUID, subject: str = "", send_again: Callable[[], object] | None = None
) -> Iterator[bool]:
    """Yield whether the organization may use this thread; if not, call `send_again` later, once for each subject."""
    with _lock:
        share = _shares.setdefault((queue, organization), _Share())
        is_allowed = share.running < queue.per_organization
        if is_allowed:
            share.running += 1
            share.deferred.pop(subject, None)
        elif send_again:
            share.deferred[subject] = send_again
    try:
        yield is_allowed
    finally:
        for send in _release(queue, organization) if is_allowed else ():
            send()


def threads_in_use(queue: TaskQueue) -> int:
    """Return how many threads of a queue all organizations hold in this worker."""
    with _lock:
        return sum(share.running for (of, _), share in _shares.items() if of == queue)


def _release(queue: TaskQueue, organization: UUID) -> list[Callable[[], object]]:
    """Free a thread and return the oldest deferred work; all of it after the last, as nothing else would send it."""
    with _lock:
        share = _shares[queue, organization]
        share.running -= 1
        if not share.running:
            return list(_shares.pop((queue, organization)).deferred.values())
        return [share.deferred.pop(next(iter(share.deferred)))] if share.deferred else []
