"""The request of a move."""

from __future__ import annotations

from collections.abc import Collection
from uuid import UUID

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.models import Cluster
from anywhere.lib.locks import lock_until_commit
from anywhere.operations import actions as operations
from anywhere.operations.errors import operation_in_progress
from anywhere.operations.models import Operation
from services.approvals import twins
from services.core import extensions
from services.core.actions.service_requests import lock_present
from services.core.models import Service
from services.moves import errors, rules, selectors


@transaction.atomic
def request_move(service: Service, user: User, cluster: Cluster, confirmed: Collection[UUID] = ()) -> Operation:
    """Return the operation that moves a service, with those that are tied to it and `confirmed`; raise CannotMove."""
    service = lock_present(service)
    lock_until_commit(f"moves {service.cluster_id}")
    plan = selectors.plan(service, cluster)
    if plan.refusals:
        raise errors.CannotMove(" ".join(plan.refusals))
    if others := [one.service.name for one in plan.services if one.service.pk not in (service.pk, *confirmed)]:
        raise errors.other_services(others)
    steps, clusters = [("check", f"Check {cluster.name}")], {"source": service.cluster.name, "target": cluster.name}
    for part, place in rules.steps([one.method for one in plan.services]):
        moved = plan.services[place]
        steps.append((f"{part}-{place}", rules.TITLES[moved.method][part].format(name=moved.service.name, **clusters)))
    services = [
        {"id": str(one.service.pk), "method": one.method, "generation": one.service.generation} for one in plan.services
    ]
    operation = operations.request(
        kind="move",
        organization=service.organization,
        summary=f"Move from {service.cluster.name} to {cluster.name}",
        subject=("move", service.pk, service.name),
        requested_by=user,
        input={"cluster": str(cluster.pk), "services": services},
        steps=steps,
    )
    detail = {"cluster": cluster.name, "operation": str(operation.pk)}
    for one in plan.services:
        write_audit(service.organization, user, "service.move", one.service, detail)
        twins.note_transfer(one.service, cluster, f"Run on {cluster.name} as it is now", extensions.CARRIED_SETTINGS)
    return operation


def check_operation(service: Service, kind: str, parent: Operation | None) -> None:
    """Refuse to resume a moving service, which would run beside its successor, and to change its topics too late."""
    move = selectors.active_move(service) if kind in ("resume", "change_topic") and parent is None else None
    if move and move.memory.get("direction") != "back":
        raise operation_in_progress(move.kind, move.pk)
