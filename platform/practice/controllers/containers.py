"""The containers of a simulated pod: their states, and what keeps them from running."""

from __future__ import annotations

import hashlib
import secrets

from practice import events, images, pods
from practice.cluster import SimulatedCluster
from practice.kinds import Obj

BACK_OFF = "CrashLoopBackOff"
_LONGEST = 300


def _base(container: Obj) -> Obj:
    digest = hashlib.sha256(images.full_name(container["image"]).encode()).hexdigest()
    return {
        "name": container["name"],
        "image": images.full_name(container["image"]),
        "imageID": f"{images.full_name(container['image']).rsplit(':', 1)[0]}@sha256:{digest}",
        "restartCount": 0,
    }


def waiting(container: Obj, reason: str, message: str = "") -> Obj:
    """Return the status of a waiting container."""
    state = {"reason": reason, **({"message": message} if message else {})}
    return _base(container) | {
        "image": container["image"],
        "imageID": "",
        "ready": False,
        "started": False,
        "state": {"waiting": state},
        "lastState": {},
    }


def _new_id() -> str:
    return f"containerd://{secrets.token_hex(32)}"


def running(container: Obj, now: str) -> Obj:
    """Return the status of a container that runs and is not ready yet."""
    return _base(container) | {
        "containerID": _new_id(),
        "ready": False,
        "started": True,
        "state": {"running": {"startedAt": now}},
        "lastState": {},
    }


def not_ready(status: Obj, spec: Obj, now: str) -> None:
    """Set the pod's Ready and ContainersReady conditions to False."""
    names = " ".join(c["name"] for c in spec["containers"])
    for kind in ("Ready", "ContainersReady"):
        pods.set_condition(
            status, kind, "False", now, "ContainersNotReady", f"containers with unready status: [{names}]"
        )


def make_ready(status: Obj, now: str) -> None:
    """Mark all containers as ready."""
    for row in status["containerStatuses"]:
        row["ready"] = True
    for kind in ("Ready", "ContainersReady"):
        pods.set_condition(status, kind, "True", now)


def completed(status: Obj, now: str) -> None:
    """Set the readiness conditions of a pod that has succeeded or failed."""
    for kind in ("Ready", "ContainersReady"):
        pods.set_condition(
            status, kind, "False", now, "PodCompleted" if status["phase"] == "Succeeded" else "PodFailed"
        )


def terminate(row: Obj, code: int, now: str) -> None:
    """Mark a container as terminated."""
    began = (row["state"].get("running") or {}).get("startedAt", now)
    row.update(
        ready=False,
        started=False,
        state={
            "terminated": {
                "exitCode": code,
                "reason": "Error" if code else "Completed",
                "startedAt": began,
                "finishedAt": now,
                "containerID": row.get("containerID", ""),
            }
        },
    )


def crash(pod: Obj, code: int, now: str) -> None:
    """Mark the containers as terminated with an error."""
    for row in pod["status"]["containerStatuses"]:
        terminate(row, code, now)
    not_ready(pod["status"], pod["spec"], now)


def is_waiting(row: Obj) -> bool:
    """Return whether a container is in CrashLoopBackOff."""
    return (row["state"].get("waiting") or {}).get("reason") == BACK_OFF


def is_crashing(pod: Obj) -> bool:
    """Return whether the containers of a running pod have ended and are to be restarted."""
    rows = pod["status"].get("containerStatuses") or []
    return (
        bool(rows)
        and all("terminated" in r["state"] or is_waiting(r) for r in rows)
        and all(
            r["state"].get("terminated", {}).get("containerID") or r.get("lastState", {}).get("terminated")
            for r in rows
        )
    )


def awaits_readiness(pod: Obj) -> bool:
    """Return whether all containers run."""
    return all("running" in row["state"] for row in pod["status"].get("containerStatuses") or [])


def ended_at(row: Obj) -> str:
    """Return when a container last ended."""
    ended = row["state"].get("terminated") or (row.get("lastState") or {}).get("terminated") or {}
    return ended.get("finishedAt", "")


