"""The services that drills restore into. They are in no list, are not watched, and have no backups or policies."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from django.db import transaction
from django.db.models import Q

from anywhere.clusters.selectors import facts_of
from anywhere.lib.errors import ConflictFault
from anywhere.lib.inheritance import Occasion
from anywhere.operations import actions as operations
from anywhere.operations.models import ACTIVE, Operation
from catalog.rules.values import put
from services.backups import actions, errors, restore_plans, selectors
from services.backups.applications import database_of
from services.backups.models import BackupSchedule
from services.core.actions.service_choices import validated_choice
from services.core.models import Service, ServiceState
from services.core.rules.network.connection import binding_secret
from services.core.rules.values.conditions import in_force
from services.core.rules.values.edits import patched
from services.core.selectors import bindings, effective_values, service_details

DELETE = "delete_scratch"
RETRY_AFTER = timedelta(hours=1)


def declared(service: Service) -> Mapping[str, Any] | None:
    """Return the entry of the package's `drill` that applies."""
    entries = service_details.definition_with(service, "drill").get("drill")
    return next(iter(in_force(entries, effective_values.merged_values(selectors.as_applied(service)))), None)


def name_of(drill: Operation) -> str:
    """Return the name of the scratch service of a drill's subject."""
    return f"drill-{drill.pk.hex[-8:]}"


def named(drill: Operation, name: str) -> Service | None:
    """Return a scratch service of a drill."""
    rows = Service.objects.filter(organization=drill.organization_id, name=name, state=ServiceState.SCRATCH)
    return rows.select_related("cluster", "version").first()


def installs(source: Service, drill: Operation) -> dict[str, Callable[[], Operation]]:
    """Return the requests that restore the newest backups, by the name of their scratch service, in their order.

    The database of an application comes first, and both are in its namespace, which has its passwords already.
    """
    name = name_of(drill)
    if not (path := (declared(source) or {}).get("database")):
        return {name: partial(_request_install, source, drill, name, source.namespace, {})}
    if not (found := database_of(selectors.as_applied(source))) or declared(found.service) is None:
        raise errors.NotBackedUp(errors.DATABASE_NOT_DRILLED)
    database, copy = found.service, f"{name}-db"
    of_user = found.secret.removeprefix(bindings.secret_of(database))
    bound = put({}, path, f"{binding_secret(database.version.definition, copy)}{of_user}")
    return {
        copy: partial(_request_install, database, drill, copy, database.namespace, {}),
        name: partial(_request_install, source, drill, name, database.namespace, bound),
    }


def _request_install(
    source: Service, drill: Operation, name: str, namespace: str, more: Mapping[str, Any]
) -> Operation:
    plan = restore_plans.plan(source, source.cluster, None, (declared(source) or {}).get("values"))
    choice = validated_choice(plan.version, plan.state.plan or None, patched(plan.values, more), plan.state.secrets)
    scratch = Service(
        organization=source.organization, cluster=source.cluster, package=source.package, version=choice.version,
        name=name, namespace=namespace, plan=choice.plan, values=choice.values,
        state=ServiceState.SCRATCH, hook_seconds=source.hook_seconds, cluster_facts=facts_of(source.cluster),
    )  # fmt: skip
    scratch.secrets = choice.secrets
    scratch.save(force_insert=True)
    BackupSchedule.objects.create(service=scratch, enabled=False, cron="", saved_at=drill.created_at)
    actions.inherit_hooks(source, scratch, Occasion.RESTORE)
    actions.start_from(plan, source, scratch, None)
    return _request(scratch, "install", f"Restore {source.name} for a test restore", {})


@transaction.atomic
def request_delete(scratch: Service) -> Operation:
    """Return the operation that deletes a scratch service."""
    return _request(scratch, DELETE, "Delete the temporary service of a test restore", {"delete_data": True})


def _request(scratch: Service, kind: str, summary: str, given: Mapping[str, Any]) -> Operation:
    operation = operations.request(
        kind=kind, organization=scratch.organization, summary=summary, subject=("service", scratch.pk, scratch.name),
        requested_by=None, generation=scratch.generation, input=given, supersede=False, is_first=kind == "install",
    )  # fmt: skip
    Service.objects.filter(pk=scratch.pk).update(operation=operation)
    return operation


def delete_abandoned(now: datetime) -> None:
    """Request the deletion of those whose drill has ended before it deleted them."""
    is_held = Q(operation__state__in=ACTIVE) | Q(operation__parent__state__in=ACTIVE)
    has_just_failed = Q(operation__kind=DELETE, operation__finished_at__gt=now - RETRY_AFTER)
    for scratch in Service.objects.filter(state=ServiceState.SCRATCH).exclude(is_held | has_just_failed):
        with suppress(ConflictFault):
            request_delete(scratch)
