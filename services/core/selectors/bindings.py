"""Which services are bound to each other, and which ones a service can be bound to."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from uuid import UUID

from django.db.models import Case, Q, QuerySet, TextField, When
from django.db.models.functions import Cast

from anywhere.accounts.models import Organization
from anywhere.clusters import selectors as clusters
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.lib.ids import uuid_of
from catalog.rules.values import find, keys_of
from services.core.models import Service, ServiceState
from services.core.rules.network.binding_names import is_binding_of, original, qualified, qualified_names
from services.core.rules.network.connection import binding_secret
from services.core.rules.stacks import bound_names
from services.core.rules.values import logins
from services.core.selectors import effective_values

MAX_BINDABLE = 200
DEFERRED = (
    "objects_seen",
    "secrets_blob",
    "version__readme",
    "version__icon",
    "version__schema",
    "version__values_yaml",
)
QUALIFIED_NAME_PATTERN = r'"[a-z0-9][a-z0-9.-]*\.[a-z0-9-]+"'


def secret_of(service: Service) -> str:
    """Return the name of the Secret with the service's address and credentials, "" when it publishes none."""
    return binding_secret(service.version.definition, service.name) or ""


def bound_to(service: Service) -> list[Service]:
    """Return the services whose binding Secret this service uses, in any namespace."""
    named = qualified_names(service.values)
    near = bound_names(effective_values.merged_values(service), _paths(service))
    rows = _others(service).filter(namespace__in={service.namespace, *named.values()}) if near or named else []
    return bound_among(service, rows)


def bound_by(service: Service) -> list[Service]:
    """Return the services that use this service's binding Secret, in any namespace."""
    secret = secret_of(service)
    if not secret:
        return []
    near, far = Q(namespace=service.namespace), Q(text__contains=secret)
    rows = _others(service).alias(text=Cast("values", TextField())).filter(near | far)
    return [other for other in rows if secrets_used(other, service)]


def bound_among(service: Service, others: Iterable[Service]) -> list[Service]:
    """Return those of the given services that this one is bound to."""
    beside = (one for one in others if one != service and one.cluster_id == service.cluster_id)
    return [one for one in beside if secrets_used(service, one)]


def is_bound_at(service: Service, paths: Iterable[str], other: Service) -> bool:
    """Return whether one of these values of the service names a binding of the other."""
    secrets = (str(find(effective_values.merged_values(service), path) or "").partition(".") for path in paths)
    return any(
        name and other.namespace == (namespace or service.namespace) and is_binding_of(secret_of(other), name)
        for name, _, namespace in secrets
    )


def why_unshared(service: Service, other: Service) -> str:
    """Return the reason of `carry.unshared` for which the service's data in the other is its own, or ""."""
    for rule in service.version.definition.get("carry", {}).get("unshared", ()):
        values = effective_values.merged_values(service)
        if all(find(values, path) for path in rule["bindings"]) and is_bound_at(service, rule["bindings"], other):
            return str(rule["reason"])
    return ""


def keeps_offsets_of(service: Service, other: Service) -> bool:
    """Return whether the service stores positions in the other's data, which a mirror does not preserve."""
    return is_bound_at(service, service.version.definition.get("carry", {}).get("offsets", ()), other)


def bound_within(services: Sequence[Service]) -> dict[Service, list[Service]]:
    """Return `bound_among` for each of the services, reading the values of each only once."""
    homes: dict[tuple[UUID, str], list[tuple[int, str]]] = {}
    for index, one in enumerate(services):
        if secret := secret_of(one):
            homes.setdefault((one.cluster_id, one.namespace), []).append((index, secret))

    def bound(service: Service) -> list[Service]:
        found = {
            index
            for home, name in named_secrets(service, is_near=(service.cluster_id, service.namespace) in homes)
            for index, secret in homes.get((service.cluster_id, home), ())
            if is_binding_of(secret, name)
        }
        return [services[index] for index in sorted(found) if services[index] != service]

    return {one: bound(one) for one in services}


def named_secrets(service: Service, *, is_near: bool = True) -> set[tuple[str, str]]:
    """Return (namespace, name) of each Secret that a service's values may bind to; `is_near` adds the plain names."""
    far = {(home, original(name)) for name, home in qualified_names(service.values).items()}
    near = bound_names(effective_values.merged_values(service), _paths(service)) if is_near else ()
    return far | {(service.namespace, name) for name in near}


def secrets_used(service: Service, source: Service) -> set[str]:
    """Return the names of the source's binding Secrets that a service's values refer to."""
    secret = secret_of(source)
    named = named_secrets(service, is_near=bool(secret) and service.namespace == source.namespace)
    return {name for home, name in named if home == source.namespace and is_binding_of(secret, name)}


def own_secret(service: Service, source: Service) -> str:
    """Return the Secret of the user that a service has as its own, in place of the source's main one; else ""."""
    has_users = source.version.definition.get("users", {}).get("forBindings")
    user = logins.user_of_app(source.values, service.namespace, service.name) if has_users else ""
    return logins.secret_of_user(secret_of(source), user) if user else ""


def with_own_copies(service: Service, named: Mapping[str, str]) -> dict[str, str]:
    """Return qualified names, and for each service among them that of the service's own user there."""
    sources = services_by_secret(service.cluster, named).values() if service.version.definition.get("ownLogins") else ()
    own = {qualified(name, one.namespace): one.namespace for one in sources if (name := own_secret(service, one))}
    return {**named, **own}


