"""A Prometheus behind the service proxy of each practice cluster: its series are simulated, and nothing is stored."""

from __future__ import annotations

import re
import time
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from anywhere.lib import pod_resources
from practice import series
from practice.clock import quantity, seconds
from practice.cluster import SimulatedCluster
from practice.kinds import BY_KEY, Obj
from practice.messages import ApiAnswer, as_json
from practice.series import Shape
from practice.status import not_found

NAMESPACE, SERVICE = "monitoring", "http:prometheus:9090"
MOST_POINTS = 11_000  # as Prometheus
_PATH = re.compile(r"api/v1/namespaces/([^/]+)/services/([^/]+)/proxy/(.*)")
_MATCHER = re.compile(r'\b(namespace|pod|container|persistentvolumeclaim)\s*(=~?)\s*"([^"]*)"')
_AGGREGATED = re.compile(r"^\s*(100 \* )?(sum|max|min|avg|count|histogram_quantile)\b")
_BY = re.compile(r"\bby\s*\(([^)]*)\)")


@dataclass(frozen=True)
class _Subject:
    """A pod or a volume claim that has series."""

    label: str
    name: str
    since: float
    amounts: Mapping[str, Any]
    namespace: str


def answer(cluster: SimulatedCluster, path: str, query: Mapping[str, str]) -> ApiAnswer | None:
    """Return the response to a query sent through the service proxy; None for any other path.

    Any authenticated user may query: the accounts of clusters registered earlier lack permission for services/proxy.
    """
    found = _PATH.fullmatch(path)
    if found is None:
        return None
    namespace, service, rest = found.groups()
    if (namespace, service) != (NAMESPACE, SERVICE):
        raise not_found(BY_KEY["services"], service.split(":")[1] if ":" in service else service)
    if rest == "api/v1/status/buildinfo":
        return _success({"version": "3.5.3", "revision": "practice"})
    if rest != "api/v1/query_range":
        return ApiAnswer(b"404 page not found", 404, "text/plain")
    try:
        start, end, step = (float(query[name]) for name in ("start", "end", "step"))
        expression = query["query"]
    except (KeyError, ValueError):
        return _bad_data("invalid parameter: query, start, end and step are needed")
    if step <= 0 or end < start:
        return _bad_data("invalid parameter: end timestamp must not be before start time, step must be positive")
    if (end - start) / step > MOST_POINTS:
        return _bad_data("exceeded maximum resolution of 11,000 points per timeseries")
    return _success({"resultType": "matrix", "result": _matrix(cluster, expression, start, end, step)})


def _success(data: Obj) -> ApiAnswer:
    return as_json({"status": "success", "data": data})


def _bad_data(message: str) -> ApiAnswer:
    return as_json({"status": "error", "errorType": "bad_data", "error": message}, 400)


def _matrix(cluster: SimulatedCluster, expression: str, start: float, end: float, step: float) -> list[Obj]:
    result = []
    for labels, since, shape in _results(expression, _subjects(cluster, expression)):
        first = start + max(0, -(-(since - start) // step)) * step
        seed = f"{cluster.id} {sorted(labels.items())} {expression[:200]}"
        points = [[at, f"{value:.6g}"] for at, value in series.values(shape, seed, first, min(end, time.time()), step)]
        if points:
            result.append({"metric": labels, "values": points})
    return result


def _results(expression: str, subjects: list[_Subject]) -> Iterator[tuple[dict[str, str], float, Shape]]:
    """Yield (labels, start, shape) of each series: one per subject, or a single one when they are aggregated."""
    if not subjects:
        return
    found = _BY.search(expression)
    by = [name.strip() for name in found[1].split(",")] if found else []
    if _AGGREGATED.match(expression) and subjects[0].label not in by:
        labels = {name: f"{name}-1" for name in by if name}
        yield labels, min(one.since for one in subjects), _shape(expression, subjects[0])
        return
    for one in subjects:
        yield (
            {one.label: one.name} | ({"namespace": one.namespace} if "namespace" in by else {}),
            one.since,
            _shape(expression, one),
        )


def _shape(expression: str, subject: _Subject) -> Shape:
    """Return the shape of a series, bounded by the subject's resource requests."""
    requested = {name: float(value) for name, value in subject.amounts.items()}
    if "cpu_usage_seconds" in expression:
        cores = requested.get("cpu") or 0.05
        return Shape(cores * 0.05, cores * 0.6)
    if "memory_working_set" in expression:
        size = requested.get("memory") or 64 * 1024.0 * 1024
        return Shape(size * 0.45, size * 0.7)
    if "kubelet_volume_stats" in expression:
        size = requested.get("storage") or 1024.0**3
        return Shape(size * 0.2, size * 0.24) if re.search("available|used", expression) else Shape(size, size)
    return series.shape_of(expression)


def _subjects(cluster: SimulatedCluster, expression: str) -> list[_Subject]:
    """Return the pods, or else the volume claims, that the first matchers of an expression select."""
    matchers: dict[str, tuple[str, str]] = {}
    for label, sign, value in _MATCHER.findall(expression):
        matchers.setdefault(label, (sign, value))
    namespace = matchers["namespace"][1] if "namespace" in matchers else None
    if "pod" not in matchers and "persistentvolumeclaim" in matchers:
        claims = (one.obj() for one in cluster.store.each("persistentvolumeclaims", namespace))
        found = [_claim(one) for one in claims]
    else:
        running = (one.obj() for one in cluster.store.each("pods", namespace))
        container = matchers.get("container", ("=", ""))[1]
        found = [_pod(one, container) for one in running if (one.get("status") or {}).get("phase") == "Running"]
    sign, value = matchers.get(found[0].label if found else "pod", ("=~", ".*"))
    return [one for one in found if (one.name == value if sign == "=" else _fits(value, one.name))]


def _pod(pod: Obj, container: str) -> _Subject:
    """Return a pod with the requests of its container of this name, else with those of all."""
    since = seconds((pod.get("status") or {}).get("startTime") or pod["metadata"]["creationTimestamp"])
    containers = pod["spec"]["containers"] + pod["spec"].get("initContainers", [])
    named = [one for one in containers if one["name"] == container]
    amounts = pod_resources.requests({"containers": named} if named else pod["spec"])
    return _Subject("pod", pod["metadata"]["name"], since, amounts, pod["metadata"]["namespace"])


def _claim(claim: Obj) -> _Subject:
    size = quantity(pod_resources.requested_storage(claim))
    since = seconds(claim["metadata"]["creationTimestamp"])
    return _Subject(
        "persistentvolumeclaim", claim["metadata"]["name"], since, {"storage": size}, claim["metadata"]["namespace"]
    )


def _fits(pattern: str, name: str) -> bool:
    """Return whether a name matches; a pattern that could be slow to evaluate matches nothing."""
    if re.search(r"\)[*+{]", pattern) or any(len(re.findall(r"[*+{]", part)) > 4 for part in pattern.split("|")):
        return False
    try:
        return re.fullmatch(pattern, name) is not None
    except re.error:
        return False
