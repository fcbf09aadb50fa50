"""Measures many managed services at once, each only for the time of its grant."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime
from uuid import UUID

from django.db.models import Case, OuterRef, QuerySet, Subquery, When
from django.db.models.functions import Coalesce, Least

from services.core.models import ManagementGrant, ManagementOffer, Service, ServiceState, Sighting, Verdict
from services.core.rules.observing.availability import KINDS, PAUSE, UNINSTALLED, UPTIME
from services.core.selectors import availability
from services.core.selectors.real_services import is_real
from services.metering.models import UsageSpan
from services.metering.rules.service_levels import ServiceLevel


def _managed_until(end: datetime) -> Least:
    """Return when a grant stops counting, at the latest at `end`. An uninstall leaves it open, for an undo."""
    uninstalls = Sighting.objects.filter(service=OuterRef("service"), kind=UPTIME, reason=UNINSTALLED).order_by("-at")
    uninstalled_at = Coalesce(Subquery(uninstalls.values("at")[:1]), "service__observed_at", "created_at")
    return Least("ended_at", Case(When(service__state=ServiceState.UNINSTALLED, then=uninstalled_at)), end)


def grants_between(start: datetime, end: datetime) -> QuerySet[ManagementGrant]:
    """Return the grants of real services that were in force at some time in a period."""
    grants = ManagementGrant.objects.alias(counted_until=_managed_until(end))
    return grants.filter(is_real("service"), counted_until__gt=start, created_at__lt=end)


def measure_grants(
    grants: QuerySet[ManagementGrant], start: datetime, end: datetime, now: datetime
) -> Iterator[tuple[UUID, UUID, ServiceLevel]]:
    """Yield (grant, organization, level) in three queries. The target is that of the last plan in the period."""
    sightings = _sightings(grants, end)
    failed = Service.objects.filter(pk__in=grants.values("service"), state=ServiceState.PRESENT, verdict=Verdict.FAILED)
    failed = failed.select_related("cluster").only("verdict", "observed_at", "cluster__reachable")
    down_until = {service.pk: availability.observed_until(service, now) for service in failed}
    spans = UsageSpan.objects.filter(service=OuterRef("service"), is_installed=True, start__lt=OuterRef("until"))
    last_plan = Coalesce(Subquery(spans.order_by("-start").values("plan")[:1]), "service__plan")
    of_grant = ("pk", "organization", "service", "created_at", "until", "plan", "availability_targets")
    of_service = ("service__observed_at", "service__health_since", "service__verdict", "service__created_at")
    rows = grants.annotate(until=_managed_until(end), plan=last_plan).values_list(*of_grant, *of_service)
    for grant, organization, service, granted_at, until, plan, targets, observed_at, since, verdict, born in rows:
        last = min(until, down_until.get(service) or observed_at or start)
        measured = availability.of_sightings(
            sightings[service], (since, verdict), max(start, granted_at), last, is_new=born >= start
        )
        level = ServiceLevel(
            until,
            plan,
            ManagementOffer.target_of(targets, plan),
            measured.observed_seconds,
            measured.down_seconds,
            measured.outages,
            len(measured.recoveries),
            round(sum(measured.recoveries)),
        )
        yield grant, organization, level


def _sightings(grants: QuerySet[ManagementGrant], end: datetime) -> dict[UUID, list[availability.SightingRow]]:
    rows = Sighting.objects.filter(service__in=grants.values("service"), kind__in=(*KINDS, PAUSE), at__lte=end)
    by_service = defaultdict(list)
    for row in rows.order_by("at", "created_at").values_list("service", *availability.COLUMNS):
        by_service[row[0]].append(row[1:])
    return by_service
