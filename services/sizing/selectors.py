"""What the portal's own rows add to the history of a service's use."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from services.core.models import Service
from services.core.selectors.effective_values import merged, merged_values
from services.policies.models import Policy
from services.sizing.rules.advice import DAYS

MOST_KILLS = 200


@dataclass(frozen=True)
class Kill:
    """A container that was restarted because it ran out of memory."""

    pod: str
    container: str
    at: datetime


def kills(service: Service, now: datetime) -> Sequence[Kill]:
    """Return the kills in the days of the history, newest first."""
    rows = service.sightings.filter(kind="restart", reason="OOMKilled", at__gte=now - timedelta(days=DAYS))
    newest = rows.order_by("-at").values_list("object", "key", "at")[:MOST_KILLS]
    return [Kill(pod.removeprefix("Pod "), key.rpartition("/")[2], at) for pod, key, at in newest]


def values_at(service: Service, at: datetime) -> Mapping[str, Any]:
    """Return the merged values of the revision that was in effect at a time."""
    row = service.revisions.filter(created_at__lte=at).select_related("version").order_by("-number").first()
    return merged(row.version, row.plan, row.values) if row else merged_values(service)


def autoscaled_resources(service: Service) -> set[str]:
    """Return the metrics that the service is scaled by; a chart's own autoscaler is taken to use CPU."""
    metrics = {one.spec["metric"] for one in Policy.objects.filter(service=service, kind="load")}
    others = {one["kind"] for one in (service.objects_seen or {}).get("others") or []}
    return metrics | ({"cpu"} if "HorizontalPodAutoscaler" in others else set())
