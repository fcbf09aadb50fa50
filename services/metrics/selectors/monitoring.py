"""Which Prometheus has a cluster's metrics, and which other organizations' services share a namespace."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from typing import Any

from django.db.models import Q, QuerySet

from anywhere.clusters import selectors as clusters
from anywhere.clusters.models import Cluster
from anywhere.clusters.rules.access import METRICS_NAMESPACE
from services.core.models import Service, ServiceState
from services.core.rules.names import MONITORING

PROVIDER, PACKAGE = MONITORING
PORT = 9090


@dataclass(frozen=True)
class Endpoint:
    """A Prometheus, identified by its Service in the cluster."""

    namespace: str
    service: str
    port: int

    @property
    def proxied(self) -> str:
        """Return the name for the service proxy, exactly as it appears in the permission to query it."""
        return f"http:{self.service}:{self.port}"

    def as_dict(self) -> dict[str, Any]:
        """Return the endpoint as the API represents it."""
        return asdict(self)


OWN_PROMETHEUS = Endpoint(METRICS_NAMESPACE, "prometheus", PORT)


def monitoring_service(cluster: Cluster) -> Service | None:
    """Return the installed package `monitoring` of the cluster, whichever registration of the organization has it."""
    return _installed(cluster).select_related("operation").first()


def _installed(cluster: Cluster) -> QuerySet[Service]:
    return Service.objects.filter(
        cluster__in=clusters.registrations(cluster), organization=cluster.organization_id, state=ServiceState.PRESENT,
        package__name=PACKAGE, package__provider__slug=PROVIDER,
    ).order_by("created_at")  # fmt: skip


def endpoint_of(cluster: Cluster) -> Endpoint | None:
    """Return the Prometheus to query: the configured one, else the installed package; None when there is neither."""
    if cluster.is_practice:
        return OWN_PROMETHEUS
    if cluster.prometheus:
        return Endpoint(**cluster.prometheus)
    found = _installed(cluster).only("namespace", "name").first()
    return Endpoint(found.namespace, found.name, PORT) if found else None


def may_have_endpoint() -> Q:
    """Return a filter of real clusters that passes all for which `endpoint_of` finds a Prometheus, and few others."""
    installed = Service.objects.filter(
        state=ServiceState.PRESENT, package__name=PACKAGE, package__provider__slug=PROVIDER
    )
    return (
        Q(prometheus__isnull=False)
        | Q(server__in=installed.values("cluster__server"))
        | Q(identity__in=installed.exclude(cluster__identity="").values("cluster__identity"))
    )


def neighbours(service: Service) -> set[str]:
    """Return the names of other organizations' services in the same namespace of the same physical cluster."""
    rows = Service.objects.filter(cluster__in=clusters.registrations(service.cluster), namespace=service.namespace)
    others = rows.filter(state=ServiceState.PRESENT).exclude(organization=service.organization_id)
    return set(others.values_list("name", flat=True))
