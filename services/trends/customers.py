"""A provider's customers with their figures, in a fixed number of queries."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from django.db.models import Count, QuerySet

from catalog.models import Provider
from services.core.models import ServiceState
from services.core.rules.observing.availability import DAYS
from services.core.selectors import grants
from services.core.selectors.real_services import is_real
from services.metering import statements
from services.metering.rules.service_levels import summary
from services.metering.service_levels import grants_between, measure_grants
from services.support.models import Incident, IncidentAlert
from services.support.selectors.incidents import IS_OPEN


def ranked(provider: Provider, search: str = "") -> list[dict[str, Any]]:
    """Return the customers whose name has this text: those with the most open incidents first, then by name."""
    incidents = Incident.objects.filter(IS_OPEN, provider=provider)
    alerts = IncidentAlert.objects.filter(is_real("grant__service"), incident__in=incidents, grant__ended_at=None)
    counts = dict(alerts.values_list("grant__organization").annotate(Count("incident", distinct=True)))
    customers = [
        {"id": pk, "organization": slug, "organization_name": name, "open_incidents": counts.get(pk, 0)}
        for pk, slug, name in statements.customers_of(provider)
        .order_by("name", "slug")
        .values_list("pk", "slug", "name")
        if search.casefold() in f"{slug} {name}".casefold()
    ]
    return sorted(customers, key=lambda customer: -customer["open_incidents"])


def with_figures(provider: Provider, customers: Sequence[dict[str, Any]], now: datetime) -> list[dict[str, Any]]:
    """Return these customers with their installs, their managed services, and the availability of the last days."""
    shown, start = {"organization__in": [customer["id"] for customer in customers]}, now - timedelta(days=DAYS)
    present = statements.counted_services().filter(package__provider=provider, state=ServiceState.PRESENT)
    installs = _by_organization(present.filter(**shown))
    managed = _by_organization(grants.active().filter(is_real("service"), provider=provider, **shown))
    levels = defaultdict(list)
    recent = grants_between(start, now).filter(provider=provider, **shown)
    for _, organization, level in measure_grants(recent, start, now, now):
        if level.observed_seconds:
            levels[organization].append(level)
    return [
        {
            **customer,
            "installs": installs.get(customer["id"], 0),
            "managed_services": managed.get(customer["id"], 0),
            "availability": summary(levels[customer["id"]]),
        }
        for customer in customers
    ]


def _by_organization(rows: QuerySet[Any]) -> dict[Any, int]:
    return dict(rows.values_list("organization").annotate(Count("pk")))
