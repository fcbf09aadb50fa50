"""Errors of copies."""

from __future__ import annotations

from collections.abc import Sequence

from anywhere.lib.errors import ConflictFault

HAS_VOLUMES = "It has volumes, and each cluster would have different data."
IN_STACK = "It is part of a stack."


class CannotCopy(ConflictFault):
    """The service has volumes, is part of a stack, does not run yet, or needs a binding that the cluster lacks."""

    code = "copies.not_possible"
    title = "This service cannot run on that cluster too"


def not_running(name: str) -> CannotCopy:
    """Return the error for a service of which it is not known yet whether it works, and whether it has volumes."""
    return CannotCopy(f"{name} has not been seen running with its present values. Wait for that, or roll it back.")


def binding_missing(name: str, others: Sequence[str], cluster: str) -> CannotCopy:
    """Return the error with the services, as namespace/name, that the cluster lacks."""
    return CannotCopy(
        f"{name} is bound to {', '.join(others)}, and bindings do not cross clusters. "
        f"First install that on {cluster}, with the same name and namespace."
    )


class CopyUnavailable(ConflictFault):
    """A cluster has no copy of the service, or does not answer."""

    code = "copies.unavailable"
    title = "A copy cannot be reached"


def no_copy(name: str, cluster: str) -> CopyUnavailable:
    """Return the error for a cluster that was named in a change and has no copy."""
    return CopyUnavailable(f"{cluster} has no copy of {name}.")


def unreachable(cluster: str) -> CopyUnavailable:
    """Return the error for a cluster that does not answer."""
    return CopyUnavailable(f"{cluster} does not answer. Wait until it is back, or make a change that leaves it out.")


class NothingLeft(ConflictFault):
    """The last change of the copies has not stopped half-way, or no copy has it."""

    code = "copies.nothing_left"
    title = "There is no such change"


def nothing_to_continue(name: str) -> NothingLeft:
    """Return the error of continuing a change that is complete or undone."""
    return NothingLeft(f"No change of the copies of {name} is unfinished.")


def nothing_to_undo(name: str) -> NothingLeft:
    """Return the error of undoing a change that no copy has."""
    return NothingLeft(f"No copy of {name} has a staged change that can be undone.")
