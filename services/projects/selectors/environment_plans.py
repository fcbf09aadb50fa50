"""The plans of a copy and of a promotion. They ask no cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from graphlib import CycleError, TopologicalSorter
from itertools import product
from typing import Any

from anywhere.clusters.models import Cluster
from anywhere.kubernetes.objects import mapping_at
from catalog.models import Version
from catalog.rules.definition import is_application
from catalog.rules.schema import generated_secrets
from catalog.rules.values import find, insert_secrets, is_masked, put
from services.backups import restore_plans
from services.backups import selectors as backups
from services.backups.models import RepositoryMethod
from services.backups.rules import copies
from services.builds import selectors as builds
from services.builds.models import Build
from services.core.models import Revision, Service
from services.core.rules import names
from services.core.rules.network import domains
from services.core.rules.values import sizes
from services.core.rules.values.edits import patched
from services.core.selectors import bindings, effective_values, service_details
from services.projects import errors
from services.projects.models import Environment
from services.projects.rules import copied_values
from services.projects.rules.connections import reached
from services.projects.selectors import project_details as projects

GIT_LOGIN = ("source.git.token", "source.git.sshKey")  # only the step that fetches the source gets these


@dataclass(frozen=True)
class CopyOptions:
    """What a copy gets. `patches` are merge patches of values, by the name of the service.

    Unless it `is_trusted`, it gets no git login, with which its submodules could read other repositories.
    """

    data: bool = False
    scrub: Mapping[str, str] = field(default_factory=dict)
    share: Sequence[str] = ()
    secrets: bool = True
    keep_plans: bool = False
    is_trusted: bool = True
    patches: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)


@dataclass(frozen=True)
class ServiceCopy:
    """What is installed for a service. With `fork` it starts from backups."""

    source: Service
    version: Version
    plan: str
    values: Mapping[str, Any]
    secrets: Mapping[str, str] = field(repr=False)
    fork: restore_plans.RestorePlan | None
    notes: Sequence[str]


def copied_services(source: Environment, share: Sequence[str] = ()) -> tuple[list[Service], list[Service]]:
    """Return the services to copy, each after those that it is bound to, and those whose originals are shared."""
    graph = projects.graph_of(source)
    for name in set(share) - {one.name for one in graph}:
        raise errors.unknown_service("share", name, (one.name for one in graph))
    copied = {one for one in graph if one.name not in share and _is_copied(one)}
    needs = {one: [other for other in bound if other in copied] for one, bound in graph.items()}
    roots = (one for one in graph if one.namespace == source.namespace and one in copied)
    try:
        order = list(TopologicalSorter({one: needs[one] for one in reached(roots, needs.__getitem__)}).static_order())
    except CycleError as cycle:
        raise errors.bound_in_circle(one.name for one in cycle.args[1][1:]) from None
    rows = Service.objects.select_related("organization", "cluster", "version", "package__provider", "stack")
    whole = rows.in_bulk(one.pk for one in order)
    used = {other for one in order for other in graph[one]}
    return [whole[one.pk] for one in order], [one for one in graph if one.name in share or one in used - copied]


def _is_copied(service: Service) -> bool:
    """Return False for what serves the cluster or another service: a registry, the monitoring, a standby."""
    is_registry = service.version.definition.get("binding", {}).get("type") == "registry"
    has_own_place = names.required_namespace(service.package.provider.slug, service.package.name)
    return not (is_registry or has_own_place or effective_values.is_standby(service))


def plan_copy(source: Environment, cluster: Cluster, namespace: str, options: CopyOptions) -> list[ServiceCopy]:
    """Return what a copy of the environment installs in a place, in order."""
    services, shared = copied_services(source, options.share)
    known = [one.name for one in services]
    if not services:
        raise errors.nothing_to_copy(source.reference)
    if source.pending_scrubs:
        raise errors.source_unscrubbed(source.reference)
    if twice := next((name for name in known if known.count(name) > 1), None):
        raise errors.namesakes(twice)
    if shared and cluster.pk != source.cluster_id:
        raise errors.shared_across_clusters(shared[0].name)
    if shared and not options.is_trusted:
        raise errors.shared_with_stranger(shared[0].name)
    for service, other in product(services, shared):
        if reason := bindings.why_unshared(service, other):
            raise errors.not_shareable(other.name, service.name, reason)
    urls = {url: _url_of_copy(one, cluster, namespace) for one in services if (url := projects.url_of(one))}
    relocation = copied_values.Relocation(namespace, list(map(_original, services)), list(map(_original, shared)), urls)
    planned = [_plan_service(one, cluster, relocation, options) for one in services]
    if options.data and not any(one.fork for one in planned):
        raise errors.no_backups(source.reference)
    # An app would serve before its scrub.
    scrubbable = [one.source.name for one in planned if one.fork and not projects.is_app(one.source)]
    for name in options.scrub.keys() - scrubbable:
        raise errors.unknown_service("scrub", name, scrubbable)
    return planned


def _original(service: Service) -> copied_values.Original:
    return copied_values.Original(service.namespace, service.name, bindings.secret_of(service))


def _url_of_copy(service: Service, cluster: Cluster, namespace: str) -> str:
    """Return the URL that takes the place of a service's own; without a domain for apps, its address inside."""
    if not cluster.app_domain:
        return f"http://{service.name}.{namespace}.svc"
    scheme = "https" if cluster.app_issuer else "http"
    scheme = projects.url_of(service).partition(":")[0] if _gateway(service, cluster) else scheme
    return f"{scheme}://{domains.host_below(cluster.app_domain, service.name, namespace)}"


