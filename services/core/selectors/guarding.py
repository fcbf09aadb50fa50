"""Which cluster's rule of a second person applies to a service. The rule follows data and passwords to twins."""

from __future__ import annotations

from django.db.models import QuerySet

from anywhere.clusters.models import Cluster, ClusterState
from services.core.models import Service, ServiceState
from services.core.selectors import bindings


def guard_of(service: Service) -> Cluster | None:
    """Return the cluster that needs a second person for the service.

    That is its own, or one from which its data or passwords came, or those of a service that it is bound to.
    """
    if service.cluster.needs_approval:
        return service.cluster
    guarded = {str(cluster.pk): cluster for cluster in _guarded_clusters(service)}
    if not guarded:
        return None
    origins = (origin for one in (service, *bindings.bound_to(service)) for origin in one.origins)
    return next((guarded[origin] for origin in origins if origin in guarded), None)


def guard_of_credentials(service: Service) -> Cluster | None:
    """Return the cluster that needs a second person for the service's credentials, which its twins have too."""
    twins = Service.objects.filter(family=service.family, state=ServiceState.PRESENT)
    return guard_of(service) or _guarded_clusters(service).filter(pk__in=twins.values("cluster")).first()


def _guarded_clusters(service: Service) -> QuerySet[Cluster]:
    rows = Cluster.objects.filter(organization=service.organization_id, needs_approval=True)
    return rows.exclude(state=ClusterState.REMOVED).defer("inventory")
