"""Refuses the changes that would lock a bound service out or undo a rotation, or that a rotation has made pointless."""

from __future__ import annotations

from collections.abc import Iterator

from catalog.rules.guards import GuardRefusal
from catalog.rules.values import find
from services.core.actions.service_choices import Choice
from services.core.models import Service
from services.core.rules.values import logins
from services.core.selectors.effective_values import merged, merged_values
from services.logins import rules, selectors

CODE = "access.in_use"


def refusals(service: Service, choice: Choice) -> Iterator[GuardRefusal]:
    """Yield why a change of a service with users is refused."""
    if not selectors.declared(service):
        return
    listed = [merged_values(service), merged(choice.version, choice.plan, choice.values)]
    before, after = ({one["name"] for one in values.get("users") or []} for values in listed)
    for name, apps in selectors.apps_by_user(service).items() if before - after else ():
        if apps and name in before - after:
            detail = f"{', '.join(app.name for app in apps)} is bound by the user {name}, which this would delete."
            yield GuardRefusal(code=CODE, path="users", detail=detail, way="Keep the user, or remove that binding.")
    if before and "users" not in choice.version.values:
        detail = f"That version has no users, and would leave the logins of {', '.join(sorted(before))} working."
        yield GuardRefusal(code=CODE, path="version", detail=detail, way="Delete these users first.")
    if not (entries := logins.entries(service.values)):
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