def _gateway(source: Service, cluster: Cluster) -> str:
    """Return the Gateway of the original's domain, if the copy is on the same cluster."""
    shared = domains.shared(service_details.domain_paths(source), effective_values.merged_values(source))
    return shared["gateway"] if cluster == source.cluster else ""


def _plan_service(
    source: Service, cluster: Cluster, relocation: copied_values.Relocation, options: CopyOptions
) -> ServiceCopy:
    has_backup = options.data and backups.backups_of(source).exists()
    fork = restore_plans.plan(source, cluster, None) if has_backup else None
    # Data needs the server and the values of its time. An app's files go with today's code.
    state, version = (fork.state, fork.version) if fork and not projects.is_app(source) else (source, source.version)
    methods = {backup.repository.method for backup in fork.backups} if fork else set()
    values = copies.applied(state.values, restore_plans.replacements(source, state, cluster))
    plan = state.plan
    if not options.keep_plans and version.plans and methods <= {RepositoryMethod.ARCHIVE}:  # others restore pod by pod
        plan, values = _smallest(state, version, values, has_data=bool(fork))
    has_old_passwords = RepositoryMethod.VOLUMES in methods and "users" not in version.definition
    generated = dict(generated_secrets(version.schema)).keys()
    keys = generated if options.data and is_application(version.definition) else ()  # they decrypt its copied database
    renewed = () if has_old_passwords or keys else generated
    given = {path: text for path, text in (state.secrets or {}).items() if path not in renewed}
    login = GIT_LOGIN if options.is_trusted else ()
    secrets = {path: text for path, text in given.items() if options.secrets or path in (*login, *keys)}
    values = insert_secrets(values, {path: "" for path in given.keys() - secrets if is_masked(find(values, path))})
    values = relocation.values(copied_values.without_runs(version.definition, values), source.namespace)
    values = _with_own_domain(source, values, cluster, relocation.namespace)
    return ServiceCopy(
        source, version, plan, patched(values, options.patches.get(source.name, {})),
        {path: relocation.text(text, source.namespace) for path, text in secrets.items()}, fork,
        list(_notes(source, cluster, fork, sorted(secrets.keys() - GIT_LOGIN), options)),
    )  # fmt: skip


def _smallest(
    state: Service | Revision, version: Version, values: Mapping[str, Any], *, has_data: bool
) -> tuple[str, dict[str, Any]]:
    """Return the package's first plan, and the values without the numbers of pods. Data keeps the room that it had."""
    plan, definition = str(version.plans[0]["name"]), version.definition
    now, planned = effective_values.merged(version, state.plan, values), effective_values.merged(version, plan, {})
    values = sizes.without(values, sizes.differences(definition, values, now, planned))
    for path in (one["path"] for one in definition.get("volumes") or () if has_data and find(now, one["path"])):
        values = put(values, path, find(now, path))
    return plan, dict(values)


