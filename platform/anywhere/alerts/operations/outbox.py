"""The outbox: notices are written in the transaction that changes their alerts, and sent afterwards.

A notice that was sent but not marked as delivered is sent again with the same id: every message arrives at least once.
"""

from __future__ import annotations

import logging
from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from uuid import UUID, uuid4

from django.conf import settings
from django.db import transaction
from django.db.models import F, Q
from django.utils import timezone

from anywhere.accounts import sign_up_limits
from anywhere.accounts.errors import SignUpLimitReached
from anywhere.accounts.models import Organization
from anywhere.alerts import selectors
from anywhere.alerts.errors import NotDelivered
from anywhere.alerts.models import (
    REROUTED,
    Alert,
    Channel,
    ChannelKind,
    Event,
    Notice,
    NoticeEntry,
    NoticeState,
    Severity,
)
from anywhere.alerts.received import ALERTMANAGER
from anywhere.alerts.rules import messages
from anywhere.alerts.rules.matching import is_routed
from anywhere.alerts.rules.messages import Message, MessageEntry
from anywhere.alerts.rules.quiet_hours import quiet_until
from anywhere.alerts.senders import SENDERS
from anywhere.alerts.senders.sender import Delivery
from anywhere.lib import redact
from anywhere.lib.encryption import CannotDecrypt
from anywhere.lib.times import format_time
from anywhere.operations import changes

logger = logging.getLogger(__name__)
SINGLE = 3  # more alerts than this at once are combined into one message
MOST, WITHIN = 5, timedelta(seconds=60)  # rate limit of messages per channel
CLAIM = timedelta(seconds=60)  # longer than any sender takes
FIRST_RETRY, LONGEST_RETRY = timedelta(seconds=30), timedelta(minutes=30)
GIVE_UP = timedelta(days=1)
FAULTY_ATTEMPTS = 5  # for a message that fails with an internal error; then the next message is sent
UNREADABLE = "The key that encrypted this channel's secrets is missing. Enter them again."
FOLLOW_UP_EVENTS = (Event.RESOLVED, Event.REMINDER)
ESCALATING = (ChannelKind.PAGERDUTY, ChannelKind.ALERTMANAGER)  # these receivers decide whom to page by severity
AlertEvents = Sequence[tuple[Alert, str]]


def write(events: AlertEvents, now: datetime) -> None:
    """Write the notices of these events. Call it in the transaction that changes the alerts."""
    if not events:
        return
    knows = _notified_channels(
        [alert for alert, event in events if event in FOLLOW_UP_EVENTS or _has_grown(alert, event)]
    )
    organizations = {alert.organization_id for alert, _ in events}
    channels = Channel.objects.filter(organization__in=organizations, enabled=True)
    for channel in channels.select_related("quiet_for__user").defer("secrets_blob"):
        wanted = selectors.filter_of_channel(channel)
        own: list[tuple[Alert, str]] = []
        for alert, event in events:
            if alert.organization_id != channel.organization_id or _is_alertmanager_loop(channel, alert):
                continue
            has_notice = channel.pk in knows[alert.pk]
            if not (has_notice if event in FOLLOW_UP_EVENTS else is_routed(wanted, alert)):
                continue
            if not _has_grown(alert, event):
                own.append((alert, event))
            elif not has_notice:
                own.append((alert, Event.OPENED))
            elif event == Event.WORSE and _needs_severity(channel, alert, now):  # else one message per cause
                own.append((alert, event))
        _write_for(channel, own, now)


def _has_grown(alert: Alert, event: str) -> bool:
    """Return whether the event only says that the alert covers more or worse causes than before."""
    return event == REROUTED or (event == Event.WORSE and bool(alert.routes))


def _needs_severity(channel: Channel, alert: Alert, now: datetime) -> bool:
    """Return whether the receiver escalates by severity, or its notice of the alert is still held for quiet hours."""
    held = Notice.objects.filter(channel=channel, state=NoticeState.WAITING, due_at__gt=now, entries__alert=alert)
    return channel.kind in ESCALATING or held.exists()


def _is_alertmanager_loop(channel: Channel, alert: Alert) -> bool:
    """Return whether the alert came from an Alertmanager and would go to one, causing a duplicate or a loop."""
    return channel.kind == ChannelKind.ALERTMANAGER and alert.source == ALERTMANAGER


def _notified_channels(alerts: Collection[Alert]) -> dict[UUID, set[UUID]]:
    """Return the channels that were notified of each alert since it opened."""
    occurrence = {alert.pk: alert.occurrence for alert in alerts}
    rows = NoticeEntry.objects.filter(alert__in=list(occurrence)).values_list("alert", "occurrence", "notice__channel")
    found: dict[UUID, set[UUID]] = defaultdict(set)
    for alert, number, channel in rows:
        if occurrence[alert] == number:
            found[alert].add(channel)
    return found


