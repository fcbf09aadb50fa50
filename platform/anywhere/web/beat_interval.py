"""A beat interval that tolerates changes of the system clock."""

from __future__ import annotations

from datetime import datetime

from celery.schedules import schedstate, schedule


class Every(schedule):
    """A fixed interval that also holds after the clock is set back; Celery's own would wait that much longer."""

    def is_due(self, last_run_at: datetime) -> schedstate:
        """Return whether the task is due, and in how many seconds to ask again."""
        found = super().is_due(last_run_at)
        if found.next > self.seconds:  # the last run is now in the future
            return schedstate(is_due=True, next=self.seconds)
        return found
