"""Reads a service's endpoints and the keys of the credentials it publishes; never their values."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Mapping, Sequence
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden
from anywhere.kubernetes.gateway import Ref
from anywhere.lib import redact
from catalog.rules.found_access import Place, find_access
from catalog.rules.reach import names
from services.core.models import Service
from services.core.operations.release.uninstall_scope import RELEASE_NAME_ANNOTATION
from services.core.rules.network import connection
from services.core.rules.network.protocols import usual_login
from services.core.selectors.effective_values import dns_domain


def read(service: Service, gateways: Gateways, manifest: Sequence[Mapping[str, Any]], revision: int) -> dict[str, Any]:
    """Return {secret, keys, endpoints, facts}: what the Connect page shows without a password.

    If the publisher corrected the login, the facts come from the corrected login, which is returned as `login`.
    """
    found = _read(service, gateways, manifest, revision)
    if login := (service.version.definition.get("connect") or {}).get("login"):
        _, facts = _checked_login(service, gateways, login)
        found |= {"login": login, "facts": {**found["facts"], **facts}}
    return found


def _read(service: Service, gateways: Gateways, manifest: Sequence[Mapping[str, Any]], revision: int) -> dict[str, Any]:
    definition = service.version.definition
    live_kinds = {"Service", "Ingress", "HTTPRoute"}
    live = []
    for obj in manifest:
        if obj.get("kind") in live_kinds:
            live.append(gateways.kubernetes.find(Ref.of(obj, service.namespace)) or obj)
    node = _node_address(gateways) if connection.uses_node_ports(live) else ""
    if definition.get("derived") and not definition.get("binding"):
        return _found_by_rules(service, gateways, live, node, revision)
    endpoints = connection.endpoints(definition, live, service.name, service.namespace, node, dns_domain(service))
    secret = connection.binding_secret(definition, service.name)
    keys: list[str] = []
    facts: dict[str, str] = {}
    if secret:
        try:
            found = gateways.kubernetes.find(Ref.named("Secret", secret, service.namespace))
        except Forbidden:
            found = None
        data = (found or {}).get("data") or {}
        keys = sorted(data)
        facts = public_facts(data)
    return {"secret": secret, "keys": keys, "endpoints": endpoints, "facts": facts}


def _found_by_rules(
    service: Service, gateways: Gateways, live: Sequence[Mapping[str, Any]], node: str, revision: int
) -> dict[str, Any]:
    """Return the binding of a chart that declares none, with `access`: the detected endpoint and login location."""
    explanation = gateways.helm.explanation(service.name, service.namespace, revision)
    access = find_access(explanation.own, explanation.of_subcharts, explanation.notes)
    points = connection.endpoints(
        service.version.definition, live, service.name, service.namespace, node, dns_domain(service)
    )
    login, facts = _checked_login(service, gateways, access.login)
    if login:
        usual = usual_login(access.type)
        login = {**{name: {"value": text} for name, text in usual.items()}, **login}
        facts = {**usual, **facts}
    return {
        "secret": None,
        "keys": [name for name in ("username", "password", "database") if name in login],
        "endpoints": connection.main_first(points, access.service, access.port, access.type),
        "facts": facts,
        "access": {"service": access.service, "port": access.port, "type": access.type, "login": login},
    }


def _checked_login(
    service: Service, gateways: Gateways, login: Mapping[str, Place]
) -> tuple[dict[str, Place], dict[str, str]]:
    """Return the login entries that exist, and the values of those that are not secret."""
    found: dict[str, Place] = {}
    facts: dict[str, str] = {}
    for name, place in login.items():
        try:
            text = connection.value_at(place, lambda kind, known: read_own(gateways, service, kind, known))
        except Forbidden:
            text = "" if name == "password" else None
        if text is None:
            continue
        found[name] = dict(place)
        if name != "password" and not redact.is_secret_name(place.get("entry") or place.get("key", "")):
            facts[name] = text
    return (found, facts) if "password" in found else ({}, {})


def read_own(gateways: Gateways, service: Service, kind: str, name: str) -> Mapping[str, Any] | None:
    """Return a Secret or ConfigMap named by a service's chart; None when it is missing or belongs to another release.

    A name given by a publisher may contain the placeholder {release}.
    """
    for known in names(name, service.name, service.package.name):
        found = gateways.kubernetes.find(Ref.named(kind, known, service.namespace))
        annotations = ((found or {}).get("metadata") or {}).get("annotations") or {}
        if found and annotations.get(RELEASE_NAME_ANNOTATION, service.name) == service.name:
            return found
    return None


def _node_address(gateways: Gateways) -> str:
    try:
        return connection.node_address(gateways.kubernetes.list(kinds.collection("Node")))
    except Forbidden:
        return ""


# Well-known binding keys that hold an address or identity, not a secret (servicebinding.io, common types).
PUBLIC_KEYS = (
    "type", "provider", "host", "port", "database", "username", "bootstrap-servers", "security-protocol",
    "sasl-mechanism", "read-host", "contact-points", "local-datacenter", "keyspace-name", "bucket", "region",
    "path-style", "model-name", "protocol", "version", "sentinel.master", "sentinel.nodes", "ca.crt",
    "tls-bootstrap-servers",
)  # fmt: skip


def public_facts(data: Mapping[str, str]) -> dict[str, str]:
    """Return the decoded public entries: never a password or a URI."""
    return {
        connection.fact_name(key): b64decode(data[key]).decode(errors="replace") for key in PUBLIC_KEYS if key in data
    }
