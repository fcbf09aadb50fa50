"""Who may open the consoles of a service."""

from __future__ import annotations

from typing import Any

from anywhere.accounts import access
from anywhere.accounts.models import ConsoleUsers, Role, User
from services.approvals import credentials
from services.consoles import errors
from services.core.access import get_service
from services.core.models import Service


def get_service_for_console(user: User | None, service_id: Any) -> Service:
    """Return the service if the user may open its consoles: needs `reveal`, unless the owners restrict it further."""
    service = get_service(user, service_id, to="reveal")
    allowed = service.organization.consoles
    if allowed == ConsoleUsers.NOBODY:
        raise errors.consoles_off()
    if allowed == ConsoleUsers.OWNERS and access.role_of(user, service.organization) != Role.OWNER:
        raise errors.consoles_for_owners()
    credentials.check(service, user)
    return service
