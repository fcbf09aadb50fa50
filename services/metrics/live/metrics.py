"""The metrics of a service: plots from the Prometheus of its cluster, and what its pods use now."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from datetime import UTC, datetime
from functools import cache, partial
from itertools import islice
from typing import Any

from anywhere.clusters.connection import access_of
from anywhere.clusters.errors import ClusterNotReady
from anywhere.clusters.gateways import open_cluster
from anywhere.kubernetes.errors import Forbidden, GatewayError, NotFound, Stopped
from anywhere.kubernetes.gateway import KubernetesGateway
from anywhere.lib.log_context import ContextPool
from catalog.charts.monitoring import panels_of
from services.core.live.response_cache import get_or_read
from services.core.models import Service
from services.core.rules.observing.time_grid import Grid, Values
from services.core.selectors.effective_values import merged_values
from services.metrics.live.monitoring import misplaced
from services.metrics.live.prometheus import QueryResult, Source
from services.metrics.live.usage import RESOURCES, Usage, active_pods, read_usage, usage_of, volumes
from services.metrics.live.volume_use import Fill, measure
from services.metrics.rules.hints import why_empty
from services.metrics.rules.members import Members, members_of
from services.metrics.rules.panels import SIZE_OF, Panel, common_panels, package_panels, series_label
from services.metrics.rules.shared_disks import SHARES
from services.metrics.selectors.marks import marks
from services.metrics.selectors.monitoring import Endpoint, endpoint_of, neighbours

TOTAL_SECONDS = 12.0  # for everything together
THREADS = 6
CACHE_SECONDS = 15
VOLUME_CACHE_SECONDS = 60

NOT_INSTALLED = "This cluster has no monitoring, so there is no history. Install it on the cluster's page."
NOT_SEEN = "The service has no pods yet. The first values come about a minute after they start."
NO_DATA = (
    "There is no data in this time range. Data arrives about a minute after monitoring or the service is installed."
)
RARE_VALUES = "There is no data in this time range yet: its graphs have one point every {}. Choose a shorter range."
SIMULATED = "This is a practice cluster: its containers do not really run, and the series are simulated."
NO_PERMISSION = "The portal may not query Prometheus there. Replace the credential on the cluster's page."
TOO_SLOW = f"The cluster did not answer within {TOTAL_SECONDS:.0f} seconds. Retry, or choose a shorter range."


def read_metrics(service: Service, start: float, end: float, wanted: Collection[str] = ()) -> dict[str, Any]:
    """Return the metrics between two times as the API shows them; `wanted` are ids of panels, none for all.

    A cluster or Prometheus that does not answer is reported in `state`, not raised as an error.
    """
    grid = Grid.covering(start, end)
    key = f"metrics:{service.pk}:{service.generation}:{service.version_id}:{service.cluster_id}:{grid}:{sorted(wanted)}"
    read_marks = cache(partial(marks, service, grid.start, grid.end + grid.step))
    found = get_or_read(key, CACHE_SECONDS, partial(_read, service, grid, wanted, meanwhile=read_marks))
    return {
        "state": found["state"], "detail": found["detail"], "source": found["source"],
        "from": datetime.fromtimestamp(grid.start, UTC), "to": datetime.fromtimestamp(grid.end, UTC),
        "step": grid.step, "times": grid.times, "panels": found["panels"],
        "marks": read_marks(), "now": found["now"], "hint": found.get("hint"),
    }  # fmt: skip


def _read(service: Service, grid: Grid, wanted: Collection[str], meanwhile: Callable[[], object]) -> dict[str, Any]:
    """Return plots and usage; `meanwhile` is called while Prometheus works."""
    seen = service.objects_seen or {}
    members, endpoint, ends = members_of(seen), endpoint_of(service.cluster), time.monotonic() + TOTAL_SECONDS
    panels = _panels(service, members, grid.step) if endpoint and members.pods else []
    panels = [panel for panel in panels if not wanted or panel.id in wanted or panel.id == "disk"]  # `now` needs disk
    others = neighbours(service) if panels else set()
    usage: Usage = usage_of(None, [])
    try:
        access = access_of(service.cluster)
        with open_cluster(access, cancelled=lambda: time.monotonic() > ends) as gateways, ContextPool(THREADS) as pool:
            source = Source(gateways.kubernetes, endpoint, service, others, ends) if endpoint else None
            asked = pool.submit(_ask, pool, source, panels, grid)
            meanwhile()  # in this thread, which has its connections to the database and the cache already
            usage, answers = _usage(gateways.kubernetes, service, members), asked.result()
            has_series = any(one.series for answered in answers for one in answered)
            measured = {} if has_series else _measured(gateways.kubernetes, service, members)
    except (GatewayError, ClusterNotReady) as error:
        return _result("unreachable", error.detail, endpoint, [], _now(service, usage, {}, {}))
    shown = [_shown(panel, answered, usage, grid) for panel, answered in zip(panels, answers, strict=True)]
    now = _now(service, usage, {panel["id"]: panel for panel in shown}, measured)
    shared = {volume["name"] for volume in now["volumes"] if volume["shares_disk"]}
    shown = [_of_shared_disks(panel, shared) if panel["id"] == "disk" and shared else panel for panel in shown]
    state, detail = _state(service, endpoint, members, grid.step, [one for answered in answers for one in answered])
    shown = [panel for panel in shown if not wanted or panel["id"] in wanted]
    own = [one for panel, answered in zip(panels, answers, strict=True) if panel.of_package for one in answered]
    hint = _hint(service, state, own, is_all=not wanted)
    return {**_result(state, detail, endpoint, [] if state == "unreachable" else shown, now), "hint": hint}


def _hint(service: Service, state: str, answers: Sequence[QueryResult], *, is_all: bool) -> dict[str, str] | None:
    """Return a hint when all of the package's queries are empty. A single empty query can be normal."""
    if not answers or any(one.series or one.error or one.problem for one in answers):
        return None
    is_named = bool(service.cluster.prometheus)
    return why_empty(merged_values(service), may_be_overlooked=is_named and is_all and state == "ready")


