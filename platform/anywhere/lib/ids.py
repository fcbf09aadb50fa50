"""Parsing of ids sent by users and other programs."""

from __future__ import annotations

from uuid import UUID


def uuid_of(text: str) -> UUID | None:
    """Parse a UUID; return None when the text is not one."""
    try:
        return UUID(text)
    except ValueError:
        return None
