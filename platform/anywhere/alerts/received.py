"""The alerts that come in from an Alertmanager.

`services/selectors/received_alerts.py` tells of them, since it knows the services that their labels name.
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
MAX_SENT, MAX_KEPT = 500, 2000  # alerts in one message, and firing in an organization
MAX_LABELS, LONGEST_NAME, LONGEST_VALUE = 50, 100, 500
LONGEST_LINK = 2000
UNHEARD = timedelta(hours=25)  # Alertmanager repeats what fires, by default every 4 hours; many choose a day
Given = Mapping[str, Any]


def receive(organization: Organization, given: Sequence[Given], now: datetime | None = None) -> None:
    """Keep the alerts that fire and forget those that are resolved; what this portal sent itself is left out.

    Raise TooManyReceived for new ones over the limit, after the others were taken.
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
    room = max(0, MAX_KEPT - stored.filter(heard_at__gte=now - UNHEARD).count()) if new else 0
    refused = set(new[room:])
    ReceivedAlert.objects.bulk_create(
        [_row(organization, key, one, now) for key, one in firing.items() if key not in refused],
        update_conflicts=True,
        unique_fields=["organization", "fingerprint"],
        update_fields=["labels", "title", "detail", "link", "started_at", "heard_at"],
    )
    if refused:
        raise errors.too_many_received(len(refused), MAX_KEPT)


def _sent_by_this_portal(given: Iterable[Given]) -> set[str]:
    """Return the labels `alert` that are alerts of this portal: its channels set them."""
    labels = {one["labels"].get("alert", "") for one in given}
    ids = {label: id_ for label in labels if (id_ := uuid_of(label))}
    sent = set(Alert.objects.filter(pk__in=ids.values()).values_list("pk", flat=True)) if ids else set()
    return {label for label, id_ in ids.items() if id_ in sent}


def _row(organization: Organization, fingerprint: str, one: Given, now: datetime) -> ReceivedAlert:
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
        started_at=one["startsAt"] if now - one["startsAt"] < timedelta(days=3650) else now,  # Go's zero is the year 1
        heard_at=now,
    )


def _link(text: str) -> str:
    """Return an address that a browser may open, else ""; one that is too long leads nowhere when it is cut."""
    shown = redact.text(text, limit=LONGEST_LINK + 1)
    try:
        address = urlsplit(shown)
    except ValueError:
        return ""
    fits = address.scheme in ("http", "https") and address.hostname and len(shown) <= LONGEST_LINK
    return shown if fits and shown == text else ""
