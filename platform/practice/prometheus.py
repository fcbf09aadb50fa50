"""A Prometheus behind the service proxy of each practice cluster: its series are simulated, and nothing is stored."""

from __future__ import annotations

import re
import time
from collections.abc import Mapping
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
_AGGREGATED = re.compile(r"^\s*(100 \* |topk\(\d+, )?(sum|max|min|avg|count|histogram_quantile)\b")
_SUMMED = re.compile(r"^\s*(topk\(\d+, )?sum\b")
_VERSION = re.compile(r"-version-(.+)-[a-z0-9]+-[a-z0-9]+$")
_LABELS = {"code": "2xx", "status": "200", "status_code": "500", "datname": "app", "request": "Produce"}
_BY = re.compile(r"\bby\s*\(([^)]*)\)")


@dataclass(frozen=True)
class _Subject:
    """A pod or a volume claim that has series."""

    label: str
    name: str
    since: float
    amounts: Mapping[str, Any]
    namespace: str
    restarts: int = 0
    restarted: float = 0  # when the last one was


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
    except KeyError, ValueError:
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
    """Return a series for each group of subjects: the sum of their values, or else the highest."""
    grid = [start + number * step for number in range(int((min(end, time.time()) - start) // step) + 1)]
    combine = sum if _SUMMED.match(expression) and "histogram_quantile" not in expression else max
    result = []
    for labels, group in _groups(expression, _subjects(cluster, expression)).items():
        shapes, points = [(one, _shape(cluster, expression, one)) for one in group], []
        for at in grid:
            values = [
                shape.at(series.load(cluster.id, one.namespace, one.name, at))
                + (one.restarts if "container_start_time" in expression and at - step < one.restarted <= at else 0)
                for one, shape in shapes
                if one.since <= at
            ]
            if values:
                points.append([at, f"{combine(values):.6g}"])
        if points:
            result.append({"metric": dict(labels), "values": points})
    return result


def _groups(expression: str, subjects: list[_Subject]) -> dict[tuple[tuple[str, str], ...], list[_Subject]]:
    """Return the subjects of each series, by its labels."""
    found = _BY.search(expression)
    by = [name for name in map(str.strip, found[1].split(",")) if name not in ("", "le")] if found else []
    groups: dict[tuple[tuple[str, str], ...], list[_Subject]] = {}
    labels = _labels(expression)
    for one in subjects:
        version = _VERSION.search(one.name)
        known = labels | {
            one.label: one.name,
            "namespace": one.namespace,
            "version": version[1] if version else "1",
        }
        names = by if _AGGREGATED.match(expression) else dict.fromkeys([one.label, *by])
        groups.setdefault(tuple((name, known.get(name, "sample")) for name in names), []).append(one)
    return groups


def _labels(expression: str) -> dict[str, str]:
    """Return label values that suit the expression."""
    request = {"request": "write"} if "cassandra_" in expression else {}
    return _LABELS | request | ({"code": "5xx"} if 'code=~"5' in expression else {})


def _shape(cluster: SimulatedCluster, expression: str, subject: _Subject) -> Shape:
    """Return the shape of a series. What the cluster knows, such as requests and the number of pods, bounds it."""
    requested = {name: float(value) for name, value in subject.amounts.items()}
    cores, memory = requested.get("cpu") or 0.05, requested.get("memory") or 64 * 1024.0 * 1024
    size = requested.get("storage") or 1024.0**3
    shapes = {
        "cpu_usage_seconds|process_cpu_seconds": series.CPU.times(cores),
        "memory_working_set|resident_memory": series.MEMORY.times(memory),
        "(heap|memory)_used": series.MEMORY.times(0.6 * memory),
        "_max_bytes": series.ONE.times(0.75 * memory),
        "kubelet_volume_stats_(available|used)": series.DISK.times(size),
        "kubelet_volume_stats": series.ONE.times(size),
        'is_replica|role="master"': series.ONE if subject.name.endswith("-0") else series.NONE,
    }
    if "active_servers" in expression:  # those behind a router
        served = _pods(cluster, subject.namespace, subject.name.rpartition("-router-")[0] + "-[a-z0-9]+-[a-z0-9]+")
        return series.ONE.times(served)
    known = next((shape for pattern, shape in shapes.items() if re.search(pattern, expression)), None)
    return known or series.shape_of(expression)


def _pods(cluster: SimulatedCluster, namespace: str, pattern: str) -> int:
    return len(_subjects(cluster, f'namespace="{namespace}", pod=~"{pattern}"'))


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
    rows = [row for row in (pod.get("status") or {}).get("containerStatuses") or [] if row.get("restartCount")]
    ends = [(row.get("lastState") or {}).get("terminated", {}).get("finishedAt") for row in rows]
    restarts = sum(row["restartCount"] for row in rows), max(map(seconds, filter(None, ends)), default=0)
    return _Subject("pod", pod["metadata"]["name"], since, amounts, pod["metadata"]["namespace"], *restarts)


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
