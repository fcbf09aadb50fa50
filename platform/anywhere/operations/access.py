"""The only way from an id to an operation."""

from __future__ import annotations

from typing import Any

from anywhere.accounts import access
from anywhere.accounts.models import Membership, Role, User
from anywhere.operations.models import READ_ONLY_KINDS, Operation


def get_operation(user: User | None, operation_id: Any, *, to: access.To = "view") -> Operation:
    """Return the operation if the person's role in its organization allows `to`."""
    rows = Operation.objects.select_related("organization", "requested_by").defer("input_blob")
    return access.get_row(rows, user, operation_id, to=to)


def is_still_allowed(operation: Operation) -> bool:
    """Return whether the requester may still run this operation; one without a requester is always allowed."""
    if operation.requested_by_id is None:
        return True
    least = Role.VIEWER if operation.kind in READ_ONLY_KINDS else Role.MEMBER
    members = Membership.objects.filter(organization=operation.organization_id, role__gte=least, user__is_active=True)
    return members.filter(user=operation.requested_by_id).exists()
