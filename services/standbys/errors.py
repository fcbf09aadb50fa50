"""Errors of standbys."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault
from services.core.errors import ConfirmationMissing, SecondPrimary
from services.core.models import Service

NOT_DECLARED = "Its package has no standbys."
VERSION_TOO_OLD = "Its version of the package has no standbys. Upgrade it first."
IS_STANDBY = "It is a standby itself."
NOT_RUNNING = "It is not running."
NOT_ARCHIVED = "A standby replicates from the backup storage. Turn on its backups there first."
NO_BACKUP = "A standby starts from a backup of the running major version. Wait for it, or back it up now."
IS_PRIMARY = "It accepts writes: it was promoted outside the portal."


def named(service: Service) -> str:
    """Return "orders on east": a standby often has the name of its source."""
    return f"{service.name} on {service.cluster.name}"


def not_reachable(settings: list[str]) -> str:
    """Return the reason for a source that a mirror could not read."""
    return f"A standby reads it over the network. Set {', '.join(settings)} first."


class NoStandby(ConflictFault):
    """The service cannot have a standby now."""

    code = "standby.not_possible"
    title = "This service cannot have a standby"


class NotPromotable(ConflictFault):
    """The service is not a standby or is not running properly, or another standby was promoted."""

    code = "standby.not_promotable"
    title = "The standby cannot be promoted"


def not_a_standby(service: Service) -> NotPromotable:
    """Return the error for a service that follows no other."""
    return NotPromotable(f"{named(service)} is not a standby.")


def not_settled(standby: Service) -> NotPromotable:
    """Return the error for a standby whose promotion would also apply an unfinished change."""
    return NotPromotable(f"The install or last change of {named(standby)} is not finished. Retry it, or roll it back.")


def replaced(successor: Service) -> NotPromotable:
    """Return the error for a standby whose source has handed over to another."""
    return NotPromotable(f"{named(successor)} was promoted. Uninstall this standby, and create one of that service.")


class SourceUnavailable(ConflictFault):
    """The source cannot switch over, and nobody has confirmed that it is off."""

    code = "standby.source_unavailable"
    title = "The source cannot switch over"


def source_unavailable(source: Service) -> SourceUnavailable:
    """Return the error of a planned promotion without a running source."""
    return SourceUnavailable(
        f"{named(source)} is stopped or cannot be reached. Bring it back to avoid data loss, or confirm that it is off"
        " (CLI: --source-is-off): writes that the standby has not received are then lost."
    )


class SourceRunning(ConflictFault):
    """The source was said to be off, and is seen running."""

    code = "standby.source_running"
    title = "The source is not off"


def source_running(source: Service) -> SourceRunning:
    """Return the error of a promotion that would lose writes without need."""
    return SourceRunning(
        f"{named(source)} is healthy. Do a planned switchover, which loses no data, or suspend it first."
    )


class FormerPrimary(ConflictFault):
    """The service was replaced by its standby."""

    code = "standby.former_primary"
    title = "Its standby was promoted"


def former_primary(source: Service, successor: Service) -> FormerPrimary:
    """Return the error of starting a former primary."""
    return FormerPrimary(
        f"{named(source)} stays stopped, so that only {named(successor)} accepts writes. To run it as a separate"
        f" service, release it under Settings → Availability or with `anywhere standbys release {source.name}`."
    )


def data_of_former_primary(source: Service, successor: Service) -> FormerPrimary:
    """Return the error of an install that would find the volumes of a former primary."""
    return FormerPrimary(
        f"{named(successor)} was promoted, and {source.cluster.name} still has the volumes of the former primary"
        f" {source.name}. Choose another name, delete that data, or run `anywhere standbys release {source.name}`."
    )


def data_of_standby(standby: Service, source: Service) -> SecondPrimary:
    """Return the error of an install that would find the volumes of an uninstalled standby, and take writes."""
    return SecondPrimary(
        f"{standby.cluster.name} still has the volumes of {standby.name}, a standby of {named(source)}. "
        "Undo its uninstall, delete that data, or choose another name."
    )


class NotFormerPrimary(ConflictFault):
    """No standby has replaced the service."""

    code = "standby.not_former_primary"
    title = "There is nothing to release"


def not_former_primary(service: Service) -> NotFormerPrimary:
    """Return the error of releasing a service that is not held."""
    return NotFormerPrimary(f"No standby of {named(service)} was promoted.")


def release_not_confirmed(name: str) -> ConfirmationMissing:
    """Return the error of a release without the service's name."""
    return ConfirmationMissing.of_field("confirm", f"Type {name} to let it accept writes beside the new primary.")


def left_behind_by_upgrade(standby: Service) -> str:
    """Return the warning before the major version of a standby's source changes."""
    return f"The standby {named(standby)} cannot replicate across major versions. Create it again afterwards."
