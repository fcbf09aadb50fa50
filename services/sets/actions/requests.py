"""The request to apply files.

It makes every single request in a transaction that is then rolled back. So the plan has passed all their checks,
together and with the caller's token, before anything changes. The operation makes them again, each in its turn.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from graphlib import CycleError, TopologicalSorter
from typing import Any
from uuid import UUID, uuid4, uuid5

from django.db import transaction

from anywhere.accounts import access
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from anywhere.clusters.models import Cluster
from anywhere.lib.errors import UserFault
from anywhere.lib.locks import lock_until_commit
from anywhere.operations import actions as operations
from anywhere.operations.models import ACTIVE, Operation
from services.approvals import plans
from services.approvals.selectors import guard_of_changes
from services.core.actions.service_requests import users_of
from services.core.models import Service, ServiceState
from services.core.rules.values.found_secrets import is_marked
from services.sets.actions.environments import in_environment
from services.sets.actions.handovers import with_handovers
from services.sets.actions.ordering import bind_and_order
from services.sets.actions.resolving import DocumentResolver, ResolvedDocument
from services.sets.actions.settings import save_settings
from services.sets.actions.starting import SetApplier
from services.sets.errors import InvalidDocument
from services.sets.rules import documents, places
from services.sets.rules.targets import ALONE, IDLE_ACTIONS, PlannedTarget, SetTarget, change, path_in
from services.sets.selectors import installed

ELSEWHERE = "It belongs to another cluster or namespace, and only files for that place prune it."


@dataclass(frozen=True)
class SetRequest:
    """The body of the request."""

    files: Sequence[Mapping[str, str]]
    secrets: Mapping[str, str] = field(default_factory=dict, repr=False)
    name: str = ""
    prune: bool = False
    allow_empty: bool = False
    take_over: bool = False
    dry_run: bool = False


@dataclass(frozen=True)
class SetPlan:
    """What applying the files does, and the operation that does it."""

    name: str
    results: Sequence[PlannedTarget]
    operation: Operation | None

    @property
    def differs(self) -> bool:
        """Return whether anything does not match the files yet."""
        return any(line.action not in IDLE_ACTIONS for line in self.results)


def lock_sets(organization: Organization) -> None:
    """Wait until no other transaction acts for a set of the organization."""
    lock_until_commit(f"sets {organization.pk}")


@transaction.atomic
def request_apply(organization: Organization, user: User, request: SetRequest) -> SetPlan:
    """Return the plan, and request its operation unless this is a dry run or nothing differs."""
    read = documents.read(request.files)
    header = _header([document for document in read if document.data["kind"] == "Set"], request)
    described = [document for document in read if document.data["kind"] != "Set"]
    if request.prune and not described and not request.allow_empty:
        raise InvalidDocument("The files have no service, so pruning would remove all. Confirm with --allow-empty.")
    lock_sets(organization)
    resolver = DocumentResolver(organization, user, header["name"], request.secrets)
    if header.keys() & {"project", "environment"}:
        with next(document for document in read if document.data["kind"] == "Set").locating_errors():
            header = in_environment(resolver, header, is_saved=not request.dry_run)
    entries = bind_and_order(organization, user, resolver.resolve(described, header))
    applier = SetApplier(organization, user, header["name"], request.take_over, resolver.places(entries, header))
    known = [entry.row for entry in entries if entry.row]
    named = installed.of_set(organization, applier.name, known) if applier.name else []
    left = [row for row in named if _is_in_reach(row, applier.places, names_cluster="cluster" in header)]
    pruned = [row for row in left if request.prune and (row.managed_by or {})["is_created"]]
    steps = with_handovers(entries, pruned)
    with transaction.atomic(), plans.recording():  # what is rolled back asks for no approval
        lines = [_rehearse(applier, target, entry, is_reread=len(steps) > len(entries)) for target, entry in steps]
        guards = {target.key: _guard(applier, target) for target, _ in steps}
        lines += _rehearse_pruning(applier, left) if request.prune else _kept(user, left)
        transaction.set_rollback(True)
    if request.prune:
        lines += _kept(user, [row for row in named if row not in left], ELSEWHERE)
    if lines and "note" in header:
        lines[0].notes.append(header["note"])
    if request.dry_run:
        return SetPlan(applier.name, lines, None)
    if applier.name:  # a commit that reverts another must not leave that one to be approved
        clusters = sorted({str(line.target.cluster_id) for line in lines if ELSEWHERE not in line.notes})
        plans.replace_earlier(f"set {organization.pk} {applier.name} {clusters} {header.get('namespace', '')}")
    for (target, entry), line in zip(steps, lines, strict=False):
        if line.action == "none" and target.specs and entry.row and entry.row.managed_by:  # its file may have moved
            applier.mark(entry.row, target, is_created=entry.row.managed_by["is_created"])
    work = [line for line in lines if line.action not in IDLE_ACTIONS]
    for line in sorted(work, key=lambda line: line.action != "prune"):  # lists of approvals show the first step
        _note_for_approval(applier, line, guards.get(line.target.key) or _guard(applier, line.target))
    return SetPlan(applier.name, lines, _request_operation(applier, work, applier.name or read[0].file[-120:]))


def _header(sets: Sequence[documents.SetDocument], request: SetRequest) -> Mapping[str, Any]:
    """Return the set's name and defaults."""
    for document in sets:
        with document.locating_errors():
            if document.data != sets[0].data:
                raise InvalidDocument(f"{sets[0].place()} has another Set. Apply one set at a time.")
            if request.name not in ("", document.data["name"]):
                raise InvalidDocument.of_field("name", f"The request calls the set {request.name}.")
    if request.prune and not sets and not request.name:
        raise InvalidDocument("Pruning needs a set with a name. Add a document of the kind Set, or use --name.")
    return dict(sets[0].data) if sets else {"name": request.name}


