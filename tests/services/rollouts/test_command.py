"""Tests of how the CLI parses and prints rollout data."""

from __future__ import annotations

import pytest

from anywhere.cli.catalog.rollouts import OFFERED_TO_ALL, STOP_TEXTS, stage_text, state_text
from anywhere.cli.lib.errors import CliError, no_window
from anywhere.cli.services.updates import window_of


def test_the_hours_of_updates_are_read() -> None:
    found = {"days": ["sat", "sun"], "from": "02:00", "to": "05:00", "time_zone": "Europe/Berlin"}
    assert window_of("sat,sun 02:00-05:00 Europe/Berlin") == found


@pytest.mark.parametrize("text", ["sunday 02:00-05:00 UTC", "sun 2-5 UTC", "sun 02:00-05:00", ""])
def test_other_hours_are_refused(text: str) -> None:
    with pytest.raises(CliError) as refused:
        window_of(text)
    assert refused.value.problem == no_window(text).problem


@pytest.mark.parametrize(
    ("state", "reason", "words"),
    [
        ("running", "", stage_text("running", 25)),
        ("paused", "", stage_text("paused", 25)),
        ("done", "", OFFERED_TO_ALL),
        ("stopped", "failures", STOP_TEXTS["failures"]),
        ("stopped", "withdrawn", STOP_TEXTS["withdrawn"]),
        ("stopped", "person", "stopped"),
    ],
)
def test_the_state_is_formatted_as_text(state: str, reason: str, words: str) -> None:
    assert state_text({"state": state, "stop_reason": reason, "stages": [5, 25, 100], "stage": 1}) == words


def test_a_rollout_that_has_not_ended_names_its_state_and_its_stage() -> None:
    text = stage_text("paused", 25)
    assert "paused" in text and "25" in text
