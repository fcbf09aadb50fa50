"""Pure functions that summarize raw nodes, pods and classes into a cluster's inventory."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from anywhere.kubernetes import kinds
from anywhere.kubernetes.objects import condition, is_condition_true, mappings_at, name_of, namespace_of, text_at
from anywhere.lib import pod_resources
from anywhere.lib.quantities import number

Object = Mapping[str, Any]
GATEWAY_API = kinds.named("HTTPRoute").api_version
ROLE_LABEL = "node-role.kubernetes.io/"
ARCHITECTURE_LABEL = "kubernetes.io/arch"
ZONE_LABELS = ("topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone")
DEFAULT_CLASS = ("storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class")
DEFAULT_INGRESS = "ingressclass.kubernetes.io/is-default-class"
SECURITY_LABEL = "pod-security.kubernetes.io/enforce"


def make_amounts(cpu: float = 0.0, memory: int = 0, pods: int = 0, gpu: int = 0) -> dict[str, Any]:
    """Return resource amounts: CPU in cores, memory in bytes, and numbers of pods and GPUs."""
    return {"cpu": round(cpu, 3), "memory": int(memory), "pods": int(pods), "gpu": int(gpu)}


def parse_amounts(resources: Mapping[str, Any] | None) -> dict[str, Any]:
    """Return the amounts in a raw resource list; values that cannot be parsed count as 0."""
    given = resources or {}
    numbers = {name: _number(value) for name, value in given.items()}
    cpu, memory, pods = (numbers.get(name, 0.0) for name in ("cpu", "memory", "pods"))
    return make_amounts(cpu, int(memory), int(pods), int(pod_resources.gpus(numbers)))


def pod_request(pod: Object) -> dict[str, Any]:
    """Return a pod's resource requests as the scheduler counts them."""
    requested = pod_resources.requests(pod.get("spec") or {}, pod.get("status"))
    return make_amounts(
        float(requested.get("cpu", 0)), int(requested.get("memory", 0)), 1, int(pod_resources.gpus(requested))
    )


def is_counted(pod: Object) -> bool:
    """Return whether a pod uses capacity: it has a node and has not ended."""
    phase = (pod.get("status") or {}).get("phase")
    return bool((pod.get("spec") or {}).get("nodeName")) and phase not in {"Succeeded", "Failed"}


def nodes(raw_nodes: Sequence[Object], raw_pods: Iterable[Object] | None) -> list[dict[str, Any]]:
    """Return the nodes with their allocatable and requested resources; `requested` is None without pod data."""
    requested: dict[str, dict[str, Any]] = {}
    for pod in raw_pods or ():
        if is_counted(pod):
            name = pod["spec"]["nodeName"]
            requested[name] = add(requested.get(name, make_amounts()), pod_request(pod))
    return [
        {
            "name": name_of(node),
            "zone": next((labels(node)[key] for key in ZONE_LABELS if key in labels(node)), ""),
            "architecture": labels(node).get(ARCHITECTURE_LABEL, ""),
            "ready": is_condition_true(node, "Ready"),
            "roles": sorted(key.removeprefix(ROLE_LABEL) for key in labels(node) if key.startswith(ROLE_LABEL)),
            "unschedulable": repels_pods(node),
            "maintenance_since": _maintenance_since(node),
            "taints": [_taint(taint) for taint in (node.get("spec") or {}).get("taints") or []][:20],
            "allocatable": parse_amounts((node.get("status") or {}).get("allocatable")),
            "requested": None if raw_pods is None else requested.get(name_of(node), make_amounts()),
        }
        for node in raw_nodes
    ]


def _maintenance_since(node: Object) -> str:
    """Return since when a cordoned node is not ready, as during its reboot; "" for any other."""
    is_away = (node.get("spec") or {}).get("unschedulable") and not is_condition_true(node, "Ready")
    return str(condition(node, "Ready").get("lastTransitionTime") or "") if is_away else ""


