"""Guards of a package: changes that are refused before anything is touched.

A guard is {path, rule, reason, way, when?}. Rules: no-change, same-major, no-decrease, no-downgrade, no-skip-major.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from anywhere.lib import quantities
from catalog.rules.definition import VERSION_RULES
from catalog.rules.values import find, holds

_MISSING = object()


@dataclass(frozen=True)
class GuardRefusal:
    """Why a change is refused, and another way to reach the same result."""

    code: str
    path: str
    detail: str
    way: str


def refusals(
    guards: Sequence[Mapping[str, str]],
    old: Mapping[str, Any],
    new: Mapping[str, Any],
    ran: Mapping[str, Any] | None = None,
) -> list[GuardRefusal]:
    """Return the first guard of each path that refuses the change from the old merged values to the new ones.

    Version rules compare with `ran`, the values that last ran, if given: a version that never ran can be reverted, but
    cannot be used to skip versions.
    """
    found: list[GuardRefusal] = []
    for guard in guards:
        if any(refusal.path == guard["path"] for refusal in found):
            continue  # one reason per value is enough
        if not holds(guard, old):
            continue
        present = old if ran is None or guard["rule"] not in VERSION_RULES else ran
        before, after = find(present, guard["path"], _MISSING), find(new, guard["path"], _MISSING)
        if before is _MISSING or before == after:
            continue
        if "below" in guard and _amount(after) >= _amount(guard["below"]):
            continue
        if _broken(guard["rule"], before, None if after is _MISSING else after):
            what = f"{guard['path']}: {_shown(before)} → {_shown(after)}. "
            detail = what + guard.get("reason", "")
            found.append(GuardRefusal(f"guard.{guard['rule']}", guard["path"], detail, guard.get("way", "")))
    return found


def kept(guards: Sequence[Mapping[str, Any]], old: Mapping[str, Any], new: Mapping[str, Any]) -> dict[str, Any]:
    """Return, by path, the old values that stay in place of a plan's because their guard has `overridesPlans`."""
    overriding = [guard for guard in guards if guard.get("overridesPlans")]
    return {refusal.path: find(old, refusal.path) for refusal in refusals(overriding, old, new)}


def _shown(value: Any) -> str:
    return "nothing" if value is _MISSING or value is None or value == "" else str(value)


def _broken(rule: str, before: Any, after: Any) -> bool:
    if rule == "no-change":
        return True
    if rule == "no-decrease":
        return _amount(after) < _amount(before)
    old, new = version_numbers(before), version_numbers(after)
    if not old or not new:
        return True
    if rule == "same-major":
        return old[0] != new[0]
    if rule == "no-downgrade":
        return new < old
    if rule == "no-skip-major":
        return new < old or new[0] > old[0] + 1
    raise ValueError(f"unknown rule {rule!r}")


def _amount(value: Any) -> float:
    try:
        return quantities.number(value)
    except ValueError, TypeError:
        return 0.0


def version_numbers(value: Any) -> tuple[int, ...]:
    """Return the numbers by which versions are ordered."""
    return tuple(int(part) for part in re.findall(r"\d+", str(value or ""))[:4])
