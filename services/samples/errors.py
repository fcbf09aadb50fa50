"""Errors of the sample project."""

from __future__ import annotations

from anywhere.lib.errors import NotFoundFault


def no_sample() -> NotFoundFault:
    """Return the error for removing a sample that does not exist."""
    return NotFoundFault("This organization has no sample project.")
