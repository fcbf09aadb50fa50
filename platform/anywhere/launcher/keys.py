"""The secrets of an installation, generated at its first start and stored in ANYWHERE_HOME/secrets.json."""

from __future__ import annotations

import base64
import os
import secrets
from collections.abc import Callable, Collection
from dataclasses import dataclass

from anywhere.launcher import errors
from anywhere.launcher.paths import Home

FILE = "secrets.json"


@dataclass(frozen=True)
class Keys:
    """The keys and passwords for sessions, encrypted columns and the embedded servers."""

    secret_key: str
    field_keys: str
    database_password: str
    redis_password: str


def load_keys(home: Home, needed: Collection[str] = ()) -> Keys:
    """Return the installation's secrets, generating and storing any that are missing.

    `needed` names the secrets that existing data depends on. A new secret could not unlock that data, so raise
    CannotStart if one of them is missing.
    """
    kept = home.read_json(FILE)
    required: dict[str, Callable[[], str]] = {
        "secret_key": lambda: secrets.token_urlsafe(48),
        "field_keys": lambda: "k1:" + base64.urlsafe_b64encode(os.urandom(32)).decode(),
        "database_password": lambda: secrets.token_urlsafe(24),
        "redis_password": lambda: secrets.token_urlsafe(24),
    }
    missing = [name for name in required if not kept.get(name)]
    if lost := [name for name in missing if name in needed]:
        raise errors.keys_missing(lost, home.path / FILE)
    if missing:
        kept |= {name: required[name]() for name in missing}
        home.write_json(FILE, kept)
    return Keys(**{name: kept[name] for name in required})
