"""Whether a provider's change keeps a service within the sizes that its customer allows. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from anywhere.lib import quantities
from catalog.rules.values import find
from services.core.rules.values import conditions

GIB = 2**30


@dataclass(frozen=True)
class SizeLimits:
    """The limits for each component and each volume. Without one, a size does not change in that direction."""

    min_replicas: int | None
    max_replicas: int | None
    max_volume_gib: int | None


def refusal(
    limits: SizeLimits, definition: Mapping[str, Any], before: Mapping[str, Any], after: Mapping[str, Any]
) -> str:
    """Return which limit a change of the merged values exceeds; "" if none."""
    for rule in conditions.scaling(definition, before):
        present = _amount(find(before, rule["path"]))
        wanted = _amount(find(after, rule["path"], present))
        if wanted > max(present, limits.max_replicas or 0):
            return _beyond("adding replicas", limits.max_replicas, "at most {} replicas")
        if wanted < min(present, limits.min_replicas or present):
            return _beyond("removing replicas", limits.min_replicas, "no fewer than {} replicas")
    for volume in definition.get("volumes") or []:
        present, wanted = (_amount(find(values, volume["path"])) for values in (before, after))
        if wanted > max(present, (limits.max_volume_gib or 0) * GIB):
            return _beyond("expanding volumes", limits.max_volume_gib, "volumes of at most {} GiB")
    return ""


def _beyond(change: str, limit: int | None, allowed: str) -> str:
    return f"The customer allows {allowed.format(limit)}." if limit else f"The customer has not allowed {change}."


def _amount(value: Any) -> float:
    try:
        return quantities.number(value)
    except (ValueError, TypeError):
        return 0.0
