"""Requests for copies: add one, change all in stages, continue or undo that. A copy is removed by uninstalling it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.models import Cluster
from anywhere.lib.errors import UserFault
from anywhere.lib.inheritance import Occasion
from anywhere.lib.locks import lock_until_commit
from anywhere.operations import actions as operations
from anywhere.operations.errors import operation_in_progress
from anywhere.operations.models import Operation
from catalog.access import get_offered
from catalog.rules.values import insert_secrets
from services.approvals import plans, twins
from services.approvals.selectors import guard_of_changes
from services.core.actions import service_requests, succession
from services.core.actions.service_choices import changed_fields
from services.core.errors import service_suspended
from services.core.models import Service, ServiceState
from services.core.operations.release.desired_release import generate_missing
from services.core.selectors import bindings
from services.model_releases import errors as promotions
from services.multicluster import errors, rules, selectors
from services.multicluster.models import StagedChange

STAGE: tuple[rules.Part, ...] = ("change", "watch")


def _lock_idle(service: Service) -> StagedChange | None:
    """Lock the copies against other requests and return their last change; raise while that is under way."""
    lock_until_commit(f"copies {service.organization_id} {service.namespace} {service.name}")
    change = selectors.last_change(service)
    if change and change.is_active:
        raise operation_in_progress(change.operation.summary, change.operation_id)
    return change


@transaction.atomic
def request_copy(service: Service, user: User, cluster: Cluster) -> Operation:
    """Return the operation that installs the service on a further cluster, with its values, secrets and labels."""
    source = service_requests.lock_present(service)
    _lock_idle(source)
    if refusal := selectors.refusal(source):
        raise errors.CannotCopy(refusal)
    if source.model_versions.exists():
        raise errors.CannotCopy(promotions.STAYS)
    if source.applied_generation < source.generation or not source.objects_seen:
        raise errors.not_running(source.name)
    _check_bindings(source, cluster)
    twins.note_transfer(source, cluster, f"Copy its values and secrets to {cluster.name}")
    copy, operation = service_requests.request_install(
        source.organization, user, cluster=cluster, version=get_offered(user, source.package, source.version.version),
        name=source.name, namespace=source.namespace, plan=source.plan, hook_seconds=source.hook_seconds,
        values=insert_secrets(source.values, source.secrets or {}), secrets=source.secrets, labels=source.labels,
        is_copy=True,
    )  # fmt: skip
    succession.inherit(source, copy, Occasion.COPY)
    return operation


def _check_bindings(source: Service, cluster: Cluster) -> None:
    there = Service.objects.filter(organization=source.organization_id, cluster=cluster, state=ServiceState.PRESENT)
    missing = [
        f"{other.namespace}/{other.name}"
        for other in bindings.bound_to(source)
        if not there.filter(name=other.name, namespace=other.namespace).exists()
    ]
    if missing:
        raise errors.binding_missing(source.name, missing, cluster.name)


@transaction.atomic
def request_change(
    service: Service, user: User, request: Mapping[str, Any], clusters: Sequence[Cluster], watch_seconds: int
) -> Operation:
    """Return the operation that applies a merge patch to one copy after the other; without `clusters`, to all.

    Nothing is changed when any of them would refuse it.
    """
    source = service_requests.lock_present(service)
    earlier = _lock_idle(source)
    copies = _in_order(source, clusters)
    request = dict(request)
    _check_request(copies, user, request)
    first = selectors.choice_for(copies[0], request)
    request["generated"] = generate_missing(first.version, first.plan, first.values, first.secrets)  # once for all
    parts = [key if key == "values" else f"{key} to {request[key]}" for key in request if key != "generated"]
    summary = f"Change {', '.join(parts) or 'nothing'} on {', '.join(copy.cluster.name for copy in copies)}"
    if earlier:
        earlier.delete()
    change = StagedChange(service=source, copies=[str(copy.pk) for copy in copies], watch_seconds=watch_seconds)
    change.request = request
    return _start(change, user, "change_copies", summary, _stages(copies))


def _in_order(service: Service, clusters: Sequence[Cluster]) -> list[Service]:
    if refusal := selectors.refusal(service):
        raise errors.CannotCopy(refusal)
    service_requests.check_cluster(service.cluster)
    known = {copy.cluster_id: copy for copy in selectors.copies(service)}
    for cluster in clusters:
        if cluster.pk not in known:
            raise errors.no_copy(service.name, cluster.name)
    return [known[cluster.pk] for cluster in dict.fromkeys(clusters)] or list(known.values())


def _check_request(copies: Sequence[Service], user: User, request: dict[str, Any]) -> None:
    """Raise the first refusal of any copy, with the name of its cluster."""
    for copy in copies:
        if "version" in request:
            request["version"] = get_offered(user, copy.package, request["version"]).version
        if copy.cluster.reachable is False:
            raise errors.unreachable(copy.cluster.name)
        try:
            if copy.suspension:
                raise service_suspended(copy.name)
            choice = selectors.choice_for(copy, request)
        except UserFault as refused:
            refused.detail = f"On {copy.cluster.name}: {refused.detail}"
            raise
        changes, guard = changed_fields(copy, choice), guard_of_changes(copy)
        plans.note(copy.cluster, copy.name, "Change with its copies", changes, choice.values, guard=guard)


def _stages(copies: Sequence[Service]) -> list[tuple[str, str]]:
    return [rules.step(part, copy.pk, copy.cluster.name) for copy in copies for part in STAGE]


@transaction.atomic
def request_continue(service: Service, user: User) -> Operation:
    """Return the operation that goes through the stages again; a copy that has the change is only watched."""
    change = _lock_idle(service)
    if change is None or not change.can_continue:
        raise errors.nothing_to_continue(service.name)
    copies = selectors.staged_copies(change)
    _check_request([copy for copy in copies if copy.state == ServiceState.PRESENT], user, change.request)
    return _start(change, user, "change_copies", change.operation.summary, _stages(copies))


@transaction.atomic
def request_undo(service: Service, user: User) -> Operation:
    """Return the operation that rolls back the copies that have the last change, in reverse order."""
    change = _lock_idle(service)
    if change is None or not change.can_undo:
        raise errors.nothing_to_undo(service.name)
    copies = [copy for copy in reversed(selectors.staged_copies(change)) if str(copy.pk) in change.applied]
    for copy in copies:
        back = f"Roll back the last staged change, to revision {change.applied[str(copy.pk)]['revision']}"
        plans.note(copy.cluster, copy.name, back, guard=guard_of_changes(copy))
    change.request_blob = None
    summary = f"Undo the change on {', '.join(copy.cluster.name for copy in copies)}"
    return _start(
        change, user, "undo_copies", summary, [rules.step("back", one.pk, one.cluster.name) for one in copies]
    )


def _start(change: StagedChange, user: User, kind: str, summary: str, steps: Sequence[tuple[str, str]]) -> Operation:
    service = change.service
    change.operation = operations.request(
        kind=kind,
        organization=service.organization,
        summary=summary,
        subject=("copies", service.pk, service.name),
        requested_by=user,
        steps=steps,
    )
    change.save()
    detail = {"summary": change.operation.summary, "operation": str(change.operation.pk)}
    write_audit(service.organization, user, f"service.{kind}", ("service", service.pk, service.name), detail)
    return change.operation
