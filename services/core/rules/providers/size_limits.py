"""Whether a provider's change keeps a service within the sizes that its customer allows. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from anywhere.lib import quantities
from catalog.rules.values import find
from services.core.rules.values import conditions

GIB = 2**30
Tree = Mapping[str, Any]


@dataclass(frozen=True)
class SizeLimits:
    """The limits for each component and each volume. Without one, a size does not change in that direction."""

    min_replicas: int | None
    max_replicas: int | None
    max_volume_gib: int | None


def refusal(limits: SizeLimits, definitions: Sequence[Tree], before: Tree, after: Tree) -> str:
    """Return which limit a change of the merged values exceeds, by the definitions of both versions; "" if none."""
    components = [rule["path"] for definition in definitions for rule in conditions.scaling(definition, before)]
    for present, wanted in _sizes(components, before, after):
        if wanted > max(present, limits.max_replicas or 0):
            return _beyond("adding replicas", limits.max_replicas, "at most {} replicas")
        if wanted < min(present, limits.min_replicas or present):
            return _beyond("removing replicas", limits.min_replicas, "no fewer than {} replicas")
    volumes = [volume["path"] for definition in definitions for volume in definition.get("volumes") or []]
    for present, wanted in _sizes(volumes, before, after):
        if wanted > max(present, (limits.max_volume_gib or 0) * GIB):
            return _beyond("expanding volumes", limits.max_volume_gib, "volumes of at most {} GiB")
    return ""


def _sizes(paths: Sequence[str], before: Tree, after: Tree) -> Iterator[tuple[float, float]]:
    """Yield the present and the wanted size by path. A new or renamed one may be as large as the largest so far."""
    largest = max((_amount(find(before, path)) for path in paths), default=0)
    for path in paths:
        if (wanted := find(after, path)) is not None:
            yield _amount(find(before, path, min(largest, _amount(wanted)))), _amount(wanted)


def _beyond(change: str, limit: int | None, allowed: str) -> str:
    return f"The customer allows {allowed.format(limit)}." if limit else f"The customer has not allowed {change}."


def _amount(value: Any) -> float:
    try:
        return quantities.number(value)
    except ValueError, TypeError:
        return 0.0
