"""What a Job says about its run, the Job of a requested run, and the part of a log that is kept."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import accumulate
from typing import Any, TypedDict

from anywhere.kubernetes.health import jobs
from anywhere.kubernetes.health import pods as pod_health
from anywhere.kubernetes.health.sentences import plural, sentence
from anywhere.kubernetes.objects import Raw, condition, mapping_at, mappings_at, name_of, number_at, text_at
from anywhere.kubernetes.release_health.causes import main_cause
from anywhere.lib.times import parse_time
from services.core.rules.procedures import suspension

STATES = PENDING, RUNNING, SUCCEEDED, FAILED, STOPPED = ["pending", "running", "succeeded", "failed", "stopped"]
TRIGGERS = CHANGE, SCHEDULE, REQUEST = ["change", "schedule", "request"]
UNFINISHED = (PENDING, RUNNING)
KEPT_RUNS, KEPT_LINES, KEPT_CHARACTERS = 100, 2000, 500_000
BY_HAND = "cronjob.kubernetes.io/instantiate"  # the annotation of `kubectl create job --from`


class RunLine(TypedDict):
    """A line of a run's log."""

    time: str
    pod: str
    container: str
    text: str


@dataclass(frozen=True)
class RunStatus:
    """How far a run is; `message` says why it waits, is retried or has failed."""

    state: str
    message: str = ""
    finished_at: datetime | None = None


def created_at(obj: Raw) -> str:
    """Return when an object was created, as text that sorts by time."""
    return text_at(obj, "metadata", "creationTimestamp")


def trigger_of(job: Raw) -> str:
    """Return what started a Job. Only those of the release itself have no owner."""
    if BY_HAND in mapping_at(job, "metadata", "annotations"):
        return REQUEST
    return SCHEDULE if mappings_at(job, "metadata", "ownerReferences") else CHANGE


def status_of(job: Raw, pods: Sequence[Raw], events: Sequence[Raw], now: datetime) -> RunStatus:
    """Return the status of a Job's run."""
    health, failures = jobs.job(job), number_at(job, "status", "failed")
    retried = f"{plural(failures, 'pod')} failed during the run." if failures else ""
    if health.code == "job.complete":
        return RunStatus(SUCCEEDED, retried, parse_time(text_at(job, "status", "completionTime")) or now)
    if health.code == "job.failed":
        if text_at(condition(job, "Failed") or condition(job, "FailureTarget"), "reason") == "DeadlineExceeded":
            why = f"It reached its time limit of {plural(number_at(job, 'spec', 'activeDeadlineSeconds'), 'second')}."
        else:
            why = _last_failure(pods, now) or health.reason
        return RunStatus(FAILED, why, health.since or now)
    if health.code == "job.suspended":
        if suspension.is_stopped(job):
            return RunStatus(PENDING, "It starts again when the service is resumed.")
        return RunStatus(STOPPED, "Its Job was suspended.", now)
    waiting = [pod for pod in pods if text_at(pod, "status", "phase") == "Pending"]
    if (waiting or not pods) and (cause := main_cause([job], waiting, events, now=now)):
        return RunStatus(PENDING, f"{sentence(cause.title)} {cause.detail}")
    has_begun = failures or len(waiting) < len(pods)
    return RunStatus(RUNNING if has_begun else PENDING, f"{retried} {_last_failure(pods, now)}".strip())


def _last_failure(pods: Sequence[Raw], now: datetime) -> str:
    failed = [pod for pod in pods if text_at(pod, "status", "phase") == "Failed"]
    cause = pod_health.cause(max(failed, key=created_at), now) if failed else None
    return sentence(cause.title) if cause else ""


def requested_job(cron_job: Raw, name: str) -> dict[str, Any]:
    """Return a Job from a CronJob's template. The CronJob owns it, so it counts for health and is cleaned up."""
    template, meta = cron_job["spec"]["jobTemplate"], cron_job["metadata"]
    owner = {"apiVersion": "batch/v1", "kind": "CronJob", "name": name_of(cron_job), "uid": meta["uid"]}
    metadata = {
        "name": name,
        "namespace": meta["namespace"],
        "labels": dict(mapping_at(template, "metadata", "labels")),
        "annotations": {**mapping_at(template, "metadata", "annotations"), BY_HAND: "manual"},
        "ownerReferences": [{**owner, "controller": True}],
    }
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": template["spec"]}


def merged_log(saved: Sequence[RunLine], read: Sequence[RunLine]) -> tuple[list[RunLine], bool]:
    """Return the end of a log, and whether lines before it were dropped. Pods that are gone keep their saved lines."""
    present = {(line["pod"], line["container"]) for line in read}
    gone = [line for line in saved if (line["pod"], line["container"]) not in present]
    lines = sorted([*gone, *read], key=lambda line: line["time"])
    sizes = accumulate(len(line["text"]) for line in reversed(lines[-KEPT_LINES:]))
    dropped = len(lines) - sum(size <= KEPT_CHARACTERS for size in sizes)
    return lines[dropped:], dropped > 0
