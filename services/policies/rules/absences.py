"""Finds from occasional readings of a service's pods that one of them may have been away for too long."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from anywhere.lib.times import require_time

SHORTEST_INTERVAL, LONGEST_INTERVAL = timedelta(minutes=1), timedelta(minutes=15)


def interval(tolerated: timedelta) -> timedelta:
    """Return how often to read the pods, so that a short absence is not taken for a long one."""
    return min(max(tolerated / 12, SHORTEST_INTERVAL), LONGEST_INTERVAL)


def observe(
    memory: Mapping[str, Any], pods: Mapping[str, str] | None, tolerated: timedelta | None, now: datetime
) -> dict[str, Any]:
    """Return the memory after a reading; its `returned_at` is the end of the last absence that was too long.

    `pods` says by name when each became ready, and is None while one is not. An absence counts from the last reading
    that found all ready, so one that began and ended while the portal was down is not missed.
    """
    since = memory.get("away_since") or memory.get("read_at") or now.isoformat()
    if pods is None:
        return {**memory, "away_since": since}
    has_restarted = any(pods.get(name, ready_at) != ready_at for name, ready_at in memory.get("pods", {}).items())
    updated = {**memory, "pods": dict(pods), "read_at": now.isoformat(), "away_since": None}
    if (has_restarted or memory.get("away_since")) and tolerated is not None and now - require_time(since) >= tolerated:
        updated["returned_at"] = now.isoformat()
    return updated


def while_suspended(memory: Mapping[str, Any]) -> dict[str, Any]:
    """Return the memory of a suspended service: no pod misses anything while all are stopped."""
    return {**memory, "read_at": None}
