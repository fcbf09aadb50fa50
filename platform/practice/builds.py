"""Simulated build jobs: no source is fetched, and the commit and the image are made up."""

from __future__ import annotations

import secrets

from practice.cluster import SimulatedCluster
from practice.kinds import Obj
from practice.restic import FAILURE

NOTE = "This build is simulated: no source is fetched, and the commit and the image are made up."


def _is_build(pod: Obj) -> bool:
    return "anywhere/build" in (pod["metadata"].get("labels") or {})


def output(pod: Obj, container: str, terminated: Obj) -> tuple[str, ...] | None:
    """Return the lines of a build's container; None for any other."""
    if not _is_build(pod):
        return None
    return (FAILURE if terminated.get("exitCode") else NOTE if container == "source" else f"Simulated: {container}",)


def finish(cluster: SimulatedCluster, pod: Obj) -> tuple[int, str] | None:
    """Return the exit code and the termination message of a build; None for any other pod."""
    if not _is_build(pod):
        return None
    if cluster.settings.fail == "command":
        return 1, FAILURE
    return 0, f"commit {secrets.token_hex(20)}\ndigest sha256:{secrets.token_hex(32)}"
