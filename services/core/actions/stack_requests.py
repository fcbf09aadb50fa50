"""Requests for stacks: preflight, install, retry, change, uninstall."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

from django.db import IntegrityError, transaction

from anywhere.accounts.access import check_place
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from anywhere.clusters.models import Cluster
from anywhere.clusters.selectors import facts_of
from anywhere.lib.errors import UserFault
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from catalog import access as catalog
from catalog.models import Provider, Version
from catalog.rules import stack as rules
from catalog.rules.values import overlay
from services.core import errors
from services.core.access import check_reach, only_namespace
from services.core.actions import grants, service_choices, service_requests
from services.core.actions.service_choices import Choice
from services.core.models import Service, ServiceState, Stack, StackState
from services.core.rules import names, stacks, undo
from services.core.rules.network.connection import binding_secret
from services.core.selectors import free_names, stack_details

PREFLIGHT_STEP = ("preflight", "Run preflight checks for all members")


@dataclass(frozen=True)
class MemberChoice:
    """A planned member of a stack: its name in the stack, the name of its service, and its choice."""

    member: str
    title: str
    service: str
    choice: Choice


@dataclass(frozen=True)
class StackChoice:
    """A stack as requested by a user."""

    version: Version
    plan: str | None
    name: str
    namespace: str
    values: Mapping[str, Any]  # by member
    without: Sequence[str] = ()
    secrets: Mapping[str, Mapping[str, str]] = field(default_factory=dict, repr=False)  # for the masks in `values`
    plans: Mapping[str, str] = field(default_factory=dict)  # of the members that do not follow `plan`


def stack_choice(version: Version, body: Mapping[str, Any], name: str = "", namespace: str = "") -> StackChoice:
    """Return the stack that a request body describes; the name defaults to the package's name."""
    name = name or body.get("name") or version.package.name
    namespace = namespace or body.get("namespace") or name
    return StackChoice(version, body.get("plan"), name, namespace, body.get("values") or {}, body.get("without") or ())


def choose_members(wanted: StackChoice, cluster: Cluster | None = None) -> list[MemberChoice]:
    """Return the choices for all members, in the order they are installed, each bound to the others it needs.

    With a cluster, a member inherits the secrets for volumes that an earlier service of its name left there. Raises
    UnknownPlan, InvalidStack, InvalidServiceName, InvalidValues.
    """
    plan = service_choices.plan_name(wanted.version, wanted.plan)
    members = wanted.version.definition["members"]
    try:
        kept = rules.members_without(members, wanted.without)
    except ValueError as problem:
        raise errors.InvalidStack.of_field("without", str(problem)) from None
    _check_names(wanted, [member["name"] for member in kept])
    versions = {m["name"]: latest_chart(m["package"], wanted.version.package.provider) for m in kept}
    called = {m["name"]: stacks.member_name(wanted.name, m["name"]) for m in kept}
    secrets = {name: binding_secret(version.definition, called[name]) or "" for name, version in versions.items()}
    return [_choose_member(wanted, m, plan, versions[m["name"]], called[m["name"]], secrets, cluster) for m in kept]


def latest_chart(package: str, provider: Provider) -> Version:
    """Return the version that a new member gets; `provider` is the stack's."""
    found = catalog.latest_chart(package, provider)
    if found is None:
        raise errors.part_not_published(package)
    return found


def _check_names(wanted: StackChoice, members: Sequence[str]) -> None:
    if problem := stacks.problem_with_name(wanted.name, members):
        raise errors.InvalidServiceName.of_field("name", problem)
    if problem := names.problem_with_namespace(wanted.namespace):
        raise errors.InvalidServiceName.of_field("namespace", problem)
    for name, values in wanted.values.items():
        if name not in members:
            raise errors.unknown_member(f"values.{name}", name, members)
        if not isinstance(values, Mapping):
            raise errors.member_values_not_a_map(f"values.{name}", name)


def _choose_member(
    wanted: StackChoice,
    member: Mapping[str, Any],
    plan: str,
    version: Version,
    name: str,
    secrets: Mapping[str, str],
    cluster: Cluster | None,
) -> MemberChoice:
    values = rules.with_bindings(member.get("values") or {}, member, secrets)
    values = overlay([values, wanted.values.get(member["name"]) or {}])
    own_plan = wanted.plans.get(member["name"]) or rules.plan_of(member, plan)
    values = service_choices.values_of_new(version, own_plan, values)
    kept = service_choices.secrets_of_predecessor(cluster, wanted.namespace, name, version, values) if cluster else {}
    kept |= wanted.secrets.get(member["name"], {})
    try:
        choice = service_choices.validated_choice(version, own_plan, values, kept)
    except errors.InvalidValues as bad:
        found = {f"values.{member['name']}.{path}": messages for path, messages in (bad.fields or {}).items()}
        raise errors.InvalidValues(f"{member['name']}: {bad.detail}", fields=found) from None
    return MemberChoice(member["name"], member["title"], name, choice)


