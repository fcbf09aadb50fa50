"""Errors of projects."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, UserFault


class InvalidEnvironment(UserFault):
    """The name of a project or an environment, or its namespace, cannot be used."""

    code = "project.invalid"
    title = "This name or place cannot be used"


def namespace_out_of_reach(cluster: str, namespace: str) -> InvalidEnvironment:
    """Return the error for a cluster that is connected for one namespace only."""
    return InvalidEnvironment.of_field("namespace", f"The access to {cluster} is restricted to {namespace}.")


def too_many_environments(most: int) -> InvalidEnvironment:
    """Return the error for a project that is full."""
    return InvalidEnvironment(f"A project has at most {most} environments, with its previews. Remove one first.")


class EnvironmentTaken(ConflictFault):
    """The organization has a project or an environment of this name, or an environment in this place."""

    code = "project.taken"
    title = "This name or place is taken"


def name_taken(name: str) -> EnvironmentTaken:
    """Return the error for the name of a project, or PROJECT/ENVIRONMENT."""
    return EnvironmentTaken.of_field("name", f"There is already {name}. Choose another name.")


def place_taken(namespace: str, cluster: str, other: str) -> EnvironmentTaken:
    """Return the error for a place that is another environment's."""
    return EnvironmentTaken.of_field("namespace", f"{namespace} on {cluster} is the environment {other}.")


class EnvironmentInUse(ConflictFault):
    """A preview, or an environment that is being copied or removed, cannot be forgotten or given another cluster."""

    code = "project.environment_in_use"
    title = "The portal has work left on this environment"


def is_preview(name: str) -> EnvironmentInUse:
    """Return the error for a preview, whose services nobody would remove."""
    return EnvironmentInUse(f"{name} is a preview. Turn the previews off, or remove it with its services.")


def is_unscrubbed(name: str) -> EnvironmentInUse:
    """Return the error for a copy whose data would start without its scrub."""
    return EnvironmentInUse(f"The data of {name} is not scrubbed. Wait for that, or remove it with its services.")
