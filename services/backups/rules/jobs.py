"""The Kubernetes objects that back a volume up, restore it and drill it."""

from __future__ import annotations

import hashlib
import json
import re
from base64 import b64encode
from collections.abc import Iterable, Iterator, Mapping, Sequence
from importlib.resources import files
from itertools import islice
from typing import Any, NotRequired, TypedDict

from anywhere.kubernetes.objects import mapping_at, mappings_at, name_of, text_at
from anywhere.kubernetes.release_health.workload_pods import mounted_claims
from services.backups.rules import logins, placement
from services.builds.rules import runtimes
from services.core.rules.network.meshes import NATIVE_SIDECAR

Object = dict[str, Any]
IMAGE = "docker.io/restic/restic:0.18.1"
LABEL = "anywhere/backup-repository"
SCRIPT = files("services.backups.rules").joinpath("restic.sh").read_text()
FOLDER_MISSING = "The folder with its earlier backups is missing."  # as the script says it
EXCLUSIVE = "Its access mode ReadWriteOncePod lets no second pod read it. Set hooks that export its data."
JOB_SECONDS = 24 * 3600
COUNT_FILES = {"command": ["sh", "-c", "find /data -type f | wc -l"], "unit": "files"}
_RESOURCES = {"requests": {"cpu": "50m", "memory": "128Mi"}, "limits": {"memory": "1Gi"}}
_LABELS_OF_A_REVISION = ("controller-revision-hash", "pod-template-hash", "pod-template-generation")
_NOBODY = 65534
_ID_RANGE = "openshift.io/sa.scc.uid-range"


class Mount(TypedDict):
    """A volume as its pod uses it. `pod` has the settings that a job copies, so that it can read the same files."""

    image: str
    labels: dict[str, str]
    pod: dict[str, Any]
    claim: dict[str, Any]
    replaces: NotRequired[list[str]]  # of an export: see hooks.replaces


def mount_of(claim: Object, pods: Sequence[Object]) -> Mount | None:
    """Return how one of the pods mounts the claim; None when none does."""
    for pod in pods:
        volumes = mappings_at(pod, "spec", "volumes")
        names = {one["name"] for one in volumes if text_at(one, "persistentVolumeClaim", "claimName") == name_of(claim)}
        for container in mappings_at(pod, "spec", "containers"):
            if any(one["name"] in names for one in mappings_at(container, "volumeMounts")):
                labels, spec = mapping_at(pod, "metadata", "labels"), claim["spec"]
                return Mount(
                    image=container["image"],
                    labels={key: value for key, value in labels.items() if key not in _LABELS_OF_A_REVISION},
                    pod=settings_of(pod, container),
                    claim={key: spec[key] for key in ("accessModes", "resources", "storageClassName") if key in spec},
                )
    return None


def settings_of(pod: Object, container: Mapping[str, Any]) -> dict[str, Any]:
    """Return the settings that a job takes from a pod."""
    logins = {"imagePullSecrets": pod["spec"]["imagePullSecrets"]} if "imagePullSecrets" in pod["spec"] else {}
    return {**logins, **placement.nodes_of(pod), "securityContext": identity_of(pod, container)}


def is_exclusive(mount: Mount) -> bool:
    """Return whether only the service's own pod can mount a volume."""
    return "ReadWriteOncePod" in mount["claim"].get("accessModes", ())


def without_ordinal(claim: str) -> str:
    """Return what the claims of one StatefulSet's template have in common."""
    return re.sub(r"-[0-9]+$", "", claim)


def group_of(claim: str) -> str:
    """Return a label value that the claims of one StatefulSet's template share."""
    return hashlib.sha256(without_ordinal(claim).encode()).hexdigest()[:16]


def as_mounted_by(mount: Mount, claim: str, manifest: Sequence[Object], namespace: Object | None) -> Mount:
    """Return the mount of a backup with the nodes, user and groups that the new service's pods get for this claim.

    OpenShift assigns user and groups from a range of each namespace, and refuses a pod that asks for those of another.
    """
    pod, container = next(_mounting(claim, manifest), ({}, {}))
    identity = identity_of(pod, container, namespace)
    outdated = ("nodeSelector", "affinity", *(["tolerations"] if pod else []))  # they may be of another cluster
    settings = {key: value for key, value in mount["pod"].items() if key not in outdated}
    if pod:
        settings |= settings_of(pod, container) | placement.spread_like(pod, group_of(claim))
    is_known = _assigns_ids(namespace) or "runAsUser" in identity
    return {**mount, "pod": {**settings, "securityContext": identity if is_known else mount["pod"]["securityContext"]}}


