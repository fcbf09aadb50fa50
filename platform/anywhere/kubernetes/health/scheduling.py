"""Why a pod is unschedulable, derived from the scheduler's message and the pod's requests."""

from __future__ import annotations

import re
from datetime import datetime

from anywhere.kubernetes.health.sentences import sentence, shorten
from anywhere.kubernetes.health.verdicts import Cause
from anywhere.kubernetes.objects import Raw, elapsed, mapping_at, name_of, namespace_of, text_at
from anywhere.lib import pod_resources

GRACE_SECONDS = 8.0
MAINTENANCE = "placement.maintenance"  # a pod waits for a drained node, and others of its workload serve
MAINTENANCE_SECONDS = 600.0  # how long a drained node may stay away before that is a problem
CORDONED = "were unschedulable"
CHANGE = {"action": "change", "title": "Request fewer resources", "detail": "Choose a smaller plan or lower requests."}
RETRY = {"action": "retry", "title": "Retry", "detail": "After the cluster has free capacity."}

_NODES = re.compile(r"\b(\d+)/(\d+) nodes? (?:are|is) available")
_SHORT = re.compile(r"\b(\d+) Insufficient ([\w./-]+)")
_CLAIM = re.compile(r"unbound immediate PersistentVolumeClaims|persistentvolumeclaim \"[^\"]*\" not found", re.I)
VOLUME_ELSEWHERE = re.compile(r"volume node affinity conflict|didn't match PersistentVolume's node affinity")
_VOLUME = re.compile(rf"{VOLUME_ELSEWHERE.pattern}|didn't find available persistent volumes", re.I)
# The scheduler checks these rules after the volumes, so a node that fails them reaches the pod's volumes.
_AMONG_PODS = re.compile(r"pods? (anti-)?affinity rules|topology spread")
_TRANSIENT = re.compile(rf"node\.kubernetes\.io/(not-ready|unreachable)|{CORDONED}|network-unavailable|uninitialized")
_TAINT = re.compile(r"untolerated taint(?:\(s\))?(?: \{([^}]*)\})?")


def size(count: float, resource: str) -> str:
    """Return "8 GiB of memory", "500 millicores of CPU" or "2 nvidia.com/gpu"."""
    if resource in ("memory", "ephemeral-storage"):
        what = "memory" if resource == "memory" else "local disk"
        for unit, factor in (("TiB", 2**40), ("GiB", 2**30), ("MiB", 2**20)):
            if count >= factor:
                return f"{count / factor:.3g} {unit} of {what}"
        return f"{count:g} bytes of {what}"
    if resource == "cpu":
        return f"{count:.3g} {'core' if count == 1 else 'cores'}"
    return f"{count:g} {resource}"


def cause(pod: Raw, message: str, since: datetime | None, now: datetime | None) -> Cause:
    """Return the cause of a pod without a node; certain when the scheduler's reason does not clear on its own."""
    nodes = _NODES.search(message)
    total = nodes[2] if nodes else ""
    waited = elapsed(now, since) >= GRACE_SECONDS
    lacks = sorted(((int(count), what.rstrip(".")) for count, what in _SHORT.findall(message)), reverse=True)
    code, title, rank = _interpret_message(pod, message, lacks, total)
    passing = bool(_CLAIM.search(message)) or bool(_TRANSIENT.search(message)) and not lacks
    text = shorten(message)
    return Cause(
        code=code,
        title=title,
        detail=sentence(f"The scheduler says: {text}") if text else sentence(title),
        whose="cluster",
        kind="Pod",
        name=name_of(pod),
        namespace=namespace_of(pod),
        next=(CHANGE, RETRY) if lacks else (RETRY,),
        certain=waited and not passing,
        message=text,
        reason="Unschedulable",
        rank=rank,
    )


def _interpret_message(pod: Raw, message: str, lacks: list[tuple[int, str]], total: str) -> tuple[str, str, int]:
    name = name_of(pod)
    if _CLAIM.search(message):
        return "storage.claim_pending", f"Pod {name} waits for its volume", 28
    if lacks:
        what = lacks[0][1]
        wanted = float(pod_resources.requests(mapping_at(pod, "spec")).get(what, 0))
        free = size(wanted, what) if wanted else what
        known = {"memory": "capacity.memory", "cpu": "capacity.cpu", "ephemeral-storage": "capacity.disk"}
        return known.get(what, "capacity.resource"), f"0/{total} nodes have {free} free", 16
    if "Too many pods" in message:
        return "capacity.pods", f"0/{total} nodes accept one more pod", 16
    if _VOLUME.search(message) and not _AMONG_PODS.search(message):
        return "placement.volume_elsewhere", f"0/{total} nodes can reach the volume of pod {name}", 17
    if "affinity" in message or "node selector" in message or "topology spread" in message:
        return "placement.rules", f"0/{total} nodes match the placement rules of pod {name}", 17
    taint = _TAINT.search(message)
    if taint:
        which = f" ({taint[1]})" if taint[1] else ""
        return "placement.taint", f"0/{total} nodes accept pod {name}: they are tainted{which}", 17
    if total:
        return "placement.no_node", f"0/{total} nodes accept pod {name}", 18
    return "placement.no_node", f"No node accepts pod {name}" if name else text_at(pod, "kind"), 18
