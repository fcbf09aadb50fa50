"""Actions on alerts, mutes and channels; each action writes its audit entry in its transaction."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from django.db import IntegrityError, transaction
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from anywhere.alerts import errors
from anywhere.alerts.models import Alert, Channel, Mute, Notice, NoticeState
from anywhere.alerts.senders import SENDERS
from anywhere.lib.api.faults import InvalidRequest
from anywhere.lib.times import format_time

MAX_CHANNELS, MAX_MUTES = 50, 200
LONGEST_MUTE = timedelta(days=90)


def acknowledge(alert: Alert, user: User, acknowledged: bool) -> Alert:
    """Acknowledge or unacknowledge the alert and return it; no reminders are sent while it is acknowledged."""
    if (alert.acknowledged_at is not None) == acknowledged:
        return alert
    with transaction.atomic():
        alert.acknowledged_at = timezone.now() if acknowledged else None
        alert.acknowledged_by = user if acknowledged else None
        alert.save(update_fields=["acknowledged_at", "acknowledged_by"])
        write_audit(alert.organization, user, "alert.acknowledge", _subject(alert), {"acknowledged": acknowledged})
    return alert


def _subject(alert: Alert) -> tuple[str, Any, str]:
    return "alert", alert.pk, alert.title


def mute(organization: Organization, user: User, until: datetime, **filters: Any) -> Mute:
    """Create and return a mute."""
    now = timezone.now()
    if not now < until <= now + LONGEST_MUTE:
        problem = f"The end must be in the future, at most {LONGEST_MUTE.days} days away."
        raise InvalidRequest(problem, fields={"until": [problem]})
    if Mute.objects.filter(organization=organization, until__gt=now).count() >= MAX_MUTES:
        raise errors.too_many_mutes(MAX_MUTES)
    with transaction.atomic():
        row = Mute.objects.create(organization=organization, created_by=user, until=until, **filters)
        detail = {"until": format_time(until, numeric_offset=True), "reason": row.reason}
        write_audit(organization, user, "mute.create", row, detail)
    return row


def delete_mute(row: Mute, user: User) -> None:
    """End the mute now."""
    with transaction.atomic():
        write_audit(row.organization, user, "mute.delete", row)
        row.delete()


def create_channel(
    organization: Organization, user: User, kind: str, given: Mapping[str, Any], **fields: Any
) -> Channel:
    """Create and return a channel. Generated secrets are in its `made_secrets`, to be shown only once."""
    if reason := SENDERS[kind].unavailable():
        raise errors.ChannelUnavailable(reason, fields={"kind": [reason]})
    if Channel.objects.filter(organization=organization).count() >= MAX_CHANNELS:
        raise errors.too_many_channels(MAX_CHANNELS)
    row = Channel(organization=organization, kind=kind, **fields)
    _set_quiet_hours(row, user, row.quiet_hours)
    row.made_secrets = _set_up(row, given)  # type: ignore[attr-defined]
    _save(row, user, "channel.create")
    return row


def change_channel(row: Channel, user: User, given: Mapping[str, Any] | None = None, **fields: Any) -> Channel:
    """Update and return the channel; omitted settings keep their values. Generated secrets are in `made_secrets`."""
    for name, value in fields.items():
        setattr(row, name, value)
    if "quiet_hours" in fields:
        _set_quiet_hours(row, user, fields["quiet_hours"])
    if given is not None:
        row.made_secrets = _set_up(row, given)  # type: ignore[attr-defined]
        row.failing_since, row.retry_at, row.last_error = None, None, ""
    _save(row, user, "channel.change")
    if not row.enabled:
        waiting = Notice.objects.filter(channel=row, state=NoticeState.WAITING)
        waiting.update(state=NoticeState.FAILED, error="The channel was turned off.")
    return row


def _set_quiet_hours(row: Channel, user: User, hours: Mapping[str, str] | None) -> None:
    """Set the quiet hours. They follow the time zone of `person`, else a fixed `time_zone`, else that of `user`."""
    if hours is None or ("time_zone" in hours and "person" not in hours):
        row.quiet_hours, row.quiet_for = hours, None
        return
    email = hours.get("person", user.email)
    member = row.organization.memberships.select_related("user").filter(user__email__iexact=email).first()
    if member is None:
        raise errors.no_member(email)
    if not (zone := member.user.time_zone):
        raise errors.no_time_zone(email)
    if hours.get("time_zone", zone) != zone:
        raise errors.other_time_zone(email, zone)
    row.quiet_hours, row.quiet_for = {"from": hours["from"], "to": hours["to"], "time_zone": zone}, member


def _save(row: Channel, user: User, action: str) -> None:
    try:
        with transaction.atomic():
            row.save()
            write_audit(row.organization, user, action, row, {"kind": row.kind, "enabled": row.enabled})
    except IntegrityError:
        raise errors.channel_name_taken(row.name) from None


def _set_up(row: Channel, given: Mapping[str, Any]) -> dict[str, Any]:
    """Set the channel's settings and secrets, and return the secrets that were generated."""
    known = {setting.name: setting for setting in SENDERS[row.kind].settings}
    problems = {f"settings.{name}": ["Unknown setting."] for name in given if name not in known}
    shown, secrets = dict(row.settings), row.known_secrets()
    made: dict[str, Any] = {}
    for name, setting in known.items():
        place = secrets if setting.is_secret else shown
        try:
            if name in given:
                place[name] = setting.read(given[name])
            elif name not in place and setting.default is not None:
                place[name] = setting.default()
                made |= {name: place[name]} if setting.is_secret else {}
            elif name not in place:
                raise ValueError("This setting is required.")
        except ValueError as error:
            problems[f"settings.{name}"] = [str(error)]
    if problems:
        raise InvalidRequest(" ".join(messages[0] for messages in problems.values()), fields=problems)
    row.settings, row.secrets = shown, secrets
    return made


def delete_channel(row: Channel, user: User) -> None:
    """Delete the channel and its pending notifications."""
    with transaction.atomic():
        write_audit(row.organization, user, "channel.delete", row, {"kind": row.kind})
        row.delete()
