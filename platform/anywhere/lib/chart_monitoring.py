"""Makes a server's alerts and panels from the metrics that its monitoring/metrics.yaml names."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

PODS = 'namespace="$namespace", pod=~"$release-[0-9]+"'
CLAIMS = 'namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"'
USED = f"1 - kubelet_volume_stats_available_bytes{{{CLAIMS}}} / kubelet_volume_stats_capacity_bytes{{{CLAIMS}}}"
KEYS = ("name", "up", "connections", "maxConnections", "rates", "traffic", "counts", "sizes", "alerts", "panels")
# For each key whose entries become panels: their kind, their unit, and whether the metric is a counter.
PANELS = {
    "rates": ("line", "perSecond", True),
    "traffic": ("area", "bytesPerSecond", True),
    "counts": ("line", "count", False),
    "sizes": ("area", "bytes", False),
}


def files(chart: str, named: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """Return the contents of alerts.yaml and dashboard.yaml. Raise ValueError for an unknown key."""
    if unknown := sorted(named.keys() - KEYS):
        raise ValueError(f"metrics.yaml has no key {unknown[0]}; its keys are {', '.join(KEYS)}")
    prefix = named.get("name") or chart.title().replace("-", "")
    alerts = {one["name"]: one for one in (*_alerts(prefix, named), *named.get("alerts", ()))}
    panels = [*_panels(named), *named.get("panels", ())]
    return {
        "alerts.yaml": {"alerts": [_scoped(one) for one in alerts.values()]},
        "dashboard.yaml": {
            "panels": [{**one, "queries": [_scoped(each) for each in one["queries"]]} for one in panels]
        },
    }


def _scoped(entry: Mapping[str, Any]) -> dict[str, Any]:
    return {**entry, "expression": entry["expression"].replace("$pods", PODS)}


def _series(metric: str) -> str:
    """Return a selector for the service's pods; the metric may have matchers of its own."""
    return re.sub(r"\}$", ", $pods}", metric) if metric.endswith("}") else f"{metric}{{$pods}}"


def _alerts(prefix: str, named: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    yield {
        "name": f"{prefix}Down",
        "expression": f"min({_series(named.get('up', 'up'))}) == 0",
        "for": "2m",
        "severity": "critical",
        "summary": "A server has not responded for two minutes.",
        "help": "Check the pods that are not ready, and their logs.",
    }
    if "maxConnections" in named and "connections" in named:
        yield {
            "name": f"{prefix}ConnectionsNearLimit",
            "expression": f"max({_series(named['connections'])} / {_series(named['maxConnections'])}) > 0.8",
            "for": "5m",
            "severity": "warning",
            "summary": "A server has more than 80 % of the connections that it allows.",
            "help": "Look for a client that does not close its connections, or raise the limit.",
        }
    yield {
        "name": f"{prefix}DiskFull",
        "expression": f"max({USED}) > 0.85",
        "for": "10m",
        "severity": "warning",
        "summary": "A volume is more than 85 % full.",
        "help": "Expand the volumes, or delete data.",
    }


def _panels(named: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    answering = {"label": "servers", "expression": f"sum({_series(named.get('up', 'up'))})"}
    yield {"title": "Available servers", "kind": "stat", "unit": "count", "queries": [answering]}
    connections = {"Connections": named["connections"]} if "connections" in named else {}
    for key, (kind, unit, is_counter) in PANELS.items():
        for title, metrics in ((connections if key == "counts" else {}) | named.get(key, {})).items():
            lines = metrics if isinstance(metrics, Mapping) else {"{{pod}}": metrics}
            total = "sum" if isinstance(metrics, Mapping) else "sum by (pod) "
            shape = "{}(rate({}[5m]))" if is_counter else "{}({})"
            queries = [
                {"label": label, "expression": shape.format(total, _series(one))} for label, one in lines.items()
            ]
            yield {"title": title, "kind": kind, "unit": unit, "queries": queries}
