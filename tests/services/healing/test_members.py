"""Which members count as lost, and which of them a policy may rebuild."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from services.healing.rules import members

NOW, LATELY, EARLIER = datetime(2026, 1, 1, 12, tzinfo=UTC), "2026-01-01T11:59:00Z", "2026-01-01T11:00:00Z"
SET = {"metadata": {"name": "db"}, "spec": {"replicas": 2, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}}
READY = [{"type": "Ready", "status": "True"}]
MOUNTED = [{"type": "PodReadyToStartContainers", "status": "True"}]
ELSEWHERE = [{"message": "0/2 nodes are available: 2 node(s) didn't match PersistentVolume's node affinity."}]
NO_PATH = 'MountVolume.NewMounter initialization failed for volume "pv1" : path "/disks/1" does not exist'


def who_repairs(phase="Bound", conditions=(), event="", deleted=(), other=READY, has_copies=True, **metadata):
    pod = {
        "metadata": {"name": "db-1", "uid": "p", "creationTimestamp": EARLIER, **metadata},
        "spec": {"nodeName": "node2"},
        "status": {"phase": "Pending", "conditions": list(conditions)},
    }
    claim = {
        "metadata": {"name": "data-db-1", "uid": "c", "annotations": {"volume.kubernetes.io/selected-node": "node2"}},
        "spec": {"volumeName": "pv1"},
        "status": {"phase": phase},
    }
    pods = [{"metadata": {"name": "db-0"}, "status": {"conditions": other}}, pod]
    events = [{"involvedObject": {"uid": "p"}, "reason": "FailedMount", "message": event}]
    signs = members.signs_of(SET, members.MemberFacts(pods, [claim], events, deleted, NOW), has_copies=has_copies)
    return " ".join("nobody" if not one.repair else "person" if one.needs_person else "policy" for one in signs)


@pytest.mark.parametrize(
    ("facts", "who"),
    [
        ({}, ""),
        ({"phase": "Lost"}, "policy"),
        ({"phase": "Lost", "conditions": READY}, ""),
        ({"phase": "Lost", "other": []}, "nobody"),
        ({"phase": "Lost", "has_copies": False}, "nobody"),
        ({"phase": "Lost", "deletionTimestamp": EARLIER}, "person"),
        ({"deletionTimestamp": EARLIER, "has_copies": False}, ""),
        ({"conditions": ELSEWHERE}, "person"),
        ({"conditions": ELSEWHERE, "deleted": ["node2"]}, "policy"),
        ({"conditions": ELSEWHERE, "deleted": ["node2"], "creationTimestamp": LATELY}, "person"),
        ({"event": NO_PATH}, "policy"),
        ({"event": NO_PATH, "creationTimestamp": LATELY}, "person"),
        ({"event": NO_PATH, "conditions": MOUNTED}, ""),
        ({"event": NO_PATH.replace("pv1", "settings")}, ""),
        ({"event": 'MountVolume.MountDevice failed for volume "pv1" : driver name ebs not found'}, ""),
    ],
)
def test_a_policy_rebuilds_only_what_is_certainly_lost(facts, who):
    assert who_repairs(**facts) == who
