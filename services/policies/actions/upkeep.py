"""The operation that upkeep requests."""

from __future__ import annotations

from anywhere.accounts.actions import write_audit
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from catalog.rules.upkeep import Procedure
from services.core import extensions
from services.core.actions.service_requests import UPKEEP_SUBJECT
from services.core.models import Service


def request_upkeep(service: Service, procedure: Procedure) -> Operation:
    """Return the operation that runs a procedure of a locked, idle service.

    It may take hours, so it has a subject of its own: as the service's operation it would hold back alerts, other
    policies and rotations. `start_operation` supersedes it.
    """
    for check in extensions.OPERATION_CHECKS:
        check(service, "procedure", None)
    operation = operations.request(
        kind="procedure",
        organization=service.organization,
        summary=procedure["title"],
        subject=(UPKEEP_SUBJECT, service.pk, service.name),
        requested_by=None,
        generation=service.generation,
        input={"procedure": procedure["name"]},
        supersede=False,
    )
    detail = {"summary": operation.summary, "cluster": service.cluster.name, "operation": str(operation.pk)}
    write_audit(service.organization, None, "service.procedure", ("service", service.pk, service.name), detail)
    return operation
