"""Errors of projects and environments."""

from __future__ import annotations

from collections.abc import Iterable

from anywhere.lib.errors import ConflictFault, UserFault
from anywhere.operations.errors import OperationFailed


class InvalidEnvironment(UserFault):
    """The name of a project or an environment, or its namespace, cannot be used."""

    code = "project.invalid"
    title = "This name or namespace cannot be used"


def namespace_out_of_reach(cluster: str, namespace: str) -> InvalidEnvironment:
    """Return the error for a cluster that is connected for one namespace only."""
    return InvalidEnvironment.of_field("namespace", f"The access to {cluster} is restricted to {namespace}.")


def too_many_environments(most: int) -> InvalidEnvironment:
    """Return the error for a project that is full."""
    return InvalidEnvironment(f"A project has at most {most} environments, with its previews. Remove one first.")


class EnvironmentTaken(ConflictFault):
    """The organization has a project or an environment of this name, or an environment in this place."""

    code = "project.taken"
    title = "This name or namespace is taken"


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


class EnvironmentRefused(ConflictFault):
    """The services of the environment do not allow this copy, promotion or removal; the detail says which and why."""

    code = "environment.not_possible"
    title = "This cannot be done with the environment"


def nothing_to_copy(name: str) -> EnvironmentRefused:
    """Return the error for an environment without services."""
    return EnvironmentRefused(f"{name} has no service to copy.")


def no_backups(name: str) -> EnvironmentRefused:
    """Return the error for a copy with data of an environment that has no backup."""
    return EnvironmentRefused.of_field(
        "data",
        f"No service of {name} has a backup. Take one of each database, on its Backups tab or with "
        "`anywhere backups create SERVICE`, or copy no data.",
    )


def no_backup_of(name: str) -> EnvironmentRefused:
    """Return the error for a service whose data is chosen, and that has no backup."""
    return EnvironmentRefused.of_field(
        "data_of", f"{name} has no backup. Take one on its Backups tab or with `anywhere backups create {name}`."
    )


def nothing_held(name: str) -> EnvironmentRefused:
    """Return the error for accepting credentials where no work waits for that."""
    return EnvironmentRefused(f"{name} has no paused workloads, so there is nothing to accept.")


def unknown_service(field: str, name: str, known: Iterable[str]) -> EnvironmentRefused:
    """Return the error for a service that is not among those which a field, such as `share`, can name."""
    return EnvironmentRefused.of_field(field, f"{name} is none of the services for this: {', '.join(known) or 'none'}.")


def shared_across_clusters(name: str) -> EnvironmentRefused:
    """Return the error for a service that a copy on another cluster is to use."""
    return EnvironmentRefused.of_field("share", f"Bindings do not cross clusters, so the copy cannot use {name}.")


def shared_with_stranger(name: str) -> EnvironmentRefused:
    """Return the error for code that is not trusted and would be bound to an original."""
    return EnvironmentRefused(f"{name} is never copied, and only a trusted preview may use the original.")


def not_shareable(name: str, user: str, reason: str) -> EnvironmentRefused:
    """Return the error for a shared service whose data the copy of another would damage."""
    return EnvironmentRefused.of_field("share", f"{user} is bound to {name}. {reason} Copy both, or share both.")


def namesakes(name: str) -> EnvironmentRefused:
    """Return the error for two services that would get the same name in one namespace."""
    return EnvironmentRefused(f"Two services of different namespaces are called {name}, and a copy has one namespace.")


def bound_in_circle(names: Iterable[str]) -> EnvironmentRefused:
    """Return the error for services of which none can start first."""
    return EnvironmentRefused(f"{' and '.join(names)} are bound to each other, so none can start first. Share one.")


def namespace_in_use(namespace: str, cluster: str) -> EnvironmentRefused:
    """Return the error for a copy into a namespace that has services or kept volumes."""
    return EnvironmentRefused.of_field(
        "namespace", f"{namespace} on {cluster} already has services or retained volumes."
    )


def source_unscrubbed(name: str) -> EnvironmentRefused:
    """Return the error for a source whose own copy is not complete."""
    return EnvironmentRefused(f"The data of {name} is not scrubbed yet.")


def unknown_environment(name: str, known: Iterable[str]) -> EnvironmentRefused:
    """Return the error for the target of a promotion that the project lacks."""
    return EnvironmentRefused.of_field("to", f"The project has no environment {name}. It has {', '.join(known)}.")


def nothing_to_promote(source: str, target: str) -> EnvironmentRefused:
    """Return the error for environments without an app of the same name."""
    return EnvironmentRefused(f"No app of {source} has an app of the same name in {target}.")


def not_deployed(name: str, source: str) -> EnvironmentRefused:
    """Return the error for an app that has no working image."""
    return EnvironmentRefused(f"{name} has never run in {source}. Deploy it there first.")


def different_sources(name: str) -> EnvironmentRefused:
    """Return the error for an app that is built in one environment and is given an image in the other."""
    return EnvironmentRefused(f"{name} is built from source in one environment, and runs a given image in the other.")


def image_out_of_reach(name: str, cluster: str) -> EnvironmentRefused:
    """Return the error for an image in a registry that the target does not pull from."""
    return EnvironmentRefused(
        f"The image of {name} is not in the registry that {cluster} pulls from. Set one registry for the organization "
        "in Settings, Repositories and registries, and deploy the app again."
    )


def unconfirmed(name: str) -> EnvironmentRefused:
    """Return the error for a removal without the environment's name."""
    return EnvironmentRefused.of_field("confirm", f"This deletes the data of all its services. Confirm with {name}.")


def not_detached(name: str) -> OperationFailed:
    """Return the failure of a copied service whose database can still read the original's backups."""
    return OperationFailed(
        f"The install of {name} did not succeed. So this service was not started. Retry {name} first.",
        code="environment.not_detached",
        title=f"{name} still has access to the original's backups",
    )


def not_scrubbed(name: str) -> OperationFailed:
    """Return the failure of a copied service whose database still has the original's data."""
    return OperationFailed(
        f"The install or the scrub of {name} did not succeed. So this service was not started.",
        code="environment.not_scrubbed",
        title=f"The data of {name} is not scrubbed",
    )
