"""The simulated loss of disks."""

from __future__ import annotations

from practice import pods
from practice.cluster import SimulatedCluster
from practice.controllers.statefulset import numbered
from practice.deletion import delete


def lose_disks(cluster: SimulatedCluster) -> None:
    """Mark the claims of each StatefulSet's last pod as lost, and end that pod: its successor stays pending."""
    for owner in list(cluster.store.each("statefulsets.apps")):
        members = numbered(cluster, owner.obj())
        if not members or not owner.obj()["spec"].get("volumeClaimTemplates"):
            continue
        entry, pod = members[max(members)]
        for name in pods.claims(pod):
            if name.endswith(entry.name) and (
                claim := cluster.store.get("persistentvolumeclaims", entry.namespace, name)
            ):
                cluster.store.put("persistentvolumeclaims", claim.obj() | {"status": {"phase": "Lost"}})
        delete(cluster, cluster.resource("pods"), entry, {"gracePeriodSeconds": 0})
