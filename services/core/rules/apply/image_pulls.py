"""The Job that puts a change's new images on the node of a server that stops before its successor starts. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from anywhere.kubernetes.health import Cause, pods
from anywhere.kubernetes.objects import Raw, kind_of, mapping_at, mappings_at, number_at, text_at, value_at
from services.core.rules.network.meshes import NATIVE_SIDECAR

PULL_SECONDS = 20 * 60
_AMOUNTS = {"cpu": "50m", "memory": "32Mi"}  # as limits too, which a quota may require
_FROM_TEMPLATE = ("imagePullSecrets", "serviceAccountName", "securityContext", "tolerations")
_AFTER_PULL = ("CreateContainerConfigError", "CreateContainerError", "RunContainerError")


def stops_first(workload: Raw) -> bool:
    """Return whether a workload stops a pod before it starts the pod's successor."""
    is_recreated = kind_of(workload) == "Deployment" and text_at(workload, "spec", "strategy", "type") == "Recreate"
    return (is_recreated or kind_of(workload) == "StatefulSet") and number_at(
        workload, "spec", "replicas", default=1
    ) > 0


def leaves_no_server(live: Raw) -> bool:
    """Return whether a workload that stops first serves now, and does not while it is updated."""
    ready = number_at(live, "status", "readyReplicas")
    return ready == 1 or (ready > 1 and kind_of(live) == "Deployment")


def new_containers(workload: Raw, live: Raw) -> list[Raw]:
    """Return one container for each image that the live workload does not have."""
    present = {text_at(one, "image") for one in _containers(live)}
    return [
        one for image, one in {text_at(c, "image"): c for c in _containers(workload)}.items() if image not in present
    ]


def logins(workload: Raw) -> set[tuple[str, str]]:
    """Return the kinds and names of the objects from which a workload's pods get their logins for registries."""
    pod = _pod(workload)
    secrets = {("Secret", text_at(one, "name")) for one in mappings_at(pod, "imagePullSecrets")}
    return secrets | {("ServiceAccount", text_at(pod, "serviceAccountName") or "default")}


def job(metadata: Mapping[str, Any], workload: Raw, live: Raw, node: str) -> dict[str, Any]:
    """Return the Job. Its containers do nothing, and need not start: an image may lack `true`."""
    containers = [
        {key: one[key] for key in ("image", "imagePullPolicy", "securityContext") if one.get(key)}
        | {"name": f"image-{number}", "command": ["true"], "resources": {"requests": _AMOUNTS, "limits": _AMOUNTS}}
        for number, one in enumerate(new_containers(workload, live))
    ]
    pod = {key: value for key, value in _pod(workload).items() if key in _FROM_TEMPLATE and value}
    pod |= {"nodeName": node, "restartPolicy": "Never", "automountServiceAccountToken": False, "containers": containers}
    spec = {
        "backoffLimit": 0,
        "activeDeadlineSeconds": 2 * PULL_SECONDS,
        "ttlSecondsAfterFinished": PULL_SECONDS,
        "template": {"metadata": {"annotations": NATIVE_SIDECAR}, "spec": pod},
    }
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": dict(metadata), "spec": spec}


def has_pulled(pod: Raw) -> bool:
    """Return whether the node has the image of each container of the Job's pod."""
    statuses = mappings_at(pod, "status", "containerStatuses")
    return bool(statuses) and all(map(_has_image, statuses))


def obstacle(pod: Raw) -> Cause | None:
    """Return what keeps the Job's pod from an image. What becomes of a container that has its image is ignored."""
    waiting = [one for one in mappings_at(pod, "status", "containerStatuses") if not _has_image(one)]
    return pods.cause({**pod, "status": {**mapping_at(pod, "status"), "containerStatuses": waiting}})


def _has_image(status: Raw) -> bool:
    is_created = text_at(status, "imageID") or value_at(status, "state", "running") is not None
    has_ended = text_at(status, "state", "terminated", "reason") not in ("", "ContainerStatusUnknown")
    return bool(is_created) or has_ended or text_at(status, "state", "waiting", "reason") in _AFTER_PULL


def _pod(workload: Raw) -> Raw:
    return mapping_at(workload, "spec", "template", "spec")


def _containers(workload: Raw) -> list[Raw]:
    return [*mappings_at(_pod(workload), "initContainers"), *mappings_at(_pod(workload), "containers")]