def _mounting(claim: str, manifest: Sequence[Object]) -> Iterator[tuple[Object, Mapping[str, Any]]]:
    """Yield the pod templates and containers that mount a claim."""
    for workload in manifest:
        pod, own = dict(mapping_at(workload, "spec", "template")), claim.rpartition("-")[0]
        volumes, templates = mappings_at(pod, "spec", "volumes"), mappings_at(workload, "spec", "volumeClaimTemplates")
        names = {one["name"] for one in volumes if text_at(one, "persistentVolumeClaim", "claimName") == claim}
        names |= {name_of(one) for one in templates if own == f"{name_of(one)}-{name_of(workload)}"}
        for container in mappings_at(pod, "spec", "containers"):
            if any(one["name"] in names for one in mappings_at(container, "volumeMounts")):
                yield pod, container


def _assigns_ids(namespace: Object | None) -> bool:
    return _ID_RANGE in mapping_at(namespace, "metadata", "annotations")


def identity_of(pod: Object, container: Mapping[str, Any], namespace: Object | None = None) -> dict[str, Any]:
    """Return the user and groups of a container. The image's own user is unknown: root can read its files."""
    given = {**mapping_at(pod, "spec", "securityContext"), **mapping_at(container, "securityContext")}
    keys = ("runAsUser", "runAsGroup", "runAsNonRoot", "fsGroup", "supplementalGroups", "seLinuxOptions")
    identity = {key: given[key] for key in keys if key in given}
    if given.get("runAsNonRoot") and not _assigns_ids(namespace):
        identity.setdefault("runAsUser", given.get("fsGroup") or _NOBODY)
    return {**identity, "fsGroupChangePolicy": "OnRootMismatch", "seccompProfile": {"type": "RuntimeDefault"}}


def password(recovery_key: str, folder: str) -> str:
    """Return the password of one repository; it opens no other."""
    return hashlib.sha256(f"{recovery_key}:{folder}".encode()).hexdigest()


def secret(metadata: Object, environment: Mapping[str, str]) -> Object:
    """Return the Secret of the job or CronJob with the same metadata."""
    data = {key: b64encode(value.encode()).decode() for key, value in environment.items()}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data}


def backup_pod(name: str, mount: Mount, volume: str, paths: Sequence[str], *, links: bool = False) -> Object:
    """Return the pod that copies a volume; it runs on the node of the pod that has the volume attached.

    With `links` it writes hard links to the volume, and copies those.
    """
    beside = {"labelSelector": {"matchLabels": mount["labels"]}, "topologyKey": "kubernetes.io/hostname"}
    restic = restic_container(name, mount, "backup", *([f"/data/{path}" for path in paths] or ["/data"]))
    restic["volumeMounts"][0]["readOnly"] = not links
    restic["env"] += [{"name": "HARD_LINKS", "value": "yes"}] if links else []
    pod = pod_of(mount, {"persistentVolumeClaim": {"claimName": volume, "readOnly": not links}}, restic)
    return {**pod, "affinity": {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [beside]}}}


def rooms(claims: Iterable[str], manifest: Sequence[Object]) -> dict[str, Object]:
    """Return the resources of the pod that will mount each claim. Of one pod's claims, only the first gets them."""
    first: dict[tuple[str, str], tuple[str, Object]] = {}
    for claim in claims:
        for pod, _ in islice(_mounting(claim, manifest), 1):
            is_shared = claim in mounted_claims(pod)  # else it is of one member of a StatefulSet
            member = (json.dumps(pod), "0" if is_shared else claim.rpartition("-")[2])
            first.setdefault(member, (claim, placement.room_for(pod, _RESOURCES["requests"])))
    return dict(first.values())


def restore_pod(name: str, mount: Mount, volume: str, snapshot: str, room: Object | None = None) -> Object:
    """Return the pod that fills a volume, on a node with `room` for the service: the volume stays in its zone.

    An init container that does nothing requests that room, so restic's own limits stay as they are.
    """
    restic = restic_container(name, mount, "restore", snapshot)
    pod = pod_of(mount, {"persistentVolumeClaim": {"claimName": volume}}, restic)
    if not room:
        return pod
    return {**pod, "initContainers": [{**container_of("room", IMAGE, ["true"], mount), "resources": room}]}


