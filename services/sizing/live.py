"""Advice on a service's requests, from its chart and the history in the Prometheus of its cluster."""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import datetime
from functools import partial
from typing import Any

from anywhere.clusters.connection import access_of
from anywhere.clusters.errors import ClusterNotReady
from anywhere.clusters.gateways import Gateways, open_cluster
from anywhere.helm.errors import InvalidChart
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import Object
from anywhere.kubernetes.kinds import WORKLOADS
from anywhere.lib import quantities
from catalog.rules.values import Values, overlay
from services.core.live.response_cache import get_or_read
from services.core.models import Service, ServiceState
from services.core.operations.release import desired_release
from services.core.operations.release.rendering import template
from services.core.rules.observing.time_grid import Grid
from services.metrics.live.metrics import why_unanswered
from services.metrics.live.monitoring import misplaced
from services.metrics.live.prometheus import Source
from services.metrics.rules.members import Members, members_of
from services.metrics.rules.panels import Query
from services.metrics.selectors.monitoring import endpoint_of
from services.sizing import selectors
from services.sizing.rules import advice, blocks
from services.sizing.rules.blocks import Block, RenderedContainer
from services.sizing.selectors import Kill

TOTAL_SECONDS = 20.0
CACHE_SECONDS = 120
STATES = ("ready", "simulated", "too_little_history", "not_installed", "unreachable", "not_available")
QUERIES = {  # of the busiest pod at each time, since all pods of a workload get the same request
    "cpu": "max(rate(container_cpu_usage_seconds_total{{{0}}}[{1}s]))",
    "memory": "max(max_over_time(container_memory_working_set_bytes{{{0}}}[{1}s]))",
}
READY = "From {} of history: the peak of memory and the 90th percentile of CPU, each plus 15 %."
SIMULATED = "This is a practice cluster: usage is simulated, always as a share of the request."
TOO_LITTLE = "Advice needs {} hours of history, and Prometheus has {} of this service. Come back later."
NOT_INSTALLED = "Advice needs a day of history, and this cluster has no monitoring. Install it on the cluster's page."
NO_WORKLOADS = "The service has no workloads that keep running, so there is no usage to measure."
NO_BLOCKS = (
    "No value named resources sets the requests of its containers. If its chart has another way to set them, compare"
    " them with the usage in its metrics."
)
Render = Callable[[Values], list[Object]]  # the chart's objects with these values over the service's own


@dataclass(frozen=True)
class RequestAdvice:
    """One resource of the containers that follow a block, in cores or bytes; `quantity` is the advice, if any."""

    block: Block
    resource: str
    used: float | None
    hours: int
    quantity: str | None
    reason: str


@dataclass(frozen=True)
class Advice:
    """The advice as the API shows it; `values` is the merge patch that applies it."""

    state: str
    detail: str
    results: list[dict[str, Any]] = field(default_factory=list)
    values: Values = field(default_factory=dict)


@dataclass
class _History:
    """Reads the use of containers. After the first query without an answer, `problem` says why and none is sent."""

    source: Source | None
    grid: Grid
    problem: str = ""

    def read(self, container: RenderedContainer, pods: Members, resource: str) -> Sequence[float | None]:
        if self.source is None or self.problem:
            return []
        selector = f'namespace="{self.source.service.namespace}", pod=~"{pods.pods}", container="{container.name}"'
        result = self.source.ask(Query("", QUERIES[resource].format(selector, advice.STEP)), False, self.grid)
        self.problem = why_unanswered(result.error, self.source.endpoint) if result.error else result.problem
        return result.series[0][1] if result.series else []


def read_advice(service: Service, now: datetime) -> dict[str, Any]:
    """Return the advice; a cluster or Prometheus that does not answer is reported in `state`, not raised."""
    if service.state != ServiceState.PRESENT or not _workloads(service):
        return asdict(Advice("not_available", NO_WORKLOADS))
    kills, endpoint = selectors.kills(service, now), endpoint_of(service.cluster)
    if endpoint is None and not kills:
        return asdict(Advice("not_installed", NOT_INSTALLED))
    generations = service.generation, service.applied_generation
    key = f"advice:{service.pk}:{generations}:{service.health_since}:{endpoint}:{kills[:1]}"
    return get_or_read(key, CACHE_SECONDS, lambda: asdict(_read(service, kills, now)))


