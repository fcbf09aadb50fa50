"""Guards reject a change before anything is modified, and give the reason and a way to reach the goal."""

from __future__ import annotations

import pytest

from catalog.rules.guards import kept, refusals


def refused(rule: str, before: object, after: object) -> bool:
    guards = [{"path": "a.b", "rule": rule, "reason": "Because.", "way": "Do this."}]
    found = refusals(guards, {"a": {"b": before}}, {"a": {"b": after}})
    assert all(r.code == f"guard.{rule}" and "Because." in r.detail and r.way == "Do this." for r in found)
    return bool(found)


@pytest.mark.parametrize(
    ("rule", "before", "after", "expected"),
    [
        ("no-change", "x", "y", True),
        ("no-change", "x", "x", False),
        ("same-major", "17.12", "18.6", True),
        ("same-major", "18.5", "18.6", False),
        ("same-major", "18.6", "latest", True),
        ("no-decrease", 3, 1, True),
        ("no-decrease", 1, 3, False),
        ("no-decrease", "10Gi", "5Gi", True),
        ("no-decrease", "1Gi", "1024Mi", False),
        ("no-decrease", "1Gi", "2000Mi", False),
        ("no-downgrade", "4.3.1", "4.2.1", True),
        ("no-downgrade", "4.2.1", "4.10.0", False),
        ("no-skip-major", "4.3.1", "5.0.0", False),
        ("no-skip-major", "4.3.1", "6.0.0", True),
        ("no-skip-major", "4.3.1", "3.9.0", True),
    ],
)
def test_each_guard_rule_allows_or_refuses_a_change(rule, before, after, expected):
    assert refused(rule, before, after) is expected


def test_a_previously_unset_value_is_not_guarded():
    assert refusals([{"path": "a.b", "rule": "no-change"}], {}, {"a": {"b": 1}}) == []


def test_taking_a_guarded_value_away_is_refused():
    assert refusals([{"path": "a.b", "rule": "no-change"}], {"a": {"b": 1}}, {"a": {}})


def test_only_one_refusal_is_given_per_value():
    guards = [{"path": "v", "rule": "same-major"}, {"path": "v", "rule": "no-downgrade"}]
    assert [r.code for r in refusals(guards, {"v": "18.6"}, {"v": "17.1"})] == ["guard.same-major"]


def test_version_guards_compare_with_the_last_version_that_ran():
    guards = [{"path": "v", "rule": "no-downgrade"}, {"path": "v", "rule": "no-skip-major"}]
    assert refusals(guards, {"v": "5.0"}, {"v": "4.1"}, {"v": "4.1"}) == []
    assert refusals(guards, {"v": "5.0"}, {"v": "4.0"}, {"v": "4.1"})[0].code == "guard.no-downgrade"
    assert refusals(guards, {"v": "5.0"}, {"v": "6.0"}, {"v": "4.1"})[0].code == "guard.no-skip-major"
    assert refusals(guards, {"v": "5.0"}, {"v": "3.0"}, {}) == [], "nothing has run yet"


def test_other_guards_compare_with_the_last_requested_value():
    guards = [{"path": "replicas", "rule": "no-decrease"}]
    assert refusals(guards, {"replicas": 3}, {"replicas": 1}, {"replicas": 1})


def test_an_unknown_rule_is_an_error_of_the_package():
    with pytest.raises(ValueError, match="sometimes"):
        refusals([{"path": "v", "rule": "sometimes"}], {"v": "1"}, {"v": "2"})


def test_a_guard_that_holds_only_for_some_values_leaves_the_others_alone():
    guards = [{"path": "replicas", "rule": "no-decrease", "when": {"path": "controllers", "equals": 0}}]
    assert refusals(guards, {"replicas": 3, "controllers": 0}, {"replicas": 1, "controllers": 0})
    assert refusals(guards, {"replicas": 4, "controllers": 3}, {"replicas": 3, "controllers": 3}) == []


def test_a_guard_with_below_allows_a_decrease_down_to_that_number() -> None:
    guards = [{"path": "replicas", "rule": "no-decrease", "below": 3}]
    assert [bool(refusals(guards, {"replicas": 6}, {"replicas": new})) for new in (3, 1)] == [False, True]


def test_only_a_guard_that_overrides_plans_keeps_its_value() -> None:
    guards = [{"path": "a", "rule": "no-change", "overridesPlans": True}, {"path": "b", "rule": "no-change"}]
    assert kept(guards, {"a": 0, "b": 0}, {"a": 3, "b": 3}) == {"a": 0}
    assert kept(guards, {}, {"a": 3}) == {}
