"""Requests for services. Each one writes desired state, operation and audit entry in one transaction."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import Any

from django.db import IntegrityError, transaction

from anywhere.accounts.access import check_place
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.clusters.selectors import facts_of
from anywhere.lib.errors import UserFault
from anywhere.operations import actions as operations
from anywhere.operations.models import ACTIVE, Operation
from catalog.models import Version
from catalog.references import origin
from catalog.rules import upkeep
from services.core import errors, extensions
from services.core.access import check_reach
from services.core.actions.grants import grant_management
from services.core.actions.label_requests import check_labels
from services.core.actions.service_choices import (
    Choice,
    changed_fields,
    check_guards,
    choice_after_change,
    patched_choice,
    secrets_of_predecessor,
    sizes_overriding_plan,
    validated_choice,
    values_of_new,
)
from services.core.models import Service, ServiceState, Suspension
from services.core.rules import names, undo
from services.core.rules.apply.refused_apply import RETRY_OPTIONS
from services.core.rules.procedures import procedures, suspension
from services.core.selectors import bindings, effective_values, free_names, service_details

UPKEEP_SUBJECT = "upkeep"  # the subject type of the procedures that run beside a service's own operations


def request_install(
    organization: Organization,
    user: User,
    *,
    cluster: Cluster,
    version: Version,
    name: str,
    namespace: str,
    plan: str | None = None,
    values: Mapping[str, Any] | None = None,
    hook_seconds: int | None = None,
    labels: Mapping[str, str] | None = None,
    secrets: Mapping[str, str] | None = None,
    summary: str = "",
    is_managed: bool = False,
    is_copy: bool = False,
) -> tuple[Service, Operation]:
    """Return the new service and the operation that installs it; `secrets` go with another service's `values`.

    A copy does not get the defaults for new services, such as TLS: the original's clients have to work with it.
    Raise ServiceNameTaken, InvalidServiceName, InvalidLabels, InvalidValues or ClusterNotConnected.
    """
    check_place(user, cluster.organization_id, cluster.pk, namespace)
    check_cluster(cluster)
    if problem := names.problem_with_install(version.package.provider.slug, version.package.name, name, namespace):
        raise errors.InvalidServiceName.of_field(*problem)
    check_labels(labels or {})
    values = dict(values or {}) if is_copy else values_of_new(version, plan, values or {})
    kept = secrets or secrets_of_predecessor(cluster, namespace, name, version, values)
    choice = validated_choice(version, plan, values, kept)
    try:
        with transaction.atomic():
            free_names.lock_namespace(cluster, namespace)
            if taken := free_names.name_conflict(cluster, namespace, [name]):
                raise taken
            service = Service(
                organization=organization, cluster=cluster, package=version.package, version=choice.version,
                name=name, namespace=namespace, plan=choice.plan, values=choice.values, requested_by=user,
                reason="Being installed", hook_seconds=hook_seconds, labels=labels or {},
                cluster_facts=facts_of(cluster),
            )  # fmt: skip
            service.secrets = choice.secrets
            service.save(force_insert=True)
            operation = start_operation(service, user, "install", summary or install_summary(service))
            if is_managed:
                grant_management(service, user)
    except IntegrityError as exc:
        if "service_name_once" not in str(exc):
            raise
        raise errors.service_name_taken(name, namespace, cluster.name) from None
    return service, operation


def install_summary(service: Service) -> str:
    """Return "Install PostgreSQL 18.6": with the version of the server, or of the package where that is unknown."""
    server = effective_values.server_version(service.version, service.plan, service.values)
    return f"Install {service.package.title} {server or service.version.version}{origin(service.package)}"


def check_cluster(cluster: Cluster) -> None:
    """Raise ClusterNotConnected unless the cluster is registered."""
    if cluster.state != ClusterState.REGISTERED:
        raise errors.cluster_not_connected(cluster.name, cluster.state)


def start_operation(
    service: Service,
    user: User | None,
    kind: str,
    summary: str,
    extra: Mapping[str, Any] | None = None,
    parent: Operation | None = None,
    supersede: bool = True,
    changes: Sequence[Mapping[str, Any]] | None = None,
    stops_upkeep: bool = True,
) -> Operation:
    """Create and return an operation; record it as the service's latest operation and audit the request.

    With `stops_upkeep` it supersedes running upkeep, whose pods it may replace, add or remove.
    Raise ServiceSuspended for a kind that needs the service to run, and ServiceProtected for a forbidden uninstall.
    """
    check_reach(user, service)
    if service.deletion_protection and kind == "uninstall":
        raise errors.service_protected(service.name)
    if service.suspension and kind not in ("suspend", "resume", "uninstall"):
        raise errors.service_suspended(service.name)
    for check in extensions.OPERATION_CHECKS:
        check(service, kind, parent)
    operation = operations.request(
        kind=kind,
        organization=service.organization,
        summary=summary,
        subject=("service", service.pk, service.name),
        requested_by=user,
        generation=service.generation,
        input=extra,
        parent=parent,
        supersede=supersede,
        changes=changes,
        is_first=kind == "install",
    )
    if stops_upkeep and upkeep.declared(service.version.definition):
        operations.supersede_others(operation, UPKEEP_SUBJECT)
    settled = {"has_deferred_change": False} if kind in effective_values.APPLYING_KINDS else {}
    Service.objects.filter(pk=service.pk).update(operation=operation.pk, **settled)
    service.operation = operation
    detail = {"summary": summary, "cluster": service.cluster.name, "operation": str(operation.pk)}
    write_audit(service.organization, user, f"service.{kind}", ("service", service.pk, service.name), detail)
    return operation


def lock_present(service: Service) -> Service:
    """Lock the service until the transaction ends and return its row; raise unless it is present."""
    row = Service.objects.select_for_update(of=("self",)).select_related(
        "organization", "cluster", "package", "version"
    ).get(pk=service.pk)  # fmt: skip
    _check_present(row)
    return row


def users_of(service: Service) -> list[Service]:
    """Return the services that need this one."""
    return [*bindings.bound_by(service), *(user for find in extensions.USERS for user in find(service))]


def _check_present(service: Service) -> None:
    if service.state == ServiceState.PLANNED:
        raise errors.service_not_installed(service.name)
    if service.state != ServiceState.PRESENT:
        raise errors.service_uninstalled(service.name)


def _request_edit(service: Service, user: User | None, kind: str, choice: Choice, summary: str) -> Operation:
    changes = save_choice(service, choice)
    return start_operation(service, user, kind, summary, changes=changes)


def save_choice(service: Service, choice: Choice) -> list[dict[str, Any]]:
    """Save a choice as the service's desired state and return the changes, field by field."""
    changes = changed_fields(service, choice)
    service.version, service.plan, service.values = choice.version, choice.plan, choice.values
    service.secrets, service.scaled = choice.secrets, list(choice.scaled)
    service.cluster_facts = choice.facts_for(service)
    service.generation += 1
    service.save(update_fields=["version", "plan", "values", "secrets_blob", "scaled", "cluster_facts", "generation"])
    return changes


