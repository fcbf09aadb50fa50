"""Tests of the resources that a service requests, in the package's own terms."""

from __future__ import annotations

import pytest

from catalog.rules.costs import at_least_declared, requested_amounts
from services.core.rules.procedures import procedures
from services.core.rules.values import conditions, sizes

COSTS = [
    {"unit": "cpu", "path": "resources.cpu", "times": "replicas"},
    {"unit": "memory", "path": "resources.memory", "times": "replicas"},
    {"unit": "disk", "path": "size", "times": "replicas"},
    {"unit": "cpu", "path": "boss.cpu", "times": 2},
    {"unit": "gpu", "path": "gpus"},
]


def test_each_amount_is_multiplied_by_its_replica_count():
    values = {"replicas": 3, "resources": {"cpu": 1, "memory": "4Gi"}, "size": "100Gi", "boss": {"cpu": "250m"}}
    assert requested_amounts({"costs": COSTS}, values) == [
        {"unit": "cpu", "each": "1", "times": 3}, {"unit": "memory", "each": "4 GiB", "times": 3},
        {"unit": "disk", "each": "100 GiB", "times": 3}, {"unit": "cpu", "each": "0.25", "times": 2},
    ]  # fmt: skip


def test_equal_amounts_are_merged_and_empty_ones_are_omitted():
    values = {"replicas": 1, "resources": {"cpu": "500m", "memory": ""}, "size": "0", "boss": {"cpu": 0.5}, "gpus": 0}
    assert requested_amounts({"costs": COSTS}, values) == [{"unit": "cpu", "each": "0.5", "times": 3}]


@pytest.mark.parametrize("odd", ["much", None, {"a": 1}, [1], "-1"])
def test_invalid_amounts_are_omitted(odd):
    assert requested_amounts({"costs": COSTS}, {"replicas": 2, "size": odd}) == []
    assert requested_amounts({"costs": COSTS}, {"replicas": odd, "size": "1Gi"}) == []


@pytest.mark.parametrize(("values", "found"), [
    ({"load": False}, [("0.5", 2), ("2", 3)]),
    ({"load": True, "minimum": 4}, [("0.5", 4), ("2", 4)]),
    ({"load": False, "models": []}, []),
    ({"load": False, "models": None}, []),
    ({"load": False, "models": ["a", "b"]}, [("0.5", 4)]),
])  # fmt: skip
def test_each_list_item_counts_with_its_own_overrides(values, found):
    shared = {"unit": "cpu", "per": "models", "own": "cpu", "path": "resources.cpu"}
    replicated = {"path": "replicas", "above": 0}
    definition = {"costs": [
        {**shared, "times": "replicas", "when": {"path": "load", "equals": False}},
        {**shared, "times": "minimum", "when": [{"path": "load", "equals": True}, replicated]},
    ]}  # fmt: skip
    models = [{"name": "a", "cpu": ""}, {"name": "b", "cpu": "2", "replicas": 3}, {"name": "c", "replicas": 0}]
    common = {"replicas": 2, "resources": {"cpu": "500m"}, "models": models}
    assert [(row["each"], row["times"]) for row in requested_amounts(definition, {**common, **values})] == found


def test_procedures_are_offered_as_the_values_allow():
    steps = [{"title": "Copy", "pods": "one", "command": ["copy"]}]
    backup = {"name": "backup", "title": "Back up", "summary": "Copies.", "steps": steps,
              "showIf": {"path": "backup.enabled", "equals": True}}  # fmt: skip
    repair = {"name": "repair", "title": "Repair", "summary": "Mends.", "danger": "Slow.", "steps": steps}
    definition = {"procedures": [backup, repair]}
    assert [one["name"] for one in procedures.offered(definition, {"backup": {"enabled": True}})] == [
        "backup",
        "repair",
    ]
    assert procedures.offered(definition, {"backup": {"enabled": False}}) == [
        {"name": "repair", "title": "Repair", "summary": "Mends.", "danger": "Slow.", "upkeep": None}
    ]
    assert procedures.steps_of(definition, {}, "repair") == steps and procedures.steps_of(definition, {}, "x") == []


def test_of_two_procedures_with_one_name_the_values_choose():
    def restore(pods: str, cluster: bool) -> dict:
        return {"name": "restore", "title": pods, "summary": "Reads.", "steps": [{"pods": pods}],
                "showIf": {"path": "cluster", "equals": cluster}}  # fmt: skip

    definition = {"procedures": [restore("one", False), restore("each", True)]}
    for cluster, pods in ((False, "one"), (True, "each")):
        assert [one["title"] for one in procedures.offered(definition, {"cluster": cluster})] == [pods]
        assert procedures.steps_of(definition, {"cluster": cluster}, "restore") == [{"pods": pods}]


def test_what_the_values_hide_comes_with_the_fewest_settings_that_show_it():
    tls, many = {"path": "tls.mode", "equals": "on"}, {"path": "nodes", "above": 2}
    entries = [
        {"name": "always"},
        {"name": "rotate", "showIf": [tls, many, {"path": "open", "equals": True}]},
        {"name": "either", "showIf": tls},
        {"name": "either", "showIf": {"path": "open", "equals": True}},
        {"name": "dump", "showIf": [tls, many]},
        {"name": "dump", "showIf": {"path": "open", "equals": False}},
    ]
    found = conditions.switched_off(entries, {"open": True, "nodes": 2})
    assert found == {"rotate": ["tls.mode=on", "nodes=3"], "dump": ["open=false"]}


def test_values_that_look_like_replicas_are_found_in_the_parts_that_are_switched_on():
    values = {
        "web": {"replicaCount": 1, "autoscaling": {"minReplicas": 1}},
        "cache": {"enabled": False, "replicas": 3},
        "replica": {"replicas": None},
        "replicationFactor": 2,
    }
    assert sizes.replica_paths(values) == ["web.replicaCount", "replica.replicas"]


def test_a_plan_counts_the_pods_that_its_pods_create():
    definition = {"costs": [{"unit": "cpu", "path": "driver"}, {"unit": "cpu", "path": "executor", "times": 3}]}
    rendered = {"cpu": 0.1, "memory": 1024, "storage": 0, "pods": 1}
    assert at_least_declared(rendered, definition, {"driver": "100m", "executor": "2"}) == {**rendered, "cpu": 6.1}
