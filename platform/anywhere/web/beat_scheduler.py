"""The scheduler that lets several beats run side by side."""

from __future__ import annotations

from typing import Any

from celery.beat import PersistentScheduler
from django.core.cache import cache


class SharedScheduler(PersistentScheduler):
    """Sends a task unless another beat has just sent it. After Valkey is flushed, a task may be sent once too often."""

    def apply_async(self, entry: Any, *args: Any, **kwargs: Any) -> Any:
        """Send a due task. The claim ends a little early, so that it never blocks this beat's next turn."""
        seconds = getattr(entry.schedule, "seconds", 60)  # Celery adds a crontab of its own
        if cache.add(f"beat:{entry.name}", 1, 0.9 * seconds):
            return super().apply_async(entry, *args, **kwargs)
        return None
