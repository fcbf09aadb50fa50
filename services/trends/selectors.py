"""Counts over time. Each series is one query, whatever the number of rows."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from django.db.models import Aggregate, Count, F, OuterRef, Q, QuerySet, Subquery, Sum, Value
from django.db.models.functions import Coalesce, Greatest, Least

from anywhere.accounts.models import Organization
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.operations.models import Operation, State
from catalog.models import Provider
from services.core.models import Service, ServiceState
from services.core.selectors.provider_adoption import WEEKS
from services.metering.selectors import provider_spans
from services.support.models import SupportMessage, SupportRequest

DAYS = 30
DAY, WEEK = timedelta(days=1), timedelta(weeks=1)


def of_portal(now: datetime) -> dict[str, Any]:
    """Return the portal's size at this time of each of the last days, oldest first, and its services by verdict.

    A deleted organization leaves no rows, so it is missing from the earlier days too.
    """
    moments = _moments(now, DAY, DAYS)
    clusters = Cluster.objects.exclude(state__in=(ClusterState.REGISTERING, ClusterState.FAILED))
    removed = clusters.filter(state=ClusterState.REMOVED).annotate(
        ended_at=Coalesce(_first("remove", "cluster", "pk"), "created_at")
    )
    services = Service.objects.filter(is_trial=False, state__in=(ServiceState.PRESENT, ServiceState.UNINSTALLED))
    uninstalled = services.filter(state=ServiceState.UNINSTALLED).annotate(
        ended_at=Coalesce(_first("uninstall", "service", "pk"), _first("remove", "cluster", "cluster"), "created_at")
    )
    failed = Operation.objects.filter(state=State.FAILED, parent=None, finished_at__gt=moments[0] - DAY)
    verdicts = services.filter(state=ServiceState.PRESENT).order_by().values_list("verdict").annotate(Count("pk"))
    return {
        "days": _rows(
            moments,
            organizations=_until(Organization.objects.all(), "created_at", moments),
            clusters=_existing(clusters, removed, moments),
            services=_existing(services, uninstalled, moments),
            failed_operations=_within(failed, "finished_at", moments, DAY),
        ),
        "health": dict(verdicts),
    }


def of_provider(provider: Provider, now: datetime) -> dict[str, Any]:
    """Return the usage and the new support requests of each of the last weeks, and the requests that are open."""
    moments = _moments(now, WEEK, WEEKS)
    spans = provider_spans(provider).filter(Q(end=None) | Q(end__gt=moments[0] - WEEK), is_installed=True)
    used = _each(spans, [_time_within(moment - WEEK, moment) for moment in moments])
    requests = SupportRequest.objects.filter(provider=provider)
    last = SupportMessage.objects.filter(request=OuterRef("pk")).order_by("-created_at").values("is_from_provider")
    still_open = requests.filter(ended_at=None, expires_at__gt=now)
    answered = list(still_open.values_list(Subquery(last[:1]), flat=True))
    return {
        "weeks": _rows(
            moments,
            hours=[round(time / timedelta(hours=1), 1) for time in used],
            support_requests=_within(requests, "created_at", moments, WEEK),
        ),
        "open_support_requests": len(answered),
        "unanswered_support_requests": sum(not is_answered for is_answered in answered),
    }


def _moments(now: datetime, step: timedelta, number: int) -> list[datetime]:
    return [now - step * back for back in reversed(range(number))]


def _first(kind: str, subject_type: str, field: str) -> Subquery:
    """Return when the first such operation succeeded; a later uninstall only deletes the data that was kept."""
    rows = Operation.objects.filter(subject_type=subject_type, subject_id=OuterRef(field), kind=kind)
    return Subquery(rows.filter(state=State.SUCCEEDED).order_by("created_at").values("finished_at")[:1])


def _each(rows: QuerySet[Any], aggregates: Sequence[Aggregate]) -> list[Any]:
    named = {f"at_{place}": aggregate for place, aggregate in enumerate(aggregates)}
    found = rows.aggregate(**named)
    return [found[name] for name in named]


def _until(rows: QuerySet[Any], field: str, moments: Sequence[datetime]) -> list[int]:
    return _each(rows, [Count("pk", filter=Q(**{f"{field}__lte": moment})) for moment in moments])


def _within(rows: QuerySet[Any], field: str, moments: Sequence[datetime], step: timedelta) -> list[int]:
    return _each(rows, [Count("pk", filter=Q(**{f"{field}__gt": at - step, f"{field}__lte": at})) for at in moments])


def _existing(rows: QuerySet[Any], ended: QuerySet[Any], moments: Sequence[datetime]) -> list[int]:
    """Return how many rows existed at each moment; `ended` are those of them with an `ended_at`."""
    made = _until(rows, "created_at", moments)
    # As a group, the end of a row is looked up once and not for each moment.
    ends = ended.order_by().values("ended_at").annotate(number=Count("pk"))
    gone = _each(ends, [Sum("number", filter=Q(ended_at__lte=moment), default=0) for moment in moments])
    return [more - less for more, less in zip(made, gone, strict=True)]


def _time_within(start: datetime, end: datetime) -> Sum:
    overlap = Least(Coalesce("end", Value(end)), Value(end)) - Greatest(F("start"), Value(start))
    return Sum(overlap, filter=Q(start__lt=end) & (Q(end=None) | Q(end__gt=start)), default=timedelta())


def _rows(moments: Sequence[datetime], **series: Sequence[float]) -> list[dict[str, Any]]:
    return [{"at": at} | {name: one[place] for name, one in series.items()} for place, at in enumerate(moments)]
