"""The resources a service requests, as its package declares them: unit, amount and count. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from anywhere.lib import quantities
from catalog.rules.values import find, holds, overlay


def requested_amounts(definition: Mapping[str, Any], values: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return [{unit, each, times}] for the package's costs, in order; unset and zero amounts are left out.

    `each` is formatted: "0.5", "4 GiB". Entries with the same unit and size are merged.
    """
    found: list[dict[str, Any]] = []
    for unit, amount, times in counted(definition, values):
        each = quantities.size(amount) if unit in ("memory", "disk") else f"{amount:.3f}".rstrip("0").rstrip(".")
        same = next((row for row in found if (row["unit"], row["each"]) == (unit, each)), None)
        if same:
            same["times"] += times
        else:
            found.append({"unit": unit, "each": each, "times": times})
    return found


def at_least_declared(
    rendered: Mapping[str, float], definition: Mapping[str, Any], values: Mapping[str, Any]
) -> dict[str, float]:
    """Return the requests of a chart's workloads, raised to its costs, which include pods that its pods create."""
    costs = list(counted(definition, values)) if rendered["pods"] else []
    cpu, memory = (sum(amount * times for unit, amount, times in costs if unit == kind) for kind in ("cpu", "memory"))
    return {**rendered, "cpu": max(rendered["cpu"], round(cpu, 3)), "memory": max(rendered["memory"], int(memory))}


def counted(definition: Mapping[str, Any], values: Mapping[str, Any]) -> Iterator[tuple[str, float, int]]:
    """Yield (unit, amount in cores, bytes or pieces, count) for each cost that applies and is not zero.

    With `per`, a cost counts once for each item of that list, and its paths are looked up in the item first, then in
    the values. `own` is the path of the item's own amount, if the item may set it under another name.
    """
    for entry in definition.get("costs") or []:
        for item in _items(entry, values):
            here = overlay([values, item]) if item else values
            own = _amount(find(item, entry["own"])) if "own" in entry else 0
            amount, times = own or _amount(find(here, entry["path"])), _times(entry.get("times", 1), here)
            if amount > 0 and times > 0 and holds(entry, here):
                yield entry["unit"], amount, times


def _items(entry: Mapping[str, Any], values: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return the overrides of each item that a cost counts: the items of its `per` list, or one empty item."""
    if "per" not in entry:
        return [{}]
    items = find(values, entry["per"])
    return [item if isinstance(item, Mapping) else {} for item in items] if isinstance(items, list) else []


def _amount(value: Any) -> float:
    try:
        return quantities.number(value)
    except ValueError, TypeError, AttributeError:
        return 0.0


def _times(factor: Any, values: Mapping[str, Any]) -> int:
    value = find(values, factor, 0) if isinstance(factor, str) else factor
    return value if isinstance(value, int) and not isinstance(value, bool) else 0
