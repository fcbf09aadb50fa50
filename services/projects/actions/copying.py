"""The request to copy an environment."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from django.db import transaction
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.models import Cluster
from anywhere.lib.errors import UserFault
from anywhere.lib.inheritance import Occasion
from anywhere.operations.models import Operation
from services.approvals import plans, twins
from services.backups import actions as backups
from services.backups.models import BackupSchedule
from services.backups.selectors import declared_archive, default_cron, describe_hooks
from services.core.actions import service_requests, succession
from services.core.models import Service, Volume
from services.projects import errors
from services.projects.actions.parents import request_parent
from services.projects.actions.requests import create_environment
from services.projects.models import CopiedApp, Environment
from services.projects.rules import copied_variables
from services.projects.selectors import environment_plans
from services.projects.selectors import project_details as projects
from services.projects.selectors.environment_plans import CopyOptions, ServiceCopy


@dataclass(frozen=True)
class EnvironmentCopy:
    """The new environment, and its services with the plan of each. A rehearsal has no operation."""

    environment: Environment
    services: Sequence[tuple[ServiceCopy, Service]]
    operation: Operation | None


@transaction.atomic
def request_copy(
    source: Environment, user: User, name: str, cluster: Cluster, namespace: str, options: CopyOptions
) -> EnvironmentCopy:
    """Create an environment, and request the install of a copy of each service in it."""
    target = create_environment(source.project, user, name, cluster, namespace)
    place = {"cluster": cluster, "namespace": target.namespace}
    if projects.services_in(cluster.pk, target.namespace).exists() or Volume.objects.filter(**place).exists():
        raise errors.namespace_in_use(target.namespace, cluster.name)
    planned = environment_plans.plan_copy(source, cluster, target.namespace, options)
    target.is_copy, target.pending_scrubs = True, dict(options.scrub)
    target.save(update_fields=["is_copy", "pending_scrubs"])
    services = [(copy, _install(copy, user, target)) for copy in planned]
    installs = [service.operation for _, service in services if service.operation]
    operation = request_parent(target, user, "copy_environment", f"Copy {source.reference}", installs)
    return EnvironmentCopy(target, services, operation)


def rehearse_copy(
    source: Environment, user: User, name: str, cluster: Cluster, namespace: str, options: CopyOptions
) -> EnvironmentCopy:
    """Return what `request_copy` would do, or raise its refusal, and change nothing."""
    with transaction.atomic(), plans.recording():  # what is rolled back asks for no approval
        copy = request_copy(source, user, name, cluster, namespace, options)
        transaction.set_rollback(True)
    return EnvironmentCopy(copy.environment, copy.services, None)


def _install(copy: ServiceCopy, user: User, target: Environment) -> Service:
    source, cluster = copy.source, target.cluster
    summary = f"Restore a backup of {source.name}" + ", and scrub it" * (source.name in target.pending_scrubs)
    try:
        service, _ = service_requests.request_install(
            source.organization, user, cluster=cluster, version=copy.version, name=source.name,
            namespace=target.namespace, plan=copy.plan or None, values=copy.values, secrets=copy.secrets,
            hook_seconds=source.hook_seconds, summary=summary if copy.fork else "", is_copy=True,
        )  # fmt: skip
    except UserFault as refusal:
        refusal.detail, refusal.fields = f"{source.name} cannot be copied. {refusal.detail}", {}
        raise
    if source.stack:
        service.stack, service.member = succession.stack_beside(source, service), source.member
        service.save(update_fields=["stack", "member"])
    if copy.fork or copy.secrets:  # only then it has something of the original, whose guard it takes along
        succession.inherit(source, service, Occasion.RESTORE if copy.fork else Occasion.COPY)
    if copy.variables:
        CopiedApp.objects.filter(service=service).delete()  # a copy of a copy decides anew
        app = CopiedApp(service=service, credentials=copy.variables.unaccepted)
        app.given, app.held = copied_variables.digests(copy.variables.variables), copy.held or None
        app.save()
    if copy.fork:
        backups.start_from(copy.fork, source, service, None)
    if declared_archive(copy.version) or source.objects_seen.get("claims"):  # or it would archive unscrubbed data
        BackupSchedule.objects.create(
            service=service, enabled=False, cron=default_cron(service), saved_at=timezone.now()
        )
    what = "its data" if copy.fork else "its settings"
    twins.note_transfer(source, cluster, f"Send {what} to {cluster.name}", [describe_hooks])
    detail = {"environment": target.reference, "data": bool(copy.fork), "scrub": target.pending_scrubs.get(source.name)}
    if copy.variables and copy.variables.is_accepted and copy.variables.credentials:
        detail["accepted"] = ", ".join(copy.variables.credentials)
    write_audit(source.organization, user, "service.copy_to_environment", source, detail)
    return service
