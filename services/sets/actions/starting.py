"""Requests the operation that a target needs, by the same actions as a single request."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache, partial
from typing import Any

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from anywhere.clusters.access import get_cluster_by_name
from anywhere.operations.errors import operation_in_progress
from anywhere.operations.models import ACTIVE, Operation, State
from catalog.models import Version
from services.core import errors as core_errors
from services.core.actions import service_choices, service_requests, stack_requests
from services.core.models import Service, Stack
from services.core.rules.values import edits
from services.core.selectors import bindings
from services.core.selectors.effective_values import APPLYING_KINDS
from services.policies.selectors import has_unapplied_edit
from services.sets import errors
from services.sets.actions.comparing import Changes, check_masks, compare, in_document
from services.sets.actions.handovers import held_host
from services.sets.actions.management import save_management
from services.sets.rules.documents import errors_at
from services.sets.rules.targets import ALONE, PlannedTarget, SetTarget, change, path_in
from services.sets.selectors import installed
from services.sets.selectors.installed import Installed

Started = tuple[PlannedTarget, Operation | None]


class SetApplier:
    """Acts for one set in a person's name; `name` is empty for files without a set. Use it in a transaction."""

    def __init__(
        self, organization: Organization, user: User, name: str, takes_over: bool, places: Sequence[str]
    ) -> None:
        self.organization, self.user, self.name, self.takes_over = organization, user, name, takes_over
        self.places = list(places)
        self.cluster = cache(lambda pk: get_cluster_by_name(organization, pk))
        self.version = cache(lambda pk: Version.objects.select_related("package__provider").get(pk=pk))

    def start(self, target: SetTarget, row: Installed | None) -> Started:
        """Install, change or retry; return what that does, and the operation to wait for."""
        if row is None:
            row, operation = self._install(target)
            self.mark(row, target, is_created=True)
            management, grant_notes = save_management(self.user, target, row)
            return PlannedTarget(target, "install", _contents(target, row) + management, grant_notes), operation
        if (active := _active(row)) and "uninstall" in active.kind:
            raise operation_in_progress(active.kind, active.pk)
        adoption = self._adopt(target, row)
        version = self.version(target.version_id) if target.is_pinned else row.version
        services = installed.services_of(row)
        bodies, changes, notes = compare(target, row, version)
        waiting = [
            one for member, one in services.items() if one.suspension and (member in bodies or one.has_deferred_change)
        ]
        notes += [f"{one.name} is suspended. Its change is applied once it is resumed." for one in waiting]
        management, grant_notes = save_management(self.user, target, row)
        line = partial(PlannedTarget, target, changes=adoption + changes + management, notes=notes + grant_notes)
        if changes:
            return line("change"), self._change(target, row, bodies)
        if not any(map(_is_unapplied, services.values())):
            return line("change" if management else "adopt" if adoption else "none"), None
        if active:
            return line("wait"), active
        if isinstance(row, Stack):
            return line("retry"), stack_requests.request_retry(row, self.user)
        return line("retry"), service_requests.request_retry(row, self.user)

    def give_up_domain(self, target: SetTarget, row: Installed | None) -> Started:
        """Stop sharing a service under its domain, which another service of the set takes."""
        service = installed.services_of(row).get(target.member) if row else None
        if service is None or not (host := held_host(service)):
            return PlannedTarget(target, "none"), None
        line = PlannedTarget(target, "change", [change(path_in(target.member, "domain"), host, None)])
        return line, service_requests.request_change(service, self.user, {"domain": None})

    def prune(self, target: SetTarget, row: Installed | None) -> Started:
        """Uninstall what the set has created and keep its data; only release what the set has adopted."""
        if row is None or not row.managed_by or row.managed_by["name"] != self.name:
            return PlannedTarget(target, "none"), None
        if not row.managed_by["is_created"]:
            type(row).objects.filter(pk=row.pk).update(managed_by=None)
            write_audit(self.organization, self.user, "set.release", row, {"set": self.name})
            return PlannedTarget(target, "release"), None
        planned = PlannedTarget(target, "prune")
        if (active := _active(row)) and "uninstall" in active.kind:
            return planned, active
        try:
            return planned, self._uninstall(row)
        except core_errors.ServiceUninstalled:  # an earlier uninstall has ended since the row was read
            return PlannedTarget(target, "none"), None

    def _uninstall(self, row: Installed) -> Operation:
        if isinstance(row, Service):
            return service_requests.request_uninstall(row, self.user, delete_data=False, confirm="")
        for member in installed.services_of(row).values():
            if users := [other.name for other in bindings.bound_by(member) if other.stack_id != row.pk]:
                raise core_errors.service_in_use(member.name, users)
        return stack_requests.request_uninstall(row, self.user, delete_data=False, confirm="")

    def mark(self, row: Installed, target: SetTarget, *, is_created: bool) -> None:
        """Record the set and the file that manage the row."""
        mark = {"name": self.name, "file": target.file, "is_created": is_created}
        mark |= {"places": self.places} if self.places else {}  # an operation of an earlier portal has none
        if row.managed_by != mark:
            type(row).objects.filter(pk=row.pk).update(managed_by=mark)

    def _adopt(self, target: SetTarget, row: Installed) -> Changes:
        mark = row.managed_by or {}
        if (before := mark.get("name")) == self.name:
            self.mark(row, target, is_created=mark["is_created"])
            return []
        if before and not self.takes_over:
            raise errors.in_another_set(row.name, before)
        if row.package_id != self.version(target.version_id).package_id:  # installed since the request
            raise errors.fixed("package", row.name, row.package.reference)
        if isinstance(row, Service) and row.suspension:  # older files may name a former primary, and prune the new one
            service_requests.check_resumable(row)
        self.mark(row, target, is_created=False)
        write_audit(self.organization, self.user, "set.adopt", row, {"file": target.file})
        return [change("managed by", before, self.name or target.file)]

    def _install(self, target: SetTarget) -> tuple[Installed, Operation]:
        try:
            return self._install_stack(target) if target.kind == "stack" else self._install_service(target)
        except core_errors.InvalidValues as refusal:
            refusal.fields = {_values_path(target, path): messages for path, messages in refusal.fields.items()}
            raise

    def _install_service(self, target: SetTarget) -> tuple[Service, Operation]:
        cluster, version, spec = self.cluster(target.cluster_id), self.version(target.version_id), target.specs[ALONE]
        place = (cluster, target.namespace, target.name)
        secrets = spec.secrets and service_choices.secrets_of_predecessor(*place, version, spec.values) | spec.secrets
        return service_requests.request_install(
            self.organization, self.user, cluster=cluster, version=version, name=target.name,
            namespace=target.namespace, plan=target.plan, values=spec.values, hook_seconds=target.hook_seconds,
            secrets=secrets,
        )  # fmt: skip

    def _install_stack(self, target: SetTarget) -> tuple[Stack, Operation]:
        cluster, version = self.cluster(target.cluster_id), self.version(target.version_id)
        choice = stack_requests.StackChoice(
            version, target.plan, target.name, target.namespace,
            values={member: spec.values for member, spec in target.specs.items()},
            secrets={member: spec.secrets for member, spec in target.specs.items()},
            plans={member: spec.plan for member, spec in target.specs.items()},
            without=[one["name"] for one in version.definition["members"] if one["name"] not in target.specs],
        )  # fmt: skip
        return stack_requests.request_install(self.organization, self.user, cluster=cluster, wanted=choice)

    def _change(self, target: SetTarget, row: Installed, bodies: dict[str, Any]) -> Operation | None:
        """Return the operation that changes what runs; suspended services only get their new desired state."""
        if isinstance(row, Stack):
            for member, service in installed.services_of(row).items():
                if service.suspension and member in bodies:
                    service_requests.defer_change(service, self.user, bodies.pop(member))
            return stack_requests.request_change(row, self.user, {"plan": target.plan, "members": bodies})
        if row.hook_seconds and target.hook_seconds is None:
            Service.objects.filter(pk=row.pk).update(hook_seconds=None)
        body = {**bodies.get(ALONE, {}), "hook_seconds": target.hook_seconds}
        if row.suspension:
            service_requests.defer_change(row, self.user, body)
            return None
        return service_requests.request_change(row, self.user, body)