def _read(service: Service, kills: Sequence[Kill], now: datetime) -> Advice:
    endpoint, ends, end = endpoint_of(service.cluster), time.monotonic() + TOTAL_SECONDS, int(now.timestamp())
    try:
        with open_cluster(access_of(service.cluster), cancelled=lambda: time.monotonic() > ends) as gateways:
            render = partial(_render, service, gateways)
            source = Source(gateways.kubernetes, endpoint, service, (), ends) if endpoint else None
            grid = Grid(end - advice.DAYS * 86_400, end, advice.STEP)
            history = _History(source, grid, misplaced(service.cluster, endpoint))
            requests = [
                request
                for block in _blocks(service, render)
                for resource in QUERIES
                if (request := _request(service, block, resource, history, kills))
            ]
            requests = _accepted(requests, render)
    except (GatewayError, ClusterNotReady) as error:
        return Advice("unreachable", error.detail)
    if not requests:
        return Advice("not_available", NO_BLOCKS)
    state, detail = _state(service, history, max(one.hours for one in requests))
    return Advice(state, detail, [_shown(one) for one in requests], _patch(requests))


def _workloads(service: Service) -> dict[tuple[str, str], Members]:
    """Return the pods of each workload that was seen, by its kind and name."""
    seen = [one for one in (service.objects_seen or {}).get("workloads") or [] if one["kind"] in WORKLOADS]
    return {(one["kind"], one["name"]): members_of({"workloads": [one]}) for one in seen}


def _render(service: Service, gateways: Gateways, patch: Values) -> list[Object]:
    wanted = desired_release.of_service(service)
    return template(service.cluster, gateways, replace(wanted, values=overlay([wanted.values, patch])).request())


def _blocks(service: Service, render: Render) -> list[Block]:
    try:
        plain = render({})
        marked = blocks.markers(blocks.candidates(desired_release.of_service(service).merged), plain)
        return blocks.with_containers(marked, plain, render(blocks.probe(marked))) if marked else []
    except InvalidChart:
        return []


def _request(
    service: Service, block: Block, resource: str, history: _History, kills: Sequence[Kill]
) -> RequestAdvice | None:
    """Return the advice for one resource of a block; None when no running workload takes it from there."""
    workloads, followers = _workloads(service), block.followers(resource)
    running = [(one, pods) for one in followers if (pods := workloads.get((one.kind, one.workload)))]
    if not running:
        return None
    series = [history.read(one, pods, resource) for one, pods in running]
    uses = [use for samples in series if (use := advice.use_of(resource, samples)) is not None]
    used, hours = max(uses, default=None), min(map(advice.hours_of, series))
    is_enough = hours >= advice.LEAST_HOURS or service.cluster.is_practice
    own = (kill for kill in kills for one, pods in running if one.name == kill.container and pods.has_pod(kill.pod))
    kill = next(own, None) if resource == "memory" else None
    floors = {
        advice.KILLED_EARLIER: kill is not None,
        advice.SHARED_WITH_JOBS: any(one.kind not in WORKLOADS for one in followers),
        advice.AUTOSCALED: resource in selectors.autoscaled_resources(service),
    }
    facts = advice.RequestFacts(
        resource, block.requested(resource), used if is_enough else None,
        killed_at=block.memory_limit(selectors.values_at(service, kill.at)) if kill else 0.0,
        floor=next((reason for reason, applies in floors.items() if applies), ""),
    )  # fmt: skip
    return RequestAdvice(block, resource, used, hours, *advice.advise(facts))


def _accepted(requests: Sequence[RequestAdvice], render: Render) -> list[RequestAdvice]:
    """Return the requests without the advice that the chart refuses, such as less memory than its server needs."""

    def is_accepted(some: Sequence[RequestAdvice]) -> bool:
        try:
            return not _patch(some) or bool(render(_patch(some)))
        except InvalidChart:
            return False

    if is_accepted(requests):
        return list(requests)
    return [one if is_accepted([one]) else replace(one, quantity=None, reason=advice.REFUSED) for one in requests]


def _patch(requests: Sequence[RequestAdvice]) -> Values:
    by_path: dict[str, tuple[Block, dict[str, str]]] = {}
    for one in requests:
        if one.quantity:
            by_path.setdefault(one.block.path, (one.block, {}))[1][one.resource] = one.quantity
    return overlay([block.patch(amounts) for block, amounts in by_path.values()])


def _state(service: Service, history: _History, hours: int) -> tuple[str, str]:
    if history.source is None:
        return "not_installed", NOT_INSTALLED
    if history.problem:
        return "unreachable", history.problem
    if service.cluster.is_practice:
        return "simulated", SIMULATED
    if hours < advice.LEAST_HOURS:
        return "too_little_history", TOO_LITTLE.format(advice.LEAST_HOURS, hours or "less than one")
    return "ready", READY.format(f"{hours} hours" if hours < 48 else f"{hours // 24} days")


def _shown(request: RequestAdvice) -> dict[str, Any]:
    block, resource = request.block, request.resource
    return {
        "path": block.path, "containers": list(dict.fromkeys(one.name for one in block.followers(resource))),
        "resource": resource, "requested": block.requested(resource) or None, "used": request.used,
        "hours": request.hours, "advised": quantities.number(request.quantity) or None, "reason": request.reason,
    }  # fmt: skip
