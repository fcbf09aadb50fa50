"""Errors of shares."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, ForbiddenFault


class CannotShareCluster(ConflictFault):
    """Sharing needs a real cluster that the organization has connected as a whole."""

    code = "share.not_possible"
    title = "This cluster cannot be shared"


class ShareConflict(ConflictFault):
    """The share's state does not allow this."""

    code = "share.conflict"
    title = "The share does not allow this now"


def offer_ended(host: str) -> ShareConflict:
    """Return the error for an offer whose author is no longer an owner."""
    return ShareConflict(f"Its author is no longer an owner of {host}. An owner renews it by saving its terms.")


class OtherSideOnly(ForbiddenFault):
    """The host sets the terms, and the guest accepts them."""

    code = "share.other_side"
    title = "Only the other organization can do this"


class PackageNotAllowed(ConflictFault):
    """The host has limited the packages."""

    code = "share.package_not_allowed"
    title = "The host does not allow this package"


class NoServicesLeft(ConflictFault):
    """The host has limited the number of services."""

    code = "share.no_services_left"
    title = "The service quota is exceeded"
