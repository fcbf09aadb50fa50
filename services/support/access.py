"""Access to support requests: for the service's organization, and for the provider."""

from __future__ import annotations

from typing import Any

from django.db.models import Prefetch, QuerySet

from anywhere.accounts import access
from anywhere.accounts.models import User
from anywhere.lib.models import Row
from catalog.models import Provider
from catalog.selectors import LARGE_FIELDS
from services.core.models import Service
from services.core.selectors.service_details import with_related
from services.support.models import SupportMessage, SupportRequest, SupportView

MAX_SHOWN = 200  # messages per request, and views of its service


def _newest(what: str, rows: type[Row], person: str) -> Prefetch[Any]:
    return Prefetch(
        what, rows._default_manager.select_related(person).order_by("-created_at")[:MAX_SHOWN], f"newest_{what}"
    )


def requests() -> QuerySet[SupportRequest]:
    """Return all requests with the related rows that the API shows."""
    rows = SupportRequest.objects.select_related(
        "organization", "provider__organization", "service__package", "service__version", "created_by"
    )
    return rows.defer(
        "service__objects_seen", "service__values", "service__secrets_blob", "service__binding",
        *(f"service__version__{name}" for name in ("definition", *LARGE_FIELDS)),
    ).prefetch_related(
        _newest("messages", SupportMessage, "author"), _newest("views", SupportView, "viewer")
    )  # fmt: skip


def get_own(user: User | None, id: Any, *, to: access.To = "change") -> SupportRequest:
    """Return the request if it belongs to one of the person's organizations."""
    return access.get_row(requests(), user, id, to=to)


def get_for_provider(provider: Provider, id: Any) -> SupportRequest:
    """Return the request if it is addressed to this provider."""
    return access.found(requests().filter(provider=provider, pk=id))


def shown_service(request: SupportRequest) -> Service:
    """Return the request's service with the related rows that the API shows."""
    return with_related(Service.objects.all()).get(pk=request.service_id)
