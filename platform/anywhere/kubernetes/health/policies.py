"""Health of HorizontalPodAutoscaler and PodDisruptionBudget."""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import datetime

from anywhere.kubernetes.health.sentences import sentence
from anywhere.kubernetes.health.verdicts import DEGRADED, HEALTHY, PROGRESSING, Health
from anywhere.kubernetes.objects import Raw, elapsed, mappings_at, text_at
from anywhere.lib.times import parse_time

GRACE_SECONDS = 180.0  # pod metrics appear a minute after a pod starts, and the autoscaler syncs every 15 seconds
_BAD_SCALE = {"FailedGetScale", "FailedUpdateScale"}
_BAD_METRIC = {
    "FailedGetResourceMetric",
    "FailedGetObjectMetric",
    "FailedGetPodsMetric",
    "FailedGetExternalMetric",
    "FailedComputeMetricsReplicas",
    "InvalidSelector",
}


def autoscaler(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of an autoscaler of autoscaling/v1 or v2."""
    conditions = {text_at(entry, "type"): entry for entry in mappings_at(obj, "status", "conditions")}
    if not conditions:
        conditions = _from_annotation(
            text_at(obj, "metadata", "annotations", "autoscaling.alpha.kubernetes.io/conditions")
        )
    scale, metric = conditions.get("AbleToScale", {}), conditions.get("ScalingActive", {})
    if text_at(scale, "reason") in _BAD_SCALE:
        return Health(DEGRADED, "autoscaler.cannot_scale", sentence(text_at(scale, "message")))
    if text_at(metric, "reason") in _BAD_METRIC:
        if _is_new(metric, now):
            return Health(PROGRESSING, "autoscaler.starting", "The autoscaler waits for the first pod metrics.")
        return Health(DEGRADED, "autoscaler.no_metrics", sentence(text_at(metric, "message")))
    if text_at(scale, "status") == "True" or text_at(conditions.get("ScalingLimited", {}), "status") == "True":
        return Health(HEALTHY)
    return Health(PROGRESSING, "autoscaler.starting", "The autoscaler has not reported a status yet.")


def _is_new(entry: Raw, now: datetime | None) -> bool:
    return now is not None and elapsed(now, parse_time(entry.get("lastTransitionTime"))) < GRACE_SECONDS


def _from_annotation(text: str) -> dict[str, Raw]:
    try:
        found = json.loads(text or "[]")
    except ValueError:
        return {}
    return (
        {text_at(entry, "type"): entry for entry in found if isinstance(entry, Mapping)}
        if isinstance(found, list)
        else {}
    )


def disruption_budget(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of a disruption budget; too few pods is reported on the workload, not on the budget."""
    for entry in mappings_at(obj, "status", "conditions"):
        if text_at(entry, "status") == "False" and text_at(entry, "reason") != "InsufficientPods":
            if _is_new(entry, now):
                return Health(PROGRESSING, "budget.starting", "The disruption budget has not found its pods yet.")
            return Health(DEGRADED, "budget.failed", sentence(text_at(entry, "message")))
    return Health(HEALTHY)