@transaction.atomic
def request_change(service: Service, user: User, body: Mapping[str, Any]) -> Operation:
    """Return the operation that changes values, plan or version."""
    row = lock_present(service)
    choice = choice_after_change(row, body)
    check_guards(row, choice)
    hook_seconds = body.get("hook_seconds")
    summary = _change_summary(row, choice, hook_seconds)
    _save_hook_seconds(row, hook_seconds)
    return _request_edit(row, user, "change", choice, summary)


@transaction.atomic
def request_patch(
    service: Service, user: User | None, summary: str, patch: Callable[[Service], Mapping[str, Any]]
) -> Operation:
    """Return the operation that applies a feature's merge patch of the locked service's values; it supersedes none."""
    row = lock_present(service)
    choice = patched_choice(row, patch(row))
    check_guards(row, choice)
    changes = save_choice(row, choice)
    return start_operation(row, user, "change", summary, supersede=False, changes=changes, stops_upkeep=False)


def check_resumable(service: Service) -> None:
    """Raise what a resumption would raise, as for a service that another one has replaced."""
    for check in extensions.OPERATION_CHECKS:
        check(service, "resume", None)


@transaction.atomic
def defer_change(service: Service, user: User, body: Mapping[str, Any]) -> None:
    """Save a change of a suspended service, to be applied after its resumption; refuse it if that is refused."""
    row = lock_present(service)
    check_resumable(row)
    choice = choice_after_change(row, body)
    check_guards(row, choice)
    summary = _change_summary(row, choice, body.get("hook_seconds"))
    _save_hook_seconds(row, body.get("hook_seconds"))
    save_choice(row, choice)
    check_reach(user, row)
    Service.objects.filter(pk=row.pk).update(has_deferred_change=True)
    detail = {"summary": f"{summary}, once it is resumed", "cluster": row.cluster.name}
    write_audit(row.organization, user, "service.change", ("service", row.pk, row.name), detail)


def request_deferred_changes() -> None:
    """Request the changes that have waited for a resumption, once that has ended."""
    due = Service.objects.filter(has_deferred_change=True, suspension=Suspension.NONE, state=ServiceState.PRESENT)
    for pk in due.exclude(operation__state__in=ACTIVE).values_list("pk", flat=True):
        with suppress(UserFault), transaction.atomic():  # what is refused now is tried again at the next call
            if row := due.select_for_update(of=("self",)).filter(pk=pk).first():
                start_operation(row, None, "change", "Apply what was changed while it was suspended", supersede=False)


