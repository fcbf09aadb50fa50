"""The HorizontalPodAutoscalers that the portal keeps beside a release."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from anywhere.kubernetes.objects import Raw, kind_of, mapping_at, mappings_at, name_of, value_at

LABEL = "anywhere/autoscaler-of"  # the id of the policy


def spec_of(policy: Mapping[str, Any]) -> dict[str, Any]:
    """Return the part of an autoscaler's spec that the policy's spec decides."""
    target = {"type": "Utilization", "averageUtilization": round(policy["target"])}
    return {
        "minReplicas": policy["minimum"],
        "maxReplicas": policy["maximum"],
        "metrics": [{"type": "Resource", "resource": {"name": policy["metric"], "target": target}}],
        "behavior": {"scaleDown": {"stabilizationWindowSeconds": 60 * policy["down_after_minutes"]}},
    }


def is_current(autoscaler: Raw, policy: Mapping[str, Any]) -> bool:
    """Return whether a live autoscaler has what the policy asks for; the cluster adds defaults."""
    return _contains(autoscaler.get("spec"), spec_of(policy))


def _contains(live: Any, wanted: Any) -> bool:
    if isinstance(wanted, dict) and isinstance(live, Mapping):
        return all(_contains(live.get(key), value) for key, value in wanted.items())
    return bool(live == wanted)


def autoscaler_for(deployment: Raw, policy_id: str, policy: Mapping[str, Any]) -> dict[str, Any]:
    """Return the autoscaler of a live Deployment, which owns it, so that it is deleted with the release."""
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name_of(deployment)}
    return {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": {
            "name": f"{name_of(deployment)}-anywhere",
            "namespace": deployment["metadata"]["namespace"],
            "labels": {LABEL: policy_id},
            "ownerReferences": [{**target, "uid": deployment["metadata"]["uid"]}],
        },
        "spec": {"scaleTargetRef": target, **spec_of(policy)},
    }


def target_of(autoscaler: Raw) -> str:
    """Return the name of the workload that an autoscaler scales."""
    return str(value_at(autoscaler, "spec", "scaleTargetRef", "name"))


def is_of(autoscaler: Raw, policy_id: str) -> bool:
    """Return whether an autoscaler belongs to the policy."""
    return mapping_at(autoscaler, "metadata", "labels").get(LABEL) == policy_id


def followers(before: Iterable[Raw], after: Iterable[Raw]) -> list[Raw]:
    """Return the objects whose number of replicas differs between two renderings of a chart."""
    numbers = {(kind_of(obj), name_of(obj)): value_at(obj, "spec", "replicas") for obj in after}
    return [
        obj
        for obj in before
        if (key := (kind_of(obj), name_of(obj))) in numbers and numbers[key] != value_at(obj, "spec", "replicas")
    ]


def obstacle(workload: Raw, resource: str) -> str:
    """Return why no autoscaler can scale a live workload by a resource; "" when one can."""
    pod, name = mapping_at(workload, "spec", "template", "spec"), name_of(workload)
    if kind_of(workload) != "Deployment" or any("persistentVolumeClaim" in one for one in mappings_at(pod, "volumes")):
        return f"The pods of {name} are not interchangeable: they have a volume or an identity."
    for container in mappings_at(pod, "containers"):
        if not any(value_at(container, "resources", part, resource) for part in ("requests", "limits")):
            return (
                f"The container {container.get('name')} of {name} requests no {resource}, so there is no percentage "
                "to scale by. Set the request in the service's values."
            )
    return ""
