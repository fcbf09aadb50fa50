"""Stores the alerts received from an Alertmanager.

Their alert source is in `services/alerting`, which knows the services that their labels name.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import urlsplit

from django.utils import timezone

from anywhere.accounts.models import Organization
from anywhere.alerts import errors
from anywhere.alerts.models import Alert, ReceivedAlert
from anywhere.lib import redact
from anywhere.lib.api.faults import InvalidRequest
from anywhere.lib.ids import uuid_of

ALERTMANAGER = "alertmanager"  # the source of these alerts
MAX_SENT, MAX_KEPT = 500, 2000  # alerts per message, and firing alerts per organization
MAX_LABELS, LONGEST_NAME, LONGEST_VALUE = 50, 100, 500
LONGEST_LINK = 2000
STALE_AFTER = timedelta(hours=25)  # Alertmanager resends firing alerts, by default every 4 hours; many choose a day
AlertPayload = Mapping[str, Any]


def receive(organization: Organization, given: Sequence[AlertPayload], now: datetime | None = None) -> None:
    """Store firing alerts and delete resolved alerts; ignore alerts that this portal sent itself.

    Raise TooManyReceived for new alerts over the limit, after storing the others.
    """
    now = now or timezone.now()
    if len(given) > MAX_SENT:
        problem = f"A message has at most {MAX_SENT} alerts. Set `max_alerts: {MAX_SENT}` in Alertmanager's webhook."
        raise InvalidRequest(problem, fields={"alerts": [problem]})
    own = _sent_by_this_portal(given)
    last = {one["fingerprint"]: one for one in given if one["labels"].get("alert") not in own}
    stored = ReceivedAlert.objects.filter(organization=organization)
    stored.filter(fingerprint__in=[key for key, one in last.items() if one["status"] == "resolved"]).delete()
    firing = {key: one for key, one in sorted(last.items()) if one["status"] == "firing"}
    known = set(stored.filter(fingerprint__in=list(firing)).values_list("fingerprint", flat=True))
    new = [key for key in firing if key not in known]
    free_slots = max(0, MAX_KEPT - stored.filter(heard_at__gte=now - STALE_AFTER).count()) if new else 0
    refused = set(new[free_slots:])
    ReceivedAlert.objects.bulk_create(
        [_row(organization, key, one, now) for key, one in firing.items() if key not in refused],
        update_conflicts=True,
        unique_fields=["organization", "fingerprint"],
        update_fields=["labels", "title", "detail", "link", "started_at", "heard_at"],
    )
    if refused:
        raise errors.too_many_received(len(refused), MAX_KEPT)


def _sent_by_this_portal(given: Iterable[AlertPayload]) -> set[str]:
    """Return the values of the label `alert` that are ids of this portal's alerts; its channels set that label."""
    labels = {one["labels"].get("alert", "") for one in given}
    ids = {label: id_ for label in labels if (id_ := uuid_of(label))}
    sent = set(Alert.objects.filter(pk__in=ids.values()).values_list("pk", flat=True)) if ids else set()
    return {label for label, id_ in ids.items() if id_ in sent}


def _row(organization: Organization, fingerprint: str, one: AlertPayload, now: datetime) -> ReceivedAlert:
    labels = {name[:LONGEST_NAME]: value[:LONGEST_VALUE] for name, value in sorted(one["labels"].items())[:MAX_LABELS]}
    notes = one["annotations"]
    title = notes.get("summary") or one["labels"].get("alertname") or "An alert without a name"
    return ReceivedAlert(
        organization=organization,
        fingerprint=fingerprint,
        labels=labels,
        title=redact.text(title, limit=200),
        detail=redact.text(notes.get("description") or notes.get("message") or "", limit=1000),
        link=_link(one["generatorURL"]),
        started_at=one["startsAt"] if now - one["startsAt"] < timedelta(days=3650) else now,  # Go's zero time is year 1
        heard_at=now,
    )


def _link(text: str) -> str:
    """Return the URL if a browser may open it, else ""; a URL that is too long is dropped, as cutting breaks it."""
    shown = redact.text(text, limit=LONGEST_LINK + 1)
    try:
        address = urlsplit(shown)
    except ValueError:
        return ""
    fits = address.scheme in ("http", "https") and address.hostname and len(shown) <= LONGEST_LINK
    return shown if fits and shown == text else ""