def _others(service: Service) -> QuerySet[Service]:
    rows = _present_services(service.organization, service.cluster)
    return rows.exclude(pk=service.pk).select_related("package", "version", "stack__version")


def _present_services(organization: Organization, cluster: Cluster) -> QuerySet[Service]:
    return Service.objects.filter(organization=organization, cluster=cluster, state=ServiceState.PRESENT).order_by(
        "name", "namespace"
    )


def _paths(service: Service) -> list[list[str]]:
    """Return the values paths that bind a stack member to other members."""
    members = service.stack.version.definition["members"] if service.stack else []
    bindings = next((list(m.get("bindings") or []) for m in members if m["name"] == service.member), [])
    return [keys_of(binding["path"]) for binding in bindings]


# across namespaces


def services_by_secret(cluster: Cluster, named: Mapping[str, str]) -> dict[str, Service]:
    """Return {name: service} for namespace-qualified Secret names, as `qualified_names` returns them.

    Only services of the registration's organization are returned: bindings never cross organizations.
    """
    if not named:
        return {}
    rows = _present_services(cluster.organization, cluster).filter(namespace__in=set(named.values()))
    related = rows.select_related("package", "version", "cluster", "organization").defer(*DEFERRED)
    homes: dict[str, list[tuple[str, Service]]] = {}
    for row in related:
        homes.setdefault(row.namespace, []).append((secret_of(row), row))
    return {
        name: row
        for name, namespace in named.items()
        for secret, row in homes.get(namespace, ())
        if is_binding_of(secret, original(name))
    }


def copies_of(service: Service) -> set[tuple[str, str]]:
    """Return (namespace, qualified name) for each of this service's Secrets that an installed service refers to."""
    secret = secret_of(service)
    if not secret:
        return set()
    rows = Service.objects.filter(
        organization=service.organization_id, cluster=service.cluster_id, state=ServiceState.PRESENT
    )
    others = rows.exclude(pk=service.pk).alias(text=Cast("values", TextField())).filter(text__contains=secret)
    return {
        (other.namespace, qualified(name, service.namespace))
        for other in others
        for named, home in qualified_names(other.values).items()
        if other.is_installed and home == service.namespace and is_binding_of(secret, original(named))
        for name in (original(named), own_secret(other, service))
        if name
    }


def qualified_names_in(cluster: Cluster, namespace: str, without: Service | None = None) -> set[str]:
    """Return the qualified Secret names that the services of a namespace reference, across all registrations."""
    rows = Service.objects.filter(
        cluster__in=clusters.registrations(cluster), namespace=namespace, state=ServiceState.PRESENT
    )
    rows = rows.exclude(pk=without.pk) if without else rows
    return {name for values in rows.values_list("values", flat=True) for name in qualified_names(values)}


def _with_qualified_names() -> QuerySet[Service]:
    return (
        Service.objects.filter(state=ServiceState.PRESENT, cluster__state=ClusterState.REGISTERED)
        .exclude(cluster__reachable=False)
        .annotate(text=Cast("values", TextField()))
        .filter(text__regex=QUALIFIED_NAME_PATTERN)
    )


def clusters_with_copies() -> list[tuple[UUID, UUID]]:
    """Return (organization, cluster) where a service may be bound across namespaces; skip unreachable clusters."""
    return list(_with_qualified_names().values_list("organization", "cluster").distinct())


def services_with_copies(cluster: Cluster) -> list[Service]:
    """Return the services that the cluster's services in other namespaces are bound to."""
    values = list(_with_qualified_names().filter(cluster=cluster).values_list("values", flat=True))
    return list(dict.fromkeys(services_by_secret(cluster, qualified_names(values)).values()))


# services that can be bound to


def bindable(organization: Organization, cluster: str, namespace: str) -> list[dict[str, str]]:
    """Return [{service, package, title, type, secret}] of the services in a namespace that others can be bound to."""
    rows = _bindable(organization, cluster).filter(namespace=namespace)
    return [_bindable_row(row, secret) for row in rows[:MAX_BINDABLE] if (secret := secret_of(row))]


def bindable_on_cluster(organization: Organization, cluster: str, namespace: str) -> list[dict[str, str]]:
    """Like `bindable`, for the whole cluster and with `namespace`; services in the given namespace come first.

    `secret` is the name under which a service in the given namespace finds it.
    """
    is_elsewhere = Case(When(namespace=namespace, then=0), default=1)
    rows = _bindable(organization, cluster).filter(version__definition__binding__secret__isnull=False)
    rows = rows.order_by(is_elsewhere, "name", "namespace")
    return [
        {
            **_bindable_row(row, secret if row.namespace == namespace else qualified(secret, row.namespace)),
            "namespace": row.namespace,
        }
        for row in rows[:MAX_BINDABLE]
        if (secret := secret_of(row))
    ]


def _bindable(organization: Organization, cluster: str) -> QuerySet[Service]:
    where = Q(cluster__name=cluster) | Q(cluster__id=uuid_of(cluster))
    rows = Service.objects.filter(where, organization=organization, state=ServiceState.PRESENT)
    return rows.select_related("package", "version").defer(*DEFERRED).order_by("name", "namespace")


def _bindable_row(service: Service, secret: str) -> dict[str, str]:
    return {
        "service": service.name,
        "package": service.package.name,
        "title": service.package.title,
        "type": str((service.version.definition.get("binding") or {}).get("type") or ""),
        "secret": secret,
    }
