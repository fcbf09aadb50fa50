"""Tests of the pure rules of automatic updates."""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest

from services.rollouts.rules import levels, outcomes, windows

OFFERED = ["1.3.9", "1.4.2", "1.4.3", "1.4.10", "1.4.11-rc.1", "1.5.0", "1.6.1", "2.0.0", "nightly"]
SUNDAY = {"days": ["sun"], "from": "02:30", "to": "05:00", "time_zone": "Europe/Berlin"}


@pytest.mark.parametrize(
    ("level", "present", "offered", "tried", "found"),
    [
        ("patch", "1.4.2", OFFERED, [], ["1.4.10"]),
        ("minor", "1.4.2", OFFERED, [], ["1.6.1", "1.4.10"]),
        ("patch", "1.4.2", OFFERED, ["1.4.10"], []),
        ("patch", "1.4.2", OFFERED, ["1.4.3"], ["1.4.10"]),
        ("minor", "1.4.2", OFFERED, ["1.6.1"], ["1.5.0", "1.4.10"]),
        ("minor", "2.0.0", OFFERED, [], []),
        ("patch", "17.11", ["18.6", "17.12"], [], ["17.12"]),
        ("patch", "v3.5.3", ["v3.5.4", "v3.6.0"], [], ["v3.5.4"]),
        ("patch", "1.0.0-rc.1", ["1.0.0", "1.1.0"], [], ["1.0.0"]),
        ("minor", "latest", ["0.1.0"], [], []),
        ("minor", "2026-03-02", ["2026-10-05"], [], []),
    ],
)
def test_the_candidates_are_the_newest_versions_within_the_level(level, present, offered, tried, found):
    assert levels.candidates(level, present, offered, tried) == found


@pytest.mark.parametrize(
    ("error", "health", "is_temporary"),
    [
        ("image.not_found", "", True),
        ("settle.too_slow", "image.registry_unreachable", True),
        ("preflight.forbidden", "", True),
        ("backup.not_taken", "", True),
        ("image.invalid_name", "", False),
        ("settle.too_slow", "container.not_ready", False),
        ("container.exited", "image.pull_failed", False),
    ],
)
def test_only_a_failure_of_registry_or_cluster_is_temporary(error, health, is_temporary):
    assert outcomes.is_temporary(outcomes.cause_of_failure(error, health)) is is_temporary


@pytest.mark.parametrize(
    ("now", "opening"),
    [
        ("2026-06-01T00:00Z", "2026-06-07T00:30Z"),
        ("2026-06-07T00:30Z", "2026-06-14T00:30Z"),
        ("2026-03-28T12:00Z", "2026-03-29T01:30Z"),  # the clocks skip 02:30
        ("2026-10-24T12:00Z", "2026-10-25T00:30Z"),  # and repeat it
    ],
)
def test_a_window_is_open_at_its_next_opening(now, opening):
    found = windows.next_opening(SUNDAY, datetime.fromisoformat(now))
    assert found == datetime.fromisoformat(opening) and windows.is_open(SUNDAY, found)


@pytest.mark.parametrize(
    ("at", "minutes", "has_room"),
    [("04:00", 50, True), ("04:00", 70, False), ("02:35", 600, True), ("02:00", 1, False)],
)
def test_work_begins_only_when_it_fits_or_the_window_has_just_opened(at, minutes, has_room):
    now = datetime.fromisoformat(f"2026-06-07T{at}+02:00")
    assert windows.has_room(SUNDAY, now, timedelta(minutes=minutes)) is has_room
