"""Beat sends its tasks on schedule, even after the system clock is changed."""

from __future__ import annotations

import pickle
from datetime import UTC, datetime, timedelta

import pytest

from anywhere.web.beat_interval import Every


@pytest.mark.parametrize(
    ("last_run", "is_due"),
    [(timedelta(seconds=-6), True), (timedelta(seconds=-1), False), (timedelta(hours=1), True)],
    ids=["long enough ago", "a moment ago", "in what became the future"],
)
def test_a_task_is_due_after_its_seconds_and_never_waits_for_longer(last_run: timedelta, is_due: bool) -> None:
    now = datetime(2026, 3, 1, 12, tzinfo=UTC)
    found = Every(5.0, nowfun=lambda: now).is_due(now + last_run)
    assert (found.is_due, found.next <= 5.0) == (is_due, True)


def test_the_file_of_an_earlier_beat_can_be_read() -> None:
    assert pickle.loads(b"canywhere.web.schedule\nEvery\n.") is Every
