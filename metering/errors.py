"""Errors of metering: the code and title of each, and the functions that word their details."""

from __future__ import annotations

from datetime import datetime

from anywhere.lib.errors import ConflictFault, UserFault


def unknown_month(text: str) -> UserFault:
    """Return the error of a month that is none."""
    return UserFault.of_field("month", f"{text[:20]!r} is not a valid month. Write it as 2026-12.")


def unknown_plan(plan: str, known: list[str]) -> UserFault:
    """Return the error of a plan that the package does not have."""
    return UserFault.of_field("plan", f"The package has no plan {plan}. It has: {', '.join(known) or 'none'}.")


def price_in_the_past() -> UserFault:
    """Return the error of a price that would change what was used already."""
    return UserFault.of_field("since", "A price cannot take effect in the past. What was used already keeps its price.")


def price_set_already(since: datetime) -> UserFault:
    """Return the error of a second price from the same moment on."""
    detail = f"A price already starts at {since:%Y-%m-%d %H:%M} {since.tzname()}. Remove it first."
    return UserFault.of_field("since", detail)


class PriceHolds(ConflictFault):
    """A price that is already in effect is not removed, because bills name it."""

    code = "price.holds"
    title = "This price is already in effect"


def price_holds() -> PriceHolds:
    """Return the error of a price that holds already."""
    return PriceHolds("Set a new price from now on; what was used before keeps this one.")
