"""Sends to the user's own Alertmanager, which decides who is notified: `POST /api/v2/alerts`.

Alertmanager identifies an alert by its labels, which include code and severity. When either changes, the alert that was
sent before must be ended.
"""

from __future__ import annotations

import base64
from datetime import datetime, timedelta
from typing import Any

from anywhere.alerts.rules import messages
from anywhere.alerts.rules.lifecycle import RESOLVED
from anywhere.alerts.rules.messages import TEST, WORSE, Message, MessageEntry
from anywhere.alerts.senders import requests
from anywhere.alerts.senders.sender import Delivery, Sender, Setting, optional_text_of
from anywhere.lib.times import format_time, require_time

# Open alerts are repeated each minute. They expire much later, so that a restart of the portal resolves none.
EXPIRES_AFTER = timedelta(hours=1)
TEST_LASTS = timedelta(minutes=10)  # longer than the usual `group_wait` and `group_interval`, or nobody is notified
SEVERITIES = ("critical", "warning")


def _send(delivery: Delivery) -> None:
    given, message = delivery.settings, delivery.message
    now = require_time(message.written_at)
    alerts = [alert for entry in message.entries for alert in _alerts(entry, message, now)]
    headers = {}
    if given["user"]:
        credential = base64.b64encode(f"{given['user']}:{given['password']}".encode()).decode()
        headers["Authorization"] = f"Basic {credential}"
    requests.post(f"{given['url'].rstrip('/')}/api/v2/alerts", alerts, headers)


def _alerts(entry: MessageEntry, message: Message, now: datetime) -> list[dict[str, Any]]:
    lasts = {RESOLVED: timedelta(), TEST: TEST_LASTS}.get(entry.event, EXPIRES_AFTER)
    ended = {(code, severity) for alert, code, severity in message.before if alert == entry.alert}
    if entry.event in (WORSE, RESOLVED):  # even if the earlier messages are no longer stored
        ended |= {(entry.code, severity) for severity in SEVERITIES}
    identity = (entry.code, entry.severity)
    return [_alert(entry, message.organization, *one, now) for one in sorted(ended - {identity})] + [
        _alert(entry, message.organization, *identity, now + lasts)
    ]


def _alert(entry: MessageEntry, organization: str, code: str, severity: str, ends_at: datetime) -> dict[str, Any]:
    labels = {
        "alertname": code or "anywhere",
        "alert": entry.alert,
        "severity": severity,
        "organization": organization,
        "cluster": entry.cluster,
        "service": entry.service,
        "package": entry.package,
    }
    return {
        "labels": {name: value for name, value in labels.items() if value},
        "annotations": {"summary": entry.title, "description": "\n".join(messages.facts(entry))},
        "startsAt": entry.started_at,
        "endsAt": format_time(ends_at, numeric_offset=True),
        "generatorURL": entry.url,
    }


SENDER = Sender(
    (
        Setting("url", requests.read_url),
        Setting("user", optional_text_of(200), default=str),
        Setting("password", optional_text_of(500), is_secret=True, default=str),
    ),
    _send,
)
