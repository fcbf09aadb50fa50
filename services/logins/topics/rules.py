"""The declared topics in a service's values, and the records that a package's command prints. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from datetime import UTC, datetime
from fnmatch import fnmatchcase
from typing import Any

from catalog.rules.values import find

Values = Mapping[str, Any]
DECLARED = "topics.declared"
SHOWN_BYTES = 2000  # of a key or a value
_RECORD = re.compile(r"^record\t(\d+)\t(\d+)\t(-?\d*)\t([^\t\n]*)\t([^\t\n]*)$", re.MULTILINE)
_UNREAD = re.compile(r"^unread\t(\d+)$", re.MULTILINE)


def is_declared(values: Values, name: str) -> bool:
    """Return whether the values have the topic."""
    return any(topic["name"] == name for topic in find(values, DECLARED) or ())


def is_in_backups(values: Values, name: str) -> bool:
    """Return whether the topic is among those whose records are backed up."""
    return any(fnmatchcase(name, pattern) for pattern in find(values, "backup.topics"))


def changed(values: Values, name: str, partitions: int | None, settings: Mapping[str, str | None]) -> list[Values]:
    """Return the declared topics after a change of one; None removes a setting."""

    def entry(topic: Values) -> Values:
        kept = {key: value for key, value in {**topic.get("settings", {}), **settings}.items() if value is not None}
        whole = {**topic, "partitions": partitions or topic.get("partitions"), "settings": kept}
        return {key: value for key, value in whole.items() if value}

    return [entry(topic) if topic["name"] == name else topic for topic in find(values, DECLARED)]


def without(values: Values, name: str) -> list[Values]:
    """Return the other declared topics."""
    return [topic for topic in find(values, DECLARED) if topic["name"] != name]


def records(output: str) -> list[dict[str, Any]]:
    """Return the printed records, the newest first."""
    rows = sorted(_RECORD.findall(output), key=lambda row: (int(row[2] or 0), int(row[1])), reverse=True)
    return [
        {"partition": int(partition), "offset": int(offset), "at": _time(at), "key": _text(key), "value": _text(value)}
        for partition, offset, at, key, value in rows
    ]


def unread_partitions(output: str) -> list[int]:
    """Return the partitions that may have records, but were not read."""
    return [int(number) for number in _UNREAD.findall(output)]


def _time(milliseconds: str) -> datetime | None:
    with suppress(ValueError, OverflowError, OSError):  # a producer may write any number
        if int(milliseconds) >= 0:
            return datetime.fromtimestamp(int(milliseconds) / 1000, UTC)
    return None


def _text(escaped: str) -> str | None:
    """Return UTF-8 as text. Other bytes and control characters stay escaped."""
    if escaped == r"\N":
        return None
    data = re.sub(rb"\\x([0-9A-Fa-f]{2})", lambda found: bytes([int(found[1], 16)]), escaped.encode())
    text = data[:SHOWN_BYTES].decode(errors="backslashreplace")
    text = re.sub(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]", lambda found: f"\\x{ord(found[0]):02x}", text)
    return f"{text}…" if len(data) > SHOWN_BYTES else text
