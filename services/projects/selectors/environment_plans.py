"""The plans of a copy and of a promotion. They ask no cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from graphlib import CycleError, TopologicalSorter
from itertools import product
from typing import Any

from anywhere.clusters.models import Cluster
from anywhere.kubernetes.objects import mapping_at
from catalog.models import Version
from catalog.rules.definition import is_application
from catalog.rules.schema import generated_secrets
from catalog.rules.values import find, insert_secrets, is_masked, path_of, put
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
from services.projects.rules import copied_values, copied_variables, held_work
from services.projects.rules.connections import reached
from services.projects.rules.copied_variables import Variables
from services.projects.selectors import copied_apps
from services.projects.selectors import project_details as projects

GIT_LOGIN = ("source.git.token", "source.git.sshKey")  # only the step that fetches the source gets these


@dataclass(frozen=True)
class CopyOptions:
    """What a copy gets. `variables` are its own, and `patches` are merge patches of values, by the service's name.

    Unless it `is_trusted`, it gets no shared service, and of variables and secrets only the `chosen_variables`.
    """

    data: bool = False
    data_of: Sequence[str] = ()
    empty: Sequence[str] = ()
    scrub: Mapping[str, str] = field(default_factory=dict)
    share: Sequence[str] = ()
    secrets: bool = True
    accept_credentials: bool = False
    keep_plans: bool = False
    variables: Variables = field(default_factory=dict)
    is_trusted: bool = True
    chosen_variables: Sequence[str] = ()
    has_git_login: bool = True
    patches: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)

    @property
    def has_data(self) -> bool:
        """Return whether any service may start from its backups."""
        return self.data or bool(self.data_of)

    def wants_data_of(self, service: Service) -> bool:
        """Return whether a service starts from its backups, if it has any. A queue does so only if it is named."""
        is_default = self.data and not copied_values.is_queue(service.version.definition)
        return service.name in self.data_of or (is_default and service.name not in self.empty)


@dataclass(frozen=True)
class VariablesPlan:
    """The variables of a copied app, with the names of those that it keeps, and of the credentials among them."""

    variables: Variables = field(default_factory=dict)
    kept: Sequence[str] = ()
    credentials: Sequence[str] = ()
    is_accepted: bool = False

    @property
    def unaccepted(self) -> list[str]:
        """Return the credentials that hold its work back."""
        return [] if self.is_accepted else list(self.credentials)

    @property
    def own(self) -> list[str]:
        """Return the names of the variables that it does not have from its source."""
        return sorted(self.variables.keys() - set(self.kept))


@dataclass(frozen=True)
class ServiceCopy:
    """What is installed for a service. With `fork` it starts from backups. Only an app has `variables`."""

    source: Service
    version: Version
    plan: str
    values: Mapping[str, Any] = field(repr=False)
    secrets: Mapping[str, str] = field(repr=False)
    fork: restore_plans.RestorePlan | None
    has_backup: bool
    variables: VariablesPlan | None = None
    held: held_work.HeldWork = field(default_factory=held_work.HeldWork, repr=False)
    notes: Sequence[str] = ()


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
    planned = _with_variables([_plan_service(one, cluster, relocation, options) for one in services], options)
    _check_data(source, planned, options)
    return [replace(copy, notes=list(_notes(copy, cluster, options))) for copy in planned]


def _check_data(source: Environment, planned: Sequence[ServiceCopy], options: CopyOptions) -> None:
    known = [copy.source.name for copy in planned]
    for option, named in (("data_of", options.data_of), ("empty", options.empty)):
        for name in set(named) - set(known):
            raise errors.unknown_service(option, name, known)
    for copy in planned:
        if copy.source.name in options.data_of and not copy.has_backup:
            raise errors.no_backup_of(copy.source.name)
    if options.data and not any(copy.has_backup for copy in planned):
        raise errors.no_backups(source.reference)
    # An app would serve before its scrub.
    scrubbable = [one.source.name for one in planned if one.fork and not projects.is_app(one.source)]
    for name in options.scrub.keys() - scrubbable:
        raise errors.unknown_service("scrub", name, scrubbable)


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
    has_backup = backups.backups_of(source).exists()
    fork = restore_plans.plan(source, cluster, None) if has_backup and options.wants_data_of(source) else None
    # Data needs the server and the values of its time. An app's files go with today's code.
    state, version = (fork.state, fork.version) if fork and not projects.is_app(source) else (source, source.version)
    methods = {backup.repository.method for backup in fork.backups} if fork else set()
    values = copies.applied(state.values, restore_plans.replacements(source, state, cluster))
    plan = state.plan
    if not options.keep_plans and version.plans and methods <= {RepositoryMethod.ARCHIVE}:  # others restore pod by pod
        plan, values = _smallest(state, version, values, has_data=bool(fork))
    has_old_passwords = RepositoryMethod.VOLUMES in methods and "users" not in version.definition
    generated = dict(generated_secrets(version.schema)).keys()
    # They decrypt its copied database.
    keys = generated if options.has_data and is_application(version.definition) else ()
    renewed = () if has_old_passwords or keys else generated
    given = {path: text for path, text in (state.secrets or {}).items() if path not in renewed}
    if held := copied_apps.holding().filter(service=source).first():  # a copy of a copy decides that anew
        starting = held_work.starting(copied_apps.whole_values(source), held.held)
        values, given = copied_values.with_patch(values, given, starting)

    def is_kept(path: str) -> bool:
        if path in GIT_LOGIN:
            return options.has_git_login
        is_variable = _has_variables(source) and path.partition(".")[0] in copied_variables.TABLES
        return path in keys or (options.secrets and (options.is_trusted or is_variable))

    secrets = {path: relocation.text(text, source.namespace) for path, text in given.items() if is_kept(path)}
    values = insert_secrets(values, {path: "" for path in given.keys() - secrets if is_masked(find(values, path))})
    values = relocation.values(copied_values.without_runs(version.definition, values), source.namespace)
    values = _with_own_domain(source, values, cluster, relocation.namespace)
    values = patched(values, options.patches.get(source.name, {}))
    return ServiceCopy(source, version, plan, values, secrets, fork, has_backup)


def _has_variables(service: Service) -> bool:
    return (
        projects.is_app(service) and {copied_variables.PLAIN, copied_variables.SECRET} <= service.version.values.keys()
    )


def _with_variables(planned: Sequence[ServiceCopy], options: CopyOptions) -> list[ServiceCopy]:
    """Return the plans with the variables of each app, and with its work held back if they have credentials."""
    apps = [copy for copy in planned if _has_variables(copy.source)]
    of_sources = {copy.source.name: copied_apps.variables_of(copy.source) for copy in apps}
    for name in {name.partition("/")[0] for name in options.variables if "/" in name} - of_sources.keys():
        raise errors.unknown_service("variables", name, of_sources)
    return [_plan_variables(copy, of_sources, options) if copy in apps else copy for copy in planned]


def _plan_variables(copy: ServiceCopy, of_sources: Mapping[str, Variables], options: CopyOptions) -> ServiceCopy:
    app, version = copy.source.name, copy.version
    present = copied_variables.read(copy.values, copy.secrets, dict(generated_secrets(version.schema)))
    own = copied_variables.own_of(app, options.variables, of_sources, takes_new=not is_application(version.definition))
    variables = {
        name: variable
        for name, variable in (present | own).items()
        if options.is_trusted or name in options.chosen_variables or f"{app}/{name}" in options.chosen_variables
    }
    kept = {name: variable for name, variable in variables.items() if name not in own}
    planned = VariablesPlan(variables, sorted(kept), copied_variables.credentials(kept), options.accept_credentials)
    values, secrets = copied_values.with_patch(copy.values, copy.secrets, copied_variables.patch(present, variables))
    whole = insert_secrets(effective_values.merged(version, copy.plan, values), secrets)
    held = held_work.of_values(whole) if planned.unaccepted else held_work.HeldWork()
    values, secrets = copied_values.with_patch(values, secrets, held_work.holding(whole, held))
    return replace(copy, values=values, secrets=secrets, variables=planned, held=held)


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


def _data_notes(copy: ServiceCopy, options: CopyOptions) -> Iterator[str]:
    source = copy.source
    if copy.fork:
        yield (
            "Its data is scrubbed before any app starts."
            if source.name in options.scrub
            else "Its data is not scrubbed."
        )
    elif options.data and source.name not in options.empty:
        if copy.has_backup:
            yield "It starts empty, since workers would repeat the jobs in a queue. Choose it by name to copy its data."
        elif source.objects_seen.get("claims"):
            yield "It has no backup, so it starts empty."


def _notes(copy: ServiceCopy, cluster: Cluster, options: CopyOptions) -> Iterator[str]:
    source, runs = copy.source, copy.source.version.definition.get("runs") or {}
    yield from _data_notes(copy, options)
    listed = (
        copied_variables.read({}, copy.secrets, dict(generated_secrets(copy.version.schema))) if copy.variables else {}
    )
    variable_paths = {path_of((variable.table, name)) for name, variable in listed.items()}
    if secrets := sorted(copy.secrets.keys() - GIT_LOGIN - variable_paths):
        yield f"It keeps {', '.join(secrets)}. Change each that leads to the original's data or accounts."
    if copy.variables:
        yield from _variable_notes(copy.variables, copy.held)
    if any(find(source.values, runs[key]) for key in runs.keys() & {"cron", "commands"}):
        yield "Its schedules are left out."
    replacements = restore_plans.replacements(source, source, cluster)
    for replaced in replacements:
        if find(replaced.patch, replaced.path):
            yield f"It gets {replaced.path}. {replaced.reason}"
    if projects.url_of(source) and not cluster.app_domain:
        yield f"{cluster.name} has no domain for apps, so it opens only through the portal."


def _variable_notes(planned: VariablesPlan, held: held_work.HeldWork) -> Iterator[str]:
    if planned.kept:
        yield f"It keeps these variables: {', '.join(planned.kept)}."
    if planned.own:
        yield f"It gets its own {', '.join(planned.own)}."
    if planned.credentials:
        yield f"These may give access to the original's external accounts: {', '.join(planned.credentials)}."
    if held:
        yield f"Paused until those are replaced or accepted: {', '.join(held_work.titles(held))}."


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
