"""Tests of the fields of an object that `keep` retains."""

from __future__ import annotations

import pytest

from anywhere.kubernetes.health_inputs import keep


def test_only_the_named_paths_are_kept_also_through_lists():
    spec = {"rules": [{"host": "a", "http": {}}, {"http": {}}], "strategy": {"type": "Recreate"}, "template": {}}
    kept = keep(spec="rules.host strategy absent")({"spec": spec, "status": {"replicas": 1}})
    assert kept["spec"] == {"rules": [{"host": "a"}, {}], "strategy": {"type": "Recreate"}}
    assert kept["status"] == {}


@pytest.mark.parametrize(("types", "left"), [((), ["Accepted", "Other"]), (("Accepted",), ["Accepted"])])
def test_conditions_are_kept_by_type(types, left):
    conditions = [{"type": "Accepted", "status": "True"}, {"type": "Other", "status": "True"}]
    kept = keep(status="parents.conditions", conditions=types)({"status": {"parents": [{"conditions": conditions}]}})
    assert [one["type"] for one in kept["status"]["parents"][0]["conditions"]] == left


@pytest.mark.parametrize("odd", [None, [], "text"])
def test_a_part_that_is_no_mapping_is_kept_empty(odd):
    assert keep(status="replicas")({"status": odd})["status"] == {}