def _panels(service: Service, members: Members, step: int) -> list[Panel]:
    own = package_panels(panels_of(service.version), service.namespace, service.name)
    return common_panels(service.namespace, members, step) + own


def _ask(pool: ContextPool, source: Source | None, panels: Sequence[Panel], grid: Grid) -> list[list[QueryResult]]:
    """Return each panel's query results, fetched in one request or, if that fails, in one request per query."""
    queries = [(query, panel.of_package) for panel in panels for query in panel.queries]
    found: Iterable[QueryResult] = ()
    if source and queries:
        found = source.ask_together(queries, grid) or pool.map(lambda pair: source.ask(pair[0], pair[1], grid), queries)
    answers = iter(found)
    return [list(islice(answers, len(panel.queries))) for panel in panels]


def _usage(kubernetes: KubernetesGateway, service: Service, members: Members) -> Usage:
    """Return the current usage, which does not depend on the time range."""
    key = f"usage:{service.pk}:{service.generation}:{members}"
    return get_or_read(key, CACHE_SECONDS, partial(read_usage, kubernetes, service.namespace, members))


def _measured(kubernetes: KubernetesGateway, service: Service, members: Members) -> dict[str, Fill]:
    """Return volume usage as measured in the containers; empty for a practice cluster, which runs none."""
    if not members.claims or service.cluster.is_practice:
        return {}

    def read() -> dict[str, Any]:
        pods = active_pods(kubernetes, service.namespace, members)
        return {"state": "ready" if pods else "unreachable", "fills": measure(kubernetes, pods or [], members.claims)}

    return dict(get_or_read(f"volumes:{service.pk}:{members.claims}", VOLUME_CACHE_SECONDS, read)["fills"])


def _state(
    service: Service, endpoint: Endpoint | None, members: Members, step: int, answers: Sequence[QueryResult]
) -> tuple[str, str]:
    """Return the overall state and a sentence that explains it."""
    if endpoint is None:
        return "not_installed", NOT_INSTALLED
    if (why := misplaced(service.cluster, endpoint)) and not any(one.series for one in answers):
        return "unreachable", why
    errors = [one.error for one in answers if one.error]
    if errors and len(errors) == len([one for one in answers if not one.problem]):
        return "unreachable", why_unanswered(errors[0], endpoint)
    if not any(one.series for one in answers):
        return "no_data", _why_no_data(step) if members.pods else NOT_SEEN
    return ("simulated", SIMULATED) if service.cluster.is_practice else ("ready", "")


