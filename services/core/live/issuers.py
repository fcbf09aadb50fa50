"""Lists the cert-manager issuers that are available to a service in its cluster."""

from __future__ import annotations

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.kubernetes.errors import Forbidden, NotFound
from services.core.models import Service
from services.core.rules.network.ingresses import CERT_MANAGER, Issuer


def issuers(service: Service) -> list[Issuer]:
    """Return the issuers of the cluster, then those of the namespace; none where cert-manager is not installed."""
    found: list[Issuer] = []
    with open_cluster(access_of(service.cluster)) as gateways:
        for kind, resource, namespace in (
            ("ClusterIssuer", "clusterissuers", None), ("Issuer", "issuers", service.namespace),
        ):  # fmt: skip
            try:
                rows = gateways.kubernetes.list(f"{CERT_MANAGER}/{resource}", namespace)
            except Forbidden, NotFound:
                continue
            found += sorted(Issuer(kind, str(row["metadata"]["name"])) for row in rows)
    return found
