"""A pod's resource usage on a node and in a quota, computed as the Kubernetes scheduler and quota controller do.

Source: `PodRequests` and `PodLimits` of k8s.io/component-helpers/resource, v0.36, and the defaults of the core API.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from decimal import Decimal
from typing import Any

from anywhere.lib.quantities import exact

Amounts = dict[str, Decimal]
Spec = Mapping[str, Any]


def requests(spec: Spec, status: Spec | None = None) -> Amounts:
    """Return what a pod of this spec requests, by resource name.

    Init containers run one after the other, each beside the sidecars that were started before it, so the pod needs
    the larger of that and of its containers together. Amounts at pod level replace the sum, and overhead comes on top.
    With the status of a running pod, a container that was resized in place counts with the larger of both sizes.
    """
    total = _of_containers(spec, "requests", _resized(status))
    total |= _of_pod(spec, total)
    return _plus(total, _read(spec.get("overhead")))


def gpus(amounts: Mapping[str, Any]) -> float:
    """Return how many GPUs are among the amounts of resources, of whichever vendor."""
    return float(sum(value for name, value in amounts.items() if name.endswith("/gpu")))


def limits(spec: Spec) -> Amounts:
    """Return the limits of a pod with this spec; resources that no container limits are omitted."""
    total = _of_containers(spec, "limits", {})
    total |= _shared((spec.get("resources") or {}).get("limits"))
    return {name: value + _read(spec.get("overhead")).get(name, 0) if value else value for name, value in total.items()}


def requested_storage(claim: Spec) -> Any:
    """Return the size that a volume claim or a claim template requests, as it is written; None without one."""
    return (((claim.get("spec") or {}).get("resources") or {}).get("requests") or {}).get("storage")


def _of_containers(spec: Spec, group: str, resized: Mapping[str, Amounts]) -> Amounts:
    running: Amounts = {}
    for container in spec.get("containers") or []:
        running = _plus(running, _of_container(container, group, resized))
    sidecars: Amounts = {}
    starting: Amounts = {}
    for container in spec.get("initContainers") or []:
        requested = _of_container(container, group, resized)
        if container.get("restartPolicy") == "Always":
            sidecars = _plus(sidecars, requested)
        else:
            starting = _largest((starting, _plus(sidecars, requested)))
    return _largest((_plus(running, sidecars), starting))


def _of_container(container: Spec, group: str, resized: Mapping[str, Amounts]) -> Amounts:
    """Return one container's amounts; as in the Kubernetes API, a missing request defaults to the limit."""
    resources = container.get("resources") or {}
    requested = _read(resources.get(group))
    if group == "requests":
        requested = _read(resources.get("limits")) | requested
    return _largest((requested, resized.get(str(container.get("name")), {})))


def _of_pod(spec: Spec, containers: Amounts) -> Amounts:
    """Return the pod-level requests; with only a limit, the request defaults to the containers' total, or the limit."""
    resources = spec.get("resources") or {}
    limited = _shared(resources.get("limits"))
    return (
        limited
        | {name: containers[name] for name in limited if name in containers}
        | _shared(resources.get("requests"))
    )


def _resized(status: Spec | None) -> dict[str, Amounts]:
    found = {}
    for key in ("containerStatuses", "initContainerStatuses"):
        for one in (status or {}).get(key) or []:
            actual = (one.get("resources") or {}).get("requests")
            found[str(one.get("name"))] = _largest((_read(actual), _read(one.get("allocatedResources"))))
    return found


def _shared(given: Spec | None) -> Amounts:
    """Return the resources that may be set at pod level."""
    return {k: v for k, v in _read(given).items() if k in {"cpu", "memory"} or k.startswith("hugepages-")}


def _read(given: Spec | None) -> Amounts:
    """Parse a resource list; skip invalid quantities, which the API server would refuse."""
    found = {}
    for name, value in (given or {}).items():
        try:
            found[str(name)] = exact(value)
        except (ValueError, TypeError, AttributeError):
            continue
    return found


def _plus(one: Amounts, other: Amounts) -> Amounts:
    return {name: one.get(name, Decimal(0)) + other.get(name, Decimal(0)) for name in {**one, **other}}


def _largest(several: Iterable[Amounts]) -> Amounts:
    found: Amounts = {}
    for amounts in several:
        found |= {name: max(value, found.get(name, value)) for name, value in amounts.items()}
    return found
