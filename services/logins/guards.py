"""Refuses the changes that would lock a bound service out or undo a rotation, or that a rotation has made pointless."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from catalog.rules.guards import GuardRefusal
from catalog.rules.values import find, insert_secrets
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
    if "username" not in listed[0].get("auth", {}):
        yield from _refusals_for_listed_keys(service, choice, *listed)
    if before and "users" not in choice.version.values:
        detail = f"That version has no users, and would leave the logins of {', '.join(sorted(before))} working."
        yield GuardRefusal(code=CODE, path="version", detail=detail, way="Delete these users first.")
    if not (entries := logins.entries(service.values)):
        return
    if "users" not in choice.version.definition:
        detail = (
            "That version supports neither rotated passwords nor the logins of bindings, so clients would be refused."
        )
        yield GuardRefusal(code=CODE, path="version", detail=detail, way="Restore a backup of that time.")
        return
    secrets = service.secrets or {}
    replaced = list(rules.passwords_of(secrets))
    replaced += ["auth.password"] if find(merged_values(service), "auth.username") in entries else []
    for path in replaced:
        if path in secrets and choice.secrets.get(path) != secrets[path]:
            way = f"Rotate it on the Access tab, or run `anywhere users rotate {service.name}`."
            yield GuardRefusal(code=CODE, path=path, detail=f"A rotation has replaced {path}.", way=way)


def _refusals_for_listed_keys(
    service: Service, choice: Choice, before: Mapping[str, Any], after: Mapping[str, Any]
) -> Iterator[GuardRefusal]:
    """Yield the refusals for a chart that has all users in its list, with keys that are given or follow from a seed."""
    for name in sorted(selectors.storage_users(service) - {user["name"] for user in after.get("users") or []}):
        if "app" not in logins.entries(before).get(name, {}):
            detail = f"The backup storage may use the key of {name}, which this would delete."
            yield GuardRefusal(code=CODE, path="users", detail=detail, way="Give the backup storage another key first.")
    managed = {login.rpartition(".")[0] for login in rules.passwords_of(service.secrets or {})}
    if managed and "users" not in choice.version.definition and not logins.entries(before):
        detail = "That version would replace the keys of new users, and could bring those of deleted ones back."
        yield GuardRefusal(code=CODE, path="version", detail=detail, way="Restore a backup of that time.")
    has_apps = any("app" in entry for entry in logins.entries(before).values())
    if has_apps and (main := logins.main_user(before)) != logins.main_user(after):
        detail = f"Bound services have the permissions of the first user, {main}."
        yield GuardRefusal(code=CODE, path="users", detail=detail, way="Keep it first, or remove those bindings.")
    given = _given_secrets(before, service.secrets or {})
    for name in sorted({name for name, _ in _given_secrets(after, choice.secrets) - given} & managed):
        way = f"Leave it out, and run `anywhere users rotate {service.name} {name}`."
        yield GuardRefusal(code=CODE, path="users", detail=f"The portal manages the secret of {name}.", way=way)


def _given_secrets(values: Mapping[str, Any], secrets: Mapping[str, str]) -> set[tuple[str, str]]:
    """Return each secret that an entry of `users` has, with the name of its user."""
    texts = [text for path, text in secrets.items() if path.startswith("users")]
    users = insert_secrets(values, secrets).get("users") or []
    return {(user["name"], value) for user in users for value in user.values() if value in texts}
