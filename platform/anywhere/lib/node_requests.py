"""The detail with which a step asks for a node to be taken away or back. A person reads it, or the command line."""

from __future__ import annotations

import re

OFF, ON, DRAIN, UNCORDON = "off", "on", "drain", "uncordon"
UNDONE_BY = {OFF: ON, DRAIN: UNCORDON}
_WORDS = {OFF: "Turn off", ON: "Turn on", DRAIN: "Drain", UNCORDON: "Uncordon"}
_VERBS = {words: verb for verb, words in _WORDS.items()}
_REQUEST = re.compile(rf"({'|'.join(_VERBS)}) the node ([a-z0-9][a-z0-9.-]*) now\.")


def text(verb: str, node: str) -> str:
    """Return the request."""
    return f"{_WORDS[verb]} the node {node} now."


def parse(detail: str) -> tuple[str, str] | None:
    """Return (the verb, the node) if a step's detail is such a request."""
    found = _REQUEST.fullmatch(detail)
    return (_VERBS[found[1]], found[2]) if found else None