def request_install(
    organization: Organization, user: User, *, cluster: Cluster, wanted: StackChoice, is_managed: bool = False
) -> tuple[Stack, Operation]:
    """Return the new stack and the operation that installs its members; nothing is created on the cluster until all
    members pass preflight. Raises ServiceNameTaken, ClusterNotConnected and the errors of `choose_members`."""
    check_place(user, cluster.organization_id, cluster.pk, wanted.namespace)
    service_requests.check_cluster(cluster)
    chosen = choose_members(wanted, cluster)
    try:
        with transaction.atomic():
            free_names.lock_namespace(cluster, wanted.namespace)
            if taken := free_names.name_conflict(cluster, wanted.namespace, [choice.service for choice in chosen]):
                raise taken
            stack = Stack.objects.create(
                organization=organization, cluster=cluster, package=wanted.version.package, version=wanted.version,
                name=wanted.name, namespace=wanted.namespace,
                plan=service_choices.plan_name(wanted.version, wanted.plan),
                requested_by=user,
            )  # fmt: skip
            for choice in chosen:
                _create_planned_service(stack, user, choice)
            title = f"Install {wanted.version.package.title} {wanted.version.version}"
            operation = _start_operation(
                stack, user, "install", title, [PREFLIGHT_STEP, *((c.member, c.title) for c in chosen)]
            )
            if is_managed:
                grants.grant_members(stack, user)
    except IntegrityError as exc:
        if "stack_name_once" not in str(exc):
            raise
        raise errors.stack_name_taken(wanted.name, wanted.namespace, cluster.name) from None
    return stack, operation


def _create_planned_service(stack: Stack, user: User, chosen: MemberChoice) -> None:
    choice = chosen.choice
    service = Service(
        organization=stack.organization, cluster=stack.cluster, package=choice.version.package,
        version=choice.version, name=chosen.service, namespace=stack.namespace, plan=choice.plan,
        values=choice.values, requested_by=user, stack=stack, member=chosen.member, state=ServiceState.PLANNED,
        reason="Not started yet", cluster_facts=facts_of(stack.cluster),
    )  # fmt: skip
    service.secrets = choice.secrets
    service.save(force_insert=True)


def _start_operation(
    stack: Stack,
    user: User | None,
    verb: str,
    summary: str,
    steps: Sequence[tuple[str, str]],
    extra: Mapping[str, Any] | None = None,
    changes: Sequence[Mapping[str, Any]] | None = None,
) -> Operation:
    if only_namespace(user, stack.organization_id):
        for service in Service.objects.filter(stack=stack):
            check_reach(user, service)
    operation = operations.request(
        kind={"uninstall": "uninstall_stack", "change": "change_stack"}.get(verb, "install_stack"),
        organization=stack.organization,
        summary=summary,
        subject=("stack", stack.pk, stack.name),
        requested_by=user,
        generation=stack_details.generation(stack),
        input=extra,
        steps=steps,
        changes=changes,
    )
    Stack.objects.filter(pk=stack.pk).update(operation=operation)
    stack.operation = operation
    detail = {"summary": summary, "cluster": stack.cluster.name, "operation": str(operation.pk)}
    write_audit(stack.organization, user, f"stack.{verb}", ("stack", stack.pk, stack.name), detail)
    return operation


def _lock_present(stack: Stack) -> Stack:
    row = Stack.locking().select_related("organization", "cluster", "package", "version").get(pk=stack.pk)
    if row.state != StackState.PRESENT:
        raise errors.stack_uninstalled(row.name)
    return row


@transaction.atomic
def request_retry(stack: Stack, user: User | None, summary: str = "Install the remaining services") -> Operation:
    """Return the operation that continues with the members that are not installed."""
    row = _lock_present(stack)
    steps = [PREFLIGHT_STEP, *((s.member, stack_details.member_title(row, s)) for s in stack_details.members(row))]
    return _start_operation(row, user, "retry", summary, steps)


@transaction.atomic
def request_change(stack: Stack, user: User, body: Mapping[str, Any]) -> Operation:
    """Return the single operation that changes the members' plan, values or replica counts.

    `values` and `replicas` are keyed by member; the values are merge patches. Omitted settings are kept. Nothing is
    changed when the change of any member is refused. Instead of patches, `members` may have whole change requests.
    """
    row = _lock_present(stack)
    plan, requested = _member_requests(row, body)
    changes = {service.member: found for service, wanted in requested if (found := _change_member(service, wanted))}
    summary = f"Change plan {row.plan} → {plan}" if plan != row.plan else f"Change {', '.join(changes) or 'nothing'}"
    Stack.objects.filter(pk=row.pk).update(plan=plan)
    steps = [PREFLIGHT_STEP, *((service.member, stack_details.member_title(row, service)) for service, _ in requested)]
    return _start_operation(row, user, "change", summary, steps, {"changes": changes}, _changes_of_stack(changes))


