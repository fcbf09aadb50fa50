"""Requests for a cluster's monitoring: install it, or use an existing Prometheus."""

from __future__ import annotations

from collections.abc import Sequence

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.models import Cluster
from anywhere.operations.models import Operation
from catalog.models import Version
from services.core.actions import service_requests
from services.metrics import errors
from services.metrics.selectors.monitoring import OWN_PROMETHEUS, Endpoint, endpoint_of


def request_monitoring(cluster: Cluster, user: User, version: Version, api_servers: Sequence[str]) -> Operation:
    """Return the operation that installs the package `monitoring`; raise MonitoringRefused if monitoring exists.

    `api_servers` are the source addresses from which the portal's queries reach Prometheus.
    """
    if cluster.is_practice:
        raise errors.monitoring_simulated()
    if cluster.namespace:
        raise errors.monitoring_needs_nodes()
    if known := endpoint_of(cluster):
        raise errors.monitoring_exists(cluster.name, known.service, known.namespace)
    values = {"networkPolicy": {"addresses": list(api_servers)}} if api_servers else {}
    _, operation = service_requests.request_install(
        cluster.organization, user, cluster=cluster, version=version, name=OWN_PROMETHEUS.service,
        namespace=OWN_PROMETHEUS.namespace, values=values,
    )  # fmt: skip
    return operation


def use_prometheus(cluster: Cluster, user: User, endpoint: Endpoint | None) -> None:
    """Use an existing Prometheus for the cluster's metrics; None clears the setting."""
    with transaction.atomic():
        cluster.prometheus = endpoint.as_dict() if endpoint else None
        cluster.save(update_fields=["prometheus"])
        write_audit(cluster.organization, user, "cluster.monitoring", cluster, {"prometheus": cluster.prometheus})
