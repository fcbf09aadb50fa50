"""The only way from an id to an operation."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet

from anywhere.accounts import access
from anywhere.accounts.limits import Limit
from anywhere.accounts.models import Role, User
from anywhere.accounts.selectors import active_memberships
from anywhere.operations.changes import Changes
from anywhere.operations.models import READ_ONLY_KINDS, Operation

# The kinds that an operator may request, and those that they start as their parts.
OPERATOR_KINDS = frozenset(
    {"scale", "autoscale", "retry", "restart", "suspend", "resume", "procedure", "heal"}
    | {"back_up", "drill", "start_run", "stop_run", "probe", "test"}
)
# Apps add the rows of each subject type that is in one namespace: with a limit, operations on no others are seen.
PLACED_SUBJECTS: dict[str, QuerySet[Any]] = {}
# Apps add what allows an operation to somebody outside its organization, given the role that it needs.
GRANTS: list[Callable[[Operation, Role], bool]] = []


def _on_subjects_within(limit: Limit) -> Q:
    condition = Q(pk__in=())
    for subject_type, subjects in PLACED_SUBJECTS.items():
        inside = subjects.filter(access.in_place(subjects.model, limit))
        condition |= Q(subject_type=subject_type, subject_id__in=inside.values("pk"))
    return condition


def reachable(user: User | UUID | None, limit: Limit) -> Q:
    """Return the condition for operations within a limit, and for others that the user has requested under it."""
    own = Q(requested_by=user) & ~Q(subject_type__in=PLACED_SUBJECTS)
    return _on_subjects_within(limit) | (own & Q(created_at__gte=limit.since) if limit.since else own)


def within_limit(rows: QuerySet[Operation], user: User | None) -> QuerySet[Operation]:
    """Return the operations on subjects in the cluster and namespace that the request is limited to."""
    return access.within_limit(rows, user, inside=_on_subjects_within)


def get_operation(user: User | None, operation_id: Any, *, to: access.To = "view") -> Operation:
    """Return the operation if the person's role in its organization allows `to`."""
    rows = Operation.objects.select_related("organization", "requested_by").defer("input_blob")
    rows = access.within_limit(rows, user, inside=partial(reachable, user))
    return access.get_row(rows, user, operation_id, to=to, applies_limit=True)


def changes_within(found: Changes, user: UUID, limit: Limit | None) -> Changes:
    """Return the changes of what is within the limit."""
    if limit is None or not found.rows:
        return found
    ids = {id_ for _, id_ in found.rows}
    seen = {
        limit.cluster_id,
        *Operation.objects.filter(reachable(user, limit), pk__in=ids).values_list("pk", flat=True),
    }
    for subjects in {rows.model: rows for rows in PLACED_SUBJECTS.values()}.values():
        seen.update(subjects.filter(access.in_place(subjects.model, limit), pk__in=ids).values_list("pk", flat=True))
    return replace(found, rows=frozenset(row for row in found.rows if row[1] in seen))


def is_still_allowed(operation: Operation) -> bool:
    """Return whether the requester may still run this operation; one without a requester is always allowed."""
    if operation.requested_by_id is None:
        return True
    least = Role.OPERATOR if operation.kind in OPERATOR_KINDS else Role.MEMBER
    if operation.kind in READ_ONLY_KINDS:
        least = Role.VIEWER
    return _is_allowed_as_member(operation, least) or any(allows(operation, least) for allows in GRANTS)


def _is_allowed_as_member(operation: Operation, least: Role) -> bool:
    members = active_memberships().filter(organization=operation.organization_id, role__gte=least)
    row = members.filter(user=operation.requested_by_id).values_list("cluster_id", "namespace", "limited_at").first()
    if row is None or (limit := Limit(*row)).since is None:
        return row is not None
    return Operation.objects.filter(reachable(operation.requested_by_id, limit), pk=operation.pk).exists()
