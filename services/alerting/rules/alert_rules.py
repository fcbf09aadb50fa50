"""The alert rules of a service, from the data of its package or from PrometheusRule objects of its release."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from promql_parser import parse_duration

from catalog.rules import promql
from services.alerting.rules.memory_limits import METRIC as LIMITS
from services.metrics.rules import scoping
from services.metrics.rules.panels import fill_in

SEVERITIES = {"critical": "critical", "page": "critical", "warning": "warning", "info": "info"}
OF_THE_CLUSTER = ("kubelet_", "container_", "kube_", "node_")  # available without the service's own metrics
MAX_RULES = 50  # per service


@dataclass(frozen=True)
class ServiceScope:
    """A service's namespace and name. `others` are the names of other organizations' services in that namespace."""

    namespace: str
    name: str
    others: Collection[str] = ()


@dataclass(frozen=True)
class Rule:
    """An alert rule for one service. `summary` and `help` are templates; `problem` says why it is not evaluated."""

    name: str
    expression: str
    severity: str
    summary: str
    help: str = ""
    labels: Mapping[str, str] = field(default_factory=dict)
    seconds: float = 0.0  # how long the expression must be true before the alert fires
    is_of_cluster: bool = False  # reads only metrics that the cluster collects for every service
    reads_objects: bool = False  # reads metrics that only kube-state-metrics provides
    problem: str = ""


def of_package(alerts: Iterable[Mapping[str, Any]], place: ServiceScope) -> list[Rule]:
    """Return the rules of monitoring/alerts.yaml for one service."""
    found = []
    for one in alerts:
        expression, labels = fill_in(one["expression"], place.namespace, place.name), {"severity": one["severity"]}
        rule = Rule(one["name"], expression, severity_of(labels), one["summary"], one["help"], labels)
        found.append(_checked(rule, one["for"], place))
    return found


def of_objects(objects: Iterable[Mapping[str, Any]], place: ServiceScope) -> list[Rule]:
    """Return the rules of PrometheusRule objects. Expressions without a namespace are confined to the service's."""
    found: dict[str, Rule] = {}
    for one in _alerts(objects):
        base, number = str(one["alert"])[:100], 2
        name = base
        while name in found:
            name, number = f"{base} ({number})", number + 1
        labels, notes = _texts(one.get("labels")), _texts(one.get("annotations"))
        if is_signal(base, labels):
            continue
        summary = notes.get("summary") or notes.get("message") or notes.get("description") or base
        more = (notes.get("description", ""), notes.get("runbook_url", ""))
        help_ = " ".join(text for text in more if text and text != summary)
        rule = Rule(name, str(one.get("expr") or ""), severity_of(labels), summary, help_, labels)
        found[name] = _checked(rule, str(one.get("for") or "0s"), place, confine=True)
        if len(found) == MAX_RULES:
            break
    return list(found.values())


def severity_of(labels: Mapping[str, str]) -> str:
    """Return the severity for a rule's `severity` label; "warning" for an unknown value."""
    return SEVERITIES.get(labels.get("severity", "").lower(), "warning")


def is_signal(name: str, labels: Mapping[str, str]) -> bool:
    """Return whether an alert reports no fault: it always fires to prove that alerting works, or inhibits others."""
    return name in ("Watchdog", "DeadMansSwitch") or labels.get("severity", "").lower() == "none"


def _alerts(objects: Iterable[Mapping[str, Any]]) -> Iterator[Mapping[str, Any]]:
    for one in objects:
        for group in (one.get("spec") or {}).get("groups") or []:
            yield from (rule for rule in group.get("rules") or [] if rule.get("alert"))


def _texts(given: Any) -> dict[str, str]:
    return {str(name): str(value) for name, value in given.items()} if isinstance(given, Mapping) else {}


def _checked(rule: Rule, lasts: str, place: ServiceScope, *, confine: bool = False) -> Rule:
    """Return the rule with flags for the metrics it reads, or with the reason why it cannot be evaluated."""
    try:
        expression = promql.confine(rule.expression, place.namespace) if confine else rule.expression
        scoping.check(expression, place.namespace, place.name, place.others)
        metrics = promql.metrics(expression)
        seconds = 0.0 if re.fullmatch(r"0[a-z]*", lasts) else parse_duration(lasts).total_seconds()
    except promql.ExpressionRefused as refusal:
        return replace(rule, problem=str(refusal))
    except ValueError:
        return replace(rule, problem=f"{lasts[:40]} is not a valid duration.")
    return replace(
        rule,
        expression=expression,
        seconds=seconds,
        is_of_cluster=all(metric.startswith(OF_THE_CLUSTER) for metric in metrics),
        reads_objects=any(metric.startswith("kube_") for metric in metrics - {LIMITS}),
    )
