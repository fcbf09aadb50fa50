"""The only way from an id to an operation."""

from __future__ import annotations

from typing import Any

from django.db.models import Q, QuerySet

from anywhere.accounts import access
from anywhere.accounts.models import Role, User
from anywhere.accounts.selectors import active_memberships
from anywhere.operations.models import READ_ONLY_KINDS, Operation

# The kinds that an operator may request, and those that they start as their parts.
OPERATOR_KINDS = frozenset(
    {"scale", "autoscale", "retry", "restart", "suspend", "resume", "procedure", "heal"}
    | {"back_up", "drill", "start_run", "stop_run", "probe", "test"}
)
# Apps add the rows of each subject type that is in one namespace: tokens with a limit see operations on no others.
PLACED_SUBJECTS: dict[str, QuerySet[Any]] = {}


def within_limit(rows: QuerySet[Operation], user: User | None) -> QuerySet[Operation]:
    """Return the operations on subjects in the token's cluster and namespace."""
    if access.limit_of(user) is None:
        return rows
    condition = Q(pk__in=())
    for subject_type, subjects in PLACED_SUBJECTS.items():
        condition |= Q(subject_type=subject_type, subject_id__in=access.within_limit(subjects, user).values("pk"))
    return rows.filter(condition)


def get_operation(user: User | None, operation_id: Any, *, to: access.To = "view") -> Operation:
    """Return the operation if the person's role in its organization allows `to`."""
    rows = Operation.objects.select_related("organization", "requested_by").defer("input_blob")
    if access.limit_of(user):
        rows = within_limit(rows, user) | rows.filter(requested_by=user).exclude(subject_type__in=PLACED_SUBJECTS)
    return access.get_row(rows, user, operation_id, to=to, applies_limit=True)


def is_still_allowed(operation: Operation) -> bool:
    """Return whether the requester may still run this operation; one without a requester is always allowed."""
    if operation.requested_by_id is None:
        return True
    least = Role.OPERATOR if operation.kind in OPERATOR_KINDS else Role.MEMBER
    if operation.kind in READ_ONLY_KINDS:
        least = Role.VIEWER
    members = active_memberships().filter(organization=operation.organization_id, role__gte=least)
    return members.filter(user=operation.requested_by_id).exists()
