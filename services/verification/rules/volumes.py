"""The pod that works on a server's volume, and whether that volume may be filled."""

from __future__ import annotations

from importlib.resources import files

from services.backups.rules import jobs
from services.backups.rules.jobs import Mount, Object

SCRIPT = files("services.verification.rules").joinpath("volume.sh").read_text()
CONTAINER, FOLDER = "volume", "/data"
POD_SECONDS = 900  # then the space is free again, also without the portal
FILE_SYSTEMS = ("ext3", "ext4", "xfs")  # others can share their space with more volumes
SHARED = "The volume is not a disk of its own, so more than the volume would be full."
OTHER_SIZE = "The volume's file system does not have the size of its claim, so it may be the node's."


def command(verb: str, *arguments: str) -> list[str]:
    """Return the command for a verb of volume.sh."""
    return ["sh", "-c", SCRIPT, "volume.sh", verb, FOLDER, *arguments]


def pod(mount: Mount, claim: str, node: str) -> Object:
    """Return the pod that mounts a claim on its server's node. It stays when the server crashes."""
    words = [word.replace("$", "$$") for word in command("hold")]  # or Kubernetes expands them
    container = jobs.container_of(CONTAINER, mount["image"], words, mount)
    container["env"] = [{"name": "HOME", "value": "/tmp"}]  # noqa: S108
    spec = jobs.pod_of(mount, {"persistentVolumeClaim": {"claimName": claim}}, container)
    terms = [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node]}]}]
    return spec | {
        "volumes": spec["volumes"][:2],
        "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}},
        "terminationGracePeriodSeconds": 1,
        "activeDeadlineSeconds": POD_SECONDS,
    }


def why_not_filled(inspected: str, claim_bytes: float) -> str:
    """Return why a volume must not be filled, or ""; `inspected` is what the verb inspect has printed.

    It has to be a whole file system that the pod mounts nowhere else, and of about the claim's size.
    """
    rows = [line.split() for line in inspected.splitlines()]
    mounts = [row for row in rows if "-" in row[6:-1]]  # see proc_pid_mountinfo(5)
    own = next((row for row in reversed(mounts) if row[4] == FOLDER), None)
    if own is None or own[3] != "/" or own[own.index("-", 6) + 1] not in FILE_SYSTEMS:
        return SHARED
    if any(row[2] == own[2] and row[4] != FOLDER for row in mounts):
        return SHARED
    kibibytes = next((int(row[1]) for row in rows if row[5:] == [FOLDER] and row[1].isdecimal()), 0)
    return "" if 0.75 * claim_bytes <= kibibytes * 1024 <= 1.1 * claim_bytes else OTHER_SIZE
