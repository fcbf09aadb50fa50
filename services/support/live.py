"""A managed service's metrics as its provider sees them."""

from __future__ import annotations

from typing import Any

from services.core.models import Service
from services.core.rules.providers.causes import without_quotes
from services.metrics.live.metrics import read_metrics

FIELDS = ("state", "from", "to", "step", "times", "now")
PANEL_FIELDS = ("id", "title", "help", "kind", "unit", "series")
DETAILS = {
    "no_data": "The customer's Prometheus has no data for this time.",
    "unreachable": "The customer's cluster or its Prometheus does not answer.",
    "not_installed": "The customer's cluster has no Prometheus, so there are no graphs.",
}


def metrics_for_provider(service: Service, start: float, end: float) -> dict[str, Any]:
    """Return the plots and current usage, without the texts that name the customer's addresses and changes."""
    metrics = read_metrics(service, start, end)
    panels = [
        {name: panel[name] for name in PANEL_FIELDS} | {"problem": panel["problem"] and "It could not be read."}
        for panel in metrics["panels"]
    ]
    marks = [mark for mark in metrics["marks"] if mark["kind"] == "health"]
    return {name: metrics[name] for name in FIELDS} | {
        "panels": panels,
        "marks": [mark | {"title": without_quotes(mark["title"])} for mark in marks],
        "detail": DETAILS.get(metrics["state"], ""),
        "source": "",
        "hint": None,
    }
