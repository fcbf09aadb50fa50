"""What a package says is lost by a restore, a promotion, a move, an upgrade or a switchover: its `carry`. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

from catalog.rules.values import find, holds

Transfer = Literal["restore", "promotion", "move", "upgrade", "switchover"]
NAMED = 5  # things of one kind


@dataclass(frozen=True)
class Loss:
    """Something that a service has and would lose; `blocks` are the operations that it refuses."""

    text: str
    blocks: frozenset[str]


def losses(definition: Mapping[str, Any], transfer: Transfer) -> list[Mapping[str, Any]]:
    """Return the entries of what this kind of transfer loses."""
    return [one for one in definition.get("carry", {}).get("losses", ()) if transfer in one["lostBy"]]


def notes(definition: Mapping[str, Any], transfer: Transfer) -> list[str]:
    """Return what any service of the package would lose, for a plan that asks no cluster."""
    return [one["text"] for one in losses(definition, transfer)]


def can_switch_over(definition: Mapping[str, Any], values: Mapping[str, Any]) -> bool:
    """Return whether a restart of a service with these values may move its leader, and lose something by that."""
    declared = definition.get("carry", {}).get("switchover")
    return declared is not None and holds(declared, values)


def moves_leader(definition: Mapping[str, Any], before: Mapping[str, Any], after: Mapping[str, Any]) -> bool:
    """Return whether a value differs whose change switches over."""
    return any(find(before, path) != find(after, path) for path in definition["carry"]["switchover"].get("values", ()))


def found(definition: Mapping[str, Any], transfer: Transfer, lines: Iterable[str]) -> list[Loss]:
    """Return what the lines of the package's command report; those that begin with no known name are ignored."""
    reported: dict[str, set[str]] = {}
    for line in lines:
        name, _, what = line.partition(" ")
        reported.setdefault(name, set()).add(what[:100])
    return [
        Loss(f"{one['text']} Found: {_listed(reported[one['name']])}.", frozenset(one.get("blocks", ())))
        for one in losses(definition, transfer)
        if one["name"] in reported
    ]


def _listed(things: set[str]) -> str:
    more = f" and {len(things) - NAMED} more" if len(things) > NAMED else ""
    return ", ".join(sorted(things)[:NAMED]) + more
