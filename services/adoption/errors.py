"""Errors of adoptions and recoveries."""

from __future__ import annotations

from collections.abc import Sequence

from anywhere.lib.errors import ConflictFault, NotFoundFault
from services.core.errors import ReleaseNotOwned


def release_of_a_portal(name: str, namespace: str) -> ReleaseNotOwned:
    """Return the error of a release that a portal already manages."""
    return ReleaseNotOwned(
        f"A portal already manages the Helm release {name} in {namespace}. If that portal is lost, adopt the release"
        " from it (--take-over)."
    )


def backups_left_behind(name: str) -> str:
    """Return the warning for a release whose backups this portal does not know."""
    return (
        f"This portal does not know the backups of {name}, and they are off from now on. Turn them on to start again. "
        "Earlier ones are listed once you set the backup storage with the other portal's recovery key."
    )


class ReleaseNotDeployed(ConflictFault):
    """A release whose last revision did not complete cannot become a service."""

    code = "release.not_deployed"
    title = "This release is not deployed"


def release_not_deployed(name: str, status: str) -> ReleaseNotDeployed:
    """Return the error with the status that Helm gives the release."""
    return ReleaseNotDeployed(f"Helm says that {name} is {status}. Repair or roll it back with helm, then retry.")


class ReleaseNotAdoptable(ConflictFault):
    """The portal could not manage the release without harming it."""

    code = "release.not_adoptable"
    title = "This release cannot be adopted"


def objects_would_be_deleted(objects: Sequence[str]) -> ReleaseNotAdoptable:
    """Return the error of a release with objects that its chart does not render again."""
    return ReleaseNotAdoptable(
        f"The next change would delete {listed(objects)}: an upgrade with the release's chart and values does not "
        "render them. If a post-renderer or a subchart made them, publish a chart that has them; or keep them with "
        "the annotation helm.sh/resource-policy: keep. Then upgrade the release with helm, and retry."
    )


def stored_in_config_maps() -> ReleaseNotAdoptable:
    """Return the error of a release that was installed with another storage driver."""
    return ReleaseNotAdoptable(
        "Helm keeps this release in ConfigMaps (HELM_DRIVER=configmap). The portal manages releases kept in Secrets."
    )


def stored_elsewhere(namespace: str) -> ReleaseNotAdoptable:
    """Return the error of a release whose record is not in the namespace of its objects."""
    return ReleaseNotAdoptable(
        f"Its objects are in the namespace {namespace}, but Helm's record is not, as with Flux's storageNamespace. "
        "The portal needs both in one namespace."
    )


def name_with_dots() -> ReleaseNotAdoptable:
    """Return the error of a release whose name Helm allows, but a service cannot have."""
    return ReleaseNotAdoptable("The name of a service cannot have dots, and Helm cannot rename a release.")


def managed_by(tool: str) -> str:
    """Return the warning about a release that another tool keeps in its own desired state."""
    return (
        f"{tool} manages this release. Stop that before you change it here, in a way that leaves the release "
        f"installed: {tool} would undo changes, and may uninstall a release that is removed from it."
    )


def listed(objects: Sequence[str], limit: int = 5) -> str:
    """Return the first names, and how many more there are."""
    return ", ".join(objects[:limit]) + (f" and {len(objects) - limit} more" if len(objects) > limit else "")


def release_not_there(name: str, namespace: str) -> NotFoundFault:
    """Return the error of a release that the cluster does not have."""
    return NotFoundFault.of_field("name", f"There is no Helm release {name} in {namespace}.")


class NotRecovered(ConflictFault):
    """The backups of a lost portal cannot be recovered; the detail says why."""

    code = "backup.not_recovered"
    title = "The backups cannot be recovered"


def no_cluster() -> NotRecovered:
    """Return the error for an organization from which nothing reaches the bucket."""
    return NotRecovered("A job in a cluster reads the bucket. Connect a real cluster first.")


def no_records(bucket: str) -> NotRecovered:
    """Return the error for a wrong key, or a wrong bucket."""
    return NotRecovered(
        f"The bucket {bucket} has no recovery record for this key. Check the key and the bucket. "
        "The backup storage was not changed."
    )


def no_package(reference: str, version: str) -> NotRecovered:
    """Return why a service is left out."""
    return NotRecovered(
        f"The catalogue does not have {reference} {version}. Publish it or add its repository, and recover again."
    )