def _save_hook_seconds(service: Service, seconds: int | None) -> None:
    """Save how long a hook may run from now on; None leaves it as it is."""
    if seconds is not None:
        service.hook_seconds = seconds
        service.save(update_fields=["hook_seconds"])


def _change_summary(service: Service, choice: Choice, hook_seconds: int | None) -> str:
    phrases = []
    if choice.version.pk != service.version_id:
        phrases.append(f"version {service.version.version} → {choice.version.version}")
    if choice.plan != service.plan:
        phrases.append(f"plan {service.plan} → {choice.plan}")
    if choice.values != service.values or choice.secrets != (service.secrets or {}):
        phrases.append("values")
    if choice.facts_for(service) != service.cluster_facts:
        phrases.append("cluster settings")
    if hook_seconds not in (None, service.hook_seconds):
        phrases.append(f"hook timeout → {hook_seconds} s")
    return "Change " + (", ".join(phrases) or "nothing")


@transaction.atomic
def request_rollback(service: Service, user: User | None, number: int) -> Operation:
    """Return the operation that rolls back to a revision; guards apply to rollbacks too."""
    row = lock_present(service)
    choice = choice_after_change(row, {"revision": number})
    check_guards(row, choice)
    return _request_edit(row, user, "rollback", choice, f"Roll back to revision {number}")


@transaction.atomic
def request_scale(service: Service, user: User, component: str | None, replicas: int) -> Operation:
    """Return the operation that scales a component."""
    row = lock_present(service)
    parts = [part for part in service_details.scaling(row) if component in (None, "", part["component"])]
    choice = choice_after_change(row, {"component": component, "replicas": replicas})
    check_guards(row, choice)
    return _request_edit(row, user, "scale", choice, _scale_summary(parts[0], replicas))


def _scale_summary(part: Mapping[str, Any], replicas: int) -> str:
    title = str(part["title"])
    return f"Scale {title[:1].lower()}{title[1:]} from {part['replicas']} to {replicas}"


@transaction.atomic
def request_procedure(service: Service, user: User | None, name: str) -> Operation:
    """Return the operation that runs a procedure; raise ProcedureNotFound or OperationInProgress."""
    row = lock_present(service)
    offered = procedures.offered(row.version.definition, effective_values.merged_values(row))
    chosen = next((one for one in offered if one["name"] == name), None)
    if chosen is None:
        if name in service_details.procedures_of_bound_store(row):
            raise errors.procedure_of_bound_store(row.name, name)
        if settings := service_details.switched_off(row, "procedures").get(name):
            raise errors.procedure_switched_off(row.name, name, settings)
        raise errors.procedure_not_found(row.package.title, name, [one["name"] for one in offered])
    return start_operation(row, user, "procedure", chosen["title"], {"procedure": name}, supersede=False)


@transaction.atomic
def request_restart(service: Service, user: User | None) -> Operation:
    """Return the operation that replaces the service's pods.

    Raise OperationInProgress while another is under way. Raise RestartRefused after an apply that failed: a restart
    would hide that failure, and neither publish the address nor make the revision the current one.
    """
    row = lock_present(service)
    if not row.is_installed:
        raise errors.service_not_installed(row.name)
    is_busy = row.operation is not None and row.operation.state in ACTIVE  # refused below, with that reason
    newest = row.revisions.order_by("-number").values_list("status", flat=True).first()
    if not is_busy and (row.applied_generation < row.generation or newest == "failed"):
        raise errors.restart_refused(row.name)
    return start_operation(row, user, "restart", "Restart", supersede=False)


@transaction.atomic
def request_suspend(service: Service, user: User | None, *, force: bool = False) -> Operation:
    """Return the operation that stops the service's pods and schedules.

    Raise OperationInProgress while another is under way, and without `force` ServiceInUse while a running service is
    bound to it.
    """
    row = lock_present(service)
    if not row.is_installed:
        raise errors.service_not_installed(row.name)
    users = [other.name for other in users_of(row) if other.suspension != Suspension.SUSPENDED]
    if users and not force:
        raise errors.service_in_use(row.name, users, "Suspend")
    return _request_suspension(row, user, "suspend", Suspension.SUSPENDED)


@transaction.atomic
def request_resume(service: Service, user: User | None) -> Operation:
    """Return the operation that starts a suspended service again; raise ServiceNotSuspended for any other."""
    row = lock_present(service)
    if not row.suspension and row.health_code != suspension.HEALTH_CODE:  # an adopted release may be suspended
        raise errors.service_not_suspended(row.name)
    return _request_suspension(row, user, "resume", Suspension.RESUMING)


