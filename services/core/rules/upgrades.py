"""Upgrade paths between server versions: which are refused, and the commands that run after an upgrade. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from catalog.rules.ranges import is_in_range
from catalog.rules.values import find
from services.core.rules.guards import GuardRefusal


def refusals(
    entries: Sequence[Mapping[str, Any]], old: Mapping[str, Any], new: Mapping[str, Any]
) -> list[GuardRefusal]:
    """Return the upgrades that the package refuses, each with its reason and an alternative."""
    found = []
    for entry in _matching_entries(entries, old, new):
        if entry["how"] == "refused":
            before, after = find(old, entry["path"]), find(new, entry["path"])
            detail = f"{entry['path']}: {before} → {after}. {entry.get('reason', '')}".strip()
            found.append(GuardRefusal("upgrade.refused", entry["path"], detail, str(entry.get("way", ""))))
    return found


def commands_after(
    entries: Sequence[Mapping[str, Any]], old: Mapping[str, Any], new: Mapping[str, Any]
) -> list[Mapping[str, Any]]:
    """Return the commands to run after the matching upgrades, in order."""
    return [command for entry in _matching_entries(entries, old, new) for command in entry.get("after") or []]


def rolling_paths(entries: Sequence[Mapping[str, Any]], old: Mapping[str, Any], new: Mapping[str, Any]) -> list[str]:
    """Return the paths whose change the package calls rolling."""
    return [entry["path"] for entry in _matching_entries(entries, old, new) if entry["how"] == "rolling"]


def _matching_entries(
    entries: Sequence[Mapping[str, Any]], old: Mapping[str, Any], new: Mapping[str, Any]
) -> list[Mapping[str, Any]]:
    """Return the first entry of each path whose ranges contain the old and the new version."""
    found: dict[str, Mapping[str, Any]] = {}
    for entry in entries:
        path = entry["path"]
        before, after = find(old, path), find(new, path)
        if path in found or before is None or after is None or before == after:
            continue
        if is_in_range(str(before), entry["from"]) and is_in_range(str(after), entry["to"]):
            found[path] = entry
    return list(found.values())