def _is_in_reach(row: installed.Installed, wanted: Sequence[str], *, names_cluster: bool) -> bool:
    """Return whether files with these places may prune a row of their set.

    The files of one cluster may not prune what has moved to another: its document is on its way to that one's files.
    """
    is_on_cluster = places.overlap([places.place(row.cluster_id, places.ANY)], wanted)
    if names_cluster and (row.managed_by or {}).get("moved_from") and not is_on_cluster:
        return False
    return places.overlap(wanted, installed.places_of(row))


def _rehearse(applier: SetApplier, target: SetTarget, entry: ResolvedDocument, *, is_reread: bool) -> PlannedTarget:
    """Return the plan of a step; with `is_reread`, an earlier step may have changed its row."""
    row = installed.find(applier.organization, target) if is_reread else entry.row
    with entry.document.locating_errors():
        line, operation = (applier.start if target.specs else applier.give_up_domain)(target, row)
        if _guard(applier, target):
            target.approved = list(line.changes)
            if line.changes and target.specs:
                line.changes += _hidden_values(entry)
        if not target.specs:
            return line
        if operation and target.kind == "stack":
            members = Service.objects.filter(stack=operation.subject_id, state=ServiceState.PLANNED)
            members.update(state=ServiceState.PRESENT)
        if (operation or line.action == "change") and (row or target.has_settings):
            row = installed.find(applier.organization, target)
        if row and (changes := save_settings(applier.user, target, row, is_running=operation is None)):
            line.changes += changes
            line.action = line.action if operation else "change"
    return line


def _hidden_values(entry: ResolvedDocument) -> Iterator[dict[str, Any]]:
    """Yield a notice for each reference that hides more than a package's secret from the approver."""
    for member, spec in entry.target.specs.items():
        for path, text in spec.secrets.items():
            place = path_in(member, f"values.{path}")
            if "{{" in text:
                raise InvalidDocument.of_field(place, "A chart may run a text with {{, which the approver cannot see.")
            if not is_marked(path, entry.versions[member].secret_paths):
                yield change(place, None, "hidden by the requester; the package does not mark it as secret")


