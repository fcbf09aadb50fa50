"""Tests of the objects that the join script creates in a cluster."""

from __future__ import annotations

import pytest
import yaml

from anywhere.clusters.rules import access, join_objects


@pytest.mark.parametrize(("namespace", "owners"), [("", ["Namespace", "ClusterRole"]), ("shop", ["ServiceAccount"])])
def test_each_stage_is_owned_by_the_first_object_of_the_one_before(namespace, owners):
    plan = access.plan("anywhere-1", namespace)
    first, *later = join_objects.stages(plan)
    assert "ownerReferences" not in first[0]["metadata"]
    for owner, stage in zip(owners, later, strict=True):
        for obj in stage:
            (reference,) = obj["metadata"]["ownerReferences"]
            assert (reference["kind"], reference["uid"]) == (owner, join_objects.OWNER)
    assert [obj["kind"] for stage in (first, *later) for obj in stage] == [obj["kind"] for obj in plan.objects()]


def test_the_answer_has_one_part_a_stage_and_the_secret():
    lines = join_objects.answer(access.plan("anywhere-1"), "of-this-run").splitlines()
    assert lines[:3] == ["account anywhere-1", "namespace anywhere-system", "visit of-this-run"]
    begins = [index for index, line in enumerate(lines) if line.startswith("# ") and line != "# end"]
    assert [lines[index] for index in begins] == ["# 1", "# 2", "# 3", "# secret"]
    for index in begins:
        part = lines[index : lines.index("# end", index)]
        assert all(obj["kind"] for obj in yaml.safe_load_all("\n".join(part)))


def review(*rules: dict) -> dict:
    return {"status": {"resourceRules": list(rules)}}


def test_planned_rules_are_limited_to_the_users_own_permissions():
    may = join_objects.permissions(
        review(
            {"verbs": ["get", "list", "watch"], "apiGroups": [""], "resources": ["pods"]},
            {"verbs": ["*"], "apiGroups": ["apps"], "resources": ["*"]},
            {"verbs": ["get"], "apiGroups": [""], "resources": ["secrets"], "resourceNames": ["mine"]},
        )
    )
    plan = join_objects.reduced(access.plan("anywhere-1", "shop"), may)
    held = {(rule.api_groups[0], resource): rule.verbs for rule in plan.rules for resource in rule.resources}
    assert held["", "pods"] == ("get", "list", "watch")
    assert held["apps", "statefulsets"] == access.WRITE
    assert ("", "secrets") not in held
    assert plan.metrics == ()


@pytest.mark.parametrize("odd", [{}, {"status": None}, {"status": {"resourceRules": ["text", {"verbs": None}]}}])
def test_a_malformed_rules_review_permits_nothing(odd):
    assert not join_objects.permissions(odd)("get", "", "pods")
