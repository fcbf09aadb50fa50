"""Refuses the changes that would undo a rotation, or that a rotation has made pointless."""

from __future__ import annotations

from collections.abc import Iterator

from catalog.rules.values import find
from services.core.actions.service_choices import Choice
from services.core.models import Service
from services.core.rules import logins
from services.core.rules.guards import GuardRefusal
from services.core.selectors.effective_values import merged_values
from services.logins import rules, selectors

CODE = "access.rotated"


def refusals(service: Service, choice: Choice) -> Iterator[GuardRefusal]:
    """Yield why a change of a service with rotated passwords or the logins of bindings is refused."""
    if not selectors.declared(service) or not (entries := logins.entries(service.values)):
        return
    if "users" not in choice.version.definition:
        detail = "That version knows neither rotated passwords nor the logins of bindings, so clients would be refused."
        yield GuardRefusal(code=CODE, path="version", detail=detail, way="Restore a backup of that time.")
        return
    secrets = service.secrets or {}
    replaced = list(rules.passwords_of(secrets))
    replaced += ["auth.password"] if find(merged_values(service), "auth.username") in entries else []
    for path in replaced:
        if path in secrets and choice.secrets.get(path) != secrets[path]:
            way = f"Rotate it on the Access tab, or run `anywhere users rotate {service.name}`."
            yield GuardRefusal(code=CODE, path=path, detail=f"A rotation has replaced {path}.", way=way)
