"""Queries on alerts, mutes and channels."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from django.db.models import Count, Q, QuerySet
from django.utils import timezone

from anywhere.accounts.models import Organization
from anywhere.alerts.models import Alert, AlertState, Channel, Evaluation, Mute, Notice, NoticeEntry, Severity
from anywhere.alerts.rules.covering import AFTER_RECOVERY
from anywhere.alerts.rules.matching import AlertFilter, Route, matches

MAX_NOTICES = 100  # per alert
LATE = timedelta(seconds=30)
PACKAGE = "package"  # the source of alerts whose rules come from packages
AROUND = timedelta(minutes=30)


def alerts(
    organization: Organization,
    state: str = "",
    severity: Sequence[str] = (),
    cluster: Sequence[str] = (),
    service: Sequence[str] = (),
) -> QuerySet[Alert]:
    """Return the alerts of an organization that match every filter; `cluster` and `service` take ids."""
    rows = Alert.objects.filter(organization=organization).exclude(state=AlertState.PENDING)
    given = {"state__in": [state] if state else [], "severity__in": severity}
    given |= {"cluster_id__in": cluster, "service_id__in": service}
    rows = rows.filter(**{name: values for name, values in given.items() if values})
    return rows.select_related("acknowledged_by").defer("routes", "named")


def covering_alerts(now: datetime) -> QuerySet[Alert]:
    """Return the alerts of all organizations that can cover others: they fail, or did until a moment ago."""
    recent = now - AFTER_RECOVERY
    unresolved = Q(state=AlertState.OPEN, is_failing_since__gt=recent) | Q(is_failing=True) & Q(resolved_at=None)
    return Alert.objects.filter(unresolved | Q(resolved_at__gt=recent))


def open_counts(organization: Organization) -> dict[str, int]:
    """Return how many open critical and warning alerts there are."""
    rows = Alert.objects.filter(organization=organization, is_open=1).values("severity")
    found = {row["severity"]: row["count"] for row in rows.annotate(count=Count("pk"))}
    return {severity: found.get(severity, 0) for severity in (Severity.CRITICAL.value, Severity.WARNING.value)}


def is_evaluation_late(now: datetime | None = None) -> bool:
    """Return whether alerts have not been evaluated for a while; the watcher then takes over from the workers."""
    return not Evaluation.objects.filter(evaluated_at__gt=(now or timezone.now()) - LATE).exists()


def metrics_window(alert: Alert) -> dict[str, datetime] | None:
    """Return {from, to} around the start of an alert that comes from the metrics of a service."""
    if alert.source != PACKAGE or alert.service_id is None:
        return None
    return {"from": alert.started_at - AROUND, "to": min(alert.started_at + AROUND, timezone.now())}


def mutes(organization: Organization | UUID, now: datetime | None = None) -> QuerySet[Mute]:
    """Return the mutes that have not ended."""
    rows = Mute.objects.filter(organization=organization, until__gt=now or timezone.now())
    return rows.select_related("created_by")


def muted_until(alert: Alert | Route, current: Iterable[Mute]) -> datetime | None:
    """Return when the last of the mutes that match an alert ends, or None."""
    return max((mute.until for mute in current if matches(filter_of_mute(mute), alert)), default=None)


def filter_of_mute(mute: Mute) -> AlertFilter:
    """Return the filter that selects a mute's alerts."""
    return AlertFilter(
        severities=mute.severity,
        clusters=[str(mute.cluster)] if mute.cluster else (),
        services=[str(mute.service)] if mute.service else (),
        packages=[mute.package] if mute.package else (),
    )


def filter_of_channel(channel: Channel) -> AlertFilter:
    """Return the filter that selects a channel's alerts."""
    return AlertFilter(channel.severities, channel.clusters, (), channel.packages, channel.labels)


def notices(alert: Alert) -> list[dict[str, Any]]:
    """Return the notices of an alert: {channel, event, state, created_at, delivered_at, error}, oldest first."""
    rows = NoticeEntry.objects.filter(alert=alert).select_related("notice__channel")
    newest = rows.defer("notice__message", "notice__channel__secrets_blob").order_by("-created_at", "-id")
    return [_notice(entry, entry.notice) for entry in newest[:MAX_NOTICES]][::-1]


def _notice(entry: NoticeEntry, notice: Notice) -> dict[str, Any]:
    channel = notice.channel
    return {
        "channel": {"id": channel.pk, "name": channel.name, "kind": channel.kind},
        "event": entry.event,
        "state": notice.state,
        "created_at": entry.created_at,
        "delivered_at": notice.delivered_at,
        "error": notice.error,
    }
