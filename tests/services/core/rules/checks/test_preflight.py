"""Preflight: fits, fits with a risk, does not fit because…"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from services.core.rules.checks import demands, preflight
from services.core.rules.checks.admission import DryRunRequest, DryRunResult
from services.core.rules.checks.preflight import Facts, assess, verdict
from tests.services.core.rules.checks.inputs import GIB, facts, inventory, node


def workload(
    replicas: int = 1, cpu: str = "100m", memory: str = "256Mi", kind: str = "StatefulSet", **spec: Any
) -> dict[str, Any]:
    container = {"name": "main", "resources": {"requests": {"cpu": cpu, "memory": memory}}, **spec.pop("container", {})}
    template = {"spec": {"containers": [container], **spec.pop("pod", {})}}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "db"},
            "spec": {"replicas": replicas, "template": template, **spec}}  # fmt: skip


def claim(size: str = "5Gi", storage_class: str | None = None) -> dict[str, Any]:
    spec: dict[str, Any] = {"resources": {"requests": {"storage": size}}}
    if storage_class is not None:
        spec["storageClassName"] = storage_class
    return {"metadata": {"name": "data"}, "spec": spec}


def codes(objects: list[Any], seen: Facts, **requires: Any) -> list[str]:
    return [f.code for f in assess(objects, seen, requires)]


def test_a_workload_with_enough_capacity_has_no_findings():
    found = assess([workload(volumeClaimTemplates=[claim()])], facts(), {"kubernetes": ">=1.29.0-0"})
    assert (found, verdict(found)) == ([], "fits")


@pytest.mark.parametrize(
    ("free", "before", "after", "fits"),
    [
        ([0, 0, 0], (3, 2), (3, 2), True),
        ([0, 0, 0], (3, 2), (3, 1), True),
        ([1, 1, 1], (3, 2), (3, 3), True),
        ([1, 1, 0], (3, 2), (3, 3), False),
        ([1, 2, 2], (1, 1), (3, 2), True),
        ([1.5, 1.5, 1.5], (1, 2), (3, 2), False),
        ([], (1, 1), (3, 2), True),
    ],
)
def test_a_change_needs_room_only_for_what_it_adds(free, before, after, fits):
    seen = facts(inventory=inventory(nodes=[node(used=(16 - room) * GIB) for room in free]))
    old, new = ([workload(pods, memory=f"{size}Gi")] for pods, size in (before, after))
    assert [one.code for one in preflight.added_capacity(old, new, seen)] == ([] if fits else ["preflight.no_room"])


@pytest.mark.parametrize(("taint", "fits"), [("node.kubernetes.io/unreachable", False), ("dedicated", True)])
def test_added_pods_need_cores_and_memory_on_one_node_that_they_tolerate(taint, fits):
    seen = facts(inventory=inventory(nodes=[node(cpu=0), node(memory=0), node(unschedulable=True)]))
    after = workload(3, pod={"tolerations": [{"key": taint}]})
    assert (preflight.added_capacity([workload()], [after], seen) == []) == fits


def affinity(*terms: list[str] | None) -> dict[str, Any]:
    other = {"key": "disk", "operator": "Exists"}
    rules = [{"key": "kubernetes.io/arch", "operator": "In", "values": term} if term else other for term in terms]
    required = {"nodeSelectorTerms": [{"matchExpressions": [rule]} for rule in rules]}
    return {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": required}}}


@pytest.mark.parametrize(
    ("pod", "architectures", "expected"),
    [
        (affinity(["amd64"]), ["arm64"], ["preflight.architecture"]),
        ({"nodeSelector": {"kubernetes.io/arch": "amd64"}}, ["arm64"], ["preflight.architecture"]),
        (affinity(["amd64"]), ["arm64", "amd64"], []),
        (affinity(["amd64"], ["arm64"]), ["arm64"], []),
        (affinity(["amd64"], None), ["arm64"], []),
        (affinity(["amd64"]), ["arm64", ""], []),
        ({"nodeSelector": ["amd64"], "affinity": "amd64"}, ["arm64"], []),
    ],
)
def test_a_pod_needs_a_node_of_its_architecture(pod: dict, architectures: list[str], expected: list[str]):
    nodes = [node(architecture=architecture) for architecture in architectures]
    assert codes([workload(pod=pod)], facts(inventory=inventory(nodes=nodes))) == expected


def test_a_pod_larger_than_every_node_names_what_is_lacking():
    [finding] = assess([workload(memory="64Gi")], facts(), {})
    assert (finding.code, finding.level) == ("preflight.pod_too_large", "error")
    assert all(one in finding.detail for one in ("0/3", "64 GiB", "16 GiB"))


def test_cpu_and_memory_that_no_node_has_at_once_are_told_with_numbers():
    lopsided = inventory(nodes=[node("wide", cpu=8, memory=2 * GIB), node("deep", cpu=1, memory=32 * GIB)])
    [finding] = assess([workload(cpu="4", memory="8Gi")], facts(inventory=lopsided), {})
    assert "4 cores and 8 GiB" in finding.detail
    assert "1 core and 32 GiB on deep; 8 cores and 2 GiB on wide" in finding.detail


def test_many_pods_that_fit_one_by_one_but_not_together():
    assert codes([workload(replicas=4, memory="12Gi")], facts()) == ["preflight.no_room"]


def test_the_minimum_replicas_of_an_autoscaler_must_fit():
    scaled = {"scaleTargetRef": {"kind": "Deployment", "name": "db"}, "minReplicas": 4}
    autoscaler = {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "db"}}
    objects = [workload(kind="Deployment", memory="12Gi"), {**autoscaler, "spec": scaled}]
    assert codes(objects, facts()) == ["preflight.no_room"]
    assert codes([objects[0], {**autoscaler, "spec": {**scaled, "minReplicas": 3}}], facts()) == []


def test_three_large_pods_fit_on_three_nodes():
    assert codes([workload(replicas=3, memory="12Gi")], facts()) == []


def test_what_other_pods_asked_for_is_not_free():
    full = inventory(nodes=[node("n1", used=15.9 * GIB)])
    assert codes([workload(memory="256Mi")], facts(inventory=full)) == ["preflight.pod_too_large"]


def test_nodes_that_are_not_ready_do_not_count():
    away = inventory(nodes=[node("n1", memory=GIB), node("n2", ready=False)])
    assert codes([workload(memory="2Gi")], facts(inventory=away)) == ["preflight.pod_too_large"]


def test_an_init_container_counts_only_when_it_asks_for_more():
    init = {"initContainers": [{"name": "i", "resources": {"requests": {"memory": "20Gi"}}}]}
    assert codes([workload(pod=init)], facts()) == ["preflight.pod_too_large"]
    small = {"initContainers": [{"name": "i", "resources": {"requests": {"memory": "100Mi"}}}]}
    assert demands.from_objects([workload(pod=small)]).totals["memory"] == 256 * 2**20


def test_a_missing_storage_class_is_reported():
    [finding] = assess([workload(volumeClaimTemplates=[claim(storage_class="gold")])], facts(), {})
    assert (finding.code, finding.field) == ("preflight.storage_class_missing", "storageClass")
    assert "standard" in finding.detail


def test_a_missing_default_storage_class_is_reported():
    none = inventory(storage_classes=[{"name": "slow", "is_default": False}])
    assert codes([workload(volumeClaimTemplates=[claim()])], facts(inventory=none)) == [
        "preflight.no_default_storage_class"
    ]


def test_a_cluster_without_storage_classes_is_reported():
    none = inventory(storage_classes=[])
    assert codes([workload(volumeClaimTemplates=[claim()])], facts(inventory=none)) == ["preflight.no_storage"]


def test_an_unsupported_kubernetes_version_is_reported():
    assert codes([], facts(inventory=inventory(version="1.27.4-eks")), kubernetes=">=1.29.0-0") == ["preflight.version"]
    assert codes([], facts(inventory=inventory(version="v1.29.0+k3s1")), kubernetes=">=1.29.0-0") == []


def answers(objects: list[dict[str, Any]], **refused: str) -> list[DryRunResult]:
    """Return the dry-run results of an API server that accepts everything: a pod per workload, and its claims."""
    found = []
    for obj in objects:
        name, spec = obj["metadata"]["name"], obj["spec"]
        pod = {"kind": "Pod", "metadata": {"name": name}, "spec": spec["template"]["spec"]}
        found.append(DryRunResult(DryRunRequest(pod, spec["replicas"], part_of=name), "pods", pod, **refused))
        claims = [{**one, "kind": "PersistentVolumeClaim"} for one in spec.get("volumeClaimTemplates") or []]
        found += [
            DryRunResult(DryRunRequest(one, spec["replicas"], name), "persistentvolumeclaims", one) for one in claims
        ]
    return found


def quota(scopes: tuple[str, ...] = (), **hard: str) -> dict[str, Any]:
    return {"metadata": {"name": "q"}, "spec": {"scopes": scopes}, "status": {"hard": hard, "used": {}}}


@pytest.mark.parametrize(
    "hard",
    [
        {"pods": "1"}, {"requests.memory": "500Mi"}, {"requests.cpu": "150m"}, {"limits.cpu": "1"}, {"count/pods": "1"},
        {"requests.storage": "9Gi"}, {"persistentvolumeclaims": "1"},
        {"fast.storageclass.storage.k8s.io/requests.storage": "5Gi"},
    ],
)  # fmt: skip
def test_a_quota_that_has_room_for_one_pod_and_not_for_two(hard):
    limited = {"resources": {"requests": {"cpu": "100m", "memory": "256Mi"}, "limits": {"cpu": "1"}}}
    objects = [workload(replicas=2, container=limited, volumeClaimTemplates=[claim(storage_class="fast")])]
    seen = facts(quotas=[quota(**hard)], answers=answers(objects), inventory=None)
    [finding, _] = assess(objects, seen, {})
    assert finding.code == "preflight.quota" and next(iter(hard)) in finding.detail
    assert "preflight.quota" not in codes(objects, replace(seen, quotas=[quota(("BestEffort",), **hard)]))


def test_a_sufficient_quota_has_no_findings():
    seen = facts(quotas=[quota(pods="1", **{"requests.memory": "256Mi"})], answers=answers([workload()]))
    assert codes([workload()], seen) == []


def test_existing_objects_are_not_counted_against_the_quota_again():
    kept = [replace(one, is_there=True) for one in answers([workload(volumeClaimTemplates=[claim()])])]
    assert codes([workload()], facts(quotas=[quota(persistentvolumeclaims="0")], answers=kept)) == []


def test_an_upgrade_is_not_refused_for_the_quota_and_name_it_already_uses():
    seen = facts(quotas=[quota(pods="0")], name_taken_by="itself", answers=answers([workload()]))
    assert assess([workload()], seen, {}, upgrade=True) == []


def test_name_namespace_and_permission_problems_are_reported():
    assert codes([], facts(name_taken_by="A release db is there.")) == ["preflight.name_taken"]
    assert codes([], facts(namespace_terminating=True)) == ["preflight.namespace_terminating"]
    assert codes([], facts(only_namespace="team", namespace_exists=False)) == ["preflight.namespace_not_allowed"]
    missing = facts(namespace_exists=False, namespace_refusal="namespaces is forbidden")
    assert codes([], missing) == ["preflight.namespace_missing"]
    assert codes([], facts(may_see_pods=False)) == ["preflight.forbidden"]


def test_a_kind_comes_with_the_release_or_is_missing():
    custom = {"apiVersion": "example.org/v1", "kind": "Thing", "metadata": {"name": "t"}}
    unknown = facts(answers=[DryRunResult(DryRunRequest(custom), "things.example.org", code="cluster.unknown_kind")])
    assert codes([custom], unknown) == ["preflight.kind_missing"]
    names = {"kind": "Thing", "plural": "things"}
    spec = {"group": "example.org", "names": names, "versions": [{"name": "v1"}]}
    definition = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                  "metadata": {"name": "things.example.org"}, "spec": spec}  # fmt: skip
    assert codes([definition, custom], unknown) == []


def test_a_missing_ingress_class_is_reported():
    ingress = {"kind": "Ingress", "apiVersion": "networking.k8s.io/v1", "metadata": {"name": "i"}}
    named = ingress | {"spec": {"ingressClassName": "other"}}
    assert codes([named], facts()) == ["preflight.ingress_class_missing"]
    none = facts(inventory=inventory(ingress_classes=[]))
    found = assess([ingress | {"spec": {}}], none, {})
    assert ([f.code for f in found], verdict(found)) == (["preflight.no_ingress"], "risk")
    assert codes([named], facts(inventory=inventory(ingress_classes=None))) == [], "they may not be read"


def test_missing_load_balancer_support_is_reported():
    service = {"kind": "Service", "apiVersion": "v1", "metadata": {"name": "s"}, "spec": {"type": "LoadBalancer"}}
    seen = facts(inventory=inventory(load_balancer={"supported": False, "evidence": "web has waited 3 days"}))
    assert codes([service], seen) == ["preflight.no_load_balancer"]


def test_a_cluster_without_an_inventory_is_a_risk():
    found = assess([workload()], facts(inventory=None), {})
    assert verdict(found) == "risk"


def test_errors_come_first_in_the_documents():
    seen = facts(inventory=inventory(ingress_classes=[]), name_taken_by="x")
    ingress = {"kind": "Ingress", "apiVersion": "n/v1", "metadata": {"name": "i"}, "spec": {}}
    levels = [f["level"] for f in preflight.as_documents(assess([ingress], seen, {}))]
    assert levels == ["error", "warning"]


def test_hooks_do_not_count_to_the_sums():
    hook = workload(kind="Job")
    hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-install"}
    assert demands.from_objects([hook]).totals["pods"] == 0
