"""Incidents as their provider sees them, and as each customer does."""

from __future__ import annotations

from datetime import timedelta

from django.db.models import Count, Prefetch, Q, QuerySet
from django.utils import timezone

from anywhere.alerts.models import Alert
from catalog.models import Provider
from services.core.models import ManagementGrant
from services.support.models import Incident, IncidentAlert, IncidentUpdate

MAX_UPDATES, MAX_OF_SERVICE = 50, 10
SHOWN_FOR = timedelta(days=30)
# One that recovers before anybody has acknowledged it needs no closing message.
IS_OPEN = Q(resolved_at=None) & (Q(recovered_at=None) | Q(acknowledged_at__isnull=False))


def _with_updates(rows: QuerySet[Incident]) -> QuerySet[Incident]:
    newest = IncidentUpdate.objects.select_related("author").order_by("-created_at")[:MAX_UPDATES]
    return rows.prefetch_related(Prefetch("updates", newest, "newest_updates"))


def of_provider(provider: Provider, *, only_open: bool = False) -> QuerySet[Incident]:
    """Return a provider's incidents, with the numbers of their services and customers."""
    rows = Incident.objects.filter(IS_OPEN if only_open else Q(), provider=provider)
    failing = Alert.objects.filter(resolved_at=None, is_failing=True).values("pk")  # one that has flapped stays open
    return _with_updates(rows).annotate(
        services=Count("alerts__grant", distinct=True),
        failing_services=Count(
            "alerts__grant", distinct=True, filter=Q(alerts__ended_at=None, alerts__alert__in=failing)
        ),
        customers=Count("alerts__grant__organization", distinct=True),
    )


def of_grant(grant: ManagementGrant) -> list[IncidentAlert]:
    """Return the newest alert of the service in each of its current and recent incidents, newest first."""
    is_recent = Q(ended_at=None) | Q(ended_at__gt=timezone.now() - SHOWN_FOR)
    rows = IncidentAlert.objects.filter(is_recent, grant__origin=grant.origin)
    newest = rows.order_by("incident", "-created_at").distinct("incident").values("pk")
    incidents = Prefetch("incident", _with_updates(Incident.objects.all()))
    rows = IncidentAlert.objects.filter(pk__in=newest).prefetch_related(incidents)
    return list(rows.order_by("-started_at")[:MAX_OF_SERVICE])
