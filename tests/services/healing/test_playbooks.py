"""The signs of stuck pods, and the confirmation that a silent node is off."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from services.healing import actions, errors
from services.healing.rules.playbooks import Sign, outbreak, signs_in
from tests.support import factories

NOW = datetime(2026, 6, 1, 12, tzinfo=UTC)


def at(time: str) -> str:
    return f"2026-06-01T{time}Z"


def pod(owner: str, phase: str = "Running", changed: str = "09:00:00", **metadata) -> dict:
    metadata |= {"name": "a", "uid": "1", "creationTimestamp": at("08:00:00"), "ownerReferences": [{"kind": owner}]}
    status = {"phase": phase, "conditions": [{"type": "Ready", "lastTransitionTime": at(changed)}]}
    return {"kind": "Pod", "metadata": metadata, "spec": {"nodeName": "n1"}, "status": status}


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        (pod("ReplicaSet", "Failed"), [("failed_pods", "Delete")]),
        (pod("ReplicaSet", "Failed", "11:30:00"), []),
        (pod("Job", "Failed"), []),
        (pod("ReplicaSet"), []),
        (pod("StatefulSet", deletionTimestamp=at("11:59:00")), [("lost_node", "Replace")]),
        (pod("StatefulSet", deletionTimestamp=at("12:04:00")), []),  # within its grace period
        (pod("ReplicaSet", deletionTimestamp=at("11:00:00")), []),  # already replaced
        (pod("StatefulSet", deletionTimestamp=at("11:00:00"), finalizers=["a.example/b"]), [("finalizers", "")]),
    ],
)
def test_signs(given, expected):
    assert [(one.playbook, one.repair) for one in signs_in([], [given], NOW)] == expected


def test_an_outbreak_is_three_services_and_over_a_tenth():
    assert [bool(outbreak(*counts)) for counts in ((2, 2), (3, 29), (3, 30))] == [False, True, False]


def test_only_the_pods_of_the_confirmed_node_are_deleted_by_force(db):
    service = factories.service(factories.organization())
    signs = [Sign("lost_node", f"uid-{node}", "", f"pod-{node}", node) for node in ("n1", "n2")]
    with pytest.raises(errors.NodeNotConfirmed):
        actions.request_repair(service, None, signs)
    operation = actions.request_repair(service, None, signs, "n2")
    assert operation.input == {"pods": [{"name": "pod-n2", "uid": "uid-n2", "force": True}]}
