"""The alert rules of a service, from the data of its package or from PrometheusRule objects of its release."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import lru_cache
from typing import Any

from promql_parser import parse_duration

from catalog.rules import promql
from services.alerting.rules.memory_limits import METRIC as LIMITS
from services.metrics.rules import scoping
from services.metrics.rules.panels import fill_in

SEVERITIES = {"critical": "critical", "page": "critical", "warning": "warning", "info": "info"}
OF_THE_CLUSTER = ("kubelet_", "container_", "kube_", "node_")  # available without the service's own metrics
MAX_RULES = 50  # per service
_NAME = re.compile(r"[a-z0-9-]{1,63}")
_PLAIN_VARIABLE = re.compile(r'"[a-z0-9.+*-]*\$(namespace|release)')  # where no name can break a regular expression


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
    is_plain = not place.others and _NAME.fullmatch(place.namespace) and _NAME.fullmatch(place.name)
    for one in alerts:
        expression, labels = fill_in(one["expression"], place.namespace, place.name), {"severity": one["severity"]}
        rule = Rule(one["name"], expression, severity_of(labels), one["summary"], one["help"], labels)
        facts = _facts_for_any_name(one["expression"], one["for"]) if is_plain else None
        found.append(replace(rule, **facts) if facts else _checked(rule, one["for"], place))
    return found


@lru_cache(maxsize=4096)
def _facts_for_any_name(template: str, lasts: str) -> Mapping[str, Any] | None:
    """Check a package's expression once for all its services; return None if each must be checked by itself.

    A name inside a string cannot change how the expression parses. A selector that passes for two different
    namespaces has `namespace="$namespace"`. The names have the greatest length, for the limit of size.
    """
    if "$" in promql.without_strings(template) or "$" in _PLAIN_VARIABLE.sub("", template):
        return None
    for place in (ServiceScope("a" * 63, "b" * 63), ServiceScope("c" * 63, "d" * 63)):
        rule = _checked(Rule("", fill_in(template, place.namespace, place.name), "", ""), lasts, place)
        if rule.problem:
            return None
    return {"seconds": rule.seconds, "is_of_cluster": rule.is_of_cluster, "reads_objects": rule.reads_objects}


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