def repels_pods(node: Object) -> bool:
    """Return whether an ordinary pod is kept off a node: it is cordoned, or a taint says so."""
    spec = node.get("spec") or {}
    tainted = any(taint.get("effect") in {"NoSchedule", "NoExecute"} for taint in spec.get("taints") or [])
    return bool(spec.get("unschedulable")) or tainted


def is_usable(node: Mapping[str, Any]) -> bool:
    """Return whether ordinary pods can be scheduled on a node returned by `nodes`."""
    return bool(node["ready"]) and not node["unschedulable"]


def totals(shown: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Return the sums over nodes that ordinary pods may use; `requested` is None when pods are not seen."""
    usable = [node for node in shown if is_usable(node)]
    seen = all(node["requested"] is not None for node in usable)
    return {
        "allocatable": total(node["allocatable"] for node in usable),
        "requested": total(node["requested"] for node in usable) if seen else None,
    }


def free(node: Mapping[str, Any]) -> dict[str, Any]:
    """Return a node's free resources, never below zero."""
    offered, requested = node["allocatable"], node["requested"] or make_amounts()
    return make_amounts(
        max(0.0, offered["cpu"] - requested["cpu"]),
        max(0, offered["memory"] - requested["memory"]),
        max(0, offered["pods"] - requested["pods"]),
        max(0, offered["gpu"] - requested["gpu"]),
    )


def largest_pod(shown: Sequence[Mapping[str, Any]]) -> dict[str, Any] | None:
    """Return the largest single pod that fits now, with its node; None without usable nodes or visible pods."""
    usable = [node for node in shown if is_usable(node) and node["requested"] is not None]
    left = [(free(node), node["name"]) for node in usable]
    left = [(space, name) for space, name in left if space["pods"] > 0]
    if not left:
        return None
    largest_cpu = max(space["cpu"] for space, _ in left) or 1
    largest_memory = max(space["memory"] for space, _ in left) or 1
    space, name = max(left, key=lambda one: one[0]["cpu"] / largest_cpu + one[0]["memory"] / largest_memory)
    return {"cpu": space["cpu"], "memory": space["memory"], "node": name}


def storage_classes(raw: Iterable[Object]) -> list[dict[str, Any]]:
    """Return the storage classes; at most one is the default (the newest of several, as the cluster chooses)."""
    found = [
        {
            "name": name_of(one),
            "is_default": any(annotations_of(one).get(key) == "true" for key in DEFAULT_CLASS),
            "expandable": bool(one.get("allowVolumeExpansion")),
            "provisioner": one.get("provisioner", ""),
            "binding": one.get("volumeBindingMode") or "Immediate",
            "_made": (one.get("metadata") or {}).get("creationTimestamp") or "",
        }
        for one in raw
    ]
    default = max((one for one in found if one["is_default"]), key=lambda one: one["_made"], default=None)
    for one in found:
        one["is_default"] = one is default
        del one["_made"]
    return sorted(found, key=lambda one: (not one["is_default"], one["name"]))


def ingress_classes(raw: Iterable[Object]) -> list[dict[str, Any]]:
    """Return the ingress classes, the default first."""
    found = [{"name": name_of(one), "is_default": annotations_of(one).get(DEFAULT_INGRESS) == "true"} for one in raw]
    return sorted(found, key=lambda one: (not one["is_default"], one["name"]))


def gateways(raw: Iterable[Object]) -> list[dict[str, Any]]:
    """Return [{name, addresses, listeners}] of the Gateways of the Gateway API, each named "namespace/name"."""
    return [
        {
            "name": f"{namespace_of(one)}/{name_of(one)}",
            "addresses": [text_at(address, "value") for address in mappings_at(one, "status", "addresses")],
            "listeners": [
                {"hostname": text_at(entry, "hostname"), "protocol": entry["protocol"], "port": entry.get("port")}
                for entry in mappings_at(one, "spec", "listeners")
                if entry.get("protocol") in ("HTTP", "HTTPS")
            ],
        }
        for one in raw
    ]


def load_balancer(services: Iterable[Object]) -> dict[str, Any]:
    """Return whether existing LoadBalancer Services get an address; `supported` is None when there are none."""
    with_address: list[str] = []
    without: list[str] = []
    for service in services:
        if (service.get("spec") or {}).get("type") != "LoadBalancer":
            continue
        ingress = ((service.get("status") or {}).get("loadBalancer") or {}).get("ingress")
        (with_address if ingress else without).append(f"{namespace_of(service)}/{name_of(service)}")
    if with_address:
        return {"supported": True, "evidence": f"{with_address[0]} has an address."}
    if without:
        return {"supported": False, "evidence": f"{without[0]} waits for an address."}
    return {"supported": None, "evidence": "No service of type LoadBalancer has been seen."}


def namespaces(raw: Iterable[Object]) -> list[dict[str, Any]]:
    """Return the namespaces with the Pod Security level they enforce ("" for none)."""
    found = [
        {
            "name": name_of(one),
            "pod_security": labels(one).get(SECURITY_LABEL, ""),
            "terminating": (one.get("status") or {}).get("phase") == "Terminating",
        }
        for one in raw
    ]
    return sorted(found, key=lambda one: str(one["name"]))


def quotas(raw: Iterable[Object]) -> list[dict[str, Any]]:
    """Return the quotas with their hard limits and usage, as the cluster reports them."""
    return [
        {
            "namespace": namespace_of(one),
            "name": name_of(one),
            "hard": dict((one.get("status") or {}).get("hard") or (one.get("spec") or {}).get("hard") or {}),
            "used": dict((one.get("status") or {}).get("used") or {}),
            "scoped": bool((one.get("spec") or {}).get("scopes") or (one.get("spec") or {}).get("scopeSelector")),
        }
        for one in raw
    ]


def limit_ranges(raw: Iterable[Object]) -> list[dict[str, Any]]:
    """Return the limit ranges of each namespace, as the cluster reports them."""
    return [
        {
            "namespace": namespace_of(one),
            "name": name_of(one),
            "limits": list((one.get("spec") or {}).get("limits") or []),
        }
        for one in raw
    ]


def platform(raw_nodes: Sequence[Object], git_version: str) -> str:
    """Return the kind of cluster, guessed from its version and nodes: EKS, GKE, AKS, k3s…, or ""."""
    marks = {"-eks-": "EKS", "-gke.": "GKE", "+k3s": "k3s", "+rke2": "RKE2", "+k0s": "k0s", "-aks": "AKS"}
    for mark, name in marks.items():
        if mark in git_version:
            return name
    providers = {"aws": "AWS", "gce": "Google Cloud", "azure": "Azure", "openstack": "OpenStack", "kind": "kind"}
    known = {**providers, "digitalocean": "DigitalOcean", "hcloud": "Hetzner", "vsphere": "vSphere"}
    for node in raw_nodes:
        if any(key.startswith("kubernetes.azure.com/") for key in labels(node)):
            return "AKS"
        provider = str((node.get("spec") or {}).get("providerID") or "").split(":", 1)[0]
        if provider in known:
            return known[provider]
    return ""


def add(one: Mapping[str, Any], other: Mapping[str, Any]) -> dict[str, Any]:
    """Return the sum of two amounts."""
    return make_amounts(*(one[key] + other[key] for key in ("cpu", "memory", "pods", "gpu")))


def total(amounts: Iterable[Mapping[str, Any]]) -> dict[str, Any]:
    """Return the sum of amounts."""
    found = make_amounts()
    for one in amounts:
        found = add(found, one)
    return found


def labels(obj: Object) -> Mapping[str, str]:
    """Return an object's labels."""
    return (obj.get("metadata") or {}).get("labels") or {}


def annotations_of(obj: Object) -> Mapping[str, str]:
    """Return an object's annotations."""
    return (obj.get("metadata") or {}).get("annotations") or {}


def _taint(taint: Mapping[str, Any]) -> dict[str, str]:
    return {key: str(taint.get(key) or "") for key in ("key", "value", "effect")}


def _number(value: Any) -> float:
    try:
        return number(value)
    except ValueError, TypeError, AttributeError:
        return 0.0
