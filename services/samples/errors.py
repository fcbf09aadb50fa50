"""Errors of the sample project."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, NotFoundFault


class SampleInUse(ConflictFault):
    """Other projects have environments on the sample's cluster, which its removal would delete."""

    code = "sample.in_use"
    title = "Other projects use the sample's cluster"


def used_by(projects: list[str]) -> SampleInUse:
    """Return the error that names those projects."""
    return SampleInUse(
        f"Delete these projects first, since their environments would be removed: {', '.join(projects)}."
    )


def no_sample() -> NotFoundFault:
    """Return the error for removing a sample that does not exist."""
    return NotFoundFault("This organization has no sample project.")
