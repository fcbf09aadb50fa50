"""Services that became healthy after the operation that applied them had failed.

For example, an image took long to pull or a quota was raised later.
"""

from __future__ import annotations

from django.db import transaction
from django.db.models import Exists, F, OuterRef, Q

from anywhere.operations import actions as operations
from anywhere.operations.errors import OperationInProgress
from anywhere.operations.models import ACTIVE, Operation, State
from services.core.models import Revision, Service, ServiceState, Stack, StackState, Verdict
from services.core.selectors.effective_values import APPLYING_KINDS

KIND = "finish"
STEPS_AFTER_APPLY = {"settle", "probe", "binding"}  # the steps that follow when everything was applied
USUAL_STEPS = {"preflight", "namespace", "pull", "apply", *STEPS_AFTER_APPLY}


def unfinished_services(limit: int = 50) -> list[Service]:
    """Return the services that work now although their last operation failed or was cancelled after it had applied."""
    applied = Revision.objects.filter(service=OuterRef("pk"), operation=OuterRef("operation"), status="failed")
    tried = Operation.objects.filter(
        Q(state__in=ACTIVE) | Q(kind=KIND, created_at__gt=OuterRef("health_since")),
        subject_type="service",
        subject_id=OuterRef("pk"),
    )
    rows = Service.objects.filter(
        Exists(applied),
        ~Exists(tried),
        state=ServiceState.PRESENT,
        verdict=Verdict.HEALTHY,
        probe_verdict="",  # the watcher may not have seen it yet
        observed_at__gt=F("operation__finished_at"),
        operation__state__in=(State.FAILED, State.CANCELLED),
        operation__kind__in=APPLYING_KINDS,
    )
    found = rows.select_related("operation", "organization").defer("operation__input_blob")[:limit]
    return [row for row in found if row.operation and has_applied_everything(row.operation)]


def has_applied_everything(operation: Operation) -> bool:
    """Return whether only the wait for readiness and the steps after it were left."""
    names = {step["name"] for step in operation.steps}
    missing = {step["name"] for step in operation.steps if step["state"] not in ("done", "skipped")}
    # The steps that a cancelled operation did not reach are written as skipped, so further steps count as missing.
    has_more = operation.state == State.CANCELLED and not names <= USUAL_STEPS
    return "settle" in names and missing <= STEPS_AFTER_APPLY and not has_more


def unfinished_stacks(limit: int = 50) -> list[Stack]:
    """Return the stacks whose only failed member has since become healthy."""
    members = Service.objects.filter(stack=OuterRef("pk"), state=ServiceState.PRESENT)
    works_now = members.filter(operation__kind=KIND, operation__created_at__gt=OuterRef("operation__finished_at"))
    rows = Stack.objects.filter(
        Exists(works_now.filter(operation__state=State.SUCCEEDED)),
        ~Exists(members.filter(operation__isnull=False).exclude(operation__state=State.SUCCEEDED)),
        state=StackState.PRESENT,
        operation__state=State.FAILED,
        operation__kind__in=("install_stack", "change_stack"),
    )
    return list(rows.select_related("organization", "cluster")[:limit])


def request_finish(service: Service) -> Operation | None:
    """Return the operation that publishes the binding of a service that became ready late; None if superseded."""
    with transaction.atomic():
        row = Service.objects.select_for_update(of=("self",)).select_related("organization").get(pk=service.pk)
        if row.operation_id != service.operation_id or row.state != ServiceState.PRESENT:
            return None
        try:
            return operations.request(
                kind=KIND,
                organization=row.organization,
                summary="Publish connection details: the service is now ready",
                subject=("service", row.pk, row.name),
                generation=row.generation,
                input={"after": str(row.operation_id)},
                supersede=False,
            )
        except OperationInProgress:
            return None
