"""The plan of a move: which services go, how, and for how long they are interrupted."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from graphlib import CycleError, TopologicalSorter
from typing import Any

from anywhere.clusters.models import Cluster, ClusterState
from anywhere.clusters.selectors import registrations
from anywhere.operations.models import ACTIVE, Operation, State
from services.backups import restore_plans
from services.backups import selectors as backups
from services.backups.models import Storage
from services.backups.rules import copies
from services.core.models import Service, ServiceState, Volume
from services.core.rules.apply import carry
from services.core.selectors import bindings, free_names, major_upgrades
from services.core.selectors.effective_values import declared_mirror, is_standby
from services.model_releases import errors as promotions
from services.moves import errors, rules
from services.policies.selectors import operations
from services.standbys import selectors as standbys

MAX_SERVICES = 20


@dataclass(frozen=True)
class MovedService:
    """One service of a plan. Without `is_measured`, `bytes` is the capacity of its volumes."""

    service: Service
    method: rules.Method
    bytes: int
    is_measured: bool
    changes_storage_class: bool

    @property
    def notes(self) -> list[str]:
        """Return what its package cannot carry over in this way."""
        return carry.notes(self.service.version.definition, rules.transfer(self.method))


@dataclass(frozen=True)
class MovePlan:
    """The services in the order in which they start; `rebound` stay, and their namesakes are used in their place."""

    services: list[MovedService]
    rebound: list[str]
    interruption_seconds: int
    refusals: list[str]


def plan(service: Service, cluster: Cluster) -> MovePlan:
    """Return what a move to the cluster would do, from the portal's own rows."""
    if refusal := _cluster_refusal(service.cluster, cluster):
        return MovePlan([], [], 0, [refusal])
    group, rebound = _group(service, cluster)
    if len(group) > MAX_SERVICES:
        return MovePlan([], [], 0, [errors.too_many(MAX_SERVICES)])
    moved = [_moved(one, cluster) for one in group]
    # A promotion that fails before anything else has started can still be undone.
    moved.sort(key=lambda one: one.method != "standby" or bool(bindings.bound_to(one.service)))
    seconds = sum(rules.interruption(one.method, one.bytes, _start_seconds(one.service)) for one in moved)
    refusals = [f"{one.service.name}: {reason}" for one in moved if (reason := _refusal(one, cluster))]
    return MovePlan(moved, rebound, seconds, refusals)


def active_move(service: Service) -> Operation | None:
    """Return the move under way that takes the service along."""
    moves = Operation.objects.filter(organization=service.organization_id, kind="move", state__in=ACTIVE)
    return next((move for move in moves if any(one["id"] == str(service.pk) for one in move.input["services"])), None)


def guard_of_target(service: Service) -> Cluster | None:
    """Return the cluster that the service is moving to, if it needs a second person."""
    move = active_move(service)
    return Cluster.objects.filter(pk=move.input["cluster"], needs_approval=True).first() if move else None


def holds_policy(service: Service, kind: str) -> bool:
    """Return whether a policy waits for a move, which its change would fail. A full disk or an outage is worse."""
    return kind not in ("disk", "healing") and active_move(service) is not None


def values_on(service: Service, cluster: Cluster) -> Any:
    """Return the service's values for another cluster."""
    lacking = copies.storage_classes(service.values, restore_plans.storage_classes(cluster))
    return copies.applied(service.values, lacking)


