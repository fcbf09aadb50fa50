"""Errors of logs."""

from __future__ import annotations

from anywhere.kubernetes.errors import NotFound, TimedOut
from anywhere.lib.api.faults import TooManyRequests


def logs_too_long() -> TimedOut:
    """Return the error of logs that were not read in time."""
    return TimedOut("The logs are too long. Narrow them with `pod`, `since` or `limit`, or stream them.")


def log_removed() -> NotFound:
    """Return the error of a log that its node does not have any more."""
    return NotFound("Its node has removed this log.")


def too_many_log_streams(most: int) -> TooManyRequests:
    """Return the error for a user who has reached the limit of log streams."""
    return TooManyRequests(f"You already have {most} log streams open. Close one.", retry_after=5)
