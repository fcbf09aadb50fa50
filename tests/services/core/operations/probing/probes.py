"""Declares a package's probe and sets its results."""

from __future__ import annotations

from typing import Any

from practice.simulated import STDERR, SimulatedResult
from tests.services.core.operations.conftest import World

READ_ONLY = "Store does not accept writes: it is read-only"


def declare(world: World, **definition: Any) -> None:
    world.version.definition = {**world.version.definition, **definition}
    world.version.save(update_fields=["definition"])


def answers(world: World, code: int, words: str = READ_ONLY) -> None:
    world.cell.commands = lambda *_: SimulatedResult(code, output=[(STDERR, f"{words}\n")])