def _group(service: Service, cluster: Cluster) -> tuple[list[Service], list[str]]:
    """Return all that bindings and stacks tie to the service, and the names of what the cluster has already."""
    present = Service.objects.filter(organization=service.organization_id, state=ServiceState.PRESENT)
    needs: dict[Service, list[Service]] = {}
    waiting, rebound = [service], set()
    while waiting and len(needs) <= MAX_SERVICES:
        if (one := waiting.pop()) in needs:
            continue
        needs[one] = []
        for other in bindings.bound_to(one):
            twin = present.filter(cluster=cluster, name=other.name, namespace=other.namespace, package=other.package_id)
            needs_its_data = bindings.why_unshared(one, other) or bindings.keeps_offsets_of(one, other)
            if not needs_its_data and any(not is_standby(row) for row in twin):
                rebound.add(other.name)
            else:
                needs[one].append(other)
        waiting += [*needs[one], *bindings.bound_by(one), *(present.filter(stack=one.stack_id) if one.stack_id else ())]
    with suppress(CycleError):
        return list(TopologicalSorter(needs).static_order()), sorted(rebound)
    return sorted(needs, key=lambda one: one.created_at), sorted(rebound)


def _moved(service: Service, cluster: Cluster) -> MovedService:
    seen, changes_class = service.objects_seen or {}, values_on(service, cluster) != service.values
    if not seen.get("claims"):
        return MovedService(service, "install", 0, True, changes_class)
    # An export leaves out too much to tell the size of the volumes.
    newest = [] if backups.hooks_of(service) else backups.newest_of_each_volume(service)
    size = sum(one.bytes for one in newest) if newest else int(seen.get("requested", {}).get("storage", 0))
    readers = bindings.bound_by(service) if declared_mirror(service) else ()
    needs_offsets = any(bindings.keeps_offsets_of(reader, service) for reader in readers)
    method: rules.Method = "volumes" if needs_offsets or standbys.why_no_standby(service) else "standby"
    return MovedService(service, method, size, bool(newest), changes_class)


def _start_seconds(service: Service) -> float | None:
    """Return how long its install took to apply it and see it ready."""
    install = operations(service).filter(kind="install", state=State.SUCCEEDED).first()
    began = next((one["started_at"] for one in install.steps if one["name"] == "apply"), None) if install else None
    if not (install and install.finished_at and began):
        return None
    return max(0, (install.finished_at - datetime.fromisoformat(began)).total_seconds())


def _cluster_refusal(source: Cluster, target: Cluster) -> str:
    if source == target or registrations(source).filter(pk=target.pk).exists():
        return errors.SAME_CLUSTER
    if source.is_practice != target.is_practice:
        return errors.PRACTICE
    away = [one for one in (source, target) if one.state != ClusterState.REGISTERED or one.reachable is False]
    return errors.unreachable(away[0].name) if away else ""


def _refusal(moved: MovedService, cluster: Cluster) -> str:
    service = moved.service
    if active_move(service):
        return errors.BEING_MOVED
    if service.suspension:
        return errors.SUSPENDED
    if service.model_versions.exists():
        return promotions.STAYS
    if service.applied_generation < service.generation or not service.objects_seen:
        return errors.NOT_RUNNING
    if moved.method != "install" and (refusal := _data_refusal(service, moved.method, cluster)):
        return refusal
    taken = free_names.name_conflict(cluster, service.namespace, [service.name])
    return taken.detail if taken else ""


def _data_refusal(service: Service, method: rules.Method, cluster: Cluster) -> str:
    storage = Storage.objects.filter(organization=service.organization_id).first()
    uses_storage = not (method == "standby" and declared_mirror(service))
    is_local = storage is not None and rules.is_local(storage.endpoint) and not cluster.is_practice
    kept = Volume.objects.filter(cluster=cluster, namespace=service.namespace, service__name=service.name)
    reasons = {
        errors.NO_STORAGE: uses_storage and storage is None,
        errors.IS_STORAGE: backups.is_storage(service),
        errors.LOCAL_STORAGE: uses_storage and is_local,
        errors.IS_STANDBY: is_standby(service),
        errors.HAS_STANDBY: standbys.standbys_of(service).exists(),
        errors.KEEPS_WAY_BACK: major_upgrades.of_service(service).rollback is not None,
        errors.data_there(service.name, cluster.name): kept.exists(),
    }
    return next((reason for reason, holds in reasons.items() if holds), "")
