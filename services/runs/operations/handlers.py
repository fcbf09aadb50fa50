"""The operations that start and stop a run. Neither waits for its pods: the run history follows them."""

from __future__ import annotations

from contextlib import suppress

from django.utils import timezone

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import Ref
from anywhere.kubernetes.health.jobs import command_of
from anywhere.kubernetes.health_inputs import RESUME_ANNOTATION
from anywhere.kubernetes.objects import name_of
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from catalog.rules.definition import is_job
from services.core.models import Service
from services.core.operations.release import ownership
from services.core.operations.release.opened_release import opened_release
from services.runs import errors, rules, selectors
from services.runs.models import JobRun
from services.runs.operations import failures, history, logs


@handler("start_run", steps=(("start", "Create the Job"),), deadline_seconds=5 * 60, verifies=True)
def start_run(run: Run) -> None:
    """Create the Job of a requested run, unless an earlier attempt did."""
    with opened_release(run) as (service, gateways, _), run.step("start"):
        history.update(gateways, service)
        job_run = selectors.get_run(service, run.input["number"])
        if not job_run.uid:
            _create_job(run, gateways, service, job_run)
            history.update(gateways, service)
    run.result = {"number": job_run.number}


def _create_job(run: Run, gateways: Gateways, service: Service, job_run: JobRun) -> None:
    if other := selectors.unfinished(service).filter(command=job_run.command).exclude(pk=job_run.pk).first():
        raise errors.in_progress(other.number)
    cron_jobs = history.labelled(gateways.kubernetes, service, "CronJob")
    cron_job = next((one for one in cron_jobs if command_of(one) == job_run.command), None)
    if cron_job is None:
        raise failures.no_template(job_run.command or service.name)
    ownership.check_object(gateways, service, cron_job, run.operation.kind)
    # Digits, as a scheduled Job has, so that plots and alert rules find its pods.
    job_run.name = f"{name_of(cron_job)}-{job_run.pk.int % 10**10:010}"
    with run.fenced():
        job_run.save(update_fields=["name"])
    gateways.kubernetes.create(rules.requested_job(cron_job, job_run.name))


@handler("stop_run", steps=(("stop", "Stop the Job"),), deadline_seconds=5 * 60, verifies=True)
def stop_run(run: Run) -> None:
    """Save a run's log and end its pods."""
    with opened_release(run) as (service, gateways, _), run.step("stop"):
        history.update(gateways, service)
        job_run = selectors.get_run(service, run.input["number"])
        if job_run.state in rules.UNFINISHED:
            logs.save(gateways.kubernetes, service, job_run)
            ref = Ref.named("Job", job_run.name, service.namespace)
            if job_run.trigger == rules.CHANGE:  # the next apply would create a deleted one again
                metadata = {"uid": job_run.uid, "annotations": {RESUME_ANNOTATION: None}}
                gateways.kubernetes.patch(ref, {"metadata": metadata, "spec": {"suspend": True}})
            else:  # a suspended one would hold up the schedule
                ownership.delete_exactly(gateways.kubernetes, ref, job_run.uid)
        user = run.operation.requested_by
        message = f"Stopped by {user.email}." if user else ""
        with run.fenced():
            stopped = JobRun.objects.filter(pk=job_run.pk).exclude(state__in=(rules.SUCCEEDED, rules.FAILED))
            stopped.update(state=rules.STOPPED, message=message, finished_at=timezone.now())
    run.result = {"number": job_run.number}


def save_before_apply(run: Run, gateways: Gateways, service: Service) -> None:
    """Save the runs of a job with their logs, once for each apply; a log that cannot be read holds up no change."""
    if is_job(service.version.definition) and service.is_installed and not run.checkpoint.get("runs_saved"):
        history.update(gateways, service)
        with suppress(GatewayError):
            logs.save_all(gateways.kubernetes, service)
        _delete_failed_jobs(gateways, service)
        run.save_checkpoint(runs_saved=True)


def _delete_failed_jobs(gateways: Gateways, service: Service) -> None:
    """Delete the release's own failed Job unless a later run has succeeded, so that the apply runs it again.

    Other failed Jobs are deleted if one has: they would count for health again when the apply removes that success.
    """
    runs = selectors.runs_of(service)
    for job in history.labelled(gateways.kubernetes, service, "Job"):
        if failed := runs.filter(uid=job["metadata"]["uid"], state=rules.FAILED).first():
            is_made_up_for = runs.filter(state=rules.SUCCEEDED, number__gt=failed.number).exists()
            if is_made_up_for != (failed.trigger == rules.CHANGE):
                ownership.delete_exactly(gateways.kubernetes, Ref.of(job), failed.uid)
