"""Startup probes: failures while a program starts are expected, and ignored as long as the probe may still succeed."""

from __future__ import annotations

from datetime import datetime

from anywhere.kubernetes.objects import Raw, elapsed, mappings_at, number_at, text_at, value_at
from anywhere.lib.times import parse_time

# Kubernetes defaults for a probe: https://kubernetes.io/docs/concepts/workloads/pods/probes/
PERIOD, FAILURES = 10, 3


def is_startup_failure(event: Raw) -> bool:
    """Return whether an event reports a failed startup probe."""
    text = (text_at(event, "message") or text_at(event, "note")).lower()
    return text_at(event, "reason") == "Unhealthy" and text.startswith("startup probe ")


def may_still_start(pod: Raw, now: datetime | None) -> bool:
    """Return whether every container has started, or is in its first run and within its startup probe's time limit.

    A restarted container gets no such allowance: it may have been killed because its startup probe kept failing.
    """
    statuses = mappings_at(pod, "status", "initContainerStatuses") + mappings_at(pod, "status", "containerStatuses")
    if any(number_at(status, "restartCount") for status in statuses):
        return False
    containers = mappings_at(pod, "spec", "initContainers") + mappings_at(pod, "spec", "containers")
    seconds = {text_at(one, "name"): _seconds(one) for one in containers if "startupProbe" in one}
    for status in statuses:
        began = parse_time(value_at(status, "state", "running", "startedAt"))
        limit = seconds.get(text_at(status, "name"))
        if limit and began and value_at(status, "started") is not True and elapsed(now, began) >= limit:
            return False
    return True


def _seconds(container: Raw) -> int:
    """Return how long after its start a container is stopped when its startup probe never succeeds."""
    delay = number_at(container, "startupProbe", "initialDelaySeconds")
    period = number_at(container, "startupProbe", "periodSeconds", default=PERIOD)
    return delay + period * number_at(container, "startupProbe", "failureThreshold", default=FAILURES)
