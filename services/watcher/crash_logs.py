"""Names the cause from the log of a pod that stops: a full volume, or the error with which it exited."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from anywhere.kubernetes.health import DEGRADED, FAILED, HEALTHY, PROGRESSING, Health
from anywhere.kubernetes.health.pods import is_on_lost_node
from anywhere.kubernetes.health.sentences import sentence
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
from services.core.rules.observing.containers import LOG_REMOVED
from services.core.rules.observing.probes import last_exception, last_line

EXITED = "container.exited"
SYMPTOMS = (EXITED, "container.not_ready", FULL)
FULL_LINES = 40  # an earlier lack of space may be over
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
    message: str = field(default="", compare=False)  # the container's termination message


@dataclass(frozen=True)
class LogAnswer:
    """What the end of a container's log says. `error` is "" if it adds nothing to the termination message."""

    container: str
    is_full: bool
    error: str


def read_log(log: str, question: LogQuestion) -> LogAnswer:
    """Return what a log says. A termination message is kept, unless the kubelet has only cut it from that log."""
    lines = [line for line in log.splitlines() if line.strip() and not line.startswith(LOG_REMOVED)]
    is_full = any(_NO_SPACE.search(line) and not _ELSEWHERE.search(line) for line in lines[-FULL_LINES:])
    has_own_message = question.message.strip().rpartition("\n")[2] not in log
    error = "" if has_own_message or not lines else last_exception(lines) or last_line(lines)
    return LogAnswer(question.container, is_full, error)


@dataclass
class CrashLogs:
    """The memory of one service that is not healthy: what the log of each stopped pod said, by the pod's uid."""

    answers: dict[str, LogAnswer] = field(default_factory=dict)
    questions: list[LogQuestion] = field(default_factory=list)
    claims: list[str] = field(default_factory=list)

    def judge(self, health: Health, pods: Sequence[Raw]) -> Health:
        """Return the health with the cause that a log names. Only pods with a volume and the blamed one are asked."""
        blamed = health.cause.name if health.cause and health.code == EXITED else ""
        stopped = [pod for pod in pods if _is_stopped(pod) and (mounted_claims(pod) or name_of(pod) == blamed)]
        uids = {text_at(pod, "metadata", "uid"): pod for pod in stopped}
        self.answers = {uid: answer for uid, answer in self.answers.items() if uid in uids}
        answered = [(uids[uid], self.answers[uid]) for uid in uids if uid in self.answers]
        full = next((pod for pod, answer in answered if answer.is_full and mounted_claims(pod)), None)
        self.questions = [one for pod in stopped if (one := _question(pod))] if full or health.code in SYMPTOMS else []
        self.claims = sorted(mounted_claims(full)) if full else []
        if full and health.verdict in (HEALTHY, PROGRESSING, DEGRADED, FAILED):
            reason = f"The volume {' or '.join(self.claims)} is full: {name_of(full)} stops for lack of space."
            return Health(DEGRADED if any(map(is_running_and_ready, pods)) else FAILED, FULL, reason)
        logged = next((answer for pod, answer in answered if name_of(pod) == blamed), None)
        if logged and logged.error and health.cause and health.cause.container == logged.container:
            exited = health.cause.title.partition(":")[0]
            return replace(health, reason=sentence(f"{exited}: {logged.error}"))
        return health


def _is_stopped(pod: Raw) -> bool:
    if is_running_and_ready(pod) or is_on_lost_node(pod) or value_at(pod, "metadata", "deletionTimestamp"):
        return False
    return text_at(pod, "status", "phase") in ("Pending", "Running")


def _question(pod: Raw) -> LogQuestion | None:
    """Return the question about the first container that has crashed, or runs without being ready."""
    for status in (
        *mappings_at(pod, "status", "initContainerStatuses"),
        *mappings_at(pod, "status", "containerStatuses"),
    ):
        has_ended, had_ended = (number_at(status, key, "terminated", "exitCode") for key in ("state", "lastState"))
        if not status.get("ready") and (has_ended or had_ended or value_at(status, "state", "running") is not None):
            uid, restarts = text_at(pod, "metadata", "uid"), number_at(status, "restartCount")
            message = text_at(status, "state" if has_ended else "lastState", "terminated", "message")
            return LogQuestion(name_of(pod), uid, status["name"], restarts, bool(had_ended and not has_ended), message)
    return None
