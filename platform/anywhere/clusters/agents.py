"""Cluster lookups that the gate needs to authenticate agents."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Any

from anywhere.clusters.connection import UPLOADED, access_with
from anywhere.clusters.models import Cluster, ClusterState, Credential
from anywhere.gate.agents import ExpectedAgent
from anywhere.gate.manifest import NAMESPACE, user_name


def expected_agent(cluster_id: str) -> ExpectedAgent | None:
    """Return the cluster's TLS settings and its agent's user names; None for a cluster without an agent.

    The server certificate is always verified, because nothing else distinguishes the cluster from an impostor.
    """
    given = _pending_agent_credentials([cluster_id]).get(cluster_id)
    cluster = Cluster.objects.filter(pk=cluster_id).exclude(state=ClusterState.REMOVED).first()
    if cluster is None or not (cluster.through_agent or given):
        return None
    access = access_with(cluster, given or {})
    namespaces = {NAMESPACE, cluster.namespace} - {""}
    return ExpectedAgent(
        replace(access, token=None, client_certificate=None, client_key=None, insecure_skip_tls_verify=False),
        frozenset(user_name(cluster.pk, namespace) for namespace in namespaces),
    )


def without_agent(cluster_ids: Collection[str]) -> set[str]:
    """Return the ids of the given clusters that no longer have an agent, for example because they were removed."""
    given = _pending_agent_credentials(cluster_ids)
    present = Cluster.objects.filter(pk__in=list(cluster_ids)).exclude(state=ClusterState.REMOVED)
    known = {str(key): through_agent for key, through_agent in present.values_list("pk", "through_agent")}
    return {key for key in cluster_ids if not (known.get(key) or (key in given and key in known))}


def _pending_agent_credentials(cluster_ids: Collection[str]) -> dict[str, dict[str, Any]]:
    """Return the credentials, by cluster, with which an operation is about to connect through an agent.

    Call this before reading the clusters: the operation deletes the credential when it sets `through_agent`.
    """
    rows = Credential.objects.filter(cluster_id__in=list(cluster_ids), purpose=UPLOADED) if cluster_ids else ()
    return {str(row.cluster_id): secret for row in rows if (secret := row.secret or {}).get("through_agent")}
