"""An object's usage of a ResourceQuota, counted as Kubernetes quota admission does.

Source: pkg/quota/v1/evaluator of Kubernetes 1.36. A resource is named as in `count/…`: "pods", "deployments.apps".
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from decimal import Decimal
from typing import Any

from anywhere.lib import pod_resources
from anywhere.lib.quantities import exact

Object = Mapping[str, Any]
Amounts = dict[str, Decimal]

ONE = Decimal(1)
DEFAULT_CLASS = "volume.beta.kubernetes.io/storage-class"
_CLASS = ".storageclass.storage.k8s.io/"
COUNTED = {"secrets", "configmaps", "services", "persistentvolumeclaims", "resourcequotas", "replicationcontrollers"}
_NATIVE = {"cpu", "memory", "ephemeral-storage"}


def uses(resource: str, obj: Object) -> Amounts:
    """Return one object's usage, by quota resource name."""
    amounts = {f"count/{resource}": ONE}
    if resource in COUNTED:
        amounts[resource] = ONE
    spec = obj.get("spec") or {}
    special: dict[str, Callable[[Object], Amounts]] = {
        "pods": _pod,
        "persistentvolumeclaims": lambda _: _claim(obj),
        "services": _service,
    }
    return amounts | (special[resource](spec) if resource in special else {})


def _pod(spec: Object) -> Amounts:
    amounts = {"pods": ONE}
    for name, value in pod_resources.requests(spec).items():
        amounts[f"requests.{name}"] = value
        if name in _NATIVE or name.startswith("hugepages-"):
            amounts[name] = value
    limits = pod_resources.limits(spec)
    return amounts | {f"limits.{name}": value for name, value in limits.items() if name in _NATIVE}


def _claim(claim: Object) -> Amounts:
    spec = claim.get("spec") or {}
    notes = (claim.get("metadata") or {}).get("annotations") or {}
    size = exact(pod_resources.requested_storage(claim))
    amounts = {"requests.storage": size}
    if storage_class := notes.get(DEFAULT_CLASS) or spec.get("storageClassName"):
        amounts[f"{storage_class}{_CLASS}requests.storage"] = size
        amounts[f"{storage_class}{_CLASS}persistentvolumeclaims"] = ONE
    return amounts


def _service(spec: Object) -> Amounts:
    kind, ports = spec.get("type"), spec.get("ports") or []
    if kind == "LoadBalancer" and spec.get("allocateLoadBalancerNodePorts") is False:
        ports = [port for port in ports if port.get("nodePort")]
    return {
        "services.nodeports": Decimal(len(ports) if kind in {"NodePort", "LoadBalancer"} else 0),
        "services.loadbalancers": Decimal(int(kind == "LoadBalancer")),
    }


def covers(quota: Object, resource: str, obj: Object) -> bool:
    """Return whether a quota's scopes match this object; a scoped quota counts only pods."""
    given = quota.get("spec") or {}
    wanted = [{"scopeName": name, "operator": "Exists"} for name in given.get("scopes") or []]
    wanted += (given.get("scopeSelector") or {}).get("matchExpressions") or []
    return not wanted or resource == "pods" and all(_is_in(scope, obj.get("spec") or {}) for scope in wanted)


def _is_in(scope: Object, spec: Object) -> bool:
    name = scope.get("scopeName")
    if name in {"Terminating", "NotTerminating"}:
        return (spec.get("activeDeadlineSeconds") is not None) == (name == "Terminating")
    if name in {"BestEffort", "NotBestEffort"}:
        requested = {**pod_resources.requests(spec), **pod_resources.limits(spec)}
        return not any(requested.get(one) for one in ("cpu", "memory")) == (name == "BestEffort")
    if name == "PriorityClass":
        return _selects(scope, spec.get("priorityClassName") or "")
    return name == "CrossNamespacePodAffinity" and _has_cross_namespace_affinity(spec)


def _selects(scope: Object, value: str) -> bool:
    among = value in (scope.get("values") or [])
    return {"Exists": bool(value), "DoesNotExist": not value, "In": among, "NotIn": not among}[scope["operator"]]


def _has_cross_namespace_affinity(spec: Object) -> bool:
    """Return whether the pod has affinity or anti-affinity to pods of other namespaces."""
    affinity = spec.get("affinity") or {}
    for rules in (affinity.get("podAffinity") or {}, affinity.get("podAntiAffinity") or {}):
        terms = [*(rules.get("requiredDuringSchedulingIgnoredDuringExecution") or [])]
        preferred = rules.get("preferredDuringSchedulingIgnoredDuringExecution") or []
        terms += [one.get("podAffinityTerm") or {} for one in preferred]
        if any(term.get("namespaces") or term.get("namespaceSelector") is not None for term in terms):
            return True
    return False
