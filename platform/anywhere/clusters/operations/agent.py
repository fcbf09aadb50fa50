"""Upgrade and removal of the agent in a cluster that the portal cannot reach directly."""

from __future__ import annotations

import logging
from collections.abc import Mapping
from contextlib import suppress
from typing import Any
from uuid import UUID

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.clusters.rules import ownership
from anywhere.gate import holders, manifest
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import NotFound
from anywhere.kubernetes.gateway import KubernetesGateway, Ref
from anywhere.lib.errors import AppError

logger = logging.getLogger(__name__)
AGENT_KINDS = ("Deployment", "ConfigMap", "Secret", "ServiceAccount")


def namespace_of(cluster: Cluster) -> str:
    """Return the namespace the agent lives in."""
    return cluster.namespace or manifest.NAMESPACE


def with_outdated_agent() -> list[tuple[UUID, UUID]]:
    """Return (organization, cluster) of the connected agents that run another version's code."""
    digests = holders.connected_agents()
    old = [cluster for cluster, digest in digests.items() if digest != manifest.CODE_DIGEST]
    rows = Cluster.objects.filter(pk__in=old, through_agent=True, state=ClusterState.REGISTERED)
    return list(rows.values_list("organization", "pk"))


def upgrade(cluster_id: UUID) -> bool:
    """Upgrade a cluster's agent to this version, and return whether that worked."""
    cluster = Cluster.objects.filter(pk=cluster_id, through_agent=True, state=ClusterState.REGISTERED).first()
    if cluster is None:
        return False
    extra = {"cluster": str(cluster.pk)}
    try:
        with open_cluster(access_of(cluster)) as gateways:
            for obj in manifest.program(cluster.pk, namespace_of(cluster)):
                gateways.kubernetes.apply(obj, force=True)
    except AppError as error:
        logger.warning("agent.not_upgraded", extra={**extra, "code": error.code})
        return False
    logger.info("agent.upgraded", extra=extra)
    return True


def hand_over(kubernetes: KubernetesGateway, cluster: Cluster, account: Mapping[str, Any]) -> list[str]:
    """Give the agent's objects the same owner as the portal's service account, so they are garbage-collected with it.

    If the portal deleted the agent itself, it would lose the connection it needs to delete the account. Return the
    objects that have the agent's name but are not ours; they are left alone.
    """
    meta = account["metadata"]
    own = {**kinds.type_meta("ServiceAccount"), "name": meta["name"], "uid": meta["uid"]}
    owners = meta.get("ownerReferences") or [own]
    foreign = []
    for kind in AGENT_KINDS:
        ref = Ref.named(kind, manifest.name_of(cluster.pk), namespace_of(cluster))
        with suppress(NotFound):
            found = kubernetes.get(ref)
            if ownership.has_our_labels(found):
                # A uid cannot be changed, so the patch is refused when another object has taken the name meanwhile.
                kubernetes.patch(ref, {"metadata": {"uid": found["metadata"]["uid"], "ownerReferences": owners}})
            else:
                foreign.append(f"{kind} {ref.name}")
    return foreign


def deletion_command(cluster: Cluster, account: str) -> str:
    """Return the kubectl command that deletes the agent and, if `account` is given, the portal's account."""
    owner = "serviceaccount" if cluster.namespace else "clusterrole"
    name = manifest.name_of(cluster.pk)
    objects = [f"{kind.lower()}/{name}" for kind in AGENT_KINDS]
    objects = [f"{owner}/{account}", *objects] if account else objects
    return f"kubectl -n {namespace_of(cluster)} delete {' '.join(objects)}"
