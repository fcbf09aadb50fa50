"""What healing reads from the portal's own rows."""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import datetime, timedelta

from django.db.models import Count, Q
from django.utils.crypto import salted_hmac

from anywhere.kubernetes.health.verdicts import UNHEALTHY
from services.core.models import Service, ServiceState
from services.healing.models import Exemption
from services.healing.rules import playbooks
from services.healing.rules.drift import Deviation
from services.policies.models import Action

KIND = "healing"
TOGETHER = timedelta(minutes=15)


def fingerprint(difference: Deviation) -> str:
    """Return a digest of the live value; it is keyed, since the value may be a password."""
    return salted_hmac("healing", json.dumps(difference.live, sort_keys=True), algorithm="sha256").hexdigest()


def states(service: Service, differences: Sequence[Deviation]) -> dict[str, str]:
    """Return `open`, `kept` or `ignored` for the id of each difference."""
    rows = Exemption.objects.filter(service=service).values_list("difference", "fingerprint")
    known = dict(rows) if differences else {}
    return {
        one.id: {"": "ignored", fingerprint(one): "kept"}.get(known.get(one.id, "?"), "open") for one in differences
    }


def why_not_act(service: Service, now: datetime) -> str:
    """Return why no policy should repair the service now; "" when one may."""
    if service.verdict in UNHEALTHY and (since := service.health_since):
        together = Q(verdict__in=UNHEALTHY, health_since__range=(since - TOGETHER, since + TOGETHER))
        others = Service.objects.filter(cluster=service.cluster_id, state=ServiceState.PRESENT)
        if reason := playbooks.outbreak(**others.aggregate(sick=Count("pk", filter=together), services=Count("pk"))):
            return reason
    repairs = Action.objects.filter(service=service, kind=KIND, operation__isnull=False, at__gt=now - timedelta(days=1))
    return playbooks.spent_budget(list(repairs.values_list("at", flat=True)), now)
