"""Reads whether and how a service is public."""

from __future__ import annotations

from typing import Any

from anywhere.lib.addresses import host_in_url
from catalog.rules.values import find, holds
from services.core.models import Service
from services.core.rules.network.connection import expand
from services.core.selectors import effective_values, service_details
from services.exposure import errors


def declared(service: Service) -> dict[str, Any]:
    """Return the package's `public`, of the latest version if the service's own has none; empty if neither has."""
    return dict(service_details.definition_with(service, "public").get("public") or {})


def why_not(service: Service) -> str:
    """Return why the service cannot be made public; "" if it can."""
    if not declared(service) or not holds(declared(service), effective_values.merged_values(service)):
        return errors.NOT_DECLARED
    if "public" not in service.version.definition:
        return errors.NEEDS_UPDATE
    return "" if service.is_running else errors.NOT_RUNNING


def _outside_paths(service: Service) -> dict[str, Any]:
    return dict(service_details.definition_with(service, "outside").get("outside") or {})


def has_outside_service(service: Service) -> bool:
    """Return whether `service.type` of a package with `public` gives it a node port or a load balancer."""
    if not declared(service):
        return False
    return bool(find(effective_values.merged_values(service), "service.type", "ClusterIP") != "ClusterIP")


def is_outside(service: Service) -> bool:
    """Return whether the values of a package with `public` or `outside` give it a node port or a load balancer."""
    path = _outside_paths(service).get("enabled")
    return bool(path and find(effective_values.merged_values(service), path)) or has_outside_service(service)


def is_clear_text(service: Service) -> bool:
    """Return whether clients from outside the cluster can connect without TLS."""
    if not is_outside(service):
        return False
    values, own = effective_values.merged_values(service), _outside_paths(service).get("tls", "tls.required")
    paths = [own] if isinstance(own, str) else own
    return not (find(values, "tls.required") or all(find(values, path) for path in paths))


def describe(service: Service) -> dict[str, Any]:
    """Return the service's public state. A URI is given only for an address that the certificate has."""
    entry, values = declared(service), effective_values.merged_values(service)
    points = [one for one in service_details.current_endpoints(service) if one["scope"] == "outside"]
    points = [one for one in points if one["name"] == entry.get("endpoint") and is_outside(service)]
    facts, hosts = service_details.binding_of(service).get("facts") or {}, find(values, "tls.hosts") or []
    uris = [
        expand(entry["uri"], {**facts, "host": host_in_url(one["host"]), "port": str(one["port"])})
        for one in points
        if one["host"] in hosts
    ]
    is_balanced = bool(entry) and find(values, "service.type") == "LoadBalancer"
    return {
        "is_offered": bool(entry), "refusal": why_not(service), "is_public": is_outside(service),
        "is_clear_text": is_clear_text(service), "uri": next(iter(uris), ""),
        "allowed": (find(values, "service.allowedAddresses") or []) if is_balanced else [],
        "requires_tls_inside": entry.get("requiresTlsInside", False),
    }  # fmt: skip
