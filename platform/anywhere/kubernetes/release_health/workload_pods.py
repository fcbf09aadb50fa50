"""Which pods and claims belong to which workload, by owner references and never by labels alone."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from anywhere.kubernetes.health.pods import is_on_lost_node
from anywhere.kubernetes.kinds import WORKLOADS
from anywhere.kubernetes.objects import Raw, kind_of, mappings_at, name_of, namespace_of, text_at, value_at

RUNNERS = (*WORKLOADS, "Job")  # kinds that own pods


@dataclass
class WorkloadPods:
    """A workload with its pods."""

    workload: Raw
    pods: list[Raw] = field(default_factory=list)

    @property
    def active_pods(self) -> list[Raw]:
        """Return the pods that have not succeeded and are not terminating, plus those stuck on an unresponsive node."""
        return [
            pod
            for pod in self.pods
            if is_on_lost_node(pod)
            or (not value_at(pod, "metadata", "deletionTimestamp") and text_at(pod, "status", "phase") != "Succeeded")
        ]


def controller_of(obj: Raw) -> tuple[str, str]:
    """Return (kind, name) of the controlling owner; for a Deployment's pod the Deployment, its ReplicaSet left out."""
    owners = mappings_at(obj, "metadata", "ownerReferences")
    found = next((entry for entry in owners if entry.get("controller") is True), owners[0] if owners else {})
    kind, name = text_at(found, "kind"), text_at(found, "name")
    hashed = text_at(obj, "metadata", "labels", "pod-template-hash")
    if kind == "ReplicaSet" and hashed and name.endswith(f"-{hashed}"):
        return "Deployment", name.removesuffix(f"-{hashed}")
    return kind, name


def group_by_workload(objects: Sequence[Raw], pods: Sequence[Raw]) -> tuple[list[WorkloadPods], list[Raw]]:
    """Return the workloads with their pods, and the pods that belong to none of them (made by an operator)."""
    groups = [WorkloadPods(obj) for obj in objects if kind_of(obj) in RUNNERS and not is_made_by_deployment(obj)]
    index = {(kind_of(one.workload), namespace_of(one.workload), name_of(one.workload)): one for one in groups}
    other_pods: list[Raw] = []
    for pod in pods:
        kind, name = controller_of(pod)
        group = index.get((kind, namespace_of(pod), name))
        if group is None and kind == "Job":
            continue
        if group is None:
            other_pods.append(pod)
        else:
            group.pods.append(pod)
    return groups, other_pods


def is_made_by_deployment(obj: Raw) -> bool:
    """Return whether an object is a Deployment's own ReplicaSet, whose state the Deployment reports already."""
    return kind_of(obj) == "ReplicaSet" and controller_of(obj)[0] == "Deployment"


def first_of_each_name(objects: Sequence[Raw]) -> list[Raw]:
    """Return the objects of one kind, each name once."""
    found: dict[str, Raw] = {}
    for obj in objects:
        found.setdefault(name_of(obj), obj)
    return list(found.values())


def mounted_claims(pod: Raw) -> set[str]:
    """Return the names of the claims a pod mounts."""
    volumes = mappings_at(pod, "spec", "volumes")
    return {text_at(volume, "persistentVolumeClaim", "claimName") for volume in volumes} - {""}
