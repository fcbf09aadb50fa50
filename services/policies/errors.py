"""Errors of policies."""

from __future__ import annotations

from collections.abc import Iterable

from anywhere.lib.errors import ConflictFault, UserFault


class InvalidPolicy(UserFault):
    """The policy does not apply to the service; the detail says why."""

    code = "policy.invalid"
    title = "This policy does not apply to the service"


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


def no_range() -> InvalidPolicy:
    """Return the error for bounds that leave no choice."""
    return invalid("maximum", "The maximum must be above the minimum.")


def no_percentage() -> InvalidPolicy:
    """Return the error for a target of CPU or memory."""
    return invalid("target", "Enter a whole percentage of what a replica requests, from 1 to 1000.")


def unknown_metric(known: Iterable[str]) -> InvalidPolicy:
    """Return the error with the metrics that the service can be scaled by."""
    return invalid("metric", f"Choose one of: {', '.join(known)}.")


def no_monitoring(cluster: str) -> InvalidPolicy:
    """Return the error for a package's metric on a cluster without Prometheus."""
    return invalid("metric", f"This metric needs monitoring. Install it on the page of {cluster}.")


def no_resource_metrics(cluster: str) -> InvalidPolicy:
    """Return the error for a cluster without the resource metrics API."""
    return invalid("metric", f"{cluster} does not report the CPU and memory of pods: it needs metrics-server.")


def unknown_volume(service: str, known: Iterable[str]) -> InvalidPolicy:
    """Return the error with the values that size the service's volumes."""
    paths = ", ".join(known)
    return invalid("path", f"Choose one of: {paths}." if paths else f"{service} has no volume that its package sizes.")


def limit_too_low(size: str) -> InvalidPolicy:
    """Return the error for a limit that leaves no room."""
    return invalid("limit", f"The limit must be above the present size, {size}.")


def unknown_upkeep(service: str, known: Iterable[str]) -> InvalidPolicy:
    """Return the error with the procedures that the package declares as upkeep."""
    names = ", ".join(known)
    return invalid(
        "procedure", f"Choose one of: {names}." if names else f"The version of {service} has no scheduled maintenance."
    )


def upkeep_stays() -> PolicyConflict:
    """Return the error for removing the policy `upkeep`."""
    return PolicyConflict(
        "Scheduled maintenance is part of the package and cannot be removed. Turn its schedule off instead."
    )


def no_idle_limit() -> InvalidPolicy:
    """Return the error for adding the policy `idle` by hand."""
    return InvalidPolicy("This policy follows the service's values. Set the idle limit there, if its package has one.")
