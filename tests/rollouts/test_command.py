"""How the command reads and says what belongs to rollouts."""

from __future__ import annotations

import pytest

from anywhere.cli.errors import CliError, no_window
from anywhere.cli.rollouts import state_text
from anywhere.cli.updates import window_of


def test_the_hours_of_updates_are_read() -> None:
    found = {"days": ["sat", "sun"], "from": "02:00", "to": "05:00", "time_zone": "Europe/Berlin"}
    assert window_of("sat,sun 02:00-05:00 Europe/Berlin") == found


@pytest.mark.parametrize("text", ["sunday 02:00-05:00 UTC", "sun 2-5 UTC", "sun 02:00-05:00", ""])
def test_other_hours_are_refused(text: str) -> None:
    with pytest.raises(CliError) as refused:
        window_of(text)
    assert refused.value.problem == no_window(text).problem


def test_each_state_has_its_own_words_and_a_running_rollout_names_its_stage() -> None:
    states = [("running", ""), ("done", ""), ("stopped", "failures"), ("stopped", "withdrawn"), ("stopped", "person")]
    texts = [
        state_text({"state": state, "stop_reason": reason, "stages": [5, 25, 100], "stage": 1})
        for state, reason in states
    ]
    assert len(set(texts)) == len(states)
    assert ["25 %" in text for text in texts] == [True, False, False, False, False]
