"""Restarts the pods that a full volume has stopped, once it has grown: their back-off would last five minutes."""

from __future__ import annotations

from collections.abc import Sequence

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.gateway import Object
from anywhere.kubernetes.health import storage
from anywhere.kubernetes.objects import Raw, is_condition_true, name_of
from anywhere.kubernetes.release_health.workload_pods import mounted_claims
from anywhere.operations.run import Run
from services.core.models import Service
from services.core.operations.readiness.broken_pods import delete_pod
from services.core.operations.release.live_objects import read_live_objects

GROWTH_SECONDS, POLL_SECONDS = 240, 2.0


def restart_when_grown(run: Run, gateways: Gateways, service: Service, manifest: Sequence[Object]) -> None:
    """Wait while the volumes that the watcher found full are growing, then replace their stopped pods, once."""
    full = set((service.objects_seen or {}).get("full") or ())
    if not full or run.checkpoint.get("restarted_on_full") or run.is_resumed_in("settle"):
        return
    end = run.clock.now() + GROWTH_SECONDS
    while True:
        run.raise_if_cancelled()
        seen = read_live_objects(gateways.kubernetes, manifest, service.namespace, events=False)
        stopped = [pod for pod in seen.pods if mounted_claims(pod) & full and not is_condition_true(pod, "Ready")]
        is_waiting = any(name_of(claim) in full and _is_awaited(claim) for claim in seen.claims)
        if not is_waiting or run.clock.now() > end:
            break
        run.detail("settle", "Waiting until the full volume is expanded.")
        run.sleep(POLL_SECONDS)
    run.save_checkpoint(restarted_on_full=True)
    for pod in stopped:
        if pod["metadata"].get("ownerReferences") and delete_pod(gateways, service, pod):
            run.log(f"Restarting the pod {name_of(pod)}, whose volume was full.")


def _is_awaited(claim: Raw) -> bool:
    """Return whether the disk is still to grow; its file system grows at the latest when a new pod mounts it."""
    is_over = is_condition_true(claim, "FileSystemResizePending") or storage.cannot_grow(claim)
    return storage.is_growing(claim) and not is_over
