"""The named steps of an operation, as they are kept and shown."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any


def step(name: str, title: str) -> dict[str, Any]:
    """Return a pending step; `operation` is the id of the operation that runs it, if there is one."""
    times = {"started_at": None, "finished_at": None}
    return {"name": name, "title": title, "state": "pending", **times, "detail": "", "manifest": "", "operation": None}


def with_declared(steps: list[dict[str, Any]], declared: Sequence[tuple[str, str]]) -> list[dict[str, Any]]:
    """Return an operation's steps with those that its handler has gained since the request, each in its place."""
    place = len(steps)
    for name, title in reversed(declared):
        names = [one["name"] for one in steps]
        if name in names:
            place = names.index(name)
        else:
            steps = [*steps[:place], step(name, title), *steps[place:]]
    return steps


def is_applied(steps: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether the "apply" step ran: in this attempt, or in an earlier attempt that its detail mentions.

    A step that was skipped because the operation was stopped has no detail.
    """
    named = [step for step in steps if step["name"] == "apply"]
    return any(step["state"] == "done" or (step["state"] == "skipped" and step["detail"]) for step in named)
