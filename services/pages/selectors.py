"""URLs of the web pages of services, and whether browsers can open them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from urllib.parse import urlsplit

from django.conf import settings

from services.core.models import Service
from services.core.selectors.effective_values import merged_values
from services.core.selectors.service_details import binding_of, definition_with
from services.pages import errors
from services.pages.models import ServicePage
from services.pages.rules.pages import Page
from services.pages.rules.pages import pages as pages_of


def check_available() -> None:
    """Raise PagesOff when pages are switched off, or when browsers would not store a cookie for their host."""
    url = urlsplit(settings.PAGES_URL)
    if not url.hostname:
        raise errors.pages_off()
    if url.scheme != "https" and not f".{url.hostname}".endswith(".localhost"):
        raise errors.pages_without_https()


def origin(label: str) -> str:
    """Return the address of a page's host."""
    url = urlsplit(settings.PAGES_URL)
    return f"{url.scheme}://{label}.{url.netloc}"


def start_path(page: ServicePage) -> str:
    """Return the start path of a page."""
    return next((one.path for one in pages(page.service) if one.name == page.name), "/")


def document(pages: Sequence[Page], labels: Mapping[str, ServicePage]) -> list[dict[str, object]]:
    """Return pages as the API shows them."""
    return [
        {
            "name": page.name,
            "title": page.title,
            "found": page.is_found,
            "url": origin(labels[page.name].label) + page.path,
            "open_path": f"/open/{labels[page.name].label}",
        }
        for page in pages
    ]


def pages(service: Service) -> list[Page]:
    """Return the web pages of a service."""
    points = binding_of(service).get("endpoints") or []
    return pages_of(definition_with(service, "pages"), merged_values(service), points)