def back_off(restarts: int) -> float:
    """Return the back-off in seconds after this many restarts."""
    return float(min(10 * 2 ** min(restarts, 6), _LONGEST))


def wait_for_restart(pod: Obj, seconds: float) -> None:
    """Put the containers into CrashLoopBackOff."""
    meta = pod["metadata"]
    for row in pod["status"]["containerStatuses"]:
        row["lastState"] = row["state"]
        text = (
            f"back-off {int(seconds)}s restarting failed container={row['name']} "
            f"pod={meta['name']}_{meta['namespace']}({meta['uid']})"
        )
        row["state"] = {"waiting": {"reason": BACK_OFF, "message": text}}


def restart(pod: Obj, now: str) -> None:
    """Mark the containers as restarted."""
    for row in pod["status"]["containerStatuses"]:
        row.update(
            restartCount=row["restartCount"] + 1, containerID=_new_id(), started=True,
            state={"running": {"startedAt": now}},
        )  # fmt: skip


def will_crash(cluster: SimulatedCluster, pod: Obj) -> bool:
    """Return whether a pod's containers will crash after they start."""
    return cluster.settings.fail == "crash_loop" or any(images.crashes(c["image"]) for c in pod["spec"]["containers"])


def all_containers(pod: Obj) -> list[Obj]:
    """Return all containers of a pod, in the order in which they are started."""
    return [*(pod["spec"].get("initContainers") or []), *pod["spec"]["containers"]]


def path_of(pod: Obj, one: Obj) -> str:
    """Return the `fieldPath` by which events refer to a container."""
    kind = "initContainers" if one in (pod["spec"].get("initContainers") or []) else "containers"
    return f"spec.{kind}{{{one['name']}}}"


def record_pulling(cluster: SimulatedCluster, pod: Obj) -> None:
    """Record a Pulling event for each container."""
    for one in all_containers(pod):
        events.record(
            cluster, pod, "Normal", "Pulling", f'Pulling image "{one["image"]}"', "kubelet", path_of(pod, one)
        )


def record_started(cluster: SimulatedCluster, pod: Obj, one: Obj) -> None:
    """Record the Pulled, Created and Started events of a container."""
    path, image = path_of(pod, one), one["image"]
    rows = pod["status"].get("containerStatuses") or []
    if any(row["name"] == one["name"] and row["restartCount"] for row in rows):
        pulled = f'Container image "{image}" already present on machine and can be accessed by the pod'
    else:
        took = f"{int(cluster.settings.ready_seconds * 400) + 1}ms"
        size = 20_000_000 + len(image) * 1_048_573
        pulled = f'Successfully pulled image "{image}" in {took} ({took} including waiting). Image size: {size} bytes.'
    events.record(cluster, pod, "Normal", "Pulled", pulled, "kubelet", path)
    events.record(cluster, pod, "Normal", "Created", "Container created", "kubelet", path)
    events.record(cluster, pod, "Normal", "Started", "Container started", "kubelet", path)


def run_init(cluster: SimulatedCluster, pod: Obj, now: str) -> int | None:
    """Run the init containers; return the index of the one that failed, or None."""
    for at, one in enumerate(pod["spec"].get("initContainers") or []):
        record_started(cluster, pod, one)
        row = running(one, now)
        if one.get("restartPolicy") == "Always":
            row["ready"] = True
        elif code := images.exit_code(one):
            terminate(row, code, now)
            pod["status"]["initContainerStatuses"][at] = row
            return at
        else:
            terminate(row, 0, now)
            row["ready"] = True
        pod["status"]["initContainerStatuses"][at] = row
    return None


def end_init(pod: Obj, failed: int, now: str) -> None:
    """Put a failed init container into CrashLoopBackOff."""
    row, meta = pod["status"]["initContainerStatuses"][failed], pod["metadata"]
    row["restartCount"] = row["restartCount"] + 1
    row["lastState"] = row["state"]
    row["state"] = {
        "waiting": {
            "reason": BACK_OFF,
            "message": f"back-off 10s restarting failed container={row['name']} "
            f"pod={meta['name']}_{meta['namespace']}({meta['uid']})",
        }
    }
    not_ready(pod["status"], pod["spec"], now)
