"""Sizes of a service: how many pods each component has, and how large its volumes are. Pure.

A size that Scale has set, or to which a volume has grown, is kept when other values change. It changes only through
Scale, by being set explicitly, or with a change of plan that asks for the plan's sizes.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass
from typing import Any

from anywhere.lib import quantities
from catalog.rules.values import find, path_of, put
from services.core.rules.values import conditions
from services.core.rules.values.edits import is_named, patched

KEEP, PLAN = "keep", "plan"
_REPLICAS = re.compile(r"(num|number_?of)?_?replicas?_?(count)?|instances", re.I)


@dataclass(frozen=True)
class Difference:
    """A size that differs from the plan's: `kind` is nodes or volume, `now` the current size, `plan` the plan's."""

    kind: str
    component: str
    title: str
    path: str
    now: Any
    plan: Any

    def as_dict(self) -> dict[str, Any]:
        """Return the difference in the shape of the API."""
        return asdict(self)


def replica_paths(values: Mapping[str, Any], keys: tuple[str, ...] = ()) -> list[str]:
    """Return the paths of the values that look like a number of replicas, except in parts that are switched off."""
    if values.get("enabled") is False:
        return []
    own = [path_of((*keys, key)) for key in values if _REPLICAS.fullmatch(key) and not isinstance(values[key], Mapping)]
    parts = (replica_paths(part, (*keys, key)) for key, part in values.items() if isinstance(part, Mapping))
    return own + [path for paths in parts for path in paths]


def with_scaled(
    values: Mapping[str, Any], before: Mapping[str, Any], scaled: Iterable[str], given: Mapping[str, Any] | None
) -> Mapping[str, Any]:
    """Return the values with the sizes that Scale has set copied from `before`, unless `given` sets them."""
    for path in scaled:
        size = find(before, path)
        if size is not None and not is_named(given, path):
            values = put(values, path, size)
    return values


def still_scaled(values: Mapping[str, Any], before: Mapping[str, Any], scaled: Iterable[str]) -> list[str]:
    """Return the paths whose size is still the one that Scale has set."""
    return [path for path in scaled if find(values, path) is not None and find(values, path) == find(before, path)]


def with_grown(
    definition: Mapping[str, Any],
    values: Mapping[str, Any],
    now: Mapping[str, Any],
    after: Mapping[str, Any],
    given: Mapping[str, Any] | None,
) -> Mapping[str, Any]:
    """Return the values with each volume at least as large as it is now, unless `given` names its size.

    `now` and `after` are the merged values before the change and after it.
    """
    for path, size in grown(definition, now, after).items():
        if not is_named(given, path):
            values = put(values, path, size)
    return values


def grown(definition: Mapping[str, Any], now: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, Any]:
    """Return the present size of each volume that is larger than a change would make it, by its path."""
    pairs = ((path, find(now, path), find(after, path)) for path in _volumes(definition))
    return {path: has for path, has, wanted in pairs if has and wanted and _amount(has) > _amount(wanted)}


def differences(
    definition: Mapping[str, Any], own: Mapping[str, Any], now: Mapping[str, Any], planned: Mapping[str, Any]
) -> list[Difference]:
    """Return the sizes in which the user's values override a plan; `planned` is merged without the user's values.

    Changes that the package refuses are left out: pods that cannot be removed, volumes that would shrink.
    """
    found = []
    for rule in conditions.scaling(definition, planned):
        has, planned_size = find(now, rule["path"]), find(planned, rule["path"])
        if find(own, rule["path"]) is None or has is None or planned_size is None or has == planned_size:
            continue
        if rule.get("in" if _amount(planned_size) < _amount(has) else "out", "free") != "refused":
            title = str(rule.get("title", rule["component"]))
            found.append(Difference("nodes", rule["component"], title, rule["path"], has, planned_size))
    for path, component in _volumes(definition).items():
        has, planned_size = find(now, path), find(planned, path)
        if find(own, path) is not None and _amount(planned_size) > _amount(has) > 0:
            title = f"Volume of {component}" if component else "Volume"
            found.append(Difference("volume", component, title, path, has, planned_size))
    return found


def without(own: Mapping[str, Any], found: Iterable[Difference]) -> Mapping[str, Any]:
    """Return a person's custom values without these sizes, so that the plan decides."""
    for one in found:
        own = patched(own, put({}, one.path, None))
    return own


def _volumes(definition: Mapping[str, Any]) -> dict[str, str]:
    """Return {path of the size: component, empty for the main one}."""
    return {volume["path"]: str(volume.get("component") or "") for volume in definition.get("volumes") or []}


def _amount(value: Any) -> float:
    try:
        return quantities.number(value)
    except ValueError, TypeError:
        return 0.0
