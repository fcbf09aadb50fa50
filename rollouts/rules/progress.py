"""What a rollout does next. Pure.

A failure is certain only when a service has been watched, so each upgrade takes one of the failures that are still
allowed until then. That is why a rollout never makes more failures than its limit by the upgrades that it starts.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


class NextStep(StrEnum):
    """What comes next."""

    WAIT = "wait"
    NEXT_STAGE = "next_stage"
    FINISH = "finish"
    STOP = "stop"


@dataclass(frozen=True)
class RolloutCounts:
    """How many services of a rollout are where. `awaited` are those that the portal will upgrade automatically."""

    offered: int = 0
    awaited: int = 0
    under_way: int = 0
    works: int = 0
    failed: int = 0


def free_places(max_failures: int, counts: RolloutCounts) -> int:
    """Return how many upgrades may begin now."""
    return max(0, max_failures - counts.failed - counts.under_way)


def next_step(counts: RolloutCounts, max_failures: int, *, is_last: bool, is_watched: bool) -> NextStep:
    """Return what to do; `is_watched`: the stage has lasted as long as it has to.

    A stage in which nobody has upgraded yet says nothing, so the next one waits for the first upgrade to end.
    """
    if counts.failed >= max_failures:
        return NextStep.STOP
    if not is_watched or counts.under_way or counts.awaited:
        return NextStep.WAIT
    if is_last:
        return NextStep.FINISH
    return NextStep.NEXT_STAGE if counts.works or counts.failed or not counts.offered else NextStep.WAIT
