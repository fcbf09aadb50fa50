"""Replicas that another field manager owns: an autoscaler, or a client of the `scale` subresource.

Helm leaves `spec.replicas` out of what it applies. Where Helm itself owns the field, removing it would reset it to 1;
so the present number is first applied under our own field manager, which an autoscaler may override at any time.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Conflict, Forbidden, NotFound
from anywhere.kubernetes.gateway import MANAGER, Object, Ref
from anywhere.kubernetes.health.workloads import SLEEP_ANNOTATION
from anywhere.kubernetes.kinds import SCALABLE
from anywhere.kubernetes.objects import mapping_at
from anywhere.operations.run import Run
from services.core.models import Revision, Service
from services.core.operations.release import desired_release
from services.core.operations.release.ownership import HELM_FIELD_MANAGER
from services.core.operations.release.rendering import template

AUTOSCALER_KINDS = {"HorizontalPodAutoscaler", "ScaledObject"}
AUTOSCALER_MANAGERS = {"kube-controller-manager", "keda"}  # without an autoscaler, the number they left has no owner
MAX_ATTEMPTS = 5

Workload = tuple[str, str]  # kind, name


def externally_scaled_workloads(
    run: Run, gateways: Gateways, service: Service, rendered: Sequence[Object], former: Sequence[Object]
) -> frozenset[Workload]:
    """Return the workloads whose replicas Helm must omit, so that the apply does not change them."""
    is_requested = run.operation.kind in ("scale", "rollback") or any(map(run.checkpoint.get, ("rounds", "conversion")))
    found = find_externally_scaled(gateways, service, rendered, former, is_requested=is_requested)
    for live in found.values():
        if live is not None:
            _take_ownership(gateways, live)
    return frozenset(_key(obj) for obj in rendered if _key(obj) in found and "replicas" in (obj.get("spec") or {}))


def find_externally_scaled(
    gateways: Gateways,
    service: Service,
    rendered: Sequence[Object],
    former: Sequence[Object],
    *,
    is_requested: bool = False,
) -> dict[Workload, Object | None]:
    """Return the live workloads whose replicas another field manager owns.

    With `is_requested` a person has just set the number, so only an autoscaler overrides it.
    """
    workloads = {key: obj for obj in rendered if (key := _key(obj))[0] in SCALABLE}
    if not workloads:
        return {}
    scaled = _autoscaled_workloads(gateways, service.namespace, rendered, former)
    scaled |= {key for key, obj in workloads.items() if SLEEP_ANNOTATION in mapping_at(obj, "metadata", "annotations")}
    previously_requested = cache(
        lambda: _previous_replicas(gateways, service)
    )  # rendered once, and only after manual scaling
    found: dict[Workload, Object | None] = {}
    for key, obj in workloads.items():
        if key not in scaled and is_requested:
            continue
        live = gateways.kubernetes.find(Ref.of(obj, service.namespace))
        if key in scaled or (
            live and _is_scaled_manually(live) and previously_requested().get(key, _replicas(obj)) == _replicas(obj)
        ):
            found[key] = live
    return found


def _key(obj: Mapping[str, Any]) -> Workload:
    return str(obj.get("kind")), str((obj.get("metadata") or {}).get("name"))


def _autoscaled_workloads(
    gateways: Gateways, namespace: str, rendered: Sequence[Object], former: Sequence[Object]
) -> set[Workload]:
    """Return the workloads that an autoscaler will target once this release is applied."""
    own = {_key(obj) for obj in rendered if obj.get("kind") in AUTOSCALER_KINDS}
    leaving = {_key(obj) for obj in former if obj.get("kind") in AUTOSCALER_KINDS} - own
    scalers = [obj for obj in rendered if obj.get("kind") in AUTOSCALER_KINDS]
    try:
        live = gateways.kubernetes.list(kinds.collection("HorizontalPodAutoscaler"), namespace)
    except Forbidden, NotFound:
        live = []
    scalers += [obj for obj in live if not {_key(obj), *_owners(obj)} & leaving]
    targets = [(obj.get("spec") or {}).get("scaleTargetRef") or {} for obj in scalers]
    return {(str(target.get("kind") or "Deployment"), str(target.get("name"))) for target in targets}


def _owners(obj: Mapping[str, Any]) -> Iterator[Workload]:
    for owner in (obj.get("metadata") or {}).get("ownerReferences") or []:
        yield str(owner.get("kind")), str(owner.get("name"))


def _replicas_managers(live: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Return (manager, subresource) of every owner of the replica count."""
    for entry in (live.get("metadata") or {}).get("managedFields") or []:
        if "f:replicas" in ((entry.get("fieldsV1") or {}).get("f:spec") or {}):
            yield str(entry.get("manager")), str(entry.get("subresource") or "")


def _is_scaled_manually(live: Mapping[str, Any]) -> bool:
    return any(
        subresource == "scale" and manager not in {MANAGER, HELM_FIELD_MANAGER, *AUTOSCALER_MANAGERS}
        for manager, subresource in _replicas_managers(live)
    )


def _replicas(obj: Mapping[str, Any]) -> Any:
    return (obj.get("spec") or {}).get("replicas")


def _previous_replicas(gateways: Gateways, service: Service) -> dict[Workload, Any]:
    """Return each workload's replicas in the previous revision; empty when there is no such revision."""
    before = Revision.objects.select_related("version").filter(service=service, status="current").first()
    if before is None:
        return {}
    was = desired_release.build(
        name=service.name, namespace=service.namespace, version=before.version, plan=before.plan,
        values=before.values, secrets=before.secrets or {}, facts=before.cluster_facts,
    )  # fmt: skip
    objects = template(service.cluster, gateways, was.request())
    return {_key(obj): _replicas(obj) for obj in objects if _key(obj)[0] in SCALABLE}


def _take_ownership(gateways: Gateways, live: Object) -> None:
    """Apply the current replicas under our field manager, so that they survive when Helm omits the field."""
    for _ in range(MAX_ATTEMPTS):
        if HELM_FIELD_MANAGER not in {manager for manager, _ in _replicas_managers(live)}:
            return
        ref, number = Ref.of(live), (live.get("spec") or {}).get("replicas")
        held = {
            "apiVersion": ref.api_version, "kind": ref.kind,
            "metadata": {"name": ref.name, "namespace": ref.namespace}, "spec": {"replicas": number},
        }  # fmt: skip
        try:
            gateways.kubernetes.apply(held)
            return
        except Conflict:  # scaled concurrently
            live = gateways.kubernetes.get(ref)
