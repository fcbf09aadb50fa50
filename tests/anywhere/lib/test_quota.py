"""Tests of how much of a ResourceQuota objects use, and which quotas apply to them."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

import pytest

from anywhere.lib.quota import covers, uses

RESOURCES = {"requests": {"cpu": "100m", "memory": "1Gi", "example.com/gpu": "1"}, "limits": {"cpu": "1"}}
POD = {"spec": {"containers": [{"name": "c", "resources": RESOURCES}]}}


def test_a_pod_counts_with_requests_and_limits() -> None:
    assert uses("pods", POD) == {
        "count/pods": 1, "pods": 1, "cpu": Decimal("0.1"), "requests.cpu": Decimal("0.1"), "limits.cpu": 1,
        "memory": 2**30, "requests.memory": 2**30, "requests.example.com/gpu": 1,
    }  # fmt: skip


def test_a_claim_counts_for_its_storage_class() -> None:
    claim = {"spec": {"storageClassName": "fast", "resources": {"requests": {"storage": "2Gi"}}}}
    found = uses("persistentvolumeclaims", claim)
    assert found["fast.storageclass.storage.k8s.io/requests.storage"] == 2**31 == found["requests.storage"]
    assert found["fast.storageclass.storage.k8s.io/persistentvolumeclaims"] == 1


def test_a_load_balancer_takes_node_ports_unless_it_says_not_to() -> None:
    ports = [{"port": 1}, {"port": 2, "nodePort": 30002}]
    spec = {"type": "LoadBalancer", "ports": ports}
    assert uses("services", {"spec": spec})["services.nodeports"] == 2
    found = uses("services", {"spec": spec | {"allocateLoadBalancerNodePorts": False}})
    assert (found["services.nodeports"], found["services.loadbalancers"], found["services"]) == (1, 1, 1)


def test_other_kinds_count_as_objects() -> None:
    assert uses("deployments.apps", {"spec": {}}) == {"count/deployments.apps": 1}
    assert uses("secrets", {}) == {"count/secrets": 1, "secrets": 1}


URGENT = {"spec": {**POD["spec"], "priorityClassName": "urgent"}}


@pytest.mark.parametrize(
    ("scopes", "pod", "counts"),
    [
        (["Terminating"], POD, False),
        (["NotTerminating", "NotBestEffort"], POD, True),
        (["BestEffort"], POD, False),
        (["BestEffort"], {"spec": {"containers": [{"name": "c"}]}}, True),
        (["PriorityClass"], POD, False),
        (["PriorityClass"], URGENT, True),
        (["CrossNamespacePodAffinity"], POD, False),
    ],
)
def test_scopes_choose_the_pods_a_quota_counts(scopes: list[str], pod: dict[str, Any], counts: bool) -> None:
    assert covers({"spec": {"scopes": scopes}}, "pods", pod) is counts
    assert covers({"spec": {"scopes": scopes}}, "secrets", {}) is False


@pytest.mark.parametrize(
    ("operator", "values", "counts"),
    [("In", ["urgent"], True), ("NotIn", ["urgent"], False), ("DoesNotExist", [], False)],
)
def test_a_selector_chooses_priorities(operator: str, values: list[str], counts: bool) -> None:
    chosen = {"scopeName": "PriorityClass", "operator": operator, "values": values}
    assert covers({"spec": {"scopeSelector": {"matchExpressions": [chosen]}}}, "pods", URGENT) is counts
