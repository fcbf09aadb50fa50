"""Why all panels of a package are empty, and what to do about it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

OFF = "The metrics of this service are off, so the panels of its package are empty. Switching them on may restart it."
NOT_COLLECTED = "Prometheus has none of this service's own metrics in this time range."
NEEDS_MONITOR = "If the Prometheus Operator runs it, the service needs a PodMonitor, which metrics.operator creates."
NEEDS_SELECTOR = (
    "If the Prometheus Operator runs it, its podMonitorSelector and podMonitorNamespaceSelector must match the "
    "service's PodMonitor."
)


def why_empty(values: Mapping[str, Any], *, may_be_overlooked: bool) -> dict[str, str] | None:
    """Return {code, detail, setting} based on a service's merged values; None when there is nothing to do.

    `may_be_overlooked`: a Prometheus that the portal did not set up knows the pods, but none of their own metrics.
    """
    metrics = values["metrics"] if isinstance(values.get("metrics"), Mapping) else {}
    if metrics.get("enabled") is False:
        return {"code": "metrics.off", "detail": OFF, "setting": "metrics.enabled"}
    if not may_be_overlooked:
        return None
    advice, setting = (NEEDS_MONITOR, "metrics.operator") if metrics.get("operator") is False else (NEEDS_SELECTOR, "")
    return {"code": "metrics.not_collected", "detail": f"{NOT_COLLECTED} {advice}", "setting": setting}
