"""The detail with which a step asks for a node to be turned off or on. A person reads it, or the command line."""

from __future__ import annotations

import re

OFF, ON = "off", "on"
_REQUEST = re.compile(r"Turn (off|on) the node ([a-z0-9][a-z0-9.-]*) now\.")


def text(power: str, node: str) -> str:
    """Return the request."""
    return f"Turn {power} the node {node} now."


def parse(detail: str) -> tuple[str, str] | None:
    """Return (off or on, the node) if a step's detail is such a request."""
    found = _REQUEST.fullmatch(detail)
    return (found[1], found[2]) if found else None
