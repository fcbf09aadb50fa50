"""Errors of requests about builds."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, NotFoundFault, UserFault


class NothingToBuild(ConflictFault):
    """The service has no source of the kind that the request needs."""

    code = "build.no_source"
    title = "There is no source to build"


def no_source(service: str) -> NothingToBuild:
    """Return the error for a service that runs a given image."""
    return NothingToBuild(f"{service} is not built from a git repository or an uploaded folder.")


def no_repository(service: str) -> NothingToBuild:
    """Return the error for a service that no push concerns."""
    return NothingToBuild(f"{service} is not built from a git repository.")


class InvalidBuildInput(UserFault):
    """An upload or a setting cannot be used; the detail says why."""

    code = "build.invalid"
    http_status = 422
    title = "Builds cannot use this"


def not_pollable() -> InvalidBuildInput:
    """Return the error for polling a repository that the portal cannot read."""
    return InvalidBuildInput.of_field("poll", "An SSH address cannot be polled. Use the webhook, or an access token.")


def bad_archive(mebibytes: int) -> InvalidBuildInput:
    """Return the error for an upload of the wrong format or size."""
    return InvalidBuildInput.of_field("archive", f"This has to be a .tar.gz archive of at most {mebibytes} MiB.")


def uploads_full(mebibytes: int) -> InvalidBuildInput:
    """Return the error for an organization at its limit."""
    detail = f"The organization has {mebibytes} MiB of uploads. Unused ones are deleted after an hour; or use git."
    return InvalidBuildInput.of_field("archive", detail)


def bad_variables(limit: int) -> InvalidBuildInput:
    """Return the error for variables that a container cannot have."""
    return InvalidBuildInput.of_field("variables", f"Use at most {limit} names of letters, digits and underscores.")


def incomplete_login() -> InvalidBuildInput:
    """Return the error for half a login."""
    return InvalidBuildInput.of_field("password", "Give both user and password, and again for another registry.")


def short_lived_login(field: str, why: str) -> InvalidBuildInput:
    """Return the error for a password that ends within hours, after which builds and new pods would fail."""
    return InvalidBuildInput.of_field(field, why)


def too_many_logins(limit: int) -> InvalidBuildInput:
    """Return the error for an organization at its limit."""
    return InvalidBuildInput.of_field("logins", f"Keep logins for at most {limit} hosts.")


def deployment_not_found(service: str, number: int) -> NotFoundFault:
    """Return the error for an unknown number."""
    return NotFoundFault(f"{service} has no deployment {number}.")


class WebhookRefused(UserFault):
    """The webhook is unknown or turned off, or the request is not signed with its secret."""

    code = "build.webhook_refused"
    title = "The event was not accepted"


def webhook_refused() -> WebhookRefused:
    """Return the one error for all refusals, which tells a stranger nothing."""
    return WebhookRefused("This webhook is turned off, or the request is not signed with its secret.")