def _why_no_data(step: int) -> str:
    if step < 300:
        return NO_DATA
    return RARE_VALUES.format(f"{step // 60} minutes" if step < 7200 else f"{step // 3600} hours")


def prometheus_gone(service: str, namespace: str) -> str:
    """Return the sentence for a Prometheus whose Service was deleted."""
    return f"There is no Prometheus {service} in the namespace {namespace} any more."


def why_unanswered(error: GatewayError, endpoint: Endpoint) -> str:
    """Return the sentence for a query that failed."""
    if isinstance(error, Forbidden):
        return NO_PERMISSION
    if isinstance(error, NotFound):
        return prometheus_gone(endpoint.service, endpoint.namespace)
    return TOO_SLOW if isinstance(error, Stopped) else f"Prometheus does not answer. {error.detail}"


def _shown(panel: Panel, answers: Sequence[QueryResult], usage: Usage, grid: Grid) -> dict[str, Any]:
    """Return a panel as the API shows it."""
    series = [
        {"label": series_label(query.label, labels), "values": values, "limit": query.is_limit}
        for query, answered in zip(panel.queries, answers, strict=True)
        for labels, values in answered.series
    ]
    if series and panel.id in RESOURCES:
        count, lines = len(grid.times), usage["lines"][panel.id]
        series += [{"label": name, "values": [value] * count, "limit": True} for name, value in lines]
    problems = [one.problem or _short(one.error) for one in answers if one.problem or one.error]
    return {
        "id": panel.id, "title": panel.title, "help": panel.help, "kind": panel.kind, "unit": panel.unit,
        "series": series, "problem": " ".join(dict.fromkeys(problems)),
    }  # fmt: skip


def _of_shared_disks(panel: Mapping[str, Any], claims: Collection[str]) -> dict[str, Any]:
    """Return the disk panel with the series of these claims named as what they are: those of a node's disk."""
    labels = {claim: f"{claim} ({SHARES})" for claim in claims}
    labels |= {SIZE_OF + claim: f"{SIZE_OF}the node's disk ({claim})" for claim in claims}
    series = [{**one, "label": labels.get(one["label"], one["label"])} for one in panel["series"]]
    help_ = f"{panel['help']} For one that {SHARES}, this includes everything else on that disk."
    is_all = all(one["label"] in labels for one in panel["series"])
    return {**panel, "title": "Node's disk" if is_all else panel["title"], "help": help_, "series": series}


def _short(error: GatewayError | None) -> str:
    return TOO_SLOW if isinstance(error, Stopped) else (error.detail if error else "")


def _now(
    service: Service, usage: Usage, panels: Mapping[str, Mapping[str, Any]], measured: Mapping[str, Fill]
) -> dict[str, Any]:
    """Return the current usage; if the cluster has no resource metrics, use the last values of the plots."""
    last = {name: _last_values(panel) for name, panel in panels.items() if name in ("cpu", "memory", "disk")}
    found: dict[str, Any] = {}
    for resource in RESOURCES:
        found[resource] = dict(usage["amounts"][resource])
        if found[resource]["used"] is None and last.get(resource):
            found[resource]["used"] = sum(last[resource].values())
    sizes = _last_values(panels["disk"], of_limits=True) if "disk" in panels else {}
    plotted = {claim: (used, sizes.get(SIZE_OF + claim, 0.0)) for claim, used in last.get("disk", {}).items()}
    return {**found, "restarts": usage["restarts"], "volumes": volumes(service, plotted or measured)}


def _last_values(panel: Mapping[str, Any], *, of_limits: bool = False) -> dict[str, float]:
    """Return the newest value of each series that has recent data."""
    found = {}
    for one in panel["series"]:
        recent: Values = [value for value in one["values"][-3:] if value is not None]
        if recent and one["limit"] == of_limits:
            found[one["label"]] = float(recent[-1] or 0)
    return found


def _result(
    state: str, detail: str, endpoint: Endpoint | None, panels: list[dict[str, Any]], now: dict[str, Any]
) -> dict[str, Any]:
    source = f"{endpoint.service} in namespace {endpoint.namespace}" if endpoint else ""
    return {"state": state, "detail": detail, "source": source, "panels": panels, "now": now}
