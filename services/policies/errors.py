"""Errors of policies."""

from __future__ import annotations

from collections.abc import Iterable

from anywhere.lib.errors import ConflictFault, UserFault


class InvalidPolicy(UserFault):
    """The policy does not suit the service; the detail says why."""

    code = "policy.invalid"
    title = "This policy does not suit the service"


class PolicyConflict(ConflictFault):
    """The service has a policy that this one would contradict, or too many."""

    code = "policy.conflict"
    title = "This policy conflicts with others"


def invalid(field: str, detail: str) -> InvalidPolicy:
    """Return the error for a field of the spec."""
    return InvalidPolicy.of_field(f"spec.{field}", detail)


def unknown_kind(known: Iterable[str]) -> InvalidPolicy:
    """Return the error with the kinds that exist."""
    return InvalidPolicy.of_field("kind", f"Choose one of: {', '.join(known)}.")


def unknown_component(service: str, known: Iterable[str]) -> InvalidPolicy:
    """Return the error with the components that can be scaled."""
    names = ", ".join(known)
    return invalid("component", f"Choose one of: {names}." if names else f"{service} has nothing that can be scaled.")


def already_there(summary: str) -> PolicyConflict:
    """Return the error with the policy that exists."""
    return PolicyConflict(f"Change or remove this one first: {summary}.")


def too_many(limit: int) -> PolicyConflict:
    """Return the error for a service at its limit."""
    return PolicyConflict(f"A service can have {limit} policies.")


def being_removed() -> PolicyConflict:
    """Return the error for an edit of a policy that was removed."""
    return PolicyConflict("The policy is being removed. Add it again when it is gone.")


def replicas_missing() -> InvalidPolicy:
    """Return the error for a schedule that scales to no number."""
    return invalid("replicas", "Enter the number of replicas.")
