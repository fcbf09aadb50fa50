"""The current resource usage of a service's pods, with their requests and limits."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Objects
from anywhere.kubernetes.objects import mapping_at, mappings_at, name_of, number_at, text_at
from anywhere.lib import pod_resources
from anywhere.lib.quantities import number
from services.core.models import Service
from services.metrics.live.volume_use import Fill
from services.metrics.rules import shared_disks
from services.metrics.rules.members import Members

RESOURCES = ("cpu", "memory")
Usage = Mapping[str, Any]


def read_usage(kubernetes: KubernetesGateway, namespace: str, members: Members) -> dict[str, Any]:
    """Return the usage of a service's pods; values that the cluster denies or does not have are None."""
    metrics = pod_metrics(kubernetes, namespace, members)
    return usage_of(active_pods(kubernetes, namespace, members), metrics)


def pod_metrics(kubernetes: KubernetesGateway, namespace: str, members: Members) -> Objects:
    """Return what the metrics API knows of the service's pods."""
    metrics = _or_none(lambda: kubernetes.list("metrics.k8s.io/v1beta1/pods", namespace))
    return [row for row in metrics or [] if members.has_pod(name_of(row))]


def active_pods(kubernetes: KubernetesGateway, namespace: str, members: Members) -> Objects | None:
    """Return the service's pods that have not terminated, None when they cannot be listed."""
    pods = _or_none(lambda: kubernetes.list(kinds.collection("Pod"), namespace))
    return None if pods is None else [pod for pod in pods if members.has_pod(name_of(pod)) and _is_active(pod)]


def usage_of(pods: Objects | None, metrics: Objects) -> dict[str, Any]:
    """Return {state, amounts, lines, restarts}; `amounts` and `lines` are by resource."""
    statuses = [status for pod in pods or [] for status in mappings_at(pod, "status", "containerStatuses")]
    return {
        "state": "unreachable" if pods is None else "ready",
        "amounts": {name: _amounts(name, pods or [], metrics) for name in RESOURCES},
        "lines": {name: _lines(name, pods or []) for name in RESOURCES},
        "restarts": None if pods is None else sum(number_at(status, "restartCount") for status in statuses),
    }


def _amounts(resource: str, pods: Objects, metrics: Objects) -> dict[str, float | None]:
    """Return {used, requested, limit} of all pods together; there is no limit when one of them has none."""
    return {
        "used": _sum(metrics, resource) if metrics else None,
        "requested": _total(resource, [_requests(pod) for pod in pods]),
        "limit": _total(resource, [_limits(pod) for pod in pods]),
    }


def _lines(resource: str, pods: Objects) -> list[tuple[str, float]]:
    """Return (label, value) of each request and limit of a single pod, each value once."""
    found: dict[tuple[str, float], str] = {}
    for pod in pods:
        for word, amounts in (("Requested", _requests(pod)), ("Limit", _limits(pod))):
            if amounts.get(resource):
                found.setdefault((word, float(amounts[resource])), name_of(pod))
    words = [word for word, _ in found]
    return [
        (f"{word} of {pod}" if words.count(word) > 1 else f"{word} for each pod", value)
        for (word, value), pod in found.items()
    ]


def volumes(service: Service, fills: Mapping[str, Fill]) -> list[dict[str, Any]]:
    """Return [{name, used, capacity, shares_disk}] of the volume claims that were seen."""
    claims = (service.objects_seen or {}).get("claims") or []
    sizes = {name: size for name, (_, size) in fills.items()}
    shared = shared_disks.shared(claims, sizes, service.cluster.inventory) if claims else set()
    found = []
    for claim in claims:
        used, size = fills.get(claim["name"], (None, 0.0))
        is_shared = claim["name"] in shared
        capacity = size if is_shared and size else max(size, number(claim.get("size") or None))
        found.append({"name": claim["name"], "used": used, "capacity": capacity or None, "shares_disk": is_shared})
    return found


def _or_none(ask: Callable[[], Objects]) -> Objects | None:
    try:
        return ask()
    except GatewayError:
        return None


def _is_active(pod: Object) -> bool:
    return text_at(pod, "status", "phase") not in ("Succeeded", "Failed")


def _requests(pod: Object) -> pod_resources.Amounts:
    return pod_resources.requests(pod.get("spec") or {}, mapping_at(pod, "status"))


def _limits(pod: Object) -> pod_resources.Amounts:
    """Return the limits that hold for the whole pod. A sidecar's limit alone does not, although a quota counts it."""
    spec = mapping_at(pod, "spec")
    sidecars = [one for one in mappings_at(spec, "initContainers") if one.get("restartPolicy") == "Always"]
    each = [mapping_at(one, "resources", "limits") for one in (*mappings_at(spec, "containers"), *sidecars)]
    return {
        name: amount
        for name, amount in pod_resources.limits(spec).items()
        if name in mapping_at(spec, "resources", "limits") or all(name in limits for limits in each)
    }


def _total(resource: str, each: Sequence[pod_resources.Amounts]) -> float | None:
    return float(sum(one[resource] for one in each)) if each and all(one.get(resource) for one in each) else None


def _sum(rows: Objects, resource: str) -> float:
    containers = [container for row in rows for container in mappings_at(row, "containers")]
    return sum(number(text_at(container, "usage", resource) or None) for container in containers)
