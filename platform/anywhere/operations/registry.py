"""The registry of handlers: which function runs which kind of operation.

Domain apps register theirs when they are loaded; the engine knows none of them.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from anywhere.operations.errors import unknown_kind
from anywhere.operations.run import Handler, HandlerFunction

_handlers: dict[str, Handler] = {}


def handler(
    kind: str,
    *,
    steps: Sequence[tuple[str, str]],
    deadline_seconds: int,
    is_read_only: bool = False,
    verifies: bool = False,
    stops_itself: bool = False,
) -> Callable[[HandlerFunction], HandlerFunction]:
    """Register the decorated function for a kind."""

    def register(function: HandlerFunction) -> HandlerFunction:
        options = (deadline_seconds, is_read_only, verifies, stops_itself)
        _handlers[kind] = Handler(kind, function, tuple(steps), *options)
        return function

    return register


def find(kind: str) -> Handler:
    """Return the handler of a kind; raise UnknownKind when there is none."""
    try:
        return _handlers[kind]
    except KeyError:
        raise unknown_kind(kind) from None


def kinds() -> list[str]:
    """Return all registered kinds."""
    return sorted(_handlers)
