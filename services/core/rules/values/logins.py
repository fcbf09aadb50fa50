"""Where a service's values have its users and their logins, for packages that declare `users`. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from catalog.rules.definition import main_database_path
from catalog.rules.values import find

LOGINS, PASSWORDS = "logins", "auth.loginPasswords"  # the portal writes both; no edit, file or rollback changes them
Values = Mapping[str, Any]


def entries(values: Values) -> dict[str, dict[str, str]]:
    """Return the state of each user that was rotated or belongs to a binding."""
    found = values.get(LOGINS)
    pairs = found.items() if isinstance(found, Mapping) else ()
    return {name: dict(entry) for name, entry in pairs if isinstance(entry, Mapping)}


def kept(values: Values) -> dict[str, Any]:
    """Return the part of the values that the portal has written."""
    return {LOGINS: found} if (found := entries(values)) else {}


def user_of_app(values: Values, namespace: str, name: str) -> str:
    """Return the user that a bound service has as its own; "" if it has none."""
    return next((user for user, entry in entries(values).items() if entry.get("app") == f"{namespace}/{name}"), "")


def main_user(merged: Values) -> str:
    """Return the user of the main binding. In a chart without `auth.username`, that is the first of `users`."""
    listed = (user["name"] for user in merged.get("users") or [])
    return str(find(merged, "auth.username") or next(listed, ""))


def databases_by_user(definition: Values, merged: Values) -> dict[str, str]:
    """Return all users, the main one first, each with its database; "" where the engine has none."""
    main = str(find(merged, main_database_path(definition), ""))
    listed = {one["name"]: one.get("database") or main for one in merged.get("users") or []}
    bound = {name: entry.get("database") or main for name, entry in entries(merged).items() if "app" in entry}
    return {main_user(merged): main, **listed, **bound}


def secret_of_user(main_secret: str, user: str) -> str:
    """Return the name of the binding Secret of another user than the main one."""
    return f"{main_secret}-{user.replace('_', '-')}"
