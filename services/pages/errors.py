"""Errors of the web pages of services."""

from __future__ import annotations

from collections.abc import Sequence

from anywhere.lib.errors import ConflictFault, ForbiddenFault, NotFoundFault
from services.core.errors import switched_off

FORWARD = "`anywhere connect NAME --forward` forwards a local port to the service."


class PageNotFound(NotFoundFault):
    """There is no web UI at this address, or you do not have access to it."""

    code = "page.not_found"
    title = "There is no such web UI"


def page_not_found() -> PageNotFound:
    """Return the error of an address that leads to no page."""
    return PageNotFound(
        "No service that you may see has a web UI at this address. Open it from the service in the portal."
    )


def unknown_page(name: str, known: Sequence[str]) -> PageNotFound:
    """Return the error of a page that the service does not have."""
    there = f"There are: {', '.join(known)}." if known else "The service has no web UI."
    return PageNotFound(f"There is no web UI {name!r}. {there}")


def page_switched_off(service: str, name: str, settings: Sequence[str]) -> PageNotFound:
    """Return the error of a page that is available only with other values."""
    return PageNotFound(switched_off(f"The web UI {name}", service, settings))


class ForeignRequest(ForbiddenFault):
    """A service's web UI rejects cross-site requests."""

    code = "page.foreign_request"
    title = "This request is refused"


class PagesOff(ConflictFault):
    """This portal cannot serve services' web UIs at separate host names."""

    code = "page.switched_off"
    title = "Web UIs of services are turned off"


def pages_off() -> PagesOff:
    """Return the error of a portal without an address for pages."""
    return PagesOff("An administrator of the portal turns them on with ANYWHERE_PAGES_URL. Meanwhile: " + FORWARD)


def pages_without_https() -> PagesOff:
    """Return the error for pages over plain HTTP, where browsers cannot restrict a cookie to one page."""
    return PagesOff("Browsers open them over https, or on the portal's own machine. Meanwhile: " + FORWARD)


class PageClosed(ConflictFault):
    """The web UI cannot be opened now."""

    code = "page.unavailable"
    title = "This web UI cannot be opened now"


def page_of_uninstalled(service: str) -> PageClosed:
    """Return the error of a service that was uninstalled."""
    return PageClosed(f"The service {service} is uninstalled.")


def page_of_suspended(service: str) -> PageClosed:
    """Return the error of a service that is suspended."""
    return PageClosed(
        f"{service} is suspended; its data is retained. Resume it in the portal, or run: anywhere services resume"
        f" {service}"
    )


def page_unreachable(service: str, port: int) -> PageClosed:
    """Return the error for a pod that is ready but does not accept connections."""
    return PageClosed(f"Nothing answers on port {port} of {service}. Its logs show whether it is still starting.")


def page_broken(service: str) -> PageClosed:
    """Return the error of a connection that ended before the response."""
    return PageClosed(f"{service} ended the connection without an answer. Its logs may show why.", http_status=502)


def page_timeout(service: str, seconds: float) -> PageClosed:
    """Return the error of a page that takes connections but does not answer."""
    detail = f"{service} did not answer within {seconds:g} seconds. Its logs show whether it is still starting."
    return PageClosed(detail, http_status=504)


def not_a_store(service: str) -> PageClosed:
    """Return the error for an S3 page whose endpoint does not return an S3 listing."""
    return PageClosed(f"The answer of {service} is not an S3 listing.", http_status=502)


def not_in_store(service: str) -> PageClosed:
    """Return the error for a request that names no bucket or file on an S3 page."""
    return PageClosed(f"This address names no bucket or file of {service}.", http_status=404)


class StoreRejected(ForbiddenFault):
    """The object store rejected a request made with the service's key; `reason` is the store's own error code."""

    code = "page.store_refuses"
    title = "The object store refused the request"


def store_rejected(service: str, status: int, reason: str) -> StoreRejected:
    """Return the error for an unsuccessful S3 response."""
    advice = " This page has only the permissions of the service's access key." if status == 403 else ""
    detail = f"{service} answers {reason or status}.{advice}"
    return StoreRejected(detail, http_status=status if status in (403, 404) else 502, reason=reason)


class VisitEnded(ForbiddenFault):
    """The cookie of a web UI is no longer valid."""

    code = "page.visit_ended"
    title = "Open this page from the portal"
    http_status = 401


def code_used() -> VisitEnded:
    """Return the error of a code that was used, or is older than half a minute."""
    return VisitEnded("This link was already used or has expired.")


def foreign_page() -> ForeignRequest:
    """Return the error for a cross-site request."""
    return ForeignRequest("Another web page sent this request. Cross-site requests are not allowed.")


def visit_ended() -> VisitEnded:
    """Return the error for a visit that has ended because its user signed out, or that never started."""
    return VisitEnded("You are not signed in here any more.")
