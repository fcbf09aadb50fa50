"""Upgrade paths between server versions: which are refused or guided, and the commands that follow. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from typing import Any

from catalog.rules.guards import GuardRefusal, version_numbers
from catalog.rules.ranges import is_in_range
from catalog.rules.schema import properties
from catalog.rules.values import find, keys_of, put

GUIDED_WAY = "Use Major upgrade in the service's settings, or: anywhere services upgrade."


@dataclass(frozen=True)
class Conversion:
    """A guided upgrade of the version at `path`, or the way back from one; `guide` is `guided` of its entry."""

    path: str
    source: str
    target: str
    guide: Mapping[str, Any]
    is_back: bool = False

    @property
    def values(self) -> dict[str, Any]:
        """Return the values, by path, that ask the chart for it."""
        return {**self.guide.get("set", {}), self.path: self.target, self.guide["previous"]: self.source}

    @property
    def during(self) -> dict[str, Any]:
        """Return the values, by path, that hold only until the data is converted."""
        return dict(self.guide.get("during", {}))

    def as_dict(self) -> dict[str, Any]:
        """Return the conversion as a dict for storage."""
        return asdict(self)


def with_values(values: Mapping[str, Any], by_path: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values with others put at their paths."""
    for path, value in by_path.items():
        values = put(values, path, value)
    return dict(values)


def offered_versions(path: str, schema: Mapping[str, Any], defaults: Mapping[str, Any]) -> list[str]:
    """Return the server versions that a chart names for a path."""
    parts = [part for keys, part in properties(schema) if list(keys) == keys_of(path)]
    named = [one for part in parts for key in ("enum", "examples") for one in part.get(key) or []]
    return [one for one in (*named, find(defaults, path)) if isinstance(one, str)]


def next_conversion(
    entries: Sequence[Mapping[str, Any]],
    values: Mapping[str, Any],
    schema: Mapping[str, Any],
    defaults: Mapping[str, Any],
) -> Conversion | None:
    """Return the guided upgrade to the newest version that the chart names and can convert to."""
    for path in dict.fromkeys(entry["path"] for entry in _guided(entries)):
        for target in sorted(offered_versions(path, schema, defaults), key=version_numbers, reverse=True):
            if conversions := _conversions(entries, values, put(values, path, target)):
                return next((one for one in conversions if not one.is_back), None)
    return None


def last_conversion(entries: Sequence[Mapping[str, Any]], values: Mapping[str, Any]) -> Conversion | None:
    """Return the conversion that leads to these values, if they name a previous version."""
    for entry in _guided(entries):
        previous = find(values, entry["guided"]["previous"])
        if previous and (conversions := _conversions(entries, put(values, entry["path"], previous), values)):
            return conversions[0]
    return None


def way_back(entries: Sequence[Mapping[str, Any]], values: Mapping[str, Any]) -> Conversion | None:
    """Return the way back from a guided upgrade, while the values keep it."""
    last = last_conversion(entries, values)
    return Conversion(last.path, last.target, last.source, last.guide, True) if last and not last.is_back else None


def guided_refusals(
    entries: Sequence[Mapping[str, Any]], old: Mapping[str, Any], new: Mapping[str, Any], ran: Mapping[str, Any]
) -> list[GuardRefusal]:
    """Return the refusals of an ordinary change that would begin, roll back or finish a guided upgrade."""
    back, reasons = way_back(entries, old), {}
    for one in _conversions(entries, ran, new):
        if back or not one.is_back:
            reasons[one.path] = f"{one.source} → {one.target}. Another major version needs the guided upgrade."
    for path in (entry["guided"]["previous"] for entry in _guided(entries)):
        if old and not reasons and find(old, path) != find(new, path) and (back or find(new, path)):
            reasons[path] = "It decides which version's data is retained, so only the guided upgrade changes it."
    return [GuardRefusal("upgrade.guided", path, f"{path}: {why}", GUIDED_WAY) for path, why in reasons.items()]


def _guided(entries: Sequence[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    return [entry for entry in entries if entry["how"] == "guided"]


def _conversions(
    entries: Sequence[Mapping[str, Any]], old: Mapping[str, Any], new: Mapping[str, Any]
) -> list[Conversion]:
    return [
        Conversion(
            entry["path"], str(find(old, entry["path"])), str(find(new, entry["path"])), entry["guided"], is_back
        )
        for is_back, ends in ((False, (old, new)), (True, (new, old)))
        for entry in _matching_entries(_guided(entries), *ends)
    ]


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
