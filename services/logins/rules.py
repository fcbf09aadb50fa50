"""The patches of a service's values that create, rotate and delete users. Pure.

A rotation has three phases, each a change of its own: the other login *opens* with a new password, the binding
switches to it while the former one is *closing*, and the former one ends. `logins.USER.other` says which phase it is.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Collection, Mapping
from typing import Any

from catalog.rules.values import put
from services.core.rules.values import logins

OPENING, CLOSING = "opening", "closing"
Values = Mapping[str, Any]
Passwords = Mapping[str, str]
Patch = dict[str, Any]


def passwords_of(secrets: Mapping[str, str]) -> dict[str, str]:
    """Return the passwords that rotations have set, by USER.SLOT or by the path of the value that they replace."""
    return dict(json.loads(secrets.get(logins.PASSWORDS) or "{}"))


def other_slot(entry: Mapping[str, str]) -> str:
    """Return the login of a user that its binding does not have."""
    return "a" if entry.get("slot") == "b" else "b"


def access_of(entry: Values, levels: Mapping[str, Values], options: Collection[str] = ()) -> str:
    """Return the level that an entry of `users` has, "custom" if it has none of them."""
    given = {key: value for key, value in entry.items() if key not in ("name", "database", *options)}
    return next((level for level, keys in levels.items() if given == keys), "custom" if given else "write")


def parse_option(text: str, schema: Values) -> str | int | list[str]:
    """Return the value of a user's option. Text that does not fit its type stays text, for the schema to refuse."""
    if schema.get("type") == "array":
        return text.replace(",", " ").split()
    return int(text) if schema.get("type") == "integer" and text.isdecimal() else text


def format_options(entry: Values, options: Collection[str]) -> dict[str, str]:
    """Return the options that an entry of `users` has, as `parse_option` reads them."""
    given = {key: entry[key] for key in options if key in entry}
    return {key: ", ".join(map(str, value)) if isinstance(value, list) else str(value) for key, value in given.items()}


def database_of_app(merged: Values, home: str, namespace: str, name: str) -> str:
    """Return the database that is meant for an app, or "". A plain name is in the namespace of that name, or `home`."""
    names = {f"{namespace}/{name}", *([name] if namespace in (name, home) else [])}
    return next((one["name"] for one in merged.get("databases") or [] if one.get("app") in names), "")


def binding_user(namespace: str, name: str, taken: Collection[str]) -> str:
    """Return the name of a bound service's own user."""
    wanted = f"app-{name}"
    if len(wanted) <= 40 and not wanted.endswith("-binding") and wanted not in {one.replace("_", "-") for one in taken}:
        return wanted
    return f"{wanted[:33]}-{hashlib.sha256(f'{namespace}/{name}'.encode()).hexdigest()[:6]}"


def _patch(entries: Mapping[str, Any], passwords: Passwords) -> Patch:
    return put({logins.LOGINS: entries} if entries else {}, logins.PASSWORDS, json.dumps(passwords, sort_keys=True))


def created(passwords: Passwords, user: str, password: str, entry: Mapping[str, str] | None = None) -> Patch:
    """Return the patch that gives a new user a password that no earlier one of its name had."""
    return _patch({user: entry} if entry else {}, {**passwords, f"{user}.a": password})


def deleted(passwords: Passwords, users: Collection[str]) -> Patch:
    """Return the patch that forgets the logins of users."""
    left = {key: text for key, text in passwords.items() if key.rpartition(".")[0] not in users}
    return _patch(dict.fromkeys(users), left)


def opened(values: Values, passwords: Passwords, users: Collection[str], new: Callable[[], str]) -> Patch:
    """Return the first phase. A user whose rotation was interrupted goes on with that."""
    known = logins.entries(values)
    due = [user for user in users if "other" not in known.get(user, {})]
    fresh = {f"{user}.{other_slot(known.get(user, {}))}": new() for user in due}
    return _patch({user: {"other": OPENING} for user in due}, {**passwords, **fresh})


def switched(values: Values, users: Collection[str]) -> Patch:
    """Return the second phase."""
    due = {user: entry for user, entry in logins.entries(values).items() if entry.get("other") == OPENING}
    entries = {user: {"slot": other_slot(due[user]), "other": CLOSING} for user in users if user in due}
    return {logins.LOGINS: entries} if entries else {}


def closing(values: Values, users: Collection[str]) -> dict[str, str]:
    """Return the former login of each of these users that still has one."""
    known = logins.entries(values)
    return {user: other_slot(known[user]) for user in users if known.get(user, {}).get("other") == CLOSING}


def closed(values: Values, passwords: Passwords, users: Collection[str], new: Callable[[], str], now: str) -> Patch:
    """Return the last phase. The former login gets a password that nobody knows, so its first one never returns."""
    due = {user: entry for user, entry in logins.entries(values).items() if user in users and "other" in entry}
    fresh = {f"{user}.{other_slot(entry)}": new() for user, entry in due.items()}
    return _patch({user: {"other": None, "rotatedAt": now} for user in due}, {**passwords, **fresh})