def _write_for(channel: Channel, events: AlertEvents, now: datetime) -> None:
    until = quiet_until(channel.current_quiet_hours, now)
    later = [one for one in events if until and not _is_urgent(*one)]
    woken = _sent_as_critical(channel, [alert.pk for alert, event in later if event == Event.RESOLVED])
    later = [(alert, event) for alert, event in later if str(alert.pk) not in woken]
    at_once = [one for one in events if one not in later] if later else events
    if later and until:
        _add(channel, later, until, is_later=True)
    if at_once:
        _add(channel, at_once, now, is_later=False)


def _is_urgent(alert: Alert, event: str) -> bool:
    """Return whether the event bypasses quiet hours: the alert is critical, or is resolved after a critical notice."""
    sent_severity = alert.told_severity if event == Event.RESOLVED else ""
    return Severity.CRITICAL in (alert.severity, sent_severity)


def _sent_as_critical(channel: Channel, alerts: Collection[UUID]) -> set[str]:
    """Return the alerts that any message to the channel has reported as critical since they opened."""
    rows = NoticeEntry.objects.filter(notice__channel=channel, alert__in=alerts, occurrence=F("alert__occurrence"))
    pairs = {(notice, str(alert)) for notice, alert in rows.values_list("notice", "alert")}
    sent = Notice.objects.filter(pk__in={notice for notice, _ in pairs}).values_list("pk", "message")
    return {
        one["alert"]
        for notice, message in sent
        for one in (message or {}).get("entries", ())
        if one["severity"] == Severity.CRITICAL and (notice, one["alert"]) in pairs
    }


def _add(channel: Channel, events: AlertEvents, due_at: datetime, *, is_later: bool) -> None:
    """Add the events to a waiting notice, if any, so that a channel with a backlog gets one combined message."""
    waiting = Notice.objects.select_for_update().filter(channel=channel, state=NoticeState.WAITING, attempts=0)
    fits = waiting.filter(due_at__gte=due_at) if is_later else waiting.filter(due_at__lte=due_at)
    notice = fits.order_by("-created_at").first()
    if notice is not None:
        parts = [(notice, events)]
    else:
        groups = [events] if is_later or len(events) > SINGLE else [[one] for one in events]
        parts = [(Notice(channel=channel, due_at=due_at), group) for group in groups]
        Notice.objects.bulk_create([new for new, _ in parts])
    if not is_later:
        _pull_forward_held(channel, parts, due_at)
    NoticeEntry.objects.bulk_create(
        [
            NoticeEntry(notice=notice, alert=alert, event=event, occurrence=alert.occurrence)
            for notice, group in parts
            for alert, event in group
        ],
        batch_size=1000,
    )


def _pull_forward_held(channel: Channel, parts: Sequence[tuple[Notice, AlertEvents]], now: datetime) -> None:
    """Move the same alerts' entries that are held for quiet hours into these notices; later they would be stale."""
    waiting = Notice.objects.filter(channel=channel, state=NoticeState.WAITING, attempts=0, due_at__gt=now)
    held = [notice.pk for notice in waiting.select_for_update()]
    if not held:
        return
    for notice, events in parts:
        entries = NoticeEntry.objects.filter(notice__in=held, alert__in=[alert for alert, _ in events])
        entries.update(notice=notice)
    Notice.objects.filter(pk__in=held, entries=None).delete()


def channels_with_due_notices(now: datetime | None = None) -> list[UUID]:
    """Return the channels that have notices to send now."""
    now = now or timezone.now()
    may_retry = Q(channel__retry_at=None) | Q(channel__retry_at__lte=now)
    rows = Notice.objects.filter(may_retry, state=NoticeState.WAITING, due_at__lte=now, channel__enabled=True)
    return list(rows.values_list("channel", flat=True).distinct().order_by("channel"))


def send_due(channel: UUID | str) -> int:
    """Send a channel's due notices in order, and return how many messages were delivered."""
    delivered = 0
    while delivered < MOST and (notice := claim(channel)) is not None:
        if not deliver(notice):
            break
        delivered += 1
    return delivered


def claim(channel: UUID | str, now: datetime | None = None) -> Notice | None:
    """Claim and return the next notice, so that no other process sends it; None if no notice can be sent now."""
    now = now or timezone.now()
    with transaction.atomic():
        row = Channel.objects.select_for_update(skip_locked=True).filter(pk=channel, enabled=True).first()
        if row is None or (row.retry_at is not None and row.retry_at > now):
            return None
        if Notice.objects.filter(channel=row, delivered_at__gt=now - WITHIN).count() >= MOST:
            return None
        waiting = Notice.objects.select_for_update().filter(channel=row, state=NoticeState.WAITING, due_at__lte=now)
        notice = waiting.order_by("created_at", "id").first()
        if notice is None or (notice.claimed_until is not None and notice.claimed_until > now):
            return None
        notice.channel = row
        notice.attempts += 1
        notice.claimed_until = now + CLAIM
        notice.message = notice.message or messages.to_json(_message(notice, now))
        notice.save(update_fields=["attempts", "claimed_until", "message"])
    return notice


