"""Simulated backup jobs: a repository is only its list of snapshots, and sizes and counts are made up."""

from __future__ import annotations

import secrets
import zlib
from base64 import b64decode
from itertools import pairwise

from practice.clock import stamp
from practice.cluster import SimulatedCluster
from practice.kinds import Obj

SCRIPTS = ("restic.sh", "archive.sh")
BACKUPS, DRILLS = ("backup", "export"), ("drill", "count", "ask")
KEPT = 20
NOTE = "This job is not really run here: no data is copied, and sizes and counts are made up."
FAILURE = "The practice cluster is set to fail commands."


def _script(pod: Obj) -> tuple[Obj, str] | None:
    """Return the container that runs a backup script, and the script's first argument."""
    for container in (*pod["spec"]["containers"], *(pod["spec"].get("initContainers") or [])):
        for word, action in pairwise(container.get("command") or []):
            if word.rpartition("/")[2] in SCRIPTS or (word, action) == ("hook.sh", "ask"):
                return container, action
    return None


def output(pod: Obj, terminated: Obj) -> tuple[str, ...] | None:
    """Return the lines of a container that `finish` has ended; None for any other."""
    return tuple(terminated["message"].splitlines()) if "message" in terminated and _script(pod) else None


def finish(cluster: SimulatedCluster, pod: Obj) -> tuple[int, str] | None:
    """Do what the pod's script would; return its exit code and output, or None for a pod without the script."""
    script = _script(pod)
    if script is None:
        return None
    if cluster.settings.fail == "command":
        return 1, FAILURE
    container, action = script
    repository = _repository(cluster, pod, container)
    count = 1000 + zlib.crc32(repository.encode()) % 500_000
    lines = _back_up(cluster, repository, 200 * count) if action in BACKUPS else []
    return 0, "\n".join([NOTE, *lines, *([str(count)] if action in DRILLS else [])])


def _repository(cluster: SimulatedCluster, pod: Obj, container: Obj) -> str:
    for source in container.get("envFrom") or []:
        secret = cluster.store.get("secrets", pod["metadata"]["namespace"], source.get("secretRef", {}).get("name", ""))
        if secret and (address := (secret.obj().get("data") or {}).get("RESTIC_REPOSITORY")):
            return b64decode(address).decode(errors="replace")
    return str((pod["metadata"].get("labels") or {}).get("anywhere/backup-repository", ""))


def _back_up(cluster: SimulatedCluster, repository: str, size: int) -> list[str]:
    repositories = cluster.store.facts.setdefault("repositories", {})
    snapshot = f"snapshot {secrets.token_hex(32)} {stamp()} {size}"
    repositories[repository] = listed = [*repositories.get(repository, []), snapshot][-KEPT:]
    cluster.store.save_facts()
    return listed
