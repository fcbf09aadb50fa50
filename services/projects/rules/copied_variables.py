"""The variables of a copied app: which it gets, which are its source's credentials, and how it follows changes. Pure.

A configuration file counts as a variable, and its path is its name.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any

from anywhere.kubernetes.objects import mapping_at
from catalog.rules.values import is_masked, keys_of
from services.core.rules.values import found_secrets

PLAIN, SECRET, FILES = TABLES = ("env", "secrets", "configFiles")
NAME = r"[A-Za-z_][A-Za-z0-9_]{0,127}"
SCOPED_NAME = rf"([a-z0-9-]{{1,63}}/)?{NAME}"  # NAME, or SERVICE/NAME
COMMIT, PULL_REQUEST = "ANYWHERE_COMMIT", "ANYWHERE_PULL_REQUEST"
_OF_PORTAL = (COMMIT, PULL_REQUEST, "ANYWHERE_PAUSED")
# With these, frameworks sign their own cookies. They open no account elsewhere.
_SIGNING_KEYS = frozenset(
    "SECRET_KEY DJANGO_SECRET_KEY FLASK_SECRET_KEY SECRET_KEY_BASE APP_KEY SESSION_SECRET AUTH_SECRET "
    "NEXTAUTH_SECRET".split()
)
_KEY_NAME = re.compile(r"(?i)(^|_)(keys?|auth|pat|(web)?hook(_url)?)$")
_PUBLIC_NAME = re.compile(r"(?i)(^|_)(public|publishable)_")
SHORTEST_KEY = 8


@dataclass(frozen=True)
class Variable:
    """A text, and the table of the values that has it. `is_secret` also holds for one that the portal has found."""

    table: str
    text: str = field(repr=False)
    is_secret: bool = False

    @property
    def digest(self) -> str:
        """Return what tells later whether the text is still the same."""
        return hashlib.sha256(self.text.encode(errors="replace")).hexdigest()


Variables = Mapping[str, Variable]


def read(values: Mapping[str, Any], secrets: Mapping[str, str], generated: Collection[str] = ()) -> dict[str, Variable]:
    """Return the variables that people gave an app; `generated` are the paths of the secrets that the portal makes."""
    variables = {
        name: Variable(table, str(value).lower() if isinstance(value, bool) else str(value))
        for table in TABLES
        for name, value in mapping_at(values, table).items()
        if value is not None and not is_masked(value) and f"{table}.{name}" not in generated
    }
    for path, text in secrets.items():
        table, *names = keys_of(path)
        if table in TABLES and len(names) == 1 and path not in generated:
            variables[names[0]] = Variable(table, str(text), is_secret=True)
    return {name: variable for name, variable in variables.items() if name not in _OF_PORTAL}


def given(plain: Mapping[str, str], secret: Mapping[str, str]) -> dict[str, Variable]:
    """Return a copy's own variables. A plain one counts as secret if its name or its text looks like one."""
    found = {leaf.keys[-1] for leaf in found_secrets.in_values({PLAIN: plain}, {}, {}, {})}
    found |= {name for name, text in plain.items() if _is_credential(name.rpartition("/")[2], Variable(PLAIN, text))}
    return {
        **{name: Variable(PLAIN, text, name in found) for name, text in plain.items()},
        **{name: Variable(SECRET, text, is_secret=True) for name, text in secret.items()},
    }


def own_of(app: str, own: Variables, present: Mapping[str, Variables], *, takes_new: bool) -> dict[str, Variable]:
    """Return those of a copy's own variables that go to one app; `present` has the variables of each app.

    SERVICE/NAME goes to that app. NAME goes to the apps that have it, and if none has, to all that `takes_new`.
    What replaces a secret is a secret, unless it is empty.
    """
    known = {name for variables in present.values() for name in variables}
    chosen = {
        name: variable
        for name, variable in own.items()
        if "/" not in name and (name in present[app] or (takes_new and name not in known))
    }
    chosen |= {name.partition("/")[2]: variable for name, variable in own.items() if name.startswith(f"{app}/")}
    secret_names = {name for name, variable in present[app].items() if variable.table == SECRET}
    for name, variable in chosen.items():
        if not variable.text:
            chosen[name] = Variable(PLAIN, "")
        elif name in secret_names:
            chosen[name] = Variable(SECRET, variable.text, is_secret=True)
    return chosen


def credentials(variables: Variables) -> list[str]:
    """Return the names of those that may open an account outside of the environment."""
    return sorted(name for name, variable in variables.items() if _is_credential(name, variable))


def _is_credential(name: str, variable: Variable) -> bool:
    if name in _SIGNING_KEYS:
        return False
    if variable.is_secret:
        return True
    is_reference = re.fullmatch(r"\$\{\w+\}", variable.text)
    is_key = _KEY_NAME.search(name) and not _PUBLIC_NAME.search(name)
    return bool(is_key) and len(variable.text) >= SHORTEST_KEY and not is_reference


def digests(variables: Variables) -> dict[str, str]:
    """Return the digest of each variable."""
    return {name: variable.digest for name, variable in variables.items()}


def followed(present: Variables, wanted: Variables, last_given: Mapping[str, str]) -> dict[str, Variable]:
    """Return the wanted variables, except where somebody has set, changed or removed one since the last were given."""
    now = digests(present)
    edited = {name for name in now.keys() | last_given.keys() if now.get(name) != last_given.get(name)}
    return {
        **{name: variable for name, variable in wanted.items() if name not in edited},
        **{name: variable for name, variable in present.items() if name in edited},
    }


def patch(present: Variables, wanted: Variables) -> dict[str, dict[str, str | None]]:
    """Return the merge patch of values that turns one set of variables into another."""
    changes: dict[str, dict[str, str | None]] = {}
    for name in sorted({*present, *wanted}):
        old, new = present.get(name), wanted.get(name)
        if old and (new is None or new.table != old.table):
            changes.setdefault(old.table, {})[name] = None
        if new and (old is None or (old.table, old.text) != (new.table, new.text)):
            changes.setdefault(new.table, {})[name] = new.text
    return changes
