"""Supplies container limits when Prometheus lacks them: they come from kube-state-metrics, which is often absent."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from promql_parser import MatchOp, VectorSelector, parse

from anywhere.lib.quantities import number

METRIC = "kube_pod_container_resource_limits"
MOST = 20  # series inserted into one expression
_SELECTOR = re.compile(METRIC + r'\{(?:[^{}"]|"[^"]*")*\}(?!\s*(?:\[|offset\b|@))')  # instant selectors only


class ContainerLimit(NamedTuple):
    """One container's limit for one resource."""

    pod: str
    container: str
    resource: str
    amount: float


def limits_of(pods: Sequence[Mapping[str, Any]]) -> list[ContainerLimit]:
    """Return the limits of the containers of these pods."""
    return [
        ContainerLimit(pod["metadata"]["name"], container["name"], resource, number(amount))
        for pod in pods
        for container in pod["spec"]["containers"]
        for resource, amount in ((container.get("resources") or {}).get("limits") or {}).items()
    ]


def fill_in(expression: str, limits: Sequence[ContainerLimit]) -> str:
    """Return the validated expression with the limits of the service's pods as a fallback if Prometheus has none.

    Only equality matchers on container and resource filter the limits: the pods are already known, and a package's
    regular expression is never evaluated here.
    """

    def put(found: re.Match[str]) -> str:
        selector = parse(found[0])
        assert isinstance(selector, VectorSelector)
        chosen = {one.name: one.value for one in selector.matchers.matchers if one.op == MatchOp.Equal}
        own = [one for one in limits if all(chosen.get(key, known) == known for key, known in one._asdict().items())]
        made = " or ".join(_vector(one) for one in own[:MOST])
        return f"({found[0]} or (({made}) unless on () {found[0]}))" if made else found[0]

    return _SELECTOR.sub(put, expression)


def _vector(limit: ContainerLimit) -> str:
    """Return PromQL for one series; Kubernetes names need no escaping."""
    text = f"vector({limit.amount})"
    for name, value in (("pod", limit.pod), ("container", limit.container), ("resource", limit.resource)):
        text = f'label_replace({text}, "{name}", "{value}", "", "")'
    return text
