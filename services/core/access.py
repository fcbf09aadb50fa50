"""Permission-checked lookups: the only way to get a service or a stack by ID."""

from __future__ import annotations

from typing import Any

from anywhere.accounts import access
from anywhere.accounts.models import User
from services.core.models import Service, Stack
from services.core.selectors import service_details, stack_details


def get_service(user: User | None, service_id: Any, *, to: access.To = "view") -> Service:
    """Return the service if the user has the permission `to` in its organization; otherwise treat it as not found."""
    return access.get_row(service_details.with_related(Service.objects.all()), user, service_id, to=to)


def get_measured_service(user: User | None, service_id: Any) -> Service:
    """Return the service with only the relations that metrics need; planning the full query costs more than they do."""
    return access.get_row(service_details.with_measured(Service.objects.all()), user, service_id)


def get_stack(user: User | None, stack_id: Any, *, to: access.To = "view") -> Stack:
    """Return the stack if the user has the permission `to` in its organization; otherwise treat it as not found."""
    return access.get_row(stack_details.stacks_with_related(Stack.objects.all()), user, stack_id, to=to)
