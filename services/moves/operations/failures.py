"""Why a move fails, and what it leaves."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from anywhere.operations.errors import OperationFailed


def not_copied(volume: str, problem: str) -> OperationFailed:
    """Return the failure of the job that copies a volume."""
    return OperationFailed(problem, code="move.not_copied", title=f"{volume} could not be copied")


def undone(source: str, unfinished: Sequence[str]) -> str:
    """Return what a move has left after it was undone, with the titles of the steps that failed on the way back."""
    if unfinished:
        return f"The data is on {source}. These steps are left to do: {'; '.join(unfinished)}."
    return f"Everything runs on {source}, as before."


def partly_moved(names: Sequence[str], source: str, target: str) -> str:
    """Return what a move has left that failed after its point of no return."""
    return (
        f"The move was not undone, since {target} may have newer data. Not finished: {', '.join(names)}. Open it on"
        f" {target} and retry it, or promote it if it is a standby; once it runs there, uninstall it on {source}."
    )


def stopped(error: Mapping[str, Any], kept: str) -> OperationFailed:
    """Return the failure of the whole move, from the error document of a step."""
    return OperationFailed(**{**error, "kept": kept})
