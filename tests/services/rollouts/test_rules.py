"""The rules of rollouts: whom a stage reaches, when upgrades begin, what counts as a failure."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from uuid import UUID, uuid4

import pytest

from services.rollouts.rules.outcomes import UpgradeObservation, UpgradeOutcome, assess
from services.rollouts.rules.progress import NextStep, RolloutCounts, free_slots, next_step
from services.rollouts.rules.shares import chosen, size
from services.rollouts.rules.windows import is_open

NOW = datetime(2030, 3, 6, 12, tzinfo=UTC)
WATCH = timedelta(minutes=10)


def ago(minutes: float) -> datetime:
    return NOW - timedelta(minutes=minutes)


@pytest.mark.parametrize(
    ("total", "percent", "number"), [(20, 5, 1), (20, 25, 5), (20, 100, 20), (3, 5, 1), (0, 5, 0), (101, 5, 6)]
)
def test_a_share_is_rounded_up(total: int, percent: int, number: int) -> None:
    assert size(total, percent) == number


def test_a_larger_share_contains_a_smaller_one_regardless_of_order() -> None:
    rollout, services = uuid4(), [uuid4() for _ in range(200)]
    stages = [set(chosen(rollout, order, p)) for order, p in ((services, 5), (services[::-1], 25), (services, 100))]
    assert [len(stage) for stage in stages] == [10, 50, 200]
    assert stages[0] < stages[1] < stages[2]


def test_another_rollout_begins_with_other_services() -> None:
    services = [UUID(int=number) for number in range(200)]
    assert set(chosen(UUID(int=1), services, 10)) != set(chosen(UUID(int=2), services, 10))


@pytest.mark.parametrize(
    ("failed", "under_way", "free"), [(0, 0, 3), (0, 2, 1), (1, 2, 0), (2, 0, 1), (3, 0, 0), (2, 4, 0)]
)
def test_concurrent_upgrades_are_limited_by_the_remaining_failure_budget(
    failed: int, under_way: int, free: int
) -> None:
    assert free_slots(3, RolloutCounts(offered=20, failed=failed, under_way=under_way)) == free


@pytest.mark.parametrize(
    ("counts", "is_last", "is_watched", "step"),
    [
        (RolloutCounts(offered=5, failed=3), False, False, NextStep.STOP),
        (RolloutCounts(offered=5, failed=3, works=2), True, True, NextStep.STOP),
        (RolloutCounts(offered=5, works=5), False, False, NextStep.WAIT),
        (RolloutCounts(offered=5, works=4, under_way=1), False, True, NextStep.WAIT),
        (RolloutCounts(offered=5, works=4, awaited=1), False, True, NextStep.WAIT),
        (RolloutCounts(offered=5, works=1), False, True, NextStep.NEXT_STAGE),
        (RolloutCounts(offered=1, failed=1), False, True, NextStep.NEXT_STAGE),
        (RolloutCounts(offered=5), False, True, NextStep.WAIT),  # nobody has upgraded yet
        (RolloutCounts(), False, True, NextStep.NEXT_STAGE),
        (RolloutCounts(offered=5), True, True, NextStep.FINISH),
        (RolloutCounts(offered=5, works=3, failed=2), True, True, NextStep.FINISH),
    ],
)
def test_the_next_step_follows_from_the_counts(
    counts: RolloutCounts, is_last: bool, is_watched: bool, step: NextStep
) -> None:
    assert next_step(counts, 3, is_last=is_last, is_watched=is_watched) == step


@pytest.mark.parametrize(
    ("seen", "outcome"),
    [
        (UpgradeObservation(True, "running"), (UpgradeOutcome.UPGRADING, "")),
        (UpgradeObservation(True, "failed", ago(1), "image.not_found"), (UpgradeOutcome.FAILED, "image.not_found")),
        (UpgradeObservation(False, "failed", ago(1)), (UpgradeOutcome.FAILED, "operation.failed")),
        (
            UpgradeObservation(True, "failed", ago(1), "preflight.forbidden"),
            (UpgradeOutcome.LEFT, ""),
        ),  # the cluster is the cause
        (UpgradeObservation(True, "failed", ago(1), "backup.not_taken"), (UpgradeOutcome.LEFT, "")),
        (UpgradeObservation(False, "succeeded", ago(1)), (UpgradeOutcome.LEFT, "")),
        (UpgradeObservation(True, "cancelled", ago(1)), (UpgradeOutcome.LEFT, "")),
        (UpgradeObservation(True, "succeeded", ago(9)), (UpgradeOutcome.WATCHED, "")),
        (UpgradeObservation(True, "succeeded", ago(10)), (UpgradeOutcome.WORKS, "")),
        (
            UpgradeObservation(True, "succeeded", ago(5), verdict="failed", since=ago(1), cause="container.exited"),
            (UpgradeOutcome.FAILED, "container.exited"),
        ),
        (
            UpgradeObservation(True, "succeeded", ago(5), verdict="degraded", since=ago(1)),
            (UpgradeOutcome.FAILED, "health.degraded"),
        ),
        (
            UpgradeObservation(True, "succeeded", ago(5), verdict="degraded", since=ago(0.1)),
            (UpgradeOutcome.WATCHED, ""),
        ),  # only briefly
        (
            UpgradeObservation(True, "succeeded", ago(0.1), verdict="degraded", since=ago(3)),
            (UpgradeOutcome.WATCHED, ""),
        ),
        (
            UpgradeObservation(True, "succeeded", ago(10), verdict="failed", since=ago(0.1)),
            (UpgradeOutcome.WATCHED, ""),
        ),
        (
            UpgradeObservation(True, "succeeded", ago(5), was_healthy=False, verdict="failed", since=ago(3)),
            (UpgradeOutcome.WATCHED, ""),
        ),
        (
            UpgradeObservation(True, "succeeded", ago(10), was_healthy=False, verdict="failed", since=ago(30)),
            (UpgradeOutcome.WORKS, ""),
        ),
        (
            UpgradeObservation(True, "succeeded", ago(12), verdict="unknown", since=ago(11)),
            (UpgradeOutcome.WATCHED, ""),
        ),
        (UpgradeObservation(True, "succeeded", ago(20), verdict="unknown", since=ago(19)), (UpgradeOutcome.LEFT, "")),
    ],
)
def test_the_outcome_of_an_upgrade_follows_from_its_observation(
    seen: UpgradeObservation, outcome: tuple[UpgradeOutcome, str]
) -> None:
    assert assess(seen, NOW, WATCH) == outcome


SUNDAY_NIGHT = {"days": ["sun"], "from": "22:00", "to": "04:00", "time_zone": "Europe/Berlin"}
NOON = {"days": ["wed", "thu"], "from": "12:00", "to": "13:00", "time_zone": "UTC"}


@pytest.mark.parametrize(
    ("window", "now", "expected"),
    [
        (None, NOW, True),
        (NOON, NOW, True),
        (NOON, NOW + timedelta(hours=1), False),
        (NOON, NOW + timedelta(days=1), True),
        (NOON, NOW + timedelta(days=2), False),
        (SUNDAY_NIGHT, datetime(2030, 3, 3, 21, 30, tzinfo=UTC), True),  # 22:30 in Berlin
        (SUNDAY_NIGHT, datetime(2030, 3, 3, 20, 30, tzinfo=UTC), False),
        (SUNDAY_NIGHT, datetime(2030, 3, 4, 2, 59, tzinfo=UTC), True),  # Monday morning belongs to Sunday
        (SUNDAY_NIGHT, datetime(2030, 3, 4, 3, 0, tzinfo=UTC), False),
        (SUNDAY_NIGHT, datetime(2030, 3, 3, 2, 0, tzinfo=UTC), False),  # Sunday morning does not
        (SUNDAY_NIGHT, datetime(2030, 7, 7, 20, 30, tzinfo=UTC), True),  # summer time
    ],
)
def test_the_window_of_updates(window: dict[str, object] | None, now: datetime, expected: bool) -> None:
    assert is_open(window, now) is expected


def test_a_failure_after_a_manual_change_does_not_count_against_the_version() -> None:
    seen = UpgradeObservation(
        has_version=True, operation="succeeded", finished_at=ago(5), verdict="failed", since=ago(2)
    )
    assert assess(seen, NOW, WATCH)[0] == UpgradeOutcome.FAILED
    assert assess(replace(seen, is_touched=True), NOW, WATCH) == (UpgradeOutcome.LEFT, "")