def deliver(notice: Notice, now: datetime | None = None) -> bool:
    """Send a claimed notice and record the outcome; return whether the next notice may be sent."""
    channel = notice.channel
    try:
        _send(channel, str(notice.pk), messages.from_json(notice.message or {}))
    except NotDelivered as error:
        return _failed(notice, error, now or timezone.now())
    except Exception as error:  # an internal error: recorded like any other failure, or nobody would notice it
        logger.exception("notice.fault", extra={"channel": str(channel.pk), "kind": channel.kind})
        reason = (
            f"The portal could not build this notification ({type(error).__name__}). See its workers' logs for details."
        )
        fault = NotDelivered(reason, retryable=notice.attempts < FAULTY_ATTEMPTS)
        return _failed(notice, fault, now or timezone.now())
    now = now or timezone.now()
    with transaction.atomic():
        Notice.objects.filter(pk=notice.pk).update(state=NoticeState.DELIVERED, delivered_at=now, error="")
        _record_delivery(channel, now)
        _announce(notice)
    return True


def _announce(notice: Notice) -> None:
    """Put the alerts of a notice on the event stream, because their pages show its delivery state."""
    changes.announce("alert", set(notice.entries.values_list("alert__organization", "alert")))


def _record_delivery(channel: Channel, now: datetime) -> None:
    """Record a successful delivery on the channel."""
    Channel.objects.filter(pk=channel.pk).update(
        last_delivered_at=now, failing_since=None, retry_at=None, last_error=""
    )


def _failed(notice: Notice, error: NotDelivered, now: datetime) -> bool:
    """Record a failure and return whether it is final; a permanently refused message does not block the next."""
    is_over = not error.retryable or now - notice.created_at > GIVE_UP
    reason = redact.text(error.detail, limit=500)
    wait = min(FIRST_RETRY * 2 ** min(notice.attempts - 1, 10), LONGEST_RETRY)
    channel = notice.channel
    logger.warning("notice.not_delivered", extra={"channel": str(channel.pk), "kind": channel.kind, "over": is_over})
    with transaction.atomic():
        state = NoticeState.FAILED if is_over else NoticeState.WAITING
        Notice.objects.filter(pk=notice.pk).update(state=state, error=reason, claimed_until=None)
        Channel.objects.filter(pk=channel.pk, failing_since=None).update(failing_since=now)
        Channel.objects.filter(pk=channel.pk).update(last_error=reason, retry_at=None if is_over else now + wait)
        _announce(notice)
    return is_over


def repeat_open_alerts(channel: Channel, now: datetime | None = None) -> None:
    """Send the open alerts again as they were last delivered: an Alertmanager forgets them when it restarts."""
    now = now or timezone.now()
    if Notice.objects.filter(channel=channel, state=NoticeState.WAITING, due_at__lte=now).exists():
        return  # what was delivered last is about to be outdated
    entries = NoticeEntry.objects.filter(notice__channel=channel, alert__is_open=1, occurrence=F("alert__occurrence"))
    delivered = entries.filter(notice__state=NoticeState.DELIVERED)
    sent = Notice.objects.filter(pk__in=delivered.values("notice")).order_by("delivered_at", "created_at")
    open_ids = {str(alert) for alert in delivered.values_list("alert", flat=True)}
    last = {
        entry.alert: replace(entry, event=messages.REMINDER)
        for message in sent.values_list("message", flat=True)
        for entry in messages.from_json(message or {}).entries
        if entry.alert in open_ids
    }
    if not last:
        return
    organization, at = channel.organization, format_time(now, numeric_offset=True)
    message = Message(organization.name, _address(organization, "inbox"), tuple(last.values()), at)
    try:
        _send(channel, str(uuid4()), message)
    except NotDelivered as error:
        logger.warning("alerts.not_repeated", extra={"channel": str(channel.pk), "reason": error.detail})


def send_test(channel: Channel) -> None:
    """Send a test message now; raise NotDelivered with the reason when that fails.

    A successful test marks the channel as recovered, so its waiting notices are sent.
    """
    now = format_time(timezone.now(), numeric_offset=True)
    url = _address(channel.organization, "inbox")
    entry = MessageEntry(
        str(uuid4()), messages.TEST, Severity.INFO, "portal", "test", f"Test of the channel {channel.name}",
        "Alert notifications will arrive here.", "", url, "", "", "", (), 0, now,
    )  # fmt: skip
    _send(channel, str(uuid4()), Message(channel.organization.name, url, (entry,), now))
    _record_delivery(channel, timezone.now())


