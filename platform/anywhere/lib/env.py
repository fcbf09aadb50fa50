"""Typed readers of environment variables; an invalid value aborts startup with a message that names the variable."""

from __future__ import annotations

import ipaddress
import os
from collections.abc import Sequence
from pathlib import Path

from anywhere.lib import text_files


class BadEnvironment(SystemExit):
    """A variable is missing or cannot be read; its message names the variable."""


def text(name: str, default: str | None = None) -> str:
    """Return NAME, or the content of the file in NAME_FILE, or the default; abort startup when there is none."""
    file = os.environ.get(f"{name}_FILE")
    if file:
        try:
            return text_files.decode(Path(file).read_bytes()).strip()
        except text_files.NotText as error:
            raise BadEnvironment(f"The file that {name}_FILE names cannot be read. {error}") from None
    value = os.environ.get(name, default)
    if value is None:
        raise BadEnvironment(f"The environment variable {name} is not set.")
    return value


def flag(name: str, default: bool = False) -> bool:
    """Return NAME as a truth value: 1/true/yes/on or 0/false/no/off."""
    raw = os.environ.get(name)
    if raw is None or raw == "":
        return default
    lowered = raw.strip().lower()
    if lowered in {"1", "true", "yes", "on"}:
        return True
    if lowered in {"0", "false", "no", "off"}:
        return False
    raise BadEnvironment(f"The environment variable {name} must be true or false, not {raw!r}.")


def choice(name: str, values: Sequence[str]) -> str:
    """Return NAME, one of the values; the first when it is not set."""
    raw = os.environ.get(name, "").strip().lower() or values[0]
    if raw not in values:
        raise BadEnvironment(f"The environment variable {name} must be {' or '.join(values)}, not {raw!r}.")
    return raw


def number(name: str, default: int) -> int:
    """Return NAME as a whole number."""
    raw = os.environ.get(name, "")
    if raw == "":
        return default
    try:
        return int(raw)
    except ValueError:
        raise BadEnvironment(f"The environment variable {name} must be a whole number, not {raw!r}.") from None


def word_list(name: str, default: str = "") -> list[str]:
    """Return NAME as a list, split at commas, without empty entries."""
    return [part.strip() for part in text(name, default).split(",") if part.strip()]


def endpoints(name: str) -> tuple[tuple[str, int], ...]:
    """Return NAME as IP addresses with their ports, split at commas."""
    try:
        pairs = [entry.rsplit(":", 1) for entry in word_list(name)]
        return tuple((str(ipaddress.ip_address(host.strip("[]"))), int(port)) for host, port in pairs)
    except ValueError:
        raise BadEnvironment(f"{name} must list IP addresses with ports, such as 10.0.0.5:6443.") from None
