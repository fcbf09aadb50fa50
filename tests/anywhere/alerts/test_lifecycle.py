"""The lifecycle of an alert for observations at given seconds."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from anywhere.alerts.rules import lifecycle

START = datetime(2026, 1, 2, 12, tzinfo=UTC)


def told(seen: dict[int, bool], until: int) -> list[tuple[int, str]]:
    """Return the (second, event) pairs sent to receivers when a cause is evaluated every 10 seconds."""
    found, current, is_failing = [], None, None
    for second in range(0, until + 1, 10):
        now, is_failing = START + timedelta(seconds=second), seen.get(second, is_failing)
        if current is None:
            current = lifecycle.begin(now, now) if is_failing else None
        else:
            current = lifecycle.observe(current, is_failing, now)
        if current is not None and current.unsent_event:
            found.append((second, current.unsent_event))
            current = lifecycle.replace(current, unsent_event="")
    return found


@pytest.mark.parametrize(
    ("seen", "expected"),
    [
        ({0: True}, [(30, "opened")]),
        ({0: True, 20: False}, []),
        ({0: True, 100: False}, [(30, "opened"), (130, "resolved")]),
        ({0: True, 100: False, 110: True}, [(30, "opened")]),
        (
            {0: True, 100: False, 200: True, 300: False},
            [(30, "opened"), (130, "resolved"), (230, "opened"), (300, "unsteady"), (1200, "resolved")],
        ),
        ({0: True, 10: False, 20: True, 30: False, 40: True}, [(30, "unsteady"), (140, "opened")]),
        (
            {second: second % 200 == 0 for second in range(0, 4000, 100)},
            [(30, "opened"), (130, "resolved"), (230, "opened"), (300, "unsteady"), (4800, "resolved")],
        ),
        (
            {0: True, 100: False, 1850: True, 1950: False},
            [(30, "opened"), (130, "resolved"), (1880, "opened"), (1980, "resolved")],
        ),
    ],
)
def test_a_sequence_of_observations_produces_the_expected_events(
    seen: dict[int, bool], expected: list[tuple[int, str]]
) -> None:
    assert told(seen, 6000) == expected


def test_an_old_cause_opens_its_alert_immediately() -> None:
    assert lifecycle.begin(START - timedelta(minutes=5), START).unsent_event == "opened"


def test_reminders_come_after_three_hours_and_then_daily() -> None:
    first = lifecycle.next_reminder(START, START)
    assert first == START + timedelta(hours=3)
    assert lifecycle.next_reminder(START, first) == first + timedelta(days=1)
