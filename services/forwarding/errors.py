"""Errors of forwarded ports."""

from __future__ import annotations

from collections.abc import Sequence

from anywhere.lib.api.faults import TooManyRequests
from anywhere.lib.errors import NotFoundFault


def unknown_port(endpoint: str, known: Sequence[str]) -> NotFoundFault:
    """Return the error of an endpoint that cannot be forwarded."""
    detail = f"It has: {', '.join(known)}." if known else "It has none yet."
    named = f"no address {endpoint!r}" if endpoint else "no address"
    return NotFoundFault(f"The service has {named} that can be forwarded. {detail}", code="forward.not_found")


def too_many_connections(most: int) -> TooManyRequests:
    """Return the error for a user who has reached the configured limit of forwarded connections."""
    return TooManyRequests(
        f"You already have {most} forwarded connections open. Close one, or let your program use fewer.",
        code="forward.too_many",
    )
