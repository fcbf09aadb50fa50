"""Errors of Home."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault


class NothingToDismiss(ConflictFault):
    """The list has no item with this key. Failures of health and approvals have none: they end with their cause."""

    code = "attention.not_listed"
    title = "This item is not in the list"


def not_listed() -> NothingToDismiss:
    """Return the error for an unknown key."""
    return NothingToDismiss.of_field("key", "It may have ended already. Read the list again.")
