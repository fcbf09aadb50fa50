"""Collects a package's reasons to refuse a change, before anything is applied. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from catalog.rules import guards
from catalog.rules.guards import GuardRefusal
from catalog.rules.values import find
from services.core.rules.apply import upgrades
from services.core.rules.values import conditions


def all_refusals(
    definition: Mapping[str, Any],
    before: Mapping[str, Any],
    old: Mapping[str, Any],
    new: Mapping[str, Any],
    ran: Mapping[str, Any] | None = None,
) -> list[GuardRefusal]:
    """Return the refusals of going from old to new values: guards and refused upgrades.

    `definition` belongs to the new version and `before` to the current one, whose guards apply if the new version has
    none. The current values decide which rules are active; versions are compared with `ran`, the values that last ran,
    if given. At most one refusal is returned per value.
    """
    entries = definition.get("upgrades") or []
    found = upgrades.guided_refusals([*(before.get("upgrades") or []), *entries], old, new, old if ran is None else ran)
    found += guards.refusals(definition.get("guards") or before.get("guards") or [], old, new, ran)
    found += upgrades.refusals(conditions.in_force(entries, old), old if ran is None else ran, new)
    paths: dict[str, GuardRefusal] = {}
    for refusal in found:
        paths.setdefault(refusal.path, refusal)
    return list(paths.values())


def for_downgrade(definition: Mapping[str, Any], before: Mapping[str, Any], new: Mapping[str, Any]) -> dict[str, Any]:
    """Return an earlier version's definition with the guards that the current one has for its values."""
    later = [guard for guard in before.get("guards") or [] if find(new, guard["path"]) is not None]
    return {**definition, "guards": [*(definition.get("guards") or before.get("guards") or []), *later]}
