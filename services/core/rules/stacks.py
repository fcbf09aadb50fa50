"""Names of a stack and its members, and the messages about a stack that was not installed completely."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from anywhere.kubernetes.health.sentences import join_names
from services.core.rules import names


def member_name(stack: str, member: str) -> str:
    """Return the name of a member's service."""
    return f"{stack}-{member}"


def problem_with_name(stack: str, members: Sequence[str]) -> str | None:
    """Return a sentence that says what is wrong with a stack's name, or None when all members can be named after it."""
    if problem := names.problem_with_name(stack):
        return problem
    longest = max(members, key=len, default="")
    limit = names.NAME_LIMIT - len(member_name("", longest))
    if len(stack) > limit:
        whole = member_name("…", longest)
        return f"At most {limit} characters: {whole} has to fit into {names.NAME_LIMIT}; this has {len(stack)}."
    return None


def bound_names(values: Mapping[str, Any], paths: Sequence[Sequence[str]] = ()) -> set[str]:
    """Return the names of the Secrets that the values bind to: strings under `bindings` and at other known paths."""
    found = set(_texts(values.get("bindings")))
    for path in paths:
        node: Any = values
        for key in path:
            node = node.get(key) if isinstance(node, Mapping) else None
        found |= set(_texts(node))
    return found


def _texts(node: Any) -> list[str]:
    if isinstance(node, str):
        return [node] if node else []
    if isinstance(node, Mapping):
        return [text for value in node.values() for text in _texts(value)]
    return []


# In order of urgency; "unknown" ranks low because an unobserved service is not known to be unhealthy.
_WORST_FIRST = ("failed", "degraded", "progressing", "unknown", "suspended", "healthy")


def worst(services: Sequence[tuple[str, str, str]]) -> tuple[str, str]:
    """Return (verdict, reason) of the worst of services, each (name, verdict, reason); unknown when there is none."""
    if not services:
        return "unknown", ""
    name, verdict, reason = min(services, key=lambda service: _WORST_FIRST.index(service[1]))
    return verdict, "" if verdict == "healthy" or not reason else f"{name}: {reason}"


def progress_message(done: Sequence[str], started: Sequence[str], untouched: Sequence[str], verb: str) -> str:
    """Return a summary of the progress on the members, such as "db is installed and stays."."""
    sentences = [
        _sentence(done, f"is {verb} and stays", f"are {verb} and stay"),
        _sentence(started, "was started; its page says what is left", "were started; their pages say what is left"),
        _sentence(untouched, "was not touched", "were not touched"),
    ]
    return " ".join(filter(None, sentences)) or "Nothing was done."


def _sentence(members: Sequence[str], one: str, several: str) -> str:
    """Return a sentence about all members, "" when there is none."""
    return f"{join_names(members, most=len(members))} {one if len(members) == 1 else several}." if members else ""