def drill_pod(name: str, mount: Mount, snapshot: str, count: Mapping[str, Any] | None) -> Object:
    """Return the pod that restores onto a volume of its own and counts: by the package's command, else the files."""
    counter = container_of("count", mount["image"] if count else IMAGE, (count or COUNT_FILES)["command"], mount)
    if count:  # a server that loads the data needs more than restic
        counter["resources"] = {"requests": _RESOURCES["requests"]}
    pod = pod_of(mount, {"ephemeral": {"volumeClaimTemplate": {"spec": mount["claim"]}}}, counter)
    return {**pod, "initContainers": [restic_container(name, mount, "drill", snapshot)]}


def listing_pod(name: str, mount: Mount, action: str) -> Object:
    """Return the pod that lists a repository's snapshots ("list") or its "locks". It mounts no claim."""
    return pod_of(mount, {"emptyDir": {}}, restic_container(name, mount, action))


def mirrored(pod: Object, mount: Mount, mirror: str) -> Object:
    """Return the pod with its images in the service's mirror, apart from the service's own."""

    def pulled(container: Object) -> Object:
        image = container["image"]
        is_public = re.match(r"[^/]+\.[^/]+/", image) and image != mount["image"] and not image.startswith(mirror)
        return {**container, "image": runtimes.mirrored(image, mirror)} if is_public else container

    return {**pod, **{key: list(map(pulled, pod[key])) for key in ("initContainers", "containers") if key in pod}}


def job(metadata: Object, pod: Object, retries: int = 0) -> Object:
    """Return the job that runs a pod."""
    spec = {
        "backoffLimit": retries,
        "activeDeadlineSeconds": JOB_SECONDS,
        "ttlSecondsAfterFinished": 3 * JOB_SECONDS,
        "template": {"metadata": {"labels": metadata["labels"], "annotations": NATIVE_SIDECAR}, "spec": pod},
    }
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": spec}


def cron_job(metadata: Object, pod: Object, cron: str) -> Object:
    """Return the CronJob that runs a pod, also while the portal is down."""
    spec = {
        "schedule": cron,
        "timeZone": "UTC",
        "concurrencyPolicy": "Forbid",
        "startingDeadlineSeconds": 3600,
        "successfulJobsHistoryLimit": 1,
        "failedJobsHistoryLimit": 1,
        "jobTemplate": {"metadata": {"labels": metadata["labels"]}, "spec": job(metadata, pod, retries=2)["spec"]},
    }
    return {"apiVersion": "batch/v1", "kind": "CronJob", "metadata": metadata, "spec": spec}


def pod_of(mount: Mount, data: Object, container: Object) -> Object:
    """Return the pod of a job, with the source of its volume `data`."""
    return {
        **mount["pod"],
        "restartPolicy": "Never",
        "automountServiceAccountToken": False,
        "enableServiceLinks": False,
        "containers": [container],
        "volumes": [{"name": "data", **data}, {"name": "tmp", "emptyDir": {}}, logins.VOLUME],
    }


def restic_container(secret_name: str, mount: Mount, *arguments: str) -> Object:
    """Return the container that runs restic.sh."""
    container = container_of("restic", IMAGE, ["sh", "-c", SCRIPT, "restic.sh", *arguments], mount)
    container["volumeMounts"].append(logins.MOUNT)
    settings = {"RESTIC_CACHE_DIR": "/tmp/cache", "GOMEMLIMIT": "800MiB"}  # noqa: S108
    environment = [{"name": key, "value": value} for key, value in settings.items()]
    return {**container, "env": environment, "envFrom": [{"secretRef": {"name": secret_name}}]}


def container_of(name: str, image: str, command: Sequence[str], mount: Mount) -> Object:
    """Return a container of a job."""
    security: Object = {"allowPrivilegeEscalation": False, "readOnlyRootFilesystem": True}
    if mount["pod"]["securityContext"].get("runAsUser"):  # root needs its capabilities for the files of other users
        security["capabilities"] = {"drop": ["ALL"]}
    return {
        "name": name,
        "image": image,
        "command": list(command),
        "resources": _RESOURCES,
        "securityContext": security,
        "volumeMounts": [{"name": "data", "mountPath": "/data"}, {"name": "tmp", "mountPath": "/tmp"}],  # noqa: S108
    }
