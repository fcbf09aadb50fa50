"""Reads the users of a service, and which services use each."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from catalog.models import Version
from catalog.rules.definition import main_database_path
from catalog.rules.values import find, holds
from services.backups.models import Storage
from services.backups.selectors import is_storage
from services.core.models import Service
from services.core.rules.network.binding_names import qualified
from services.core.rules.values import logins
from services.core.selectors import bindings, effective_values, service_details
from services.logins import errors, rules


def declared(service: Service) -> dict[str, Any]:
    """Return what the service's version declares about users; empty if it has none."""
    return dict(service.version.definition.get("users") or {})


def options(service: Service) -> dict[str, dict[str, Any]]:
    """Return the schema of each further key that a new user can have."""
    schemas = find(service.version.schema, "properties.users.items.properties") or {}
    return {key: schemas.get(key, {}) for key in declared(service).get("options", ())}


def why_not(service: Service, part: str = "users") -> str:
    """Return why the service's users, databases or topics cannot be changed; "" if they can."""
    if part not in service.version.definition:
        is_offered = part in service_details.definition_with(service, part)
        return errors.NEEDS_UPDATE if is_offered else errors.NOT_DECLARED.format(part)
    if effective_values.is_standby(service):
        return errors.IS_STANDBY
    return "" if service.is_running else errors.NOT_RUNNING


def users(service: Service) -> dict[str, str]:
    """Return the database of each user, the main user first."""
    if not declared(service):
        return {}
    return logins.databases_by_user(service.version.definition, effective_values.merged_values(service))


def databases(service: Service) -> list[str]:
    """Return the declared databases, the main one first."""
    if "databases" not in service.version.definition:
        return []
    values = effective_values.merged_values(service)
    return [
        find(values, main_database_path(service.version.definition)),
        *(one["name"] for one in values.get("databases", ())),
    ]


def apps_by_user(service: Service) -> dict[str, list[Service]]:
    """Return the bound services that log in as each user."""
    main, names = bindings.secret_of(service), list(users(service))
    by_secret = {logins.secret_of_user(main, name): name for name in names[1:]} | dict(zip([main], names, strict=False))
    found: dict[str, list[Service]] = {name: [] for name in names}
    for app in bindings.bound_by(service):
        own = bindings.own_secret(app, service)
        for secret in bindings.secrets_used(app, service):
            if user := by_secret.get(own if own and secret == main else secret):
                found[user].append(app)
    return found


def storage_users(service: Service) -> set[str]:
    """Return the user whose key the backup storage has; if the portal has not set that key, all that it may be."""
    if not is_storage(service):
        return set()
    key = Storage.objects.get(organization=service.organization_id).keys["secret_access_key"]
    owners = {text: login.rpartition(".")[0] for login, text in rules.passwords_of(service.secrets or {}).items()}
    return {owners[key]} if key in owners else users(service).keys() - owners.values()


def describe(service: Service) -> dict[str, Any]:
    """Return the users with their access and bound services, and what can be created."""
    levels, values = declared(service).get("access", {}), effective_values.merged_values(service)
    listed = {entry["name"]: entry for entry in values.get("users") or []} if levels else {}
    offered, restarts = options(service), declared(service).get("restartsWhen")
    entries, apps = logins.entries(values), apps_by_user(service) if levels else {}
    main = listed.get(logins.main_user(values)) if levels else None  # bindings have its access
    results = [
        {
            "name": name, "database": database, "options": rules.format_options(listed.get(name, {}), offered),
            "access": rules.access_of(entry, levels, offered) if (entry := listed.get(name, main)) else "owner",
            "origin": "main" if not number else "listed" if name in listed else "binding",
            "used_by": apps[name], "rotated_at": entries.get(name, {}).get("rotatedAt"),
            "restarts_servers": not number and bool(restarts) and holds({"when": restarts}, values),
            "is_rotating": "other" in entries.get(name, {}),
        }
        for number, (name, database) in enumerate(users(service).items())
    ]  # fmt: skip
    return {
        "refusal": why_not(service), "results": results, "levels": list(levels), "databases": databases(service),
        "has_topics": not why_not(service, "topics"),
        "after_leak": declared(service).get("afterLeak", ""),
        "options": [
            {"name": key, "title": schema.get("title", key), "description": schema.get("description", "")}
            for key, schema in offered.items()
        ],
    }  # fmt: skip


def main_bindings(app: Service, merged: Mapping[str, Any]) -> dict[str, Service]:
    """Return, by the key in `bindings`, the services whose main binding these values of the app name."""
    named = {
        key: name if "." in name else qualified(name, app.namespace)
        for key, name in (merged.get("bindings") or {}).items()
        if name
    }
    found = bindings.services_by_secret(app.cluster, {name: name.rpartition(".")[2] for name in named.values()})
    return {
        key: source
        for key, name in named.items()
        if (source := found.get(name)) and name == qualified(bindings.secret_of(source), source.namespace)
    }


def own_bindings(service_id: str, version: Version, merged: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values that bind a service by its own users, in place of the main ones that its values name."""
    if not version.definition.get("ownLogins") or not any((merged.get("bindings") or {}).values()):
        return {}
    app = Service.objects.select_related("cluster__organization").filter(pk=service_id).first()
    own = {
        key: qualified(secret, source.namespace) if "." in merged["bindings"][key] else secret
        for key, source in (main_bindings(app, merged) if app else {}).items()
        if app and (secret := bindings.own_secret(app, source))
    }
    return {"bindings": own} if own else {}
