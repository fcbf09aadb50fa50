"""Whether work on something larger than a service needs it to stay as it is."""

from __future__ import annotations

from anywhere.operations.models import ACTIVE
from services.core import extensions
from services.core.models import Service, Stack


def is_held(service: Service, policy_kind: str) -> bool:
    """Return whether its stack is changing, or a feature such as a move makes this kind of policy wait."""
    if service.stack_id and Stack.objects.filter(pk=service.stack_id, operation__state__in=ACTIVE).exists():
        return True
    return any(holds(service, policy_kind) for holds in extensions.POLICY_HOLDS)
