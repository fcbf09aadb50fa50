"""Reads about projects. None needs more queries for more services."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.db.models import Count, Exists, OuterRef, Prefetch, QuerySet, Subquery, TextField
from django.db.models.functions import Cast

from anywhere.accounts.models import Organization
from catalog.models import Version
from catalog.rules.values import find
from services.core.models import Revision, Service, ServiceState, Verdict
from services.core.rules.network import domains
from services.core.rules.network.binding_names import is_binding_of, original, qualified_names
from services.core.rules.stacks import worst
from services.core.selectors import bindings
from services.core.selectors.effective_values import merged_values
from services.projects.models import NAME_LIMIT, Environment, Project
from services.projects.rules import connections
from services.projects.selectors.copied_apps import holds_in

MOST_EXAMINED, MOST_SUGGESTED = 500, 20
TROUBLES = (Verdict.FAILED, Verdict.DEGRADED)  # of a service in another namespace, these count for the environment
Graph = dict[Service, list[Service]]  # each service, and those that it is bound to
Place = tuple[UUID, str]


@dataclass(frozen=True)
class ProjectCard:
    """A project with the health of each environment, and the first app of its main one."""

    project: Project
    environments: list[dict[str, Any]]
    app: dict[str, Any] | None


def environments() -> QuerySet[Environment]:
    """Return all environments, oldest first."""
    rows = Environment.objects.select_related("project__organization", "cluster", "operation__requested_by")
    return rows.defer("operation__input_blob").order_by("created_at", "pk")


def environment_at(cluster: UUID, namespace: str) -> Environment | None:
    """Return the environment of a place."""
    return environments().filter(cluster=cluster, namespace=namespace).first()


def places_of(organization: UUID) -> dict[str, Place]:
    """Return the place of each of an organization's environments, by "project/environment"."""
    rows = Environment.objects.filter(project__organization=organization)
    found = rows.values_list("project__name", "name", "cluster", "namespace")
    return {f"{project}/{name}": (cluster, namespace) for project, name, cluster, namespace in found}


def is_in(rows: QuerySet[Environment]) -> Exists:
    """Return the condition that a service is in the place of one of these environments."""
    return Exists(rows.filter(cluster=OuterRef("cluster"), namespace=OuterRef("namespace")))


def services_in(cluster: UUID, namespace: str) -> QuerySet[Service]:
    """Return the services in a place, by name."""
    return _present().filter(cluster=cluster, namespace=namespace)


def _present() -> QuerySet[Service]:
    versions = Version.objects.only("definition", "values", "plans", "version", "package")
    rows = Service.objects.filter(state=ServiceState.PRESENT).select_related("stack", "operation")
    rows = rows.prefetch_related(Prefetch("version", versions), Prefetch("stack__version", versions))
    return rows.prefetch_related("package__provider").defer("operation__input_blob").order_by("name", "pk")


def graph_of(environment: Environment) -> Graph:
    """Return the services of an environment; those of other namespaces come last."""
    return _graph(list(services_in(environment.cluster_id, environment.namespace)))


def _graph(roots: Sequence[Service]) -> Graph:
    """Return the roots and all that they are bound to. Each step into further namespaces takes a query."""
    known: dict[tuple[UUID, str, str], Service] = {}
    places: set[Place] = set()
    graph: Graph = {}
    waiting = list(roots)
    while waiting:
        named = {one: bindings.named_secrets(one) for one in waiting}
        if new := {(one.cluster_id, home) for one, pairs in named.items() for home, _ in pairs} - places:
            places |= new
            rows = _present().filter(cluster__in={pk for pk, _ in new}, namespace__in={home for _, home in new})
            known |= {(row.cluster_id, row.namespace, bindings.secret_of(row)): row for row in rows}
        for one, pairs in named.items():
            found = (
                known.get((one.cluster_id, home, main))
                for home, name in sorted(pairs)
                for main in connections.main_secrets(name)
                if is_binding_of(main, name)
            )
            graph[one] = [other for other in dict.fromkeys(found) if other and other != one]
        waiting = [*dict.fromkeys(other for one in waiting for other in graph[one] if other not in graph)]
    return graph


def url_of(service: Service) -> str:
    """Return the URL of a service's domain; "" without one."""
    paths = service.version.definition.get("domain")
    shared = domains.shared(paths, merged_values(service)) if paths else {}
    if not shared.get("host"):
        return ""
    seen = (one["protocol"] for one in service.binding.get("endpoints") or () if one.get("host") == shared["host"])
    has_tls = shared["issuer"] or shared["tls_secret"] or "https" in seen  # a Gateway has its own certificate
    return f"http{'s' if has_tls else ''}://{shared['host']}"


def is_app(service: Service) -> bool:
    """Return whether a service runs its owner's code, from a source or an image."""
    return "build" in service.version.definition and "script" not in service.version.definition["build"]


def commit_of(service: Service) -> str:
    """Return the commit that a service was last built from; "" for none."""
    return str(find(service.values, "built.commit") or "")


