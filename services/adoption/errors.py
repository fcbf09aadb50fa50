"""Errors of adoptions."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, NotFoundFault
from services.core.errors import ReleaseNotOwned


def release_of_a_portal(name: str, namespace: str) -> ReleaseNotOwned:
    """Return the error of a release that a portal already manages."""
    return ReleaseNotOwned(f"A portal already manages the Helm release {name} in {namespace}.")


class ReleaseNotDeployed(ConflictFault):
    """A release whose last revision did not complete cannot become a service."""

    code = "release.not_deployed"
    title = "This release is not deployed"


def release_not_deployed(name: str, status: str) -> ReleaseNotDeployed:
    """Return the error with the status that Helm gives the release."""
    return ReleaseNotDeployed(f"Helm says that {name} is {status}. Repair or roll it back with helm, then retry.")


def release_not_there(name: str, namespace: str) -> NotFoundFault:
    """Return the error of a release that the cluster does not have."""
    return NotFoundFault.of_field("name", f"There is no Helm release {name} in {namespace}.")