def _values_path(target: SetTarget, field: str) -> str:
    """Return the document's path for a field of an install; that of a stack is values.MEMBER.PATH."""
    member, path = field.split(".", 2)[1:] if target.kind == "stack" else (ALONE, field)
    return path_in(member, f"values.{path}")


def _contents(target: SetTarget, row: Installed) -> Changes:
    """Return what a new row was given, as changes; raise InvalidDocument when it lacks a secret."""
    changes = [change("package", None, f"{row.package.reference} {row.version.version}")]
    changes += [change("plan", None, row.plan)] * bool(row.plan)
    for member, service in installed.services_of(row).items():
        spec = target.specs[member]
        changes += [change(path_in(member, "version"), None, service.version.version)] * bool(member)
        changes += [change(path_in(member, "plan"), None, spec.plan)] * bool(spec.plan)
        with errors_at(path_in(member, "values")):
            check_masks(spec, service.secrets or {})
        before, after = edits.Intent("", "", {}, {}), edits.Intent("", "", spec.values, spec.values)
        changes += in_document(member, edits.changes(before, after))
    return changes


def _active(row: Installed) -> Operation | None:
    return row.operation if row.operation and row.operation.state in ACTIVE else None


def _is_unapplied(service: Service) -> bool:
    last = service.operation
    is_unfinished = (
        last and last.kind in (*APPLYING_KINDS, "uninstall") and last.state != State.SUCCEEDED and not last.policy
    )
    return not service.suspension and (bool(is_unfinished) or has_unapplied_edit(service))
