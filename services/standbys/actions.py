"""Requests for standbys. Each one writes its rows, operation and audit entry in one transaction."""

from __future__ import annotations

from typing import Any

from django.db import transaction
from django.db.models import Q

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.models import Cluster
from anywhere.operations import actions as operations
from anywhere.operations.errors import operation_in_progress
from anywhere.operations.models import ACTIVE, Operation
from services.approvals import plans, twins
from services.backups.actions import request_restore
from services.core.actions import service_requests, undo_requests
from services.core.errors import service_suspended
from services.core.models import Service, ServiceState, Suspension, Verdict
from services.core.selectors import effective_values, lineages
from services.core.selectors.service_details import is_stale
from services.standbys import errors, selectors
from services.standbys.models import TAKEN_OVER, Stage, Standby


@transaction.atomic
def request_standby(source: Service, user: User, *, cluster: Cluster, name: str, namespace: str) -> Operation:
    """Return the install of a service that follows the source, with its passwords; raise NoStandby."""
    source = service_requests.lock_present(source)
    if reason := selectors.why_no_standby(source):
        raise errors.NoStandby(reason)
    values = selectors.following_values(source)
    install = request_restore(
        source, user, name=name, namespace=namespace, cluster=cluster, at=None, values=values, as_standby=True
    )
    Standby.objects.create(service_id=str(install.subject_id), source=source)
    write_audit(source.organization, user, "service.add_standby", source, {"name": name, "cluster": cluster.name})
    return install


@transaction.atomic
def request_promotion(standby: Service, user: User, *, is_source_off: bool = False) -> Operation:
    """Return the operation that makes a standby the primary and suspends its source; it continues one that failed.

    With `is_source_off` the person has confirmed that the source takes no writes; what it has not archived is lost.
    """
    row = lock(Q(service=standby, stage__in=(Stage.FOLLOWING, Stage.PROMOTING)))
    if row is None:
        raise errors.not_a_standby(standby)
    standby = service_requests.lock_present(standby)
    if standby.suspension:
        raise service_suspended(standby.name)
    _check_idle(standby.operation, *(other.operation for other in selectors.rows().filter(source=row.source)))
    if row.stage == Stage.FOLLOWING:
        _check_handover(row, is_source_off=is_source_off)
    write_audit(standby.organization, user, "service.promote_standby", standby, {"source_is_off": is_source_off})
    plans.note(row.source.cluster, row.source.name, "Suspend: its standby is being promoted")
    twins.note_promotion(row.source, standby)
    summary = f"Promote to replace {errors.named(row.source)}"
    return _request(row, standby, user, "promote_standby", summary, is_source_off=is_source_off)


def _check_handover(row: Standby, *, is_source_off: bool) -> None:
    standby, source = row.service, row.source
    if effective_values.last_working_values(standby) != effective_values.merged_values(standby):
        raise errors.not_settled(standby)
    if (other := selectors.takeover(source)) and other.service.state == ServiceState.PRESENT:
        raise errors.replaced(other.service)
    if not is_source_off:
        if not selectors.can_hand_over(source):
            raise errors.source_unavailable(source)
        _check_idle(source.operation)
    elif selectors.can_hand_over(source) and source.verdict == Verdict.HEALTHY and not is_stale(source):
        raise errors.source_running(source)


@transaction.atomic
def request_release(source: Service, user: User, *, confirm: str) -> Operation:
    """Return the operation that starts a former primary as a separate service, with the data that it had."""
    row = lock(Q(source=source, stage__in=TAKEN_OVER))
    if row is None:
        raise errors.not_former_primary(source)
    if confirm != source.name:
        raise errors.release_not_confirmed(source.name)
    _check_idle(row.operation)
    Standby.objects.filter(source=source, stage__in=TAKEN_OVER).update(stage=Stage.RELEASED)
    Service.objects.filter(pk=source.pk).update(lineage=None)
    is_present = row.source.state == ServiceState.PRESENT
    start = (service_requests.request_resume if is_present else undo_requests.request_restore)(row.source, user)
    write_audit(source.organization, user, "service.release_former_primary", source)
    start.parent = _request(row, source, user, "reopen_source", "Run as a separate service")
    start.save(update_fields=["parent"])
    return start.parent


@transaction.atomic
def reconcile_source(standby: Standby) -> None:
    """Request what a promotion had to leave undone: to stop a former primary, or to admit a source's clients again."""
    row = lock(Q(pk=standby.pk) & (selectors.SOURCE_MAY_RUN | selectors.FENCE_IS_LEFT))
    if row is None or row.source.cluster.reachable is False:
        return
    source = row.source
    is_busy = any(other.is_busy for other in selectors.rows().filter(source=source))
    if is_busy or (source.operation and source.operation.state in ACTIVE):
        return
    if row.stage in TAKEN_OVER:
        set_suspension(source, Suspension.SUSPENDED)
    elif not source.suspension:
        _request(row, source, None, "reopen_source", "Accept clients again")


def set_suspension(source: Service, wanted: Suspension, parent: Operation | None = None) -> Operation:
    """Return the operation that suspends or resumes a locked source, whatever is bound to it or under way."""
    source.suspension = wanted
    source.save(update_fields=["suspension"])
    user = parent.requested_by if parent else None
    if wanted == Suspension.RESUMING:
        return service_requests.start_operation(source, user, "resume", "Resume", parent=parent)
    return service_requests.start_operation(
        source, user, "suspend", "Suspend: its standby is being promoted", parent=parent
    )


def check_operation(service: Service, kind: str, parent: Operation | None) -> None:
    """Raise for an operation that would start a second primary, or disturb either side of a promotion."""
    if "standby" not in service.version.definition:
        return
    for owner in lineages.former_owners(service) if lineages.starts(service, kind) else ():
        if taken := selectors.takeover(owner):
            raise errors.data_of_former_primary(owner, taken.service)
        if follower := selectors.rows().filter(selectors.COULD_FOLLOW, service=owner).first():
            raise errors.data_of_standby(owner, follower.source)
    for row in selectors.rows().filter(Q(service=service) | Q(source=service)):
        if row.source == service and row.stage in TAKEN_OVER and kind not in ("suspend", "uninstall"):
            raise errors.former_primary(service, row.service)
        if row.operation and row.operation != parent and row.operation.kind == "promote_standby":
            _check_idle(row.operation)


def lock(condition: Q) -> Standby | None:
    """Lock the source and then the service of the newest standby that meets the condition, and return it."""
    for pk in selectors.rows().filter(condition).values_list("source", "service").last() or ():
        Service.objects.select_for_update().filter(pk=pk).exists()
    return selectors.rows().filter(condition).last()


def _check_idle(*latest: Operation | None) -> None:
    for operation in latest:
        if operation is not None and operation.state in ACTIVE:
            raise operation_in_progress(operation.kind, operation.pk)


def _request(row: Standby, subject: Service, user: User | None, kind: str, summary: str, **given: Any) -> Operation:
    operation = operations.request(
        kind=kind, organization=subject.organization, summary=summary, requested_by=user, supersede=False, input=given,
        subject=("standby", subject.pk, subject.name),
    )  # fmt: skip
    Standby.objects.filter(pk=row.pk).update(operation=operation)
    return operation
