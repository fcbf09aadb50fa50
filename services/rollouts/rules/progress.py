"""Decides what a rollout does next. Pure.

An upgrade's outcome is certain only after the service has been watched, so until then it reserves one of the failures
that are still allowed. The upgrades that a rollout starts therefore never exceed its failure limit.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


class NextStep(StrEnum):
    """The next step of a rollout."""

    WAIT = "wait"
    NEXT_STAGE = "next_stage"
    FINISH = "finish"
    STOP = "stop"


@dataclass(frozen=True)
class RolloutCounts:
    """A rollout's service counts by state. `awaited` counts services that the portal will upgrade automatically."""

    offered: int = 0
    awaited: int = 0
    under_way: int = 0
    works: int = 0
    failed: int = 0


def free_slots(max_failures: int, counts: RolloutCounts) -> int:
    """Return how many upgrades may begin now."""
    return max(0, max_failures - counts.failed - counts.under_way)


def next_step(counts: RolloutCounts, max_failures: int, *, is_last: bool, is_watched: bool) -> NextStep:
    """Return the next step; `is_watched` means that the stage has lasted its minimum time.

    A stage without any upgrade says nothing about the version, so the next stage waits for the first upgrade to end.
    """
    if counts.failed >= max_failures:
        return NextStep.STOP
    if not is_watched or counts.under_way or counts.awaited:
        return NextStep.WAIT
    if is_last:
        return NextStep.FINISH
    return NextStep.NEXT_STAGE if counts.works or counts.failed or not counts.offered else NextStep.WAIT
