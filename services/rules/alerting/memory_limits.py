"""Limits of containers for a Prometheus that has none: kube-state-metrics makes them, and often it is not there."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from promql_parser import MatchOp, VectorSelector, parse

from anywhere.lib.quantities import number

METRIC = "kube_pod_container_resource_limits"
MOST = 20  # series that are put into one expression
_SELECTOR = re.compile(METRIC + r'\{(?:[^{}"]|"[^"]*")*\}(?!\s*(?:\[|offset\b|@))')  # of now, so no part of the past


class ContainerLimit(NamedTuple):
    """What one container may take of a resource."""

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
    """Return the checked expression with these limits wherever Prometheus has none. They are of the service's own pods.

    Only plain comparisons of container and resource choose among them: the pods are known, and a pattern of a package
    is never evaluated here.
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
    """Return PromQL for one series; the names are those of Kubernetes, which need no escape."""
    text = f"vector({limit.amount})"
    for name, value in (("pod", limit.pod), ("container", limit.container), ("resource", limit.resource)):
        text = f'label_replace({text}, "{name}", "{value}", "", "")'
    return text
