"""Access to support requests, and a provider's access to the services that it manages and to their incidents."""

from __future__ import annotations

from typing import Any

from django.db.models import Prefetch, QuerySet

from anywhere.accounts import access
from anywhere.accounts.models import User
from anywhere.lib.models import Row
from catalog.access import get_provider
from catalog.models import Provider
from catalog.selectors import LARGE_FIELDS
from services.core.models import ManagementGrant, Service
from services.core.selectors import grants
from services.core.selectors.service_details import with_related
from services.support.models import Incident, SupportMessage, SupportRequest, SupportView
from services.support.selectors import incidents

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


def get_grant(user: User | None, slug: str, id: Any, *, to: access.To = "operate") -> ManagementGrant:
    """Return a grant with its service, if it is active and the person's role at its provider allows `to`."""
    rows = grants.active().filter(provider=get_provider(user, slug, to=to), pk=id)
    grant = access.found(rows.select_related("provider", "organization"))
    grant.service = with_related(Service.objects.all()).get(pk=grant.service_id)
    return grant


def get_incident(user: User | None, slug: str, id: Any, *, to: access.To = "view") -> Incident:
    """Return an incident, if the person's role at its provider allows `to`."""
    return access.found(incidents.of_provider(get_provider(user, slug, to=to)).filter(pk=id))
