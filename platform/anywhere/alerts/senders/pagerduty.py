"""PagerDuty's Events API v2: https://developer.pagerduty.com/docs/send-alert-event.

One message opens one incident, however many alerts it contains; the incident is resolved with its last alert.
"""

from __future__ import annotations

import re
from typing import Any

from django.conf import settings

from anywhere.alerts.rules import messages
from anywhere.alerts.rules.lifecycle import RESOLVED
from anywhere.alerts.senders import requests
from anywhere.alerts.senders.sender import Delivery, Sender, Setting

_KEY = re.compile(r"[A-Za-z0-9]{32}")


def _key(value: Any) -> str:
    if not isinstance(value, str) or not _KEY.fullmatch(value):
        raise ValueError("Enter the integration key: 32 letters and digits.")
    return value


def _send(delivery: Delivery) -> None:
    message, key = delivery.message, delivery.settings["key"]
    address = f"{settings.PAGERDUTY_URL}/v2/enqueue"
    news = [entry for entry in message.entries if entry.event != RESOLVED]
    for incident in dict.fromkeys(entry.incident or delivery.id for entry in news):
        about = [entry for entry in news if (entry.incident or delivery.id) == incident]
        incident_message = messages.Message(message.organization, message.url, tuple(about), message.written_at)
        payload = {
            "summary": messages.subject(incident_message),
            "source": about[0].service or about[0].cluster or "Anywhere",
            "severity": about[0].severity,  # the worst comes first
            "custom_details": {"alerts": messages.plain_text(incident_message)},
        }
        links = [{"href": about[0].url if len(about) == 1 else message.url, "text": messages.OPEN_PAGE}]
        event = {"routing_key": key, "event_action": "trigger", "dedup_key": incident}
        requests.post(address, event | {"payload": payload, "links": links}, is_from_settings=True)
    is_test = any(entry.event == messages.TEST for entry in message.entries)
    for incident in (*message.ended, *([delivery.id] if is_test else [])):
        event = {"routing_key": key, "event_action": "resolve", "dedup_key": incident}
        requests.post(address, event, is_from_settings=True)


SENDER = Sender((Setting("key", _key, is_secret=True),), _send)
