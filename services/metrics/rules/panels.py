"""The panels of a service's metrics: the common panels, then those that its package defines."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from services.metrics.rules.members import Members, any_of

SCRAPE_SECONDS = 30
UNITS = ("count", "bytes", "percent", "perSecond", "seconds", "cores", "bytesPerSecond")
SIZE_OF = "Size of "  # followed by a claim's name: the label of its size series in the `disk` panel
KINDS = ("line", "area", "stat", "bar")


@dataclass(frozen=True)
class Query:
    """A PromQL expression and the legend template of its series, in which {{name}} stands for a label."""

    label: str
    expression: str
    is_limit: bool = False


@dataclass(frozen=True)
class Panel:
    """A plot. The expressions of packages are checked before they are sent."""

    id: str
    title: str
    kind: str
    unit: str
    help: str
    queries: tuple[Query, ...]
    of_package: bool = False


def common_panels(namespace: str, members: Members, step: int) -> list[Panel]:
    """Return the panels that every service has; `disk` only where it has volumes."""
    pods = f'namespace="{namespace}", pod=~"{members.pods}"'
    running = f'{pods}, container!="", container!="POD"'  # excludes the totals that some kubelets also report
    span = max(4 * SCRAPE_SECONDS, step)  # a rate needs several values
    whole = f'{pods}, container=""'
    # A pre-existing Prometheus may scrape a container's metrics twice, from two endpoints of its node, and treat the
    # container as a new series after each restart. Some nodes report metrics only for whole pods.
    cpu = (
        f"sum by (pod) (max by (pod, container) (rate(container_cpu_usage_seconds_total{{{running}}}[{span}s])))"
        f" or max by (pod) (rate(container_cpu_usage_seconds_total{{{whole}}}[{span}s]))"
    )
    memory = (
        f"sum by (pod) (max by (pod, container) (container_memory_working_set_bytes{{{running}}}))"
        f" or max by (pod) (container_memory_working_set_bytes{{{whole}}})"
    )
    runs = f"changes(container_start_time_seconds{{{running}}}[{span}s]) + 1"
    restarts = f"sum by (pod) (max by (pod, container) (sum by (pod, container, job, metrics_path) ({runs}) - 1))"
    found = [
        Panel("cpu", "CPU", "line", "cores", "Cores in use.", (Query("{{pod}}", cpu),)),
        Panel(
            "memory", "Memory", "line", "bytes", "A container that reaches its limit is killed and restarted.",
            (Query("{{pod}}", memory),),
        ),
        Panel("restarts", "Restarts", "bar", "count", "How often containers restarted.", (Query("{{pod}}", restarts),)),
    ]  # fmt: skip
    if members.claims:
        volumes = f'namespace="{namespace}", persistentvolumeclaim=~"{any_of(members.claims)}"'
        name = "{{persistentvolumeclaim}}"
        size = f"max by (persistentvolumeclaim) (kubelet_volume_stats_capacity_bytes{{{volumes}}})"
        # What the file system reserves counts as used, as in the packages' alerts: the service cannot write there.
        used = f"{size} - min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{{{volumes}}})"
        queries = (Query(name, used), Query(SIZE_OF + name, size, is_limit=True))
        found.append(Panel("disk", "Disk", "line", "bytes", "Used on each volume.", queries))
    return found


def package_panels(panels: Sequence[Mapping[str, Any]], namespace: str, release: str) -> list[Panel]:
    """Return the panels of a package for one release; ids are unique, and default to the title in lowercase."""
    found: list[Panel] = []
    taken = {"cpu", "memory", "restarts", "disk"}
    for panel in panels:
        base = re.sub(r"[^a-z0-9]+", "-", panel.get("id", panel["title"]).lower()).strip("-") or "panel"
        name, number = base, 2
        while name in taken:
            name, number = f"{base}-{number}", number + 1
        taken.add(name)
        queries = tuple(
            Query(query["label"], fill_in(query["expression"], namespace, release)) for query in panel["queries"]
        )
        found.append(Panel(name, panel["title"], panel["kind"], panel["unit"], panel.get("help", ""), queries, True))
    return found


def fill_in(expression: str, namespace: str, release: str) -> str:
    """Return the expression for one release; both names are plain lowercase letters, digits and hyphens."""
    return expression.replace("$namespace", namespace).replace("$release", release)


def series_label(template: str, labels: Mapping[str, str]) -> str:
    """Return a series' legend: the template with the series' labels filled in."""
    return re.sub(r"\{\{\s*(\w+)\s*\}\}", lambda found: labels.get(found[1], ""), template).strip() or "value"
