"""Restoring what was uninstalled, deleting its data when the time is up, and deletion protection."""

from __future__ import annotations

from contextlib import suppress
from datetime import datetime, timedelta
from uuid import UUID

from django.db import transaction
from django.db.models import F

from anywhere.accounts import sign_up_limits
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.models import ClusterState
from anywhere.lib.errors import ConflictFault
from anywhere.operations.errors import operation_in_progress
from anywhere.operations.models import ACTIVE, Operation
from services.core import errors, extensions
from services.core.actions import service_requests, stack_requests
from services.core.models import ReleaseState, Service, ServiceState, Stack, StackState
from services.core.selectors import bindings, free_names, service_details

ATTEMPT_INTERVAL = timedelta(days=1)  # between attempts to delete data, until one succeeds
BATCH = 50


@transaction.atomic
def request_restore(service: Service, user: User) -> Operation:
    """Return the operation that installs an uninstalled service again as it was; raise NotRestorable or a taken name.

    It is the same service, with its id, history and settings. Its stack comes back with it.
    """
    free_names.lock_namespace(service.cluster, service.namespace)
    if service.stack_id:
        _check_bound_members(service)
        _reopen_stack(service.stack_id)
    row = _bring_back(service)
    return service_requests.start_operation(row, user, "install", "Restore with its previous data and values")


@transaction.atomic
def request_stack_restore(stack: Stack, user: User) -> Operation:
    """Return the operation that restores, in order, those services of a stack that can be restored."""
    free_names.lock_namespace(stack.cluster, stack.namespace)
    _reopen_stack(stack.pk)
    members = [one for one in Service.objects.filter(stack=stack) if service_details.restorable_until(one)]
    if not members:
        raise errors.not_restorable(stack.name)
    for member in members:
        _bring_back(member)
    return stack_requests.request_retry(stack, user, "Restore with its previous data and values")


def _check_bound_members(service: Service) -> None:
    gone = Service.objects.filter(stack=service.stack_id, state=ServiceState.UNINSTALLED)
    for one in bindings.bound_among(service, filter(service_details.restorable_until, gone)):
        if not free_names.name_conflict(one.cluster, one.namespace, [one.name]):
            raise errors.restored_too_early(service.name, one.name)


def _reopen_stack(stack_id: UUID) -> None:
    stack = Stack.locking().select_related("cluster").get(pk=stack_id)
    _check_idle(stack.operation)
    same = Stack.objects.filter(cluster=stack.cluster, namespace=stack.namespace, name=stack.name).exclude(pk=stack.pk)
    if same.filter(state=StackState.PRESENT).exists():
        taken = errors.stack_name_taken(stack.name, stack.namespace, stack.cluster.name)
        raise errors.name_taken_since(stack.name, taken)
    Stack.objects.filter(pk=stack.pk).update(state=StackState.PRESENT)


def _bring_back(service: Service) -> Service:
    row = _lock(service)
    if not service_details.restorable_until(row):
        raise errors.not_restorable(row.name)
    for operation in (row.operation, *(volume.operation for volume in row.volumes.select_related("operation"))):
        _check_idle(operation)
    if taken := free_names.name_conflict(row.cluster, row.namespace, [row.name]):
        raise errors.name_taken_since(row.name, taken)
    for check in extensions.OPERATION_CHECKS:  # now, since a stack requests the install of a member only later
        check(row, "install", None)
    sign_up_limits.check_room(row)
    Service.objects.filter(pk=row.pk).update(
        state=ServiceState.PRESENT, generation=F("generation") + 1, applied_generation=0, release_revision=0,
        delete_data_at=None, reason="Being restored", health_code="", health_since=None,
    )  # fmt: skip
    return _lock(row)


def _lock(service: Service) -> Service:
    return Service.objects.select_for_update(of=("self",)).select_related("organization", "cluster").get(pk=service.pk)


def _check_idle(operation: Operation | None) -> None:
    if operation is not None and operation.state in ACTIVE:
        raise operation_in_progress(operation.kind, operation.pk)


@transaction.atomic
def request_delete_data(service: Service, user: User | None, *, confirm: str) -> Operation:
    """Return the operation that deletes what an uninstalled service kept; it cannot be restored from then on."""
    free_names.lock_namespace(service.cluster, service.namespace)
    row = _lock(service)
    if row.state != ServiceState.UNINSTALLED or row.release != ReleaseState.NONE:  # or only removed from the list
        raise errors.service_not_uninstalled(row.name)
    if confirm != row.name:
        raise errors.confirmation_missing(row.name)
    service_requests.check_cluster(row.cluster)
    if taken := free_names.name_conflict(row.cluster, row.namespace, [row.name]):  # that service may use the data
        raise taken
    Service.objects.filter(pk=row.pk).update(restorable_until=None, kept_secrets_blob=None)
    summary = "Delete the retained data"
    return service_requests.start_operation(row, user, "uninstall", summary, {"delete_data": True}, supersede=False)


def expire(now: datetime) -> None:
    """End the periods for a restore that are over, and request the deletions of data that are due."""
    uninstalled = Service.objects.filter(state=ServiceState.UNINSTALLED)
    uninstalled.filter(restorable_until__lte=now).update(restorable_until=None, kept_secrets_blob=None)
    due = uninstalled.filter(delete_data_at__lte=now, cluster__state=ClusterState.REGISTERED)
    for service in due.select_related("cluster").order_by("delete_data_at")[:BATCH]:
        if due.filter(pk=service.pk).update(delete_data_at=now + ATTEMPT_INTERVAL):
            with suppress(ConflictFault):
                request_delete_data(service, None, confirm=service.name)


@transaction.atomic
def set_deletion_protection(service: Service, user: User, *, enabled: bool) -> None:
    """Turn deletion protection on or off; raise OperationInProgress when an uninstall has already been requested."""
    row = _lock(service)
    if row.state == ServiceState.UNINSTALLED:
        raise errors.service_uninstalled(row.name)
    if enabled and row.operation and row.operation.kind == "uninstall":
        _check_idle(row.operation)
    if row.deletion_protection != enabled:
        Service.objects.filter(pk=row.pk).update(deletion_protection=enabled)
        subject = ("service", row.pk, row.name)
        write_audit(row.organization, user, "service.deletion_protection", subject, {"enabled": enabled})
    service.deletion_protection = enabled
