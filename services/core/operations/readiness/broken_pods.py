"""Deletes broken pods of a StatefulSet, which never replaces a broken pod of an earlier revision by itself.

Source: the Kubernetes documentation on StatefulSets, "Forced rollback": with ordered pod management a set waits for a
broken pod to become ready, which it never does, even after its template was fixed; the pod has to be deleted by hand.
"""

from __future__ import annotations

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import Raw, is_condition_true
from anywhere.operations.run import Run
from services.core.models import Service
from services.core.operations.release import ownership
from services.core.operations.release.live_objects import LiveObjects

WAITING_REASONS = {
    "ImagePullBackOff", "ErrImagePull", "InvalidImageName", "CrashLoopBackOff", "CreateContainerConfigError",
    "CreateContainerError", "RunContainerError",
}  # fmt: skip


def delete_blocking_pods(run: Run, gateways: Gateways, service: Service, seen: LiveObjects) -> None:
    """Delete broken pods of an earlier revision, which block the rollout; their volumes are kept."""
    for one in seen.objects:
        if one.get("kind") != "StatefulSet" or not _is_ordered(one):
            continue
        wanted = (one.get("status") or {}).get("updateRevision")
        observed = (one.get("status") or {}).get("observedGeneration", 0)
        if not wanted or observed < one["metadata"].get("generation", 0):
            continue
        for pod in seen.pods:
            if _is_owned_by(pod, one) and _revision(pod) not in ("", wanted) and _is_broken(pod):
                name = pod["metadata"]["name"]
                if delete_pod(gateways, service, pod):
                    run.log(f"Replacing the broken pod {name} of the previous revision.")


def restart_broken_pods(run: Run, gateways: Gateways, service: Service, seen: LiveObjects) -> None:
    """Delete broken pods, so that they are recreated at once instead of after their back-off."""
    for pod in seen.pods:
        meta = pod["metadata"]
        if meta.get("ownerReferences") and "deletionTimestamp" not in meta and _is_broken(pod):
            if delete_pod(gateways, service, pod):
                run.log(f"Restarting the pod {meta['name']}.")


def delete_pod(gateways: Gateways, service: Service, pod: Raw) -> bool:
    """Delete the pod by uid and return whether it is terminating; raise ReleaseNotOwned for a foreign release."""
    meta = pod["metadata"]
    ref = Ref.named("Pod", meta["name"], meta["namespace"])
    has_release = ownership.check_owner(gateways.helm, service, installs=True)
    return has_release and ownership.delete_exactly(gateways.kubernetes, ref, meta["uid"])


def _is_ordered(stateful_set: Object) -> bool:
    spec = stateful_set.get("spec") or {}
    strategy = (spec.get("updateStrategy") or {}).get("type", "RollingUpdate")
    return spec.get("podManagementPolicy", "OrderedReady") == "OrderedReady" and strategy == "RollingUpdate"


def _is_owned_by(pod: Object, owner: Object) -> bool:
    meta = pod["metadata"]
    references = meta.get("ownerReferences") or []
    return "deletionTimestamp" not in meta and any(r.get("uid") == owner["metadata"]["uid"] for r in references)


def _revision(pod: Object) -> str:
    return str((pod["metadata"].get("labels") or {}).get("controller-revision-hash") or "")


def _is_broken(pod: Object) -> bool:
    status = pod.get("status") or {}
    if is_condition_true(pod, "Ready"):
        return False
    unschedulable = any(
        c.get("type") == "PodScheduled" and c.get("reason") == "Unschedulable" for c in status.get("conditions") or []
    )
    containers = (status.get("initContainerStatuses") or []) + (status.get("containerStatuses") or [])
    reasons = {((c.get("state") or {}).get("waiting") or {}).get("reason") for c in containers}
    return unschedulable or bool(reasons & WAITING_REASONS)