def cards(projects: Sequence[Project], seen: QuerySet[Environment]) -> list[ProjectCard]:
    """Return the cards of projects, with those of their environments that are `seen`."""
    shown = seen.filter(project__in=projects)
    counted = Service.objects.filter(is_in(shown), state=ServiceState.PRESENT)
    counts: dict[Place, dict[str, int]] = defaultdict(dict)
    for cluster, namespace, verdict, n in counted.values_list("cluster", "namespace", "verdict").annotate(Count("pk")):
        counts[cluster, namespace][verdict] = n
    for place, verdict in _troubles_elsewhere(counted, {cluster for cluster, _ in counts}):
        counts[place].setdefault(verdict, 0)
    own: dict[UUID, list[Environment]] = defaultdict(list)
    for one in shown.defer("cluster__inventory"):
        own[one.project_id].append(one)
    apps = _first_apps(rows[0].pk for rows in own.values())
    return [
        ProjectCard(
            project,
            [_with_health(one, counts[one.cluster_id, one.namespace]) for one in own[project.pk]],
            next((apps.get((one.cluster_id, one.namespace)) for one in own[project.pk]), None),
        )
        for project in projects
    ]


def _troubles_elsewhere(services: QuerySet[Service], clusters: set[UUID]) -> Iterator[tuple[Place, str]]:
    """Yield the place of each service that is bound to an unhealthy one in another namespace, with that verdict."""
    unhealthy = Service.objects.filter(cluster__in=clusters, state=ServiceState.PRESENT, verdict__in=TROUBLES)
    rows = unhealthy.exclude(binding={}).order_by("severity").values_list("cluster", "namespace", "binding", "verdict")
    verdicts = {(pk, home, binding.get("secret")): verdict for pk, home, binding, verdict in rows[:MOST_EXAMINED]}
    users = services.alias(text=Cast("values", TextField())).filter(text__regex=r"-binding[-a-z0-9]*\.")
    for cluster, namespace, values in users.values_list("cluster", "namespace", "values") if verdicts else ():
        for name, home in qualified_names(values).items():
            found = (verdicts.get((cluster, home, main)) for main in connections.main_secrets(original(name)))
            yield from (((cluster, namespace), verdict) for verdict in found if verdict)


def _with_health(environment: Environment, counts: dict[str, int]) -> dict[str, Any]:
    verdict, _ = worst([("", verdict, "") for verdict in counts])
    return {"row": environment, "verdict": verdict, "service_count": sum(counts.values())}


def with_services(environment: Environment, *, is_limited: bool = False) -> dict[str, Any]:
    """Return an environment with its health and its graph; with `is_limited`, without other namespaces."""
    graph = graph_of(environment)
    graph = {one: bound for one, bound in graph.items() if not is_limited or one.namespace == environment.namespace}
    counted = (one for one in graph if one.namespace == environment.namespace or one.verdict in TROUBLES)
    verdict, _ = worst([(one.name, one.verdict, "") for one in counted])
    services = [
        {
            "row": one, "bound_to": [other.pk for other in bound if other in graph], "url": url_of(one),
            "commit": commit_of(one), "is_app": is_app(one), "is_outside": one.namespace != environment.namespace,
        }
        for one, bound in graph.items()
    ]  # fmt: skip
    inside = sum(not one["is_outside"] for one in services)
    held = holds_in(environment)
    return {"row": environment, "verdict": verdict, "service_count": inside, "services": services, "held": held}


def app_versions() -> QuerySet[Version]:
    """Return the versions of the packages for apps that can have a domain, which a job cannot."""
    built = Version.objects.filter(definition__has_keys=["build", "domain"])
    return built.exclude(definition__build__has_key="script")


def _first_apps(environment_ids: Iterable[UUID]) -> dict[Place, dict[str, Any]]:
    """Return for each place the oldest app."""
    versions = app_versions().values("pk")
    applied = Revision.objects.filter(service=OuterRef("pk"), status="current").values("created_at")[:1]
    rows = _present().filter(is_in(Environment.objects.filter(pk__in=environment_ids)), version__in=versions)
    first = rows.order_by("cluster", "namespace", "created_at").distinct("cluster", "namespace")
    return {
        (app.cluster_id, app.namespace): {
            "id": app.pk, "name": app.name, "url": url_of(app), "commit": commit_of(app), "deployed_at": app.deployed_at
        }
        for app in first.annotate(deployed_at=Subquery(applied))
    }  # fmt: skip


def suggestions(organization: Organization) -> list[dict[str, Any]]:
    """Return a project for each namespace outside of all environments whose services are bound to others."""
    rows = _present().filter(organization=organization).alias(text=Cast("values", TextField()))
    named, has_environment = rows.filter(text__contains="-binding"), is_in(Environment.objects.all())
    if not (free := list(named.filter(~has_environment)[:MOST_EXAMINED])):
        return []
    graph = _graph([*free, *named.filter(has_environment)[:MOST_EXAMINED]])
    used = {other for bound in graph.values() for other in bound}
    tops: dict[Place, list[Service]] = defaultdict(list)
    for one in (one for one in free if graph[one] and one not in used):
        tops[one.cluster_id, one.namespace].append(one)
    clusters = organization.clusters.defer("inventory").in_bulk({cluster for cluster, _ in tops})
    return [
        {
            "name": (apps[0].stack or apps[0]).name[:NAME_LIMIT].rstrip("-"), "cluster": clusters[cluster],
            "namespace": namespace, "services": [one.name for one in connections.reached(apps, graph.__getitem__)],
        }
        for (cluster, namespace), apps in list(tops.items())[:MOST_SUGGESTED]
    ]  # fmt: skip
