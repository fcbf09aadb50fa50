"""The grants that an administrator has applied for the portal's account, which the portal itself cannot delete."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress

from anywhere.clusters.models import Cluster
from anywhere.clusters.rules import grants
from anywhere.clusters.rules.access import LABELS
from anywhere.clusters.selectors import portal_account
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden
from anywhere.kubernetes.gateway import KubernetesGateway, Objects

SELECTOR = ",".join(f"{name}={value}" for name, value in LABELS.items())


def find(
    kubernetes: KubernetesGateway, cluster: Cluster, releases: Collection[str] | None = None
) -> list[grants.Grant]:
    """Return the grants for some releases, or for any, whose bindings the account may list."""
    _, account = portal_account(cluster)
    if not account:
        return []
    bindings: Objects = []
    for kind, namespace in (("ClusterRoleBinding", None), ("RoleBinding", cluster.namespace or None)):
        with suppress(Forbidden):
            bindings += kubernetes.list(kinds.collection(kind), namespace, label_selector=SELECTOR)
    return grants.among(bindings, account, releases)