def _kept(user: User, rows: Sequence[installed.Installed], *notes: str) -> list[PlannedTarget]:
    visible = [row for row in rows if access.within_limit(type(row).objects.filter(pk=row.pk), user).exists()]
    return [PlannedTarget(installed.target_of(row), "keep", notes=list(notes)) for row in visible]


def _rehearse_pruning(applier: SetApplier, rows: Sequence[installed.Installed]) -> list[PlannedTarget]:
    """Return the plan for what has left the files, each after those that use it."""
    users = {}
    for row in rows:
        access.check_place(applier.user, row.organization_id, row.cluster_id, row.namespace)
        others = (other.stack or other for one in installed.services_of(row).values() for other in users_of(one))
        users[row] = [other for other in others if other != row and other in rows]
    try:
        rows = list(TopologicalSorter(users).static_order())
    except CycleError:
        raise InvalidDocument(
            "Services that were removed from the files depend on each other. Uninstall one manually."
        ) from None
    lines = []
    for row in rows:
        target = installed.target_of(row)
        target.needs = [installed.target_of(other).key for other in users[row]]
        try:
            line, operation = applier.prune(target, row)
        except UserFault as refusal:
            refusal.detail = f"{row.name} was removed from the files and cannot be pruned. {refusal.detail}"
            raise
        if operation:
            gone = [service.pk for service in installed.services_of(row).values()]
            Service.objects.filter(pk__in=gone).update(state=ServiceState.UNINSTALLED)
        lines.append(line)
    return lines


def _guard(applier: SetApplier, target: SetTarget) -> Cluster | None:
    """Return the cluster that needs a second person for the target."""
    if (cluster := applier.cluster(target.cluster_id)).needs_approval:
        return cluster
    guarded = Cluster.objects.filter(organization=applier.organization, needs_approval=True)
    row = installed.find(applier.organization, target) if guarded.exists() else None
    return next(filter(None, map(guard_of_changes, installed.services_of(row).values())), None) if row else None


def _note_for_approval(applier: SetApplier, line: PlannedTarget, guard: Cluster | None) -> None:
    target, cluster = line.target, applier.cluster(line.target.cluster_id)
    if guard and (line.action != "wait" or line.changes):
        changes = [{"what": "value", "to_default": False, **one} for one in line.changes]
        values = {member: spec.values for member, spec in target.specs.items()}
        title = f"{line.title} (set {applier.name})" if applier.name else line.title
        plans.note(cluster, target.name, title, changes, values.get(ALONE, values), guard=guard, details=line.notes)


def _subject_id(applier: SetApplier) -> UUID:
    """Return the subject of an apply of the same set that is under way, else one for these places."""
    organization = applier.organization
    active = Operation.objects.filter(organization=organization, subject_type="set", state__in=ACTIVE)
    for other in active.filter(subject_name=applier.name):
        theirs = other.input.get("places")
        if other.subject_id and (not theirs or places.overlap(applier.places, theirs)):
            return other.subject_id
    return uuid5(organization.pk, " ".join([applier.name, *applier.places]))


def _request_operation(applier: SetApplier, work: Sequence[PlannedTarget], title: str) -> Operation | None:
    """Return the operation; it supersedes the same person's earlier one, which would apply older files."""
    organization, user = applier.organization, applier.user
    subject = ("set", _subject_id(applier) if applier.name else uuid4(), title)
    earlier = Operation.objects.filter(subject_type="set", subject_id=subject[1], state__in=ACTIVE)
    if not work and not earlier.exists():
        return None
    targets = [asdict(line.target) for line in work]
    operation = operations.request(
        kind="apply_set", organization=organization, summary=f"Apply {title}", subject=subject, requested_by=user,
        input={"name": applier.name, "take_over": applier.takes_over, "places": applier.places, "targets": targets},
        steps=[(str(number), line.title) for number, line in enumerate(work)],
        supersede=not earlier.exclude(requested_by=user).exists(),
    )  # fmt: skip
    write_audit(organization, user, "set.apply", subject, {"operation": str(operation.pk)})
    return operation
