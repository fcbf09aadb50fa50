"""The turn reaches every slice, and no long test can fall between the slices."""

from datetime import date, timedelta
from itertools import pairwise

import pytest

from scripts import slices
from scripts.slices import SLICES, SUITES, TURN, slice_of, slice_on


def test_a_turn_from_any_day_takes_every_slice_once() -> None:
    days = [date(2031, 12, 20) + timedelta(number) for number in range(len(TURN))]
    assert sorted(slice_on(day).name for day in days) == sorted(SLICES)
    assert len(SLICES) == sum(map(len, SUITES)), "two slices have one name"


def test_neighbouring_days_take_different_suites() -> None:
    suites = {one: number for number, suite in enumerate(SUITES) for one in suite}
    assert [(one.name, other.name) for one, other in pairwise([*TURN, TURN[0]]) if suites[one] == suites[other]] == []


@pytest.mark.parametrize(
    ("file", "mark", "needs_cluster"),
    [
        ("tests/browser/test_new.py", "long", False),
        ("tests/new/test_new.py", "long", False),
        ("tests/cluster/test_new.py", "slow", True),
        ("tests/cluster/charts/test_new.py", "slow", True),
        ("tests/cluster/new/test_new.py", "portal", True),
    ],
)
def test_a_new_file_of_long_tests_is_in_a_slice(file: str, mark: str, needs_cluster: bool) -> None:
    found = slice_of(f"{file}::test_it", {mark})
    assert found is not None and found.needs_cluster is needs_cluster


def test_the_most_specific_pattern_decides() -> None:
    plan = "tests/cluster/charts/test_plans.py::test_a_plan_starts_and_responds[kafka-small]"
    assert slice_of(plan, {"slow"}) is SLICES["kafka-others"]
    assert slice_of("tests/cluster/charts/test_kafka_apart.py::test_it", {"slow"}) is SLICES["kafka-apart"]


def test_a_slice_tells_what_it_needs_and_an_unknown_one_is_refused(capsys: pytest.CaptureFixture[str]) -> None:
    assert slices.main(["path-routes"]) == 0
    assert capsys.readouterr().out.splitlines() == ["path-routes", "traefik", "prometheus", "cluster"]
    assert slices.main(["none"]) == 2


def test_the_manual_gives_the_length_of_a_turn(pytestconfig: pytest.Config) -> None:
    assert f"{len(TURN)} days" in (pytestconfig.rootpath / "docs/how-to/develop.md").read_text()
