"""Requests to adopt a Helm release that was installed outside the portal."""

from __future__ import annotations

from uuid import uuid4

from anywhere.accounts.models import User
from anywhere.clusters.models import Cluster
from anywhere.clusters.selectors import guest_namespaces
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from services.adoption import errors
from services.core.actions.service_requests import check_cluster
from services.core.rules import names


def request_adopt(cluster: Cluster, user: User, name: str, namespace: str, *, take_over: bool = False) -> Operation:
    """Return the operation that adopts a release as a service.

    Raise ClusterNotConnected, or NotFoundFault for a reserved namespace or a guest's.
    """
    check_cluster(cluster)
    if names.is_reserved(namespace) or namespace in guest_namespaces(cluster):
        raise errors.release_not_there(name, namespace)
    return operations.request(
        kind="adopt",
        organization=cluster.organization,
        requested_by=user,
        summary=f"Adopt {name} from another portal" if take_over else f"Adopt {name}",
        subject=("none", cluster.pk, name),
        is_first=True,
        input={
            "cluster": str(cluster.pk),
            "name": name,
            "namespace": namespace,
            "service": str(uuid4()),
            "take_over": take_over,
        },
    )