def _with_own_domain(source: Service, values: dict[str, Any], cluster: Cluster, namespace: str) -> dict[str, Any]:
    """Return the values with a host below the cluster's domain, if the original has a domain."""
    if not (cluster.app_domain and projects.url_of(source)):
        return values
    paths = service_details.domain_paths(source)
    route = {"gateway": gateway} if (gateway := _gateway(source, cluster)) else {"issuer": cluster.app_issuer}
    host = domains.host_below(cluster.app_domain, source.name, namespace)
    return dict(patched(values, domains.patch(paths, source.name, {"host": host, **route}, values)))


def _notes(
    source: Service, cluster: Cluster, fork: restore_plans.RestorePlan | None, secrets: list[str], options: CopyOptions
) -> Iterator[str]:
    runs = source.version.definition.get("runs") or {}
    if options.data and not fork and source.objects_seen.get("claims"):
        yield "It has no backup, so it starts empty."
    if fork:
        yield (
            "Its data is scrubbed before any app starts."
            if source.name in options.scrub
            else "Its data is not scrubbed."
        )
    if secrets:
        yield f"It keeps {', '.join(secrets)}. Change each that leads to the original's data or accounts."
    if any(find(source.values, runs[key]) for key in runs.keys() & {"cron", "commands"}):
        yield "Its schedules are left out."
    replacements = restore_plans.replacements(source, source, cluster)
    yield from (replaced.reason for replaced in replacements if find(replaced.patch, replaced.path))
    if projects.url_of(source) and not cluster.app_domain:
        yield f"{cluster.name} has no domain for apps, so it opens only through the portal."


@dataclass(frozen=True)
class AppPromotion:
    """The image that an app of the target gets: that of a `build`, or the values of a given `image`."""

    target: Service
    build: Build | None
    image: Mapping[str, Any]
    before: str
    after: str


def plan_promotion(source: Environment, target: Environment) -> list[AppPromotion]:
    """Return for each app of the target the image that runs in its namesake."""
    theirs = {(one.name, one.package_id): one for one in projects.services_in(source.cluster_id, source.namespace)}
    apps = (one for one in projects.services_in(target.cluster_id, target.namespace) if _is_promoted(one))
    pairs = [(theirs[key], one) for one in apps if (key := (one.name, one.package_id)) in theirs]
    if not pairs or source == target:
        raise errors.nothing_to_promote(source.reference, target.reference)
    return [_plan_app(*pair, source.reference) for pair in pairs]


def _is_promoted(service: Service) -> bool:
    """Return whether a promotion sets its image; an application gets that from its package, by an update."""
    return projects.is_app(service) and not is_application(service.version.definition)


def _plan_app(source: Service, target: Service, environment: str) -> AppPromotion:
    running, before = effective_values.last_working_values(source), effective_values.merged_values(target)
    if not source.applied_generation:
        raise errors.not_deployed(source.name, environment)
    build = builds.builds(source).exclude(built={}).filter(built__id=find(running, "built.id") or "").first()
    if bool(build) != bool(builds.recipe_of(target)):
        raise errors.different_sources(source.name)
    own = builds.settings_of(target.organization_id).registry
    is_reached = build and (build.registry == own or (not own and source.cluster_id == target.cluster_id))
    if build and (build.is_expired or not (is_reached or source.cluster.is_practice and target.cluster.is_practice)):
        raise errors.image_out_of_reach(source.name, target.cluster.name)
    return AppPromotion(target, build, {} if build else running["image"], _image_name(before), _image_name(running))


def _image_name(values: Mapping[str, Any]) -> str:
    image = mapping_at(values, "image")
    if find(values, "built.image") or not image.get("repository"):
        return str(find(values, "built.image") or "")
    return f"{image['registry']}/{image['repository']}" + (
        f"@{image['digest']}" if image["digest"] else f":{image['tag']}"
    )