def _changes_of_stack(changes: Mapping[str, Sequence[Mapping[str, Any]]]) -> list[dict[str, Any]]:
    """Return the changes of all members, each path prefixed with its member's name."""
    return [
        {**change, "path": f"{member}.{change['path']}".rstrip(".")}
        for member, found in changes.items()
        for change in found
    ]


def _member_requests(stack: Stack, body: Mapping[str, Any]) -> tuple[str, list[tuple[Service, dict[str, Any]]]]:
    """Return the stack's plan after a change, and the change request for each member; raise InvalidStack."""
    plan = service_choices.plan_name(stack.version, body.get("plan") or stack.plan)
    definitions = {member["name"]: member for member in stack.version.definition["members"]}
    members = [service for service in stack_details.members(stack) if service.state != ServiceState.UNINSTALLED]
    values, replicas = body.get("values") or {}, body.get("replicas") or {}
    _check_members([*values, *replicas], [service.member for service in members])
    found = []
    for service in members:
        requested: dict[str, Any] = {"merge": True, "sizes": body.get("sizes")}
        if plan != stack.plan:
            requested["plan"] = rules.plan_of(definitions[service.member], plan)
        if service.member in values:
            requested["values"] = values[service.member]
        if service.member in replicas:
            requested["replicas"] = replicas[service.member]
        found.append((service, body["members"].get(service.member, {}) if "members" in body else requested))
    return plan, found


def request_plan(stack: Stack, user: User, body: Mapping[str, Any]) -> Operation:
    """Return the plan operation; its result says what a change would do to all members together."""
    if stack.state != StackState.PRESENT:
        raise errors.stack_uninstalled(stack.name)
    parts = []
    for service, requested in _member_requests(stack, body)[1]:
        if service.state == ServiceState.PRESENT:
            with _errors_naming_member(service):
                question = service_requests.plan_input(service, service_choices.choice_after_change(service, requested))
            parts.append({**question, "member": service.member})
    return operations.request(
        kind="plan", organization=stack.organization, requested_by=user, input={"parts": parts}
    )  # fmt: skip


def _check_members(named: Sequence[str], members: Sequence[str]) -> None:
    for name in named:
        if name not in members:
            raise errors.unknown_member(name, name, members)


def _change_member(service: Service, requested: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Save a member's new desired state and return the changes; errors name the member."""
    row = Service.objects.select_for_update(of=("self",)).select_related("version", "package").get(pk=service.pk)
    with _errors_naming_member(service):
        choice = service_choices.choice_after_change(row, requested)
        if not service_choices.changed_fields(row, choice):
            return []
        if row.suspension:
            raise errors.service_suspended(row.name)
        if row.state == ServiceState.PRESENT:
            service_choices.check_guards(row, choice)
    return service_requests.save_choice(row, choice)


@contextmanager
def _errors_naming_member(service: Service) -> Iterator[None]:
    """Name the member in the errors raised inside."""
    try:
        yield
    except UserFault as refused:
        refused.detail = f"{service.name}: {refused.detail}"
        refused.fields = {f"{service.member}.{path}": messages for path, messages in refused.fields.items()}
        raise


@transaction.atomic
def request_uninstall(
    stack: Stack, user: User, *, delete_data: bool, confirm: str, delete_data_later: bool = False
) -> Operation:
    """Return the operation that uninstalls all members in reverse order; deleting data requires confirming the name."""
    row = _lock_present(stack)
    if protected := row.services.filter(deletion_protection=True).order_by("name").first():
        raise errors.service_protected(protected.name)
    if (delete_data or delete_data_later) and confirm != row.name:
        raise errors.confirmation_missing(row.name)
    steps = [(s.member, stack_details.member_title(row, s)) for s in reversed(stack_details.members(row))]
    data = {"delete_data": delete_data, "delete_data_later": delete_data_later and not delete_data}
    return _start_operation(row, user, "uninstall", undo.uninstall_summary(**data), steps, data)


def request_preflight(
    organization: Organization, user: User, *, wanted: StackChoice, clusters: Sequence[Cluster]
) -> Operation:
    """Return the preflight operation; its result says for each cluster whether all members fit there together."""
    parts = [
        {
            "title": chosen.title, "name": chosen.service, "version": str(chosen.choice.version.pk),
            "plan": chosen.choice.plan, "values": chosen.choice.values, "secrets": chosen.choice.secrets,
        }
        for chosen in choose_members(wanted)
    ]  # fmt: skip
    free = wanted.namespace == wanted.name
    body = {
        "parts": parts, "namespace": wanted.namespace, "any_namespace": free, "clusters": [str(c.pk) for c in clusters]
    }  # fmt: skip
    return operations.request(kind="preflight", organization=organization, requested_by=user, input=body)
