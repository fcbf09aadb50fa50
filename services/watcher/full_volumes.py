"""Names a full volume as the cause when a pod that mounts one stops and its log says so."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field

from anywhere.kubernetes.health import DEGRADED, FAILED, HEALTHY, PROGRESSING, Health
from anywhere.kubernetes.health.pods import is_on_lost_node
from anywhere.kubernetes.health.storage import FULL
from anywhere.kubernetes.objects import (
    Raw,
    is_running_and_ready,
    mappings_at,
    name_of,
    number_at,
    text_at,
    value_at,
)
from anywhere.kubernetes.release_health.workload_pods import mounted_claims

SYMPTOMS = ("container.exited", "container.not_ready", FULL)
_NO_SPACE = re.compile(r"No space left on device|ENOSPC|Disk quota exceeded", re.IGNORECASE)
_ELSEWHERE = re.compile(r"shared memory|semget|inotify|watch|/tmp\b|/dev/shm", re.IGNORECASE)  # the same errno


@dataclass(frozen=True)
class LogQuestion:
    """Asks for the end of a container's log; each crash is a new question."""

    pod: str
    uid: str
    container: str
    restarts: int
    is_previous: bool = field(default=False, compare=False)


def says_full(log: str) -> bool:
    """Return whether the end of a log reports a full volume."""
    return any(_NO_SPACE.search(line) and not _ELSEWHERE.search(line) for line in log.splitlines())


@dataclass
class FullVolumes:
    """The memory of one service that is not healthy: for each pod's uid, whether its log reported a full volume."""

    answers: dict[str, bool] = field(default_factory=dict)
    questions: list[LogQuestion] = field(default_factory=list)
    claims: list[str] = field(default_factory=list)

    def judge(self, health: Health, pods: Sequence[Raw]) -> Health:
        """Return the health with a full volume as its cause, if that is what stops a pod."""
        stopped = [pod for pod in pods if _is_stopped(pod)]
        uids = {text_at(pod, "metadata", "uid"): pod for pod in stopped}
        self.answers = {uid: answer for uid, answer in self.answers.items() if uid in uids}
        full = next((pod for uid, pod in uids.items() if self.answers.get(uid)), None)
        self.questions = [one for pod in stopped if (one := _question(pod))] if full or health.code in SYMPTOMS else []
        self.claims = sorted(mounted_claims(full)) if full else []
        if full is None or health.verdict not in (HEALTHY, PROGRESSING, DEGRADED, FAILED):
            return health
        reason = f"The volume {' or '.join(self.claims)} is full: {name_of(full)} stops for lack of space."
        return Health(DEGRADED if any(map(is_running_and_ready, pods)) else FAILED, FULL, reason)


def _is_stopped(pod: Raw) -> bool:
    if is_running_and_ready(pod) or is_on_lost_node(pod) or value_at(pod, "metadata", "deletionTimestamp"):
        return False
    return bool(mounted_claims(pod)) and text_at(pod, "status", "phase") in ("Pending", "Running")


def _question(pod: Raw) -> LogQuestion | None:
    """Return the question about the first container that has crashed, or runs without being ready."""
    for status in (
        *mappings_at(pod, "status", "initContainerStatuses"),
        *mappings_at(pod, "status", "containerStatuses"),
    ):
        has_ended, had_ended = (number_at(status, key, "terminated", "exitCode") for key in ("state", "lastState"))
        if not status.get("ready") and (has_ended or had_ended or value_at(status, "state", "running") is not None):
            uid, restarts = text_at(pod, "metadata", "uid"), number_at(status, "restartCount")
            return LogQuestion(name_of(pod), uid, status["name"], restarts, bool(had_ended and not has_ended))
    return None
