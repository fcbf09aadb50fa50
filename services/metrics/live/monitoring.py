"""The monitoring of a cluster: whether it has a Prometheus that the portal can query."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from anywhere.clusters.connection import access_of
from anywhere.clusters.errors import ClusterNotReady
from anywhere.clusters.gateways import open_cluster
from anywhere.clusters.models import Cluster
from anywhere.clusters.rules.access import PROMETHEUS
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, GatewayError, NotFound
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import mappings_at, name_of, namespace_of, number_at, text_at
from anywhere.operations.models import ACTIVE
from services.core.models import Service
from services.metrics.selectors.monitoring import OWN_PROMETHEUS, Endpoint, endpoint_of, monitoring_service

ASK_SECONDS = 8.0
LABELS = ("operated-prometheus=true", "app.kubernetes.io/name=prometheus", "app=prometheus")
NOT_INSTALLED = "Install monitoring to see how CPU, memory, disk and the services' own metrics change over time."
SIMULATED = "The series of a practice cluster are simulated."
INSTALLING = "Monitoring is being installed. The first values come a minute after it runs."
NO_PERMISSIONS = (
    "The portal's account in this cluster may not query Prometheus, as it was created before monitoring was supported. "
    "Replace the credential of the cluster."
)
OTHER_NAME = "The portal's account in this cluster may not forward ports, which a Prometheus of this name needs."
ONE_NAMESPACE = "The cluster is connected for one namespace, and monitoring needs its nodes."


def read_monitoring(cluster: Cluster) -> dict[str, Any]:
    """Return {state, detail, service, endpoint, found, operation}; an unreachable cluster is reported in `state`."""
    if cluster.is_practice:
        return _shown("ready", SIMULATED, OWN_PROMETHEUS)
    service, endpoint = monitoring_service(cluster), endpoint_of(cluster)
    operation = service.operation if service else None
    if not cluster.prometheus and operation is not None and operation.state in ACTIVE:
        return _shown("installing", INSTALLING, endpoint, service, operation=str(operation.pk))
    if why := misplaced(cluster, endpoint):
        return _shown("unreachable", why, endpoint, service)
    try:
        with open_cluster(access_of(cluster)) as gateways:
            if endpoint is not None:
                state, detail = check(gateways.kubernetes, endpoint)
                return _shown(state, detail, endpoint, service)
            found = [one.as_dict() for one in _find(gateways.kubernetes, cluster.namespace or None)]
            if not gateways.kubernetes.can_i(
                "get", "", "services/proxy", OWN_PROMETHEUS.namespace, OWN_PROMETHEUS.proxied
            ):
                return _shown("no_rights", ONE_NAMESPACE if cluster.namespace else NO_PERMISSIONS, found=found)
            return _shown("not_installed", NOT_INSTALLED, found=found)
    except (GatewayError, ClusterNotReady) as error:
        return _shown("unreachable", error.detail, endpoint, service)


def misplaced(cluster: Cluster, endpoint: Endpoint | None) -> str:
    """Return what to do about monitoring that an earlier version installed in another namespace; else ""."""
    if cluster.prometheus or endpoint is None or endpoint.namespace == OWN_PROMETHEUS.namespace:
        return ""
    return (
        f"{endpoint.service} is in the namespace {endpoint.namespace}, where it may not read nodes and pods, so it "
        "collects nothing. Uninstall it, then install monitoring on the cluster's page."
    )


def api_servers(cluster: Cluster) -> list[str]:
    """Return the addresses of the cluster's API servers as single-address CIDRs; [] if they cannot be read."""
    try:
        with open_cluster(access_of(cluster)) as gateways:
            known = gateways.kubernetes.get(Ref.named("Endpoints", "kubernetes", "default"))
    except GatewayError:
        return []
    addresses = [
        text_at(one, "ip") for subset in mappings_at(known, "subsets") for one in mappings_at(subset, "addresses")
    ]
    return sorted({f"{address}/{128 if ':' in address else 32}" for address in addresses if address})


def check(kubernetes: KubernetesGateway, endpoint: Endpoint) -> tuple[str, str]:
    """Return the state of a Prometheus, and a sentence with what to do."""
    place = f"{endpoint.service}:{endpoint.port} in the namespace {endpoint.namespace}"
    try:
        answer = kubernetes.ask_service(
            endpoint.namespace, endpoint.proxied, "/api/v1/query", {"query": "vector(1)"}, seconds=ASK_SECONDS
        )
    except Forbidden:
        by_hand = f"To fix it manually, allow get and create on services/proxy with the name {endpoint.proxied}."
        return "no_rights", f"{NO_PERMISSIONS if endpoint.proxied in PROMETHEUS else OTHER_NAME} {by_hand}"
    except NotFound:
        return "unreachable", f"There is no Prometheus at {place}."
    except GatewayError as error:
        return "unreachable", f"Prometheus does not answer at {place}. {error.detail}"
    if not isinstance(answer, dict) or answer.get("status") != "success":
        return "unreachable", f"The server at {place} is not Prometheus."
    return "ready", ""


def _find(kubernetes: KubernetesGateway, namespace: str | None) -> Iterator[Endpoint]:
    """Yield the endpoint of each Service that looks like a Prometheus, without duplicates."""
    seen = set()
    for label in LABELS:
        for service in kubernetes.list(kinds.collection("Service"), namespace, label_selector=label, maximum=50):
            endpoint = Endpoint(namespace_of(service), name_of(service), _port(service))
            if endpoint.port and endpoint not in seen:
                seen.add(endpoint)
                yield endpoint


def _port(service: Object) -> int:
    ports = mappings_at(service, "spec", "ports")
    named = [one for one in ports if text_at(one, "name") in ("web", "http-web", "http", "prometheus")]
    return number_at((named or ports or [{}])[0], "port")


def _shown(
    state: str, detail: str, endpoint: Endpoint | None = None, service: Service | None = None, *,
    found: list[dict[str, Any]] | None = None, operation: str | None = None,
) -> dict[str, Any]:  # fmt: skip
    return {
        "state": state, "detail": detail, "service": {"id": str(service.pk), "name": service.name} if service else None,
        "endpoint": endpoint.as_dict() if endpoint else None, "found": found or [], "operation": operation,
    }  # fmt: skip
