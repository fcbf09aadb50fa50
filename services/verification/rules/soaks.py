"""The steps of a soak: what a package can go through, in an order that a seed decides."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from random import Random
from typing import Any

from catalog.rules.conformance import CHECKS
from catalog.rules.values import find
from services.core.rules.procedures import procedures
from services.core.rules.values import conditions

MOST_STEPS, MOST_SEED = 100, 2**31 - 1
SWITCHES = ("switch-over", "test-failover")  # the procedures that change the leader
NODE_STEPS = ("drain", "node")
TITLES = {
    **CHECKS,
    "switch": "Switch over",
    "renew": "Renew the certificates",
    "restart": "Restart",
    "suspend": "Suspend and resume",
    "restore": "Continue with a restored copy",
    "drain": "Drain a node",
    "inside": "Look for leftovers in the servers and the backup storage",
    "remove": "Remove",
    "leftovers": "Look for leftovers",
}


def switch_of(definition: Mapping[str, Any], values: Mapping[str, Any]) -> str:
    """Return the name of the procedure that changes the leader; "" if there is none."""
    offered = {procedure["name"] for procedure in procedures.offered(definition, values)}
    return next((name for name in SWITCHES if name in offered), "")


def transitions(definition: Mapping[str, Any], values: Mapping[str, Any], *, has_nodes: bool) -> list[str]:
    """Return what a service with these merged values can go through. The seeds depend on this order."""
    scaling: Mapping[str, Any] = next(iter(conditions.scaling(definition, values)), {"out": "refused"})
    is_possible = {
        "switch": bool(switch_of(definition, values)),
        "rotate": "users" in definition,
        "renew": bool(find(values, "tls.enabled")) and find(values, "tls.hosts") is not None,
        "out": scaling.get("out") != "refused",
        "in": "refused" not in (scaling.get("out"), scaling.get("in")),
        **dict.fromkeys(("restart", "suspend", "backup", "restore", "pod", "all"), True),
        **dict.fromkeys(NODE_STEPS, has_nodes),
    }
    return [name for name, possible in is_possible.items() if possible]


def parts(possible: Sequence[str], steps: int, seed: int) -> list[str]:
    """Return the parts of a soak, such as "3-rotate". A longer one with the same seed begins with the same steps."""
    drawn = [f"{number}-{name}" for number, name in enumerate(islice(_drawn(possible, seed), steps), 1)]
    return ["install", "upgrade", *drawn, "inside", "remove", "leftovers"]


def _drawn(possible: Sequence[str], seed: int) -> Iterator[str]:
    """Yield rounds in which each transition comes twice. Scaling goes out and in by turns.

    A node goes only at the plan's own size, since more servers than nodes can be too many to lose one.
    """
    random, is_scaled = Random(seed), False  # noqa: S311
    cards = [name for name in possible if name != "in"] * 2
    while True:
        for name in sorted(cards, key=lambda _: random.random()):  # only random() is the same in every Python
            if is_scaled and "in" in possible and name in ("out", *NODE_STEPS):
                is_scaled = False
                yield "in"
                if name == "out":
                    continue
            if name != "out" or not is_scaled:
                is_scaled |= name == "out"
                yield name


def transition_of(part: str) -> str:
    """Return what a part does."""
    return part.rpartition("-")[2]


def title_of(part: str) -> str:
    """Return the title of a part, with its number if it was drawn."""
    number, _, name = part.rpartition("-")
    return f"{number}. {TITLES[name]}" if number else TITLES[name]


def recipe(seed: int, made: Sequence[str]) -> str:
    """Return the sentence with which somebody can repeat these parts."""
    drawn = [TITLES[transition_of(part)].lower() for part in made if part[0].isdecimal()]
    return f"Seed {seed}, steps: {', '.join(drawn) or 'none yet'}."
