"""Health of Job and CronJob."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from anywhere.kubernetes.health.sentences import sentence
from anywhere.kubernetes.health.verdicts import DEGRADED, FAILED, HEALTHY, PROGRESSING, SUSPENDED, Health
from anywhere.kubernetes.objects import (
    Raw,
    condition,
    is_condition_true,
    kind_of,
    mappings_at,
    name_of,
    namespace_of,
    number_at,
    text_at,
    value_at,
)
from anywhere.lib.times import parse_time

RUN_LABEL = "anywhere/run-of"  # on the CronJob and the Jobs of a package with runs: the name of the release
COMMAND_LABEL = "anywhere/run-command"  # beside it, where a service has scheduled commands: the name of one
NEVER = "0 0 31 2 *"  # the schedule of a suspended CronJob that is only the template of requested runs


def job(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of a Job. A condition counts only when it is True: a resumed Job keeps Suspended=False."""
    if is_condition_true(obj, "Failed") or is_condition_true(obj, "FailureTarget"):
        failed = condition(obj, "Failed") or condition(obj, "FailureTarget")
        why = sentence(text_at(failed, "message")) or "The job failed."
        return Health(FAILED, "job.failed", why, parse_time(failed.get("lastTransitionTime")))
    if is_condition_true(obj, "Complete") or is_condition_true(obj, "SuccessCriteriaMet"):
        return Health(HEALTHY, "job.complete", "Done.")
    if value_at(obj, "spec", "suspend") is True or is_condition_true(obj, "Suspended"):
        return Health(SUSPENDED, "job.suspended", "The job is suspended.")
    failed_pods = number_at(obj, "status", "failed")
    wanted = number_at(obj, "spec", "completions", default=1)
    done = f"{number_at(obj, 'status', 'succeeded')} of {wanted} done"
    tries = f", {failed_pods} failed so far" if failed_pods else ""
    return Health(PROGRESSING, "job.running", f"The job runs: {done}{tries}.")


def without_past_runs(objects: Sequence[Raw]) -> list[Raw]:
    """Return the objects without the Jobs of CronJobs, except failed runs with no later success.

    Only the outcome of a CronJob's last run matters; a running or completed Job does not affect the service's health.
    A run that the release itself started counts until a later run has succeeded.
    """
    last: dict[tuple[str, str], datetime] = {}
    for obj in objects:
        schedule, done = _schedule_of(obj), None
        if kind_of(obj) == "CronJob":
            schedule = _runs_of(obj) or (namespace_of(obj), name_of(obj))
            done = parse_time(text_at(obj, "status", "lastSuccessfulTime"))
        elif schedule and is_condition_true(obj, "Complete"):
            done = parse_time(condition(obj, "Complete").get("lastTransitionTime")) or _begun(obj)
        if schedule and done:
            last[schedule] = max(done, last.get(schedule, done))
    return [obj for obj in objects if (of := _schedule_of(obj)) is None or _counts(obj, last.get(of))]


def _runs_of(obj: Raw) -> tuple[str, str] | None:
    """Return the job that an object belongs to. None for a scheduled command, whose runs belong to its CronJob."""
    release = text_at(obj, "metadata", "labels", RUN_LABEL)
    return (namespace_of(obj), release) if release and not command_of(obj) else None


def command_of(obj: Raw) -> str:
    """Return the scheduled command that a Job or CronJob runs; "" for that of a job."""
    return text_at(obj, "metadata", "labels", COMMAND_LABEL)


def _counts(run: Raw, success: datetime | None) -> bool:
    is_of_release = not mappings_at(run, "metadata", "ownerReferences")
    return _still_failed(run, success) or (is_of_release and not is_condition_true(run, "Failed"))


def _schedule_of(obj: Raw) -> tuple[str, str] | None:
    if kind_of(obj) != "Job":
        return None
    owners = mappings_at(obj, "metadata", "ownerReferences")
    return _runs_of(obj) or next(
        ((namespace_of(obj), text_at(one, "name")) for one in owners if text_at(one, "kind") == "CronJob"), None
    )


def _begun(obj: Raw) -> datetime | None:
    return parse_time(text_at(obj, "metadata", "creationTimestamp"))


def _still_failed(obj: Raw, success: datetime | None) -> bool:
    begun = _begun(obj)
    return is_condition_true(obj, "Failed") and (success is None or begun is None or begun > success)


def cron_job(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of a CronJob: whether its last finished run succeeded."""
    if text_at(obj, "spec", "schedule") == NEVER:
        return Health(HEALTHY, "cronjob.on_request", "It runs on request.")
    if value_at(obj, "spec", "suspend") is True:
        return Health(HEALTHY, "cronjob.suspended", "Its schedule is suspended.")
    last, success = text_at(obj, "status", "lastScheduleTime"), text_at(obj, "status", "lastSuccessfulTime")
    has_runs = text_at(obj, "metadata", "labels", RUN_LABEL)  # failed runs count themselves, and stopped ones do not
    if not last or mappings_at(obj, "status", "active") or has_runs:
        return Health(HEALTHY)
    scheduled, succeeded = parse_time(last), parse_time(success)
    if succeeded is None:
        return Health(HEALTHY, "cronjob.never_succeeded", "No run has succeeded yet.")
    if scheduled is not None and succeeded < scheduled:
        return Health(DEGRADED, "cronjob.last_run_failed", "The last run did not succeed.", scheduled)
    return Health(HEALTHY)
