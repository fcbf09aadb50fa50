"""Errors of metering: their codes and titles, and the functions that build their detail messages."""

from __future__ import annotations

from datetime import datetime

from anywhere.lib.errors import ConflictFault, UserFault


def unknown_month(text: str) -> UserFault:
    """Return the error for an invalid month."""
    return UserFault.of_field("month", f"{text[:20]!r} is not a valid month. Write it as 2026-12.")


def unknown_plan(plan: str, known: list[str]) -> UserFault:
    """Return the error for a plan that the package does not have."""
    return UserFault.of_field("plan", f"The package has no plan {plan}. It has: {', '.join(known) or 'none'}.")


def price_in_the_past() -> UserFault:
    """Return the error for a price that would apply to past usage."""
    return UserFault.of_field("since", "A price cannot take effect in the past. What was used already keeps its price.")


def price_set_already(since: datetime) -> UserFault:
    """Return the error for a second price with the same start time."""
    detail = f"A price already starts at {since:%Y-%m-%d %H:%M} {since.tzname()}. Remove it first."
    return UserFault.of_field("since", detail)


class PriceInEffect(ConflictFault):
    """A price that is already in effect cannot be removed, because bills refer to it."""

    code = "price.holds"
    title = "This price is already in effect"


def price_in_effect() -> PriceInEffect:
    """Return the error for removing a price that is already in effect."""
    return PriceInEffect("Set a new price from now on; earlier usage keeps this price.")
