"""What rendered objects require of a cluster: CPU and memory requests, pods, volumes, kinds, permissions."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from anywhere.clusters.rules.inventory import ARCHITECTURE_LABEL
from anywhere.kubernetes import kinds
from anywhere.kubernetes.objects import is_hook, mappings_at
from anywhere.lib import pod_resources, quantities
from catalog.rules.requests import autoscaler_minimums, minimum_replicas

Object = Mapping[str, Any]
_DATA_FOLDER = re.compile(
    r"(?i)/data/?$|^/var/lib/(postgresql|mysql|mongodb|rabbitmq|redis|valkey|clickhouse|grafana)\b"
)


@dataclass(frozen=True)
class PodDemand:
    """The pods of one workload: the requests of each, and their number."""

    kind: str
    name: str
    count: int
    cpu: float
    memory: float
    gpu: float
    architectures: frozenset[str] | None = None  # None: any


@dataclass
class Demands:
    """The total requirements of a set of rendered objects. Sizes are in cores and bytes."""

    pods: list[PodDemand] = field(default_factory=list)
    storage: float = 0.0
    claims: list[tuple[str, str | None, float]] = field(default_factory=list)  # (name, storage class, bytes)
    ingress_classes: list[str] = field(default_factory=list)
    load_balancers: list[str] = field(default_factory=list)
    kinds: list[tuple[str, str]] = field(default_factory=list)  # (apiVersion, kind)

    @property
    def totals(self) -> dict[str, float]:
        """Return the totals as {cpu, memory, storage, pods}."""
        return {
            "cpu": round(sum(p.cpu * p.count for p in self.pods), 3),
            "memory": sum(p.memory * p.count for p in self.pods),
            "storage": self.storage,
            "pods": sum(p.count for p in self.pods),
        }


def mounted_secrets(objects: Sequence[Object]) -> set[str]:
    """Return the names of the non-optional Secrets that the objects' pods mount, and so need in order to start."""
    volumes = [volume for obj in objects for volume in (kinds.pod_spec(obj) or {}).get("volumes") or []]
    secrets = [volume.get("secret") or {} for volume in volumes]
    return {str(secret["secretName"]) for secret in secrets if secret.get("secretName") and not secret.get("optional")}


def has_own_tolerations(objects: Sequence[Object]) -> bool:
    """Return whether a pod tolerates a taint other than those for a node's conditions."""
    tolerations = (one for obj in objects for one in mappings_at(kinds.pod_spec(obj) or {}, "tolerations"))
    return any(not str(one.get("key")).startswith("node.kubernetes.io/") for one in tolerations)


def without_volumes(objects: Sequence[Object]) -> list[str]:
    """Return the names of the workloads that may lose data when a pod is replaced.

    Those are StatefulSets without a volume claim, and Deployments whose data folder is an emptyDir.
    """
    found = []
    for obj in objects:
        if obj.get("kind") not in kinds.REPLICATED or is_hook(obj):
            continue
        pod = kinds.pod_spec(obj) or {}
        mounted = pod.get("volumes") or []
        claims = (obj.get("spec") or {}).get("volumeClaimTemplates")
        is_stored = any(volume.keys() & {"persistentVolumeClaim", "hostPath", "nfs"} for volume in mounted)
        if claims or is_stored or (obj.get("spec") or {}).get("replicas") == 0:
            continue
        if obj["kind"] == "StatefulSet" or _has_ephemeral_data(pod):
            found.append(name_of(obj))
    return found


def _has_ephemeral_data(pod: Mapping[str, Any]) -> bool:
    passing = {volume.get("name") for volume in pod.get("volumes") or [] if "emptyDir" in volume}
    mounts = [mount for container in pod.get("containers") or [] for mount in container.get("volumeMounts") or []]
    return any(_DATA_FOLDER.search(str(mount.get("mountPath"))) for mount in mounts if mount.get("name") in passing)


class DefinedKind(NamedTuple):
    """The plural name and scope of a kind that a CustomResourceDefinition defines."""

    plural: str
    is_namespaced: bool


def defined_kinds(objects: Iterable[Object]) -> dict[tuple[str, str], DefinedKind]:
    """Return each (apiVersion, kind) that the objects define for the cluster."""
    specs = [obj.get("spec") or {} for obj in objects if obj.get("kind") == "CustomResourceDefinition"]
    return {
        (f"{spec.get('group')}/{version.get('name')}", str(names.get("kind"))): DefinedKind(
            str(names.get("plural")), spec.get("scope") != "Cluster"
        )
        for spec in specs
        for version in spec.get("versions") or []
        if (names := spec.get("names") or {})
    }


def name_of(obj: Object) -> str:
    """Return an object's name, or its `generateName` prefix if the API server names it."""
    meta = obj.get("metadata") or {}
    return str(meta.get("name") or meta.get("generateName") or "")


def from_objects(objects: Sequence[Object]) -> Demands:
    """Return the objects' requirements; hooks add their kinds but do not count towards the totals."""
    demands = Demands()
    least = autoscaler_minimums(objects)
    for obj in objects:
        pair = (str(obj.get("apiVersion")), str(obj.get("kind")))
        if pair not in demands.kinds:
            demands.kinds.append(pair)
        if is_hook(obj):
            continue
        spec = kinds.pod_spec(obj)
        if spec is not None:
            demands.pods.append(_pod(obj, spec, minimum_replicas(obj, kinds.pod_count(obj), least)))
        _others(obj, demands)
    return demands


def _pod(obj: Object, spec: Mapping[str, Any], count: int) -> PodDemand:
    requested = pod_resources.requests(spec)
    cpu, memory = (float(requested.get(name, 0)) for name in ("cpu", "memory"))
    return PodDemand(obj["kind"], name_of(obj), count, cpu, memory, pod_resources.gpus(requested), _architectures(spec))


def _architectures(spec: Mapping[str, Any]) -> frozenset[str] | None:
    """Return the architectures that a pod's node selector and required node affinity leave; None if they name none."""
    selector = spec.get("nodeSelector")
    selected = selector.get(ARCHITECTURE_LABEL) if isinstance(selector, Mapping) else None
    limits = [frozenset([str(selected)])] if selected else []
    required = ("affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms")
    terms = [
        [
            str(value)
            for one in mappings_at(term, "matchExpressions")
            if (one.get("key"), one.get("operator")) == (ARCHITECTURE_LABEL, "In")
            and isinstance(one.get("values"), list)
            for value in one["values"]
        ]
        for term in mappings_at(spec, *required)
    ]
    if terms and all(terms):  # a node may match any one term
        limits.append(frozenset(value for term in terms for value in term))
    return frozenset.intersection(*limits) if limits else None


def _others(obj: Object, demands: Demands) -> None:
    spec = obj.get("spec") or {}
    kind, name = obj.get("kind"), name_of(obj)
    if kind == "StatefulSet":
        for claim in spec.get("volumeClaimTemplates") or []:
            for _ in range(kinds.pod_count(obj)):
                _claim(claim, f"{claim['metadata']['name']}-{name}", demands)
    elif kind == "PersistentVolumeClaim":
        _claim(obj, name, demands)
    elif kind == "Ingress":
        demands.ingress_classes.append(spec.get("ingressClassName") or "")
    elif kind == "Service" and spec.get("type") == "LoadBalancer":
        demands.load_balancers.append(name)


def _claim(claim: Object, name: str, demands: Demands) -> None:
    spec = claim.get("spec") or {}
    size = quantities.number(pod_resources.requested_storage(claim))
    demands.storage += size
    demands.claims.append((name, spec.get("storageClassName"), size))
