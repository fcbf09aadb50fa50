"""Selects a package's active rules: those whose conditions match the values, and the first of several. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from catalog.rules.values import holds

Entry = Mapping[str, Any]


def in_force(entries: Sequence[Entry] | None, values: Mapping[str, Any]) -> list[Entry]:
    """Return the entries whose conditions match the values."""
    return [entry for entry in entries or [] if holds(entry, values)]


def scaling(definition: Entry, values: Mapping[str, Any]) -> list[Entry]:
    """Return each component's scaling rule: its first entry whose condition matches."""
    found: dict[str, Entry] = {}
    for entry in in_force(definition.get("scaling"), values):
        found.setdefault(entry["component"], entry)
    return list(found.values())
