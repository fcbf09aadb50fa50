"""All practice clusters of one process, each with its running controllers."""

from __future__ import annotations

import secrets
import time
import uuid
from pathlib import Path

from practice import bootstrap
from practice.access import token_digest
from practice.cluster import SimulatedCluster
from practice.controllers.manager import Manager
from practice.disk import Disk
from practice.kinds import Obj
from practice.lost_disks import lose_disks
from practice.settings import Settings
from practice.store import Store


class World:
    """All practice clusters of one process."""

    def __init__(self, disk: Disk, authority: str = "", ready_seconds: float = 3.0) -> None:
        self._disk, self._authority, self._ready_seconds = disk, authority, ready_seconds
        self.clusters: dict[str, SimulatedCluster] = {}
        self._managers: dict[str, Manager] = {}
        for cluster, facts, reserved in disk.clusters():
            self._add(Store(cluster, disk, facts, reserved))

    def _add(self, store: Store) -> SimulatedCluster:
        cluster = SimulatedCluster(store, self._authority)
        self.clusters[cluster.id], self._managers[cluster.id] = cluster, Manager(cluster)
        return cluster

    def create(self, settings: Obj | None = None) -> tuple[SimulatedCluster, str]:
        """Create a cluster; return it and its administrator's token."""
        token = secrets.token_urlsafe(32)
        facts: Obj = {
            "admin_digest": token_digest(token),
            "signing_key": secrets.token_hex(32),
            "created": time.time(),
            "settings": {"ready_seconds": self._ready_seconds} | (settings or {}),
        }
        Settings().change(facts["settings"])
        cluster = self._add(Store(str(uuid.uuid4()), self._disk, facts))
        bootstrap.fill(cluster)
        self._managers[cluster.id].start()
        return cluster, token

    def configure(self, cluster: SimulatedCluster, values: Obj) -> Settings:
        """Change the behaviour of a cluster and reconcile its objects; raise 400 for an unknown setting."""
        before, settings = cluster.settings, cluster.configure(values)
        if settings.fail == "lost_disk" != before.fail:
            lose_disks(cluster)
        self._managers[cluster.id].resync()
        return settings

    def delete(self, cluster_id: str) -> bool:
        """Delete a cluster and all its objects; return False when it does not exist."""
        cluster = self.clusters.pop(cluster_id, None)
        if cluster is None:
            return False
        self._managers.pop(cluster_id).stop()
        cluster.cut()
        self._disk.forget_cluster(cluster_id)
        return True

    def start(self) -> None:
        """Start the controllers of every cluster."""
        for manager in self._managers.values():
            manager.start()

    def stop(self) -> None:
        """Stop every cluster's controllers and close the disk."""
        for manager in self._managers.values():
            manager.stop()
        self._disk.close()


def home_folder(home: Path) -> Path:
    """Return the private folder of the practice clusters under the portal's home."""
    folder = home / "practice"
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    return folder
