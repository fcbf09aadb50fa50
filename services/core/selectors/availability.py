"""The availability of a service, from its sightings."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from django.db.models import Exists, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce

from services.core.models import ManagementGrant, Service, ServiceState, Sighting, Verdict
from services.core.rules.observing.availability import DAYS, DOWN, KINDS, PAUSE, UP, Availability, measure
from services.core.selectors.service_details import is_stale

COLUMNS = ("kind", "at", "reason", "count")
SightingRow = tuple[str, datetime, str, int]
STATEMENT_OPEN = timedelta(days=35)  # from the start of a month until its statement is saved, at most


def availability(service: Service, now: datetime) -> Availability:
    """Return the availability in the last 30 days, until the service was last observed."""
    start, rows = now - timedelta(days=DAYS), Sighting.objects.filter(service=service, kind__in=(*KINDS, PAUSE))
    before = rows.filter(at__lt=start, kind__in=KINDS).order_by("-at").values("at")[:1]
    recent = rows.filter(at__gte=Coalesce(Subquery(before), start)).order_by("at", "created_at")
    health = (service.health_since, service.verdict)
    end = observed_until(service, now) or start
    return of_sightings(list(recent.values_list(*COLUMNS)), health, start, end, is_new=service.created_at >= start)


def observed_until(service: Service, now: datetime) -> datetime | None:
    """Return until when a service's state is known. Only for a failed one can that be later than `observed_at`."""
    is_still_down = service.verdict == Verdict.FAILED and not is_stale(service)  # `observed_at` lags by a minute
    return now if is_still_down else service.observed_at


def of_sightings(
    rows: Sequence[SightingRow], health: tuple[datetime | None, str], start: datetime, end: datetime, *, is_new: bool
) -> Availability:
    """Return the availability from the COLUMNS of a service's sightings, oldest first; `health` is (since, verdict).

    `is_new`: the service was created within the period, so no earlier sighting is missing.
    """
    changes = [(at, state) for kind, at, state, _ in rows if kind != PAUSE]
    pauses = [(at, at + timedelta(seconds=seconds)) for kind, at, _, seconds in rows if kind == PAUSE]
    since, verdict = health
    if not changes and since:  # an earlier version of the portal deleted the sighting of a lasting state
        changes = [(since, verdict)]
    return measure(changes, start, end, pauses, is_new=is_new)


def counts_for_statement(now: datetime) -> Q:
    """Return the condition for the sightings that the open statement of a managed service may need."""
    of_service = {"service": OuterRef("service")}
    later = Sighting.objects.filter(**of_service, kind__in=KINDS, at__gt=OuterRef("at"), at__lt=now - STATEMENT_OPEN)
    return Q(Exists(ManagementGrant.objects.filter(**of_service)), ~Exists(later), kind__in=(*KINDS, PAUSE))


def counts_at(moment: datetime) -> Q:
    """Return the condition for the sightings that say whether a present service was up at a moment after them."""
    later = Sighting.objects.filter(service=OuterRef("service"), kind__in=KINDS, at__gt=OuterRef("at"), at__lt=moment)
    return Q(~Exists(later), kind__in=KINDS, reason__in=(*UP, *DOWN), service__state=ServiceState.PRESENT)
