"""What an app does without being asked, and how its values hold that back. Pure.

Only values are changed, so this works with every version of a chart. The functions take merged values with secrets.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, TypedDict

from anywhere.kubernetes.objects import text_at

IDLE_RELEASE = "echo The release command is held back until this copy has its own credentials."


class HeldWork(TypedDict, total=False):
    """The replicas of each worker, and the release command as it was given; an empty one is the Procfile's."""

    workers: dict[str, int]
    release: str


def _workers(values: Mapping[str, Any]) -> list[dict[str, Any]]:
    workers = values.get("workers")
    return workers if isinstance(workers, list) else []  # for a job it is a number of pods


def of_values(values: Mapping[str, Any]) -> HeldWork:
    """Return the work that would start with these values."""
    work = HeldWork()
    if workers := {worker["name"]: worker["replicas"] for worker in _workers(values) if worker["replicas"]}:
        work["workers"] = workers
    command = text_at(values, "release", "command")
    if "release" in values and (command.strip() or text_at(values, "built", "processes", "release")):
        work["release"] = command
    return work


def holding(values: Mapping[str, Any], work: HeldWork) -> dict[str, Any]:
    """Return the merge patch that holds the work back."""
    patch: dict[str, Any] = {"release": {"command": IDLE_RELEASE}} if "release" in work else {}
    if "workers" in work:
        patch["workers"] = [{**worker, "replicas": 0} for worker in _workers(values)]
    return patch


def starting(values: Mapping[str, Any], work: HeldWork) -> dict[str, Any]:
    """Return the merge patch that starts the held work. What somebody has changed meanwhile stays."""
    still_held, patch = remaining(values, work), dict[str, Any]()
    if "release" in still_held:
        patch["release"] = {"command": still_held["release"] or None}
    if replicas := still_held.get("workers"):
        patch["workers"] = [
            {**worker, "replicas": replicas.get(worker["name"], worker["replicas"])} for worker in _workers(values)
        ]
    return patch


def remaining(values: Mapping[str, Any], work: HeldWork) -> HeldWork:
    """Return the part of the held work that nobody has started or removed by hand."""
    stopped, rest = {worker["name"] for worker in _workers(values) if not worker["replicas"]}, HeldWork()
    if workers := {name: replicas for name, replicas in work.get("workers", {}).items() if name in stopped}:
        rest["workers"] = workers
    if "release" in work and text_at(values, "release", "command") == IDLE_RELEASE:
        rest["release"] = work["release"]
    return rest


def titles(work: HeldWork) -> list[str]:
    """Return ["the release command", "the worker mail"]."""
    return ["the release command"] * ("release" in work) + [f"the worker {name}" for name in work.get("workers", {})]
