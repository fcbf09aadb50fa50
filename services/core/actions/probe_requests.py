"""Requests to probe a service, or to run its chart's tests."""

from __future__ import annotations

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.operations import actions as operations
from anywhere.operations.errors import operation_in_progress
from anywhere.operations.models import ACTIVE, Operation
from services.core import errors
from services.core.actions.service_requests import lock_present
from services.core.models import Service

SUMMARIES = {"probe": "Probe", "test": "Run the chart's tests"}


@transaction.atomic
def request_probe_or_test(service: Service, user: User, kind: str) -> Operation:
    """Return the operation of a kind in SUMMARIES; raise OperationInProgress while another is under way.

    It does not become the service's latest operation: it must neither hide a failed change nor look like one.
    """
    row = lock_present(service)
    if not row.is_installed:
        raise errors.service_not_installed(row.name)
    if row.suspension:
        raise errors.service_suspended(row.name)
    if row.operation and row.operation.state in ACTIVE:  # a check does not supersede a policy's change either
        raise operation_in_progress(row.operation.kind, row.operation.pk)
    subject = ("service", row.pk, row.name)
    operation = operations.request(
        kind=kind,
        organization=row.organization,
        summary=SUMMARIES[kind],
        subject=subject,
        requested_by=user,
        generation=row.generation,
        supersede=False,
    )
    detail = {"summary": operation.summary, "cluster": row.cluster.name, "operation": str(operation.pk)}
    write_audit(row.organization, user, f"service.{kind}", subject, detail)
    return operation
