"""The total resource requests of rendered objects."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from anywhere.kubernetes.kinds import LONG_RUNNING, POD_KINDS, pod_count, pod_spec
from anywhere.kubernetes.objects import is_hook
from anywhere.lib import pod_resources
from anywhere.lib.quantities import number


def total_requests(objects: Iterable[Mapping[str, Any]]) -> dict[str, float | int]:
    """Return {cpu (cores), memory (bytes), storage (bytes), pods}, excluding hooks, Jobs and CronJobs."""
    objects = list(objects)
    least = autoscaler_minimums(objects)
    total = {"cpu": 0.0, "memory": 0.0, "storage": 0.0, "pods": 0.0}
    for obj in objects:
        if is_hook(obj):
            continue
        if obj.get("kind") == "PersistentVolumeClaim":
            total["storage"] += number(pod_resources.requested_storage(obj))
        elif obj.get("kind") in LONG_RUNNING:
            count = minimum_replicas(obj, pod_count(obj), least)
            _add_pods(total, pod_spec(obj) or {}, count)
            for claim in (obj.get("spec") or {}).get("volumeClaimTemplates") or []:
                total["storage"] += count * number(pod_resources.requested_storage(claim))
    return {
        "cpu": round(total["cpu"], 3),
        "memory": int(total["memory"]),
        "storage": int(total["storage"]),
        "pods": int(total["pods"]),
    }


def autoscaler_minimums(objects: Iterable[Mapping[str, Any]]) -> dict[tuple[str, str], int]:
    """Return {(kind, name): minReplicas} for the workloads that have a HorizontalPodAutoscaler."""
    specs = [obj.get("spec") or {} for obj in objects if obj.get("kind") == "HorizontalPodAutoscaler"]
    targets = [(spec.get("scaleTargetRef") or {}, int(spec.get("minReplicas") or 1)) for spec in specs]
    return {(str(target.get("kind")), str(target.get("name"))): least for target, least in targets}


def minimum_replicas(obj: Mapping[str, Any], count: int, least: Mapping[tuple[str, str], int]) -> int:
    """Return the larger of `count` and the autoscaler's minimum; a workload scaled to zero stays at zero."""
    name = (obj.get("metadata") or {}).get("name")
    return count and max(count, least.get((str(obj.get("kind")), str(name)), 0))


def _add_pods(total: dict[str, float], pod: Mapping[str, Any], count: int) -> None:
    """Add what `count` pods of a spec request."""
    requested = pod_resources.requests(pod)
    total["pods"] += count
    for name in ("cpu", "memory"):
        total[name] += count * float(requested.get(name, 0))


def workload_kinds(objects: Iterable[Mapping[str, Any]]) -> set[str]:
    """Return the kinds of workloads among the objects."""
    return {str(obj.get("kind")) for obj in objects} & set(POD_KINDS)