def _send(channel: Channel, id_: str, message: Message) -> None:
    try:
        secrets = channel.secrets or {}
    except CannotDecrypt:
        raise NotDelivered(UNREADABLE, retryable=True) from None
    try:
        if channel.kind == "email":
            recipients = len(channel.settings["to"])
            sign_up_limits.use(channel.organization.allowance, sign_up_limits.MAILS, recipients, key=UUID(id_))
        SENDERS[channel.kind].send(Delivery(id_, channel.settings | secrets, message))
    except SignUpLimitReached as error:
        raise NotDelivered(error.detail) from None
    except NotDelivered as error:
        hidden = [value for value in secrets.values() if isinstance(value, str)]
        raise NotDelivered(redact.text(error.detail, hidden, limit=500), retryable=error.retryable) from None


def _message(notice: Notice, now: datetime) -> Message:
    """Return the message of a notice; if an alert has several events, only the last is used."""
    entries = list(notice.entries.select_related("alert").order_by("created_at", "id"))
    last = {entry.alert_id: entry for entry in entries}
    organization = notice.channel.organization
    shown = sorted(
        last.values(),
        key=lambda one: (one.event == Event.RESOLVED, Severity.rank(one.alert.severity), one.alert.started_at),
    )
    incidents = _incidents(notice.channel, entries)
    return Message(
        organization.name,
        _address(organization, "inbox"),
        tuple(_entry(organization, one, str(incidents[one.alert_id, one.occurrence])) for one in shown),
        format_time(now, numeric_offset=True),
        _ended({incidents[one.alert_id, one.occurrence] for one in entries if one.event == Event.RESOLVED}),
        _sent_before(notice.channel, set(last)) if notice.channel.kind == ChannelKind.ALERTMANAGER else (),
    )


def _incidents(channel: Channel, entries: Collection[NoticeEntry]) -> dict[tuple[UUID, int], UUID]:
    """Return the channel's first notice for each (alert, occurrence); an alert may have reopened meanwhile."""
    rows = NoticeEntry.objects.filter(notice__channel=channel, alert__in={one.alert_id for one in entries})
    found = rows.order_by("-created_at").values_list("alert", "occurrence", "notice")
    return {(alert, occurrence): notice for alert, occurrence, notice in found}


def _sent_before(channel: Channel, alerts: Collection[UUID]) -> tuple[tuple[str, str, str], ...]:
    """Return (alert, code, severity) of everything that was sent to the channel about these alerts."""
    notices = NoticeEntry.objects.filter(notice__channel=channel, alert__in=alerts).values("notice")
    sent = Notice.objects.filter(pk__in=notices, message__isnull=False).values_list("message", flat=True)
    ids = {str(alert) for alert in alerts}
    entries = (one for message in sent.iterator() for one in (message or {})["entries"])
    return tuple(sorted({(one["alert"], one["code"], one["severity"]) for one in entries if one["alert"] in ids}))


def _ended(incidents: Collection[UUID]) -> tuple[str, ...]:
    """Return the incidents that have no open alert left."""
    same = NoticeEntry.objects.filter(notice__in=incidents, alert__is_open=1, alert__occurrence=F("occurrence"))
    return tuple(sorted(str(one) for one in set(incidents) - set(same.values_list("notice", flat=True))))


def _entry(organization: Organization, row: NoticeEntry, incident: str) -> MessageEntry:
    alert, event = row.alert, row.event
    moment = format_time(alert.started_at, "seconds")
    page = f"services/{alert.service_id}/activity?at={moment}" if alert.service_id else "inbox"
    if alert.cluster_id and not alert.service_id:
        page = f"clusters/{alert.cluster_id}"
    resolved_at = (
        format_time(alert.resolved_at, numeric_offset=True) if event == Event.RESOLVED and alert.resolved_at else None
    )
    return MessageEntry(
        alert=str(alert.pk),
        event=event,
        severity=alert.severity,
        source=alert.source,
        code=alert.code,
        title=alert.title,
        detail=alert.detail,
        next=alert.next,
        url=f"{settings.PUBLIC_URL}{alert.page}" if alert.page else _address(organization, page),
        cluster=alert.cluster_name,
        service=alert.service_name,
        package=alert.package,
        affected=tuple(service["name"] for service in alert.affected),
        affected_count=alert.affected_count,
        started_at=format_time(alert.started_at, numeric_offset=True),
        resolved_at=resolved_at,
        incident=incident,
    )


def _address(organization: Organization, page: str) -> str:
    return f"{settings.PUBLIC_URL}/o/{organization.slug}/{page}"
