"""What the page of a service says about its alert rules: the state of each, and why none is evaluated."""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from typing import Any

from django.utils import timezone

from services.alerting.models import ActiveRule, RuleRound
from services.alerting.rules.alert_rules import Rule
from services.alerting.selectors.alert_rules import METRICS_OFF, offers_metrics, rules_of
from services.core.models import Service
from services.metrics.selectors.monitoring import endpoint_of, neighbours

STALE = timedelta(minutes=3)
NO_STATE_METRICS = "This rule reads metrics of kube-state-metrics, which the package monitoring does not collect."
NO_RULES = "The package has no alert rules. You are still notified when the service fails."
SIMULATED = "This is a practice cluster: its metrics are simulated, so no alert rule is evaluated."
NOT_INSTALLED = "This cluster has no monitoring, so the alert rules of the package are not evaluated."
WAITING = "The rules are evaluated for the first time within a minute."
UNREACHABLE = "Prometheus does not answer, so the state of the rules is unknown."


def rule_states(service: Service) -> dict[str, Any]:
    """Return {state, detail, evaluated_at, rules} in the shape of the API; the cluster is not asked."""
    row = RuleRound.objects.filter(cluster=service.cluster_id).first()
    objects = row.objects_of.get(str(service.pk), []) if row else []
    rules = rules_of(service, neighbours(service), objects)
    state, detail = _state(service, row, rules, timezone.now())
    active = {one.rule: one for one in service.active_rules.all()}
    refused = row.refused.get(str(service.pk), {}) if row else {}
    return {
        "state": state, "detail": detail, "evaluated_at": row.evaluated_at if row else None,
        "rules": [_shown(service, rule, active.get(rule.name), refused.get(rule.name, "")) for rule in rules],
    }  # fmt: skip


def _state(service: Service, row: RuleRound | None, rules: list[Rule], now: datetime) -> tuple[str, str]:
    if service.cluster.is_practice:
        return "simulated", SIMULATED
    if endpoint_of(service.cluster) is None:
        return "not_installed", NOT_INSTALLED
    if row and (row.evaluated_at is None or now - row.evaluated_at > STALE) and row.problem:
        return "unreachable", f"{UNREACHABLE} {row.problem}"
    if row is None or row.evaluated_at is None:
        return "waiting", WAITING
    return ("ready", "") if rules else ("none", NO_RULES)


def _shown(service: Service, rule: Rule, active: ActiveRule | None, refused: str) -> dict[str, Any]:
    state, detail = "inactive", ""
    if rule.problem or refused:
        state, detail = "refused", rule.problem or refused
    elif not rule.is_of_cluster and not offers_metrics(service):
        state, detail = "off", METRICS_OFF
    elif rule.reads_objects and not service.cluster.prometheus:
        state, detail = "off", NO_STATE_METRICS
    elif active:
        state, detail = "firing" if active.fires else "pending", active.detail
    summary = re.sub(r"\{\{[^{}]*\}\}", "…", rule.summary)
    return {
        "name": rule.name, "summary": summary, "severity": rule.severity, "seconds": int(rule.seconds),
        "state": state, "detail": detail, "setting": "metrics.enabled" if detail == METRICS_OFF else "",
    }  # fmt: skip
