"""The values of a release that gets a plan it never had: it must stay as it is."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def beside_plan(values: Mapping[str, Any], plan: Mapping[str, Any], chart: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values with the chart's defaults wherever the plan would say something else.

    So plan and values together give what the chart and the values alone gave before.
    """
    found = dict(values)
    for key, of_plan in plan.items():
        default = chart.get(key)
        if isinstance(of_plan, Mapping) and isinstance(found.get(key, {}), Mapping):
            below = beside_plan(found.get(key, {}), of_plan, default if isinstance(default, Mapping) else {})
            if below or key in found:
                found[key] = below
        elif key not in found and of_plan != default:
            found[key] = default  # null takes the plan's value away, as in Helm
    return found
