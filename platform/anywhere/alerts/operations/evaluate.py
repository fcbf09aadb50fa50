"""Turns observations into alerts, and alerts into notices, in one transaction.

It runs every few seconds in a worker, and in the watcher when no worker does it.
"""

from __future__ import annotations

import json
import logging
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import UUID

from django.db import OperationalError, transaction
from django.db.models import Q
from django.utils import timezone

from anywhere.alerts import observations, portal, selectors
from anywhere.alerts.models import REROUTED, Alert, AlertState, Evaluation, Event, Mute, Severity
from anywhere.alerts.observations import Observation
from anywhere.alerts.operations import outbox
from anywhere.alerts.rules import lifecycle
from anywhere.alerts.rules.covering import WiderCause, covers
from anywhere.alerts.rules.lifecycle import Lifecycle
from anywhere.alerts.rules.matching import Route
from anywhere.lib import redact

logger = logging.getLogger(__name__)
INTERVAL = timedelta(seconds=8)
PAUSE = timedelta(minutes=1)  # a longer gap between evaluations counts as a restart of the portal
START = timedelta(minutes=2)  # nothing is sent for this long after a start, when much looks worse than it is
MAX_AFFECTED = 20
Key = tuple[UUID, str]


def evaluate(now: datetime | None = None) -> bool:
    """Evaluate all sources; return False if an evaluation just ran or is running."""
    now = now or timezone.now()
    with transaction.atomic():
        started_at = _begin(now)
        if started_at is None:
            return False
        unresolved = Alert.objects.exclude(state=AlertState.RESOLVED)
        known = frozenset(unresolved.values_list("organization_id", "key"))
        skipped: list[str] = []
        seen = observations.collect(known, now, on_failure=skipped.append)
        skipped += [f"organization {pk}" for pk in _report_separably(seen, now)]
        if about_itself := list(portal.skipped_parts(skipped, known)):
            report(about_itself, now)
        if now - started_at >= START:
            notify(now)
        steady = Alert.objects.filter(state=AlertState.PENDING, is_failing=False)
        steady.filter(is_failing_since__lt=now - lifecycle.WITHIN).delete()
    return True


def _begin(now: datetime) -> datetime | None:
    """Return since when evaluation has run without a pause; None if an evaluation just ran or is running."""
    Evaluation.objects.get_or_create(pk=1, defaults={"evaluated_at": now - 2 * PAUSE, "resumed_at": now})
    row = Evaluation.objects.select_for_update(skip_locked=True).filter(pk=1).first()
    if row is None or now - row.evaluated_at < INTERVAL:
        return None
    if now - row.evaluated_at > PAUSE:
        row.resumed_at = now
    row.evaluated_at = now
    row.save()
    return row.resumed_at


