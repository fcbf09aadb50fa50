"""How a table that points at a service declares what becomes of its rows when another service is made from that one.

The declaration is the model's attribute `INHERITANCE`; `services.core.actions.succession` carries it out. Undoing an
uninstall needs none: it brings back the same service, with all its rows.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any


class Occasion(StrEnum):
    """A moment at which a service can inherit from another."""

    COPY = "copy"  # it is added on a further cluster
    RESTORE = "restore"  # it is created from backups, also as a standby
    MOVE_INSTALL = "move install"  # it is created by a move, and is not installed yet
    MOVE = "move"  # it takes the other's place at the end of a move
    PROMOTION = "promotion"  # as a standby, it takes the other's place


TAKEOVERS = (Occasion.MOVE, Occasion.PROMOTION)


@dataclass(frozen=True)
class Inheritance:
    """On these occasions the heir gets a copy of each row that matches `where`; the original keeps its own.

    A copy has all columns but those in `without`, and replaces the heir's row with the same `key`. Where that is not
    enough, `by` is the path of a function that does it, given the original, the heir and the occasion. It must be safe
    to repeat.
    """

    occasions: tuple[Occasion, ...]
    key: tuple[str, ...] = ()
    without: tuple[str, ...] = ()
    where: Mapping[str, Any] = field(default_factory=dict)
    by: str = ""


NOT_INHERITED = Inheritance(())  # history, observations, and what belongs to one place
