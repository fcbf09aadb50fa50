"""The operation that refreshes a cluster's inventory on a user's request."""

from __future__ import annotations

from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.clusters.models import Cluster
from anywhere.clusters.operations import failures, inventory
from anywhere.clusters.operations.establish import cluster_of
from anywhere.kubernetes.errors import GatewayError
from anywhere.operations.registry import handler
from anywhere.operations.run import Run


@handler("refresh", steps=(("connect", "Connect"), ("inventory", "Read the cluster inventory")), deadline_seconds=90)
def refresh(run: Run) -> None:
    """Read the inventory; an unreachable cluster keeps its last one."""
    cluster = cluster_of(run)
    access = access_of(cluster)
    with run.connect(access) as gateways:
        with run.step("connect"):
            try:
                gateways.kubernetes.version()
            except GatewayError as error:
                run.raise_if_cancelled()
                failure = failures.connection_failure(error, access.server)
                failure.kept, failure.next = "The last known inventory is kept.", []
                raise failure from error
        with run.step("inventory"):
            document = inventory.read(gateways.kubernetes, cluster.namespace)
    with run.fenced(cluster):
        inventory.save(cluster, document)
        mark_reachable(cluster)
    run.result = {"version": document["version"]}


def mark_reachable(cluster: Cluster) -> None:
    """Record that the cluster has just responded."""
    now = timezone.now()
    Cluster.objects.filter(pk=cluster.pk).exclude(reachable=True).update(reachable=True, reachable_since=now)
    Cluster.objects.filter(pk=cluster.pk).update(checked_at=now, unreachable_code="", unreachable_reason="")
