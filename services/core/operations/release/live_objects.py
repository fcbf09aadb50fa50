"""Reads the live state of a release: its objects, their pods, claims and events."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, NotFound
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.health.jobs import RUN_LABEL
from anywhere.kubernetes.kinds import POD_KINDS
from anywhere.kubernetes.objects import mapping_at
from anywhere.kubernetes.release_health.workload_pods import mounted_claims


@dataclass
class LiveObjects:
    """The live objects of a release. `missing` are objects of the manifest that do not exist."""

    objects: list[Object] = field(default_factory=list)
    pods: list[Object] = field(default_factory=list)
    claims: list[Object] = field(default_factory=list)
    events: list[Object] = field(default_factory=list)
    missing: list[Ref] = field(default_factory=list)


def read_live_objects(
    kubernetes: KubernetesGateway, manifest: Sequence[Mapping[str, Any]], namespace: str, *, events: bool = True
) -> LiveObjects:
    """Return the awaited objects of a manifest as they are now, with the pods and claims that belong to them."""
    seen = LiveObjects()
    for obj in manifest:
        if not _is_awaited(obj):
            continue
        ref = Ref.of(obj, namespace)
        live = kubernetes.find(ref)
        if live is None:
            seen.missing.append(ref)
        else:
            seen.objects.append(live)
    if not any(o.get("kind") in (*POD_KINDS, "PersistentVolumeClaim") for o in seen.objects):
        return seen
    owners = {o["metadata"]["uid"] for o in seen.objects}
    replica_sets = []
    if any(o.get("kind") == "Deployment" for o in seen.objects):
        replica_sets = _owned(_list(kubernetes, kinds.collection("ReplicaSet"), namespace), owners)
        owners |= {r["metadata"]["uid"] for r in replica_sets}
    seen.pods = _owned(_list(kubernetes, kinds.collection("Pod"), namespace), owners)
    seen.objects += [r for r in replica_sets if (r.get("spec") or {}).get("replicas")]
    names = claim_names(seen.pods)
    seen.claims = [
        c
        for c in _list(kubernetes, kinds.collection("PersistentVolumeClaim"), namespace)
        if c["metadata"]["name"] in names
    ]
    if events:
        own = {o["metadata"]["uid"] for o in (*seen.objects, *seen.pods, *seen.claims)} | owners
        all_events = _list(kubernetes, kinds.collection("Event"), namespace)
        seen.events = [e for e in all_events if (e.get("involvedObject") or {}).get("uid") in own]
    return seen


def _is_awaited(obj: Mapping[str, Any]) -> bool:
    """Return whether an object's status counts toward its release's health; other objects only need to be applied.

    Objects of operators and LoadBalancer Services are awaited too, and a job's CronJob, which knows of later runs.
    """
    row = kinds.find(str(obj.get("apiVersion")), str(obj.get("kind")))
    is_load_balancer = obj.get("kind") == "Service" and (obj.get("spec") or {}).get("type") == "LoadBalancer"
    return row is None or row.awaited or is_load_balancer or RUN_LABEL in mapping_at(obj, "metadata", "labels")


def find_workload(kubernetes: KubernetesGateway, name: str, namespace: str) -> Object | None:
    """Return the StatefulSet, Deployment or DaemonSet of this name."""
    refs = (Ref.named(kind, name, namespace) for kind in kinds.ROLLED_OUT)
    return next(filter(None, map(kubernetes.find, refs)), None)


def claim_names(pods: Sequence[Mapping[str, Any]]) -> set[str]:
    """Return the names of the claims that pods mount."""
    return {name for pod in pods for name in mounted_claims(pod)}


def template_claim_names(objects: Sequence[Object]) -> set[str]:
    """Return the names of the claims that the pod templates of these objects mount."""
    return claim_names([kinds.pod_template(obj) or {} for obj in objects])


def _list(kubernetes: KubernetesGateway, resource: str, namespace: str) -> list[Object]:
    try:
        return kubernetes.list(resource, namespace)
    except NotFound, Forbidden:
        return []


def _owned(objects: Sequence[Object], owners: set[str]) -> list[Object]:
    return [
        o
        for o in objects
        if o["metadata"]["uid"] in owners
        or any(r.get("uid") in owners for r in o["metadata"].get("ownerReferences") or [])
    ]