def _report_separably(seen: Sequence[Observation], now: datetime) -> list[UUID]:
    """Report the observations; if that fails, each half of the organizations alone. Return those that still fail."""
    try:
        with transaction.atomic():
            report(seen, now)
    except OperationalError:  # a timeout or a lost connection, which each half would meet again
        raise
    except Exception:
        organizations = sorted({one.organization for one in seen})
        if len(organizations) <= 1:
            logger.exception("alerts.report_failed", extra={"organizations": list(map(str, organizations))})
            return organizations
        middle = organizations[len(organizations) // 2]
        halves = [one for one in seen if one.organization < middle], [one for one in seen if one.organization >= middle]
        return [pk for half in halves for pk in _report_separably(half, now)]
    return []


def report(seen: Iterable[Observation], now: datetime) -> None:
    """Update the alerts from the current observations. Alerts without an observation stay unchanged."""
    by_key = {(one.organization, one.key): one for one in seen}
    wider_causes = _wider_causes(by_key, now)
    covered: dict[Key, list[Observation]] = defaultdict(list)
    own: dict[Key, timedelta] = {}  # the causes with an alert of their own, and how long they must last to open it
    for key, one in by_key.items():
        keys = [(one.organization, cause) for cause in one.covered_by if one.is_failing is not False]
        near = {cause: wider_causes[cause] for cause in keys if cause in wider_causes}
        failing = next((cause for cause, wider in near.items() if wider.is_failing), None)
        if failing and one.service:
            covered[failing].append(one)
        if one.is_failing is not None and not any(_covers(wider, one, now) for wider in near.values()):
            own[key] = lifecycle.LASTING if near else lifecycle.MIN_DURATION
    rows = _rows(own, now)
    new, changed = [], []
    for key, opens_after in own.items():
        one, row = by_key[key], rows.get(key)
        if row is None and one.is_failing:
            new.append(_changed(_new(one, now), one, covered[key], now, opens_after))
        elif row is not None:
            before = _content(row)
            if _content(_changed(row, one, covered[key], now, opens_after)) != before:
                changed.append(row)
    Alert.objects.bulk_create(new, batch_size=500)
    _save(changed, COLUMNS)


COLUMNS = (
    "state", "severity", "source", "code", "title", "detail", "next", "cluster_id", "cluster_name", "service_id",
    "service_name", "package", "labels", "page", "link", "affected", "affected_count", "started_at", "resolved_at",
    "changed_at", "acknowledged_at", "acknowledged_by", "is_failing", "is_failing_since", "turns", "is_unsteady",
    "untold", "remind_at", "occurrence", "routes", "named",
)  # fmt: skip


def _save(rows: Sequence[Alert], columns: Collection[str]) -> None:
    """Update these columns by upsert: bulk_update builds a CASE branch per value, and an alert storm has many."""
    Alert.objects.bulk_create(
        rows, batch_size=500, update_conflicts=True, unique_fields=["id"], update_fields=list(columns)
    )


def _content(row: Alert) -> list[Any]:
    return [getattr(row, name) for name in COLUMNS if name != "acknowledged_by"]  # implied by acknowledged_at


def _wider_causes(by_key: Mapping[Key, Observation], now: datetime) -> dict[Key, WiderCause]:
    """Return the wider causes that fail now, or did until a moment ago."""
    wanted = {(one.organization, cause) for one in by_key.values() for cause in one.covered_by}
    causes = {}
    for row in selectors.covering_alerts(now).filter(key__in={cause for _, cause in wanted}).order_by("started_at"):
        cause = WiderCause(row.is_failing, row.is_failing_since, bool(row.is_open), row.is_unsteady, row.named)
        causes[row.organization_id, row.key] = cause
    for key in wanted & by_key.keys():
        is_failing = bool(by_key[key].is_failing)
        if key in causes and causes[key].is_failing != is_failing:
            causes[key] = replace(causes[key], is_failing=is_failing, since=now)
        elif is_failing:
            causes.setdefault(key, WiderCause(is_failing, now))
    return causes


def _covers(wider: WiderCause, one: Observation, now: datetime) -> bool:
    return one.service is not None and covers(wider, str(one.service.id), one.severity, one.since or now, now)


def _rows(wanted: Collection[Key], now: datetime) -> dict[Key, Alert]:
    """Return the newest alert of each cause, among the alerts that are unresolved or were resolved recently."""
    recent = ~Q(state=AlertState.RESOLVED) | Q(resolved_at__gt=now - lifecycle.WITHIN)
    found = Alert.objects.select_for_update().filter(recent, key__in={key for _, key in wanted})
    return {(row.organization_id, row.key): row for row in found.order_by("started_at")}


def _new(one: Observation, now: datetime) -> Alert:
    history = lifecycle.begin(one.since or now, now)
    row = Alert(organization_id=one.organization, key=one.key, started_at=history.since, changed_at=now)
    row.is_failing_since, row.turns = history.since, [turn.timestamp() for turn in history.turns]
    return row


def _changed(
    row: Alert, one: Observation, covered: Sequence[Observation], now: datetime, opens_after: timedelta
) -> Alert:
    """Update the alert from the observations of its cause and of the causes it covers, and return it."""
    routes_before = {_identity(route) for route in row.routes}
    if one.is_failing:
        _describe(row, one, covered)
        row.routes = _routes(one, covered, now)
        row.severity = min((route["severity"] for route in row.routes), key=Severity.rank, default=one.severity)
    turns = tuple(datetime.fromtimestamp(turn, UTC) for turn in row.turns)
    before = Lifecycle(row.state, row.is_failing, row.is_failing_since, turns, row.is_unsteady, row.untold)
    after = lifecycle.observe(before, bool(one.is_failing), now, one.since, opens_after)
    row.is_failing, row.is_failing_since, row.is_unsteady = after.is_failing, after.since, after.is_unsteady
    row.turns, row.untold = [turn.timestamp() for turn in after.turns], after.unsent_event
    if after.state != before.state:
        _enter(row, after, now)
    if one.is_failing:
        row.named = _named(row, covered)
    if row.state == AlertState.OPEN and row.untold in ("", REROUTED):
        if _is_worse(row.severity, row.told_severity):
            row.untold = Event.WORSE
        elif any(_identity(route) not in routes_before for route in row.routes):
            row.untold = REROUTED
    return row


def _named(row: Alert, covered: Sequence[Observation]) -> dict[str, str]:
    """Return the covered services that the alert's message names; one in an unknown state counts as critical."""
    if row.state != AlertState.OPEN:
        return {}
    causes = [(str(one.service.id), one.severity if one.is_failing else "critical") for one in covered if one.service]
    worst = dict(sorted(causes, key=lambda cause: -Severity.rank(cause[1])))
    return worst if row.untold == Event.OPENED else {id_: row.named[id_] for id_ in worst if id_ in row.named}


def _routes(wider: Observation, covered: Sequence[Observation], now: datetime) -> list[dict[str, Any]]:
    """Return the distinct routes of a wider cause and of the causes it covers, except muted causes.

    A service whose state is unknown gets the severity of the wider cause.
    """
    if not covered:
        return []
    mutes = list(selectors.mutes(wider.organization, now))
    cluster = wider.cluster.id if wider.cluster else None
    routes = [Route(wider.severity, wider.package, wider.labels)]
    for one in covered:
        severity = one.severity if one.is_failing else wider.severity
        route = Route(severity, one.package, one.labels, cluster, one.service.id if one.service else None)
        if selectors.muted_until(route, mutes) is None:
            routes.append(route)
    stored = [{"severity": one.severity, "package": one.package, "labels": dict(one.labels)} for one in routes]
    return [route for _, route in sorted({_identity(route): route for route in stored}.items())]


def _identity(route: Mapping[str, Any]) -> str:
    return json.dumps(route, sort_keys=True)


def _enter(row: Alert, history: Lifecycle, now: datetime) -> None:
    """Set the fields for the state that the alert enters."""
    row.changed_at = now
    if history.state == AlertState.RESOLVED:
        row.resolved_at = history.since
    else:
        row.occurrence += row.state == AlertState.RESOLVED
        row.started_at, row.resolved_at = min([history.since, *history.turns[-lifecycle.FLAP_TRANSITIONS :]]), None
        row.acknowledged_at = row.acknowledged_by = None
        row.told_severity = ""
        row.remind_at = lifecycle.next_reminder(row.started_at, now)
    row.state = AlertState(history.state)


def _is_worse(severity: str, notified_severity: str) -> bool:
    return bool(notified_severity) and Severity.rank(severity) < Severity.rank(notified_severity)


def _describe(row: Alert, one: Observation, covered: Sequence[Observation]) -> None:
    """Copy the descriptive fields from the observation to the alert."""
    row.source, row.code = one.source, one.code[:60]
    row.title, row.detail = redact.text(one.title, limit=200), redact.text(one.detail, limit=1000)
    notes = sorted({cause.note_if_covered for cause in covered} - {""})
    row.next = redact.text(" ".join([one.next, *notes]), limit=500)
    row.cluster_id, row.cluster_name = (one.cluster.id, one.cluster.name) if one.cluster else (None, "")
    row.service_id, row.service_name = (one.service.id, one.service.name) if one.service else (None, "")
    row.package, row.labels, row.page, row.link = one.package, dict(one.labels), one.page, one.link
    affected = {cause.service for cause in covered if cause.service}
    if affected or row.state == AlertState.PENDING:  # keep the last list of affected services until the end
        first = sorted(affected, key=lambda service: (service.name, service.id))[:MAX_AFFECTED]
        row.affected = [{"id": str(service.id), "name": service.name} for service in first]
        row.affected_count = len(affected)


def notify(now: datetime) -> None:
    """Write notices for the unsent events, and for the reminders that are due."""
    due = Q(remind_at__lte=now, state=AlertState.OPEN, acknowledged_at=None, is_unsteady=False, untold="")
    rows = Alert.objects.select_for_update(of=("self",)).select_related("organization").filter(~Q(untold="") | due)
    mutes: dict[UUID, list[Mute]] = {}
    events: list[tuple[Alert, str]] = []
    for row in rows.order_by("started_at"):
        event = row.untold or Event.REMINDER
        if row.organization_id not in mutes:
            mutes[row.organization_id] = list(selectors.mutes(row.organization, now))
        is_muted = selectors.muted_until(row, mutes[row.organization_id]) is not None
        if is_muted and event != Event.RESOLVED:  # receivers that know of the alert are told it is resolved
            continue
        row.untold = ""
        if event != Event.RESOLVED:
            row.told_severity = row.severity
        if event != REROUTED:
            row.remind_at = lifecycle.next_reminder(row.started_at, now)
        events.append((row, event))
    outbox.write(events, now)
    _save([row for row, _ in events], ("untold", "told_severity", "remind_at"))
