"""The only way from an id to an operation."""

from __future__ import annotations

from typing import Any

from django.db.models import QuerySet

from anywhere.accounts import access
from anywhere.accounts.models import Membership, Role, User
from anywhere.lib.compiled import Parameter, compiled
from anywhere.operations.models import READ_ONLY_KINDS, Operation


def get_operation(user: User | None, operation_id: Any, *, to: access.To = "view") -> Operation:
    """Return the operation if the person's role in its organization allows `to`."""
    return access.get_compiled_row(_with_related, user, operation_id, to=to)


def _with_related() -> QuerySet[Operation]:
    return Operation.objects.select_related("organization", "requested_by").defer("input_blob")


def is_still_allowed(operation: Operation) -> bool:
    """Return whether the requester may still run this operation; one without a requester is always allowed."""
    if operation.requested_by_id is None:
        return True
    least = Role.VIEWER if operation.kind in READ_ONLY_KINDS else Role.MEMBER
    return _active_members(operation.organization_id, operation.requested_by_id, least=least).exists()


@compiled
def _active_members(organization: Parameter, user: Parameter, *, least: Role) -> QuerySet[Membership]:
    return Membership.objects.filter(organization=organization, role__gte=least, user=user, user__is_active=True)
