"""The only way from an id to an alert, a mute or a channel."""

from __future__ import annotations

from typing import Any

from anywhere.accounts import access
from anywhere.accounts.models import User
from anywhere.alerts.models import Alert, AlertState, Channel, Mute


def get_alert(user: User | None, id: Any, *, to: access.To = "view") -> Alert:
    """Return the alert if the person's role in its organization allows `to`."""
    rows = Alert.objects.exclude(state=AlertState.PENDING).select_related("acknowledged_by", "organization")
    return access.get_row(rows, user, id, to=to)


def get_mute(user: User | None, id: Any, *, to: access.To = "view") -> Mute:
    """Return the mute if the person's role in its organization allows `to`."""
    return access.get_row(Mute.objects.select_related("organization"), user, id, to=to)


def get_channel(user: User | None, id: Any, *, to: access.To = "view") -> Channel:
    """Return the channel if the person's role in its organization allows `to`."""
    return access.get_row(Channel.objects.select_related("organization"), user, id, to=to)
