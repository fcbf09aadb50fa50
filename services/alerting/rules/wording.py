"""The texts of an alert that a rule opens."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from services.alerting.rules.alert_rules import Rule
from services.alerting.rules.annotations import render
from services.alerting.rules.firing import Active
from services.metrics.rules.shared_disks import ADVICE, SHARES

MAX_NAMED = 5  # series in one text
HIDDEN_LABELS = ("namespace", "job", "instance", "endpoint", "prometheus")


def describe(service: str, rule: Rule, state: Active, *, shares_disk: bool = False) -> tuple[str, str, str]:
    """Return title, detail and what to do; `shares_disk`: the rule measures a volume that shares a node's disk."""
    first = state.series[0]
    summary = _rendered(rule.summary, rule, first)
    if shares_disk:
        return f"{service}: {summary.rstrip('.')} (it {SHARES})", _cause(rule, state), ADVICE
    return f"{service}: {summary.rstrip('.')}", _cause(rule, state), _rendered(rule.help, rule, first)


def _rendered(template: str, rule: Rule, series: Mapping[str, Any]) -> str:
    labels = {"alertname": rule.name, **series["labels"], **rule.labels}
    return render(template, labels, float(series["value"]))


def _cause(rule: Rule, state: Active) -> str:
    """Return a sentence that names the rule and the series for which it is true."""
    named = [
        ", ".join(f"{name} {text}" for name, text in sorted(one["labels"].items()) if name not in HIDDEN_LABELS)
        for one in state.series
    ]
    shown = [text for text in dict.fromkeys(named) if text]
    more = f" and {len(shown) - MAX_NAMED} more" if len(shown) > MAX_NAMED else ""
    of = f" for {'; '.join(shown[:MAX_NAMED])}{more}" if shown else ""
    return f"The alert rule {rule.name} is firing{of}."


def unknown_since(when: datetime, why: str) -> str:
    """Return the sentence for an alert that can no longer be evaluated."""
    return f"{why} since {when:%H:%M} UTC on {when.day} {when:%B}, so it is unknown whether this persists."
