"""What policies measure: the load of replicas, and how full volumes are."""

from __future__ import annotations

from collections.abc import Sequence

from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.objects import name_of
from catalog.charts.monitoring import panels_of
from services.core.models import Service
from services.core.rules.observing.time_grid import Grid
from services.metrics.live import usage, volume_use
from services.metrics.live.prometheus import Source
from services.metrics.live.volume_use import Fill
from services.metrics.rules.members import members_of
from services.metrics.rules.panels import Panel, package_panels
from services.metrics.selectors.monitoring import endpoint_of, neighbours
from services.policies.kinds import components
from services.policies.kinds.components import Component
from services.policies.registry import Situation

NO_DATA = "There is no measurement, so the size stays."
RESOURCES = {"cpu": "CPU", "memory": "Memory"}
ADDITIVE_UNITS = ("count", "perSecond", "bytesPerSecond")  # the sum of such series is a load that replicas share
MAX_BYTES = 32 * 1024 * 1024


def _panels(service: Service) -> dict[str, Panel]:
    panels = package_panels(panels_of(service.version), service.namespace, service.name)
    return {panel.id: panel for panel in panels if panel.unit in ADDITIVE_UNITS and panel.kind != "stat"}


def metrics(service: Service) -> dict[str, str]:
    """Return the titles of what the service can be scaled by."""
    return RESOURCES | {name: panel.title for name, panel in _panels(service).items()}


def amount(service: Service, metric: str, value: float) -> str:
    """Return a load in words: "70 % CPU", or "200 of “Records written”"."""
    if metric in RESOURCES:
        return f"{value:.0f} % {'CPU' if metric == 'cpu' else metric}"
    number = f"{value:.0f}" if value >= 100 else f"{value:.3g}"
    return f"{number} of “{metrics(service).get(metric, metric)}”"


def load_of_each(situation: Situation, component: Component, metric: str, replicas: int) -> float | None:
    """Return the mean load of a replica, for a resource in percent of its request; None without a measurement."""
    service, kubernetes = situation.service, situation.connect().kubernetes
    if metric in RESOURCES:
        workload = components.workload_of(service, component)
        members = members_of({"workloads": [workload] if workload else []})
        pods = usage.active_pods(kubernetes, service.namespace, members) or []
        measured = usage.pod_metrics(kubernetes, service.namespace, members)
        if set(map(name_of, pods)) != set(map(name_of, measured)):  # a pod without a measurement would count as idle
            return None
        amounts = usage.usage_of(pods, measured)["amounts"][metric]
        is_known = amounts["used"] is not None and amounts["requested"]
        return 100 * amounts["used"] / amounts["requested"] if is_known else None
    panel, endpoint = _panels(service).get(metric), endpoint_of(service.cluster)
    if panel is None or endpoint is None:
        return None
    at = int(situation.now.timestamp())
    source = Source(kubernetes, endpoint, service, neighbours(service), float("inf"))
    values = [series[0] for _, series in source.ask(panel.queries[0], True, Grid(at, at, 30)).series]
    known = [value for value in values if value is not None]
    return sum(known) / replicas if known else None


def fills(situation: Situation, claims: Sequence[str]) -> dict[str, Fill]:
    """Return the usage of the claims that can be measured: by Prometheus, else in the containers."""
    service = situation.service
    if "fills" not in situation.cache:
        situation.cache["fills"] = _fills_of_cluster(situation)
    known = situation.cache["fills"]
    found = {claim: known[service.namespace, claim] for claim in claims if (service.namespace, claim) in known}
    if found or service.cluster.is_practice:
        return found
    kubernetes = situation.connect().kubernetes
    pods = usage.active_pods(kubernetes, service.namespace, members_of(service.objects_seen))
    return volume_use.measure(kubernetes, pods or [], claims)


def _fills_of_cluster(situation: Situation) -> dict[tuple[str, str], Fill]:
    """Return the usage of all claims by (namespace, name), in two requests however many services there are."""
    endpoint, at = endpoint_of(situation.service.cluster), str(int(situation.now.timestamp()))
    if endpoint is None:
        return {}

    def read(series: str) -> dict[tuple[str, str], float]:
        query = f'max by (namespace, persistentvolumeclaim) ({series}{{persistentvolumeclaim=~".+"}})'
        document = situation.connect().kubernetes.ask_service(
            endpoint.namespace, endpoint.proxied, "/api/v1/query_range",
            {"query": query, "start": at, "end": at, "step": "30"}, max_bytes=MAX_BYTES,
        )  # fmt: skip
        return {
            (row["metric"]["namespace"], row["metric"]["persistentvolumeclaim"]): float(row["values"][0][1])
            for row in document["data"]["result"]
        }

    try:
        sizes, free = read("kubelet_volume_stats_capacity_bytes"), read("kubelet_volume_stats_available_bytes")
    except GatewayError, LookupError, TypeError, ValueError:
        return {}
    return {claim: (size - free[claim], size) for claim, size in sizes.items() if claim in free and size > 0}
