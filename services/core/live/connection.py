"""The Connect page: addresses and snippets from the database, and credentials read from the cluster on request."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Mapping, Sequence
from typing import Any

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.kubernetes.errors import NotFound
from anywhere.kubernetes.gateway import Ref
from catalog.rules import reach
from services.core import errors, extensions
from services.core.models import Service
from services.core.operations.release import ownership
from services.core.operations.release.binding import read_own
from services.core.rules.network import connection, domains, protocols
from services.core.rules.values import logins
from services.core.rules.values.conditions import in_force
from services.core.selectors.effective_values import merged_values
from services.core.selectors.service_details import binding_of, current_endpoints, domain_paths


def _facts(service: Service) -> dict[str, str]:
    """Return the values of the snippets' placeholders; none of them is secret."""
    binding = binding_of(service)
    facts = {"namespace": service.namespace, "service": service.name, **(binding.get("facts") or {})}
    return facts | ({"secret": binding["secret"]} if binding.get("secret") else {})


def describe(service: Service, user: User | None = None) -> dict[str, Any]:
    """Return {endpoints, credential_keys, public, credentials: null, snippets, port_forward}; without secrets.

    Snippets have an example request only for a `user` who may see it.
    """
    binding = binding_of(service)
    keys = binding.get("keys") or []
    known = binding.get("facts") or {}
    points, entries = current_endpoints(service), _snippets(service, "cluster")
    return {
        "endpoints": [{**point, "url": connection.url(point)} for point in points],
        "credential_keys": keys,
        "public": {key: known[name] for key in keys if (name := connection.fact_name(key)) in known},
        "credentials": None,
        "snippets": connection.snippets(entries, points, _facts(service), _example(service, user, entries)),
        "port_forward": connection.port_forward(
            points, service.namespace, service.version.definition, merged_values(service)
        ),
        "domain": _domain(service, points),
        "is_found": bool(binding.get("access")) and not binding.get("is_corrected"),
    }


def _domain(service: Service, points: Sequence[Mapping[str, Any]]) -> dict[str, Any] | None:
    """Return the domain of a service and its DNS records; None when its package does not support a domain."""
    paths = domain_paths(service)
    if not paths:
        return None
    shared = domains.shared(paths, merged_values(service))
    return {**shared, "records": domains.records(shared["host"], points)}


def _snippets(service: Service, place: str) -> list[Mapping[str, Any]]:
    definition = protocols.completed(service.version.definition, binding_of(service).get("access"))
    found = in_force(definition.get("snippets"), merged_values(service))
    return [entry for entry in found if entry.get("for", place) == place]


def _example(service: Service, user: User | None, entries: Sequence[Mapping[str, Any]]) -> Any:
    if user is None or not any(connection.EXAMPLE in entry["text"] for entry in entries):
        return None
    return next(filter(None, (find(service, user) for find in extensions.EXAMPLE_REQUESTS)), None)


def local_snippets(service: Service, user: User | None = None) -> list[dict[str, Any]]:
    """Return the snippets for a person's own machine, which fills in {host} and {port}."""
    entries = [entry for entry in _snippets(service, "machine") if "{host}" in entry["text"]]
    facts = {**_facts(service), "host": "{host}", "port": "{port}"}
    return connection.snippets(entries, [], facts, _example(service, user, entries))


def reveal(service: Service, user: User, login: str = "", database: str = "") -> dict[str, str]:
    """Return the current credentials from the cluster, and write an audit entry.

    They are those of the user `login`, else of the first user of `database`, else of the main user.
    Raise BindingNotFound, UnknownUser, ReleaseNotOwned or Unreachable.
    """
    chosen = _chosen_user(service, login, database)
    for check in extensions.BEFORE_REVEAL:
        check(service, user)
    binding = binding_of(service)
    if access := binding.get("access"):
        return _reveal_found(service, user, access["login"])
    name = binding.get("secret")
    if not name:
        raise errors.binding_not_published()
    name = logins.secret_of_user(name, chosen) if chosen else name
    with open_cluster(access_of(service.cluster)) as gateways:
        ownership.check_owner(gateways.helm, service)
        try:
            secret = gateways.kubernetes.get(Ref.named("Secret", name, service.namespace))
        except NotFound:
            raise errors.binding_secret_missing(name, service.namespace) from None
    write_audit(service.organization, user, "service.reveal_credentials", service, {"secret": name})
    return {key: b64decode(value).decode(errors="replace") for key, value in sorted((secret.get("data") or {}).items())}


def _chosen_user(service: Service, login: str, database: str) -> str:
    """Return the user that a request means; "" for the main one."""
    if not (login or database):
        return ""
    definition = service.version.definition
    known = logins.databases_by_user(definition, merged_values(service)) if "users" in definition else {}
    found = [name for name, own in known.items() if login in ("", name) and database in ("", own)]
    if not found:
        raise errors.unknown_user(service.name, login, database)
    return "" if found[0] == next(iter(known)) else found[0]


def _reveal_found(service: Service, user: User, login: Mapping[str, Mapping[str, str]]) -> dict[str, str]:
    """Read and return the automatically detected login; an entry whose Secret or ConfigMap is gone is left out."""
    holders = sorted({holder for place in login.values() if (holder := connection.holder_of(place))})
    if not holders:
        return {}
    with open_cluster(access_of(service.cluster)) as gateways:
        ownership.check_owner(gateways.helm, service)
        known = {holder: read_own(gateways, service, *holder) for holder in holders}
    found = {entry: connection.value_at(place, lambda *holder: known[holder]) for entry, place in login.items()}
    if found.get("password") is None:
        kind, name = connection.holder_of(login["password"]) or holders[0]
        missing = reach.names(name, service.name, service.package.name)[0]
        raise errors.binding_secret_missing(missing, service.namespace, kind)
    names = ", ".join(name for _, name in holders)
    write_audit(service.organization, user, "service.reveal_credentials", service, {"secret": names})
    return {entry: text for entry, text in found.items() if text is not None}
