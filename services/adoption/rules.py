"""Values for a release that is given a plan for the first time and must not change as a result."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def with_defaults_over_plan(
    values: Mapping[str, Any], plan: Mapping[str, Any], chart: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the values, adding the chart's default wherever the plan would override it.

    Plan and values together then give the same result as chart and values gave before.
    """
    found = dict(values)
    for key, of_plan in plan.items():
        default = chart.get(key)
        if isinstance(of_plan, Mapping) and isinstance(found.get(key, {}), Mapping):
            below = with_defaults_over_plan(
                found.get(key, {}), of_plan, default if isinstance(default, Mapping) else {}
            )
            if below or key in found:
                found[key] = below
        elif key not in found and of_plan != default:
            found[key] = default  # null removes the plan's value, as in Helm
    return found