def _request_suspension(service: Service, user: User | None, kind: str, wanted: Suspension) -> Operation:
    """Save what is wanted and start its operation, which supersedes only its opposite."""
    opposite = "resume" if kind == "suspend" else "suspend"
    service.suspension = wanted
    service.save(update_fields=["suspension"])
    supersede = service.operation is not None and service.operation.kind == opposite
    return start_operation(service, user, kind, kind.capitalize(), supersede=supersede)


@transaction.atomic
def request_retry(service: Service, user: User, ways: Sequence[str] = (), hook_seconds: int | None = None) -> Operation:
    """Return the operation that applies the present desired state again.

    `ways` are options that are off by default (`refused_apply.RETRY_OPTIONS`); the options of a retry that has just
    failed stay enabled. `hook_seconds` is the new timeout for hooks. A suspension, or a resumption that has not
    started all workloads, is repeated instead.
    """
    row = lock_present(service)
    if row.suspension:
        is_suspended = row.suspension == Suspension.SUSPENDED
        return _request_suspension(row, user, "suspend" if is_suspended else "resume", Suspension(row.suspension))
    _save_hook_seconds(row, hook_seconds)
    last = row.operation
    before = last.memory.get("ways", []) if last and last.kind == "retry" and last.state == "failed" else []
    allowed = sorted({*before, *ways}) if ways else []
    summary = f"Apply again: {', '.join(RETRY_OPTIONS[way] for way in allowed)}" if allowed else "Apply again"
    return start_operation(row, user, "retry", summary, {"ways": allowed})


@transaction.atomic
def request_uninstall(
    service: Service,
    user: User | None,
    *,
    delete_data: bool,
    confirm: str,
    force: bool = False,
    forget: bool = False,
    skip_hooks: bool = False,
    delete_data_later: bool = False,
    skip_backup: bool = False,
) -> Operation:
    """Return the uninstall operation; deleting the data requires the name as confirmation (ConfirmationMissing).

    A service that others are bound to also requires `force` (ServiceInUse). With `forget` the service is only removed
    from the list and its objects stay in the cluster; this is for clusters that are permanently unreachable.
    """
    row = lock_present(service)
    if not force and (users := [other.name for other in users_of(row)]):
        raise errors.service_in_use(row.name, users)
    if (delete_data or delete_data_later) and confirm != row.name:
        raise errors.confirmation_missing(row.name)
    if forget:
        return start_operation(row, user, "uninstall", "Remove the entry only", {"forget": True})
    data = {"delete_data": delete_data, "delete_data_later": delete_data_later and not delete_data}
    summary = undo.uninstall_summary(**data) + (", without hooks" if skip_hooks else "")
    summary += ", without a backup" if skip_backup else ""
    skipped = {"skip_hooks": skip_hooks, "skip_backup": skip_backup}
    return start_operation(row, user, "uninstall", summary, data | skipped)


def request_preflight(
    organization: Organization,
    user: User,
    *,
    version: Version,
    plan: str | None,
    values: Mapping[str, Any],
    name: str,
    namespace: str,
    clusters: Sequence[Cluster],
) -> Operation:
    """Return the preflight operation; its result says for each cluster whether the service fits."""
    choice = validated_choice(version, plan, values_of_new(version, plan, values))
    name = name or version.package.name
    required = names.required_namespace(version.package.provider.slug, version.package.name)
    body = {
        "version": str(version.pk), "plan": choice.plan, "values": choice.values, "secrets": choice.secrets,
        "name": name, "namespace": namespace or required or name, "any_namespace": not namespace,
        "clusters": [str(c.pk) for c in clusters],
    }  # fmt: skip
    return operations.request(kind="preflight", organization=organization, requested_by=user, input=body)


def request_plan(service: Service, user: User, body: Mapping[str, Any]) -> Operation:
    """Return the plan operation; its result says what the change would do.

    In the result, `values` are the changed values, including those reset to their defaults; `sizes` are the sizes that
    the service keeps although the new plan differs.
    """
    _check_present(service)
    question = plan_input(service, choice_after_change(service, body))
    return operations.request(kind="plan", organization=service.organization, requested_by=user, input=question)


def plan_input(service: Service, choice: Choice) -> dict[str, Any]:
    """Return the input of the plan operation for a choice."""
    is_other_plan = choice.plan != service.plan
    kept = sizes_overriding_plan(service, choice.version, choice.plan, choice.values) if is_other_plan else []
    return {
        "service": str(service.pk), "version": str(choice.version.pk), "plan": choice.plan,
        "values": choice.values, "secrets": choice.secrets, "cluster_facts": choice.cluster_facts,
        "values_changed": changed_fields(service, choice), "sizes": [one.as_dict() for one in kept],
    }  # fmt: skip
