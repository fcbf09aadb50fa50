"""A backup on demand, and the drill that proves a backup by restoring it."""

from __future__ import annotations

from functools import partial

from django.utils import timezone

from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.backups import selectors
from services.backups.models import VolumeBackup, VolumeRepository
from services.backups.operations import failures, job_runs, sync
from services.backups.rules import jobs, reports
from services.core.operations.opened_release import opened_release

STEPS = (("schedule", "Find the volumes"), ("copy", "Copy them to the backup storage"))


@handler("back_up", steps=STEPS, deadline_seconds=jobs.JOB_SECONDS, verifies=True)
def back_up(run: Run) -> None:
    """Back up all mounted volumes at the same time, and record what their repositories hold afterwards."""
    with opened_release(run) as (service, gateways, _):
        with run.step("schedule"):
            repositories = sync.sync(gateways, service)
            if not repositories:
                raise failures.nothing_mounted(service.name)
        with run.step("copy"):
            run.left_behind = "The jobs that had started run to their end."
            started = {}
            for repository in repositories:
                if run.operation.requested_by_id and jobs.FOLDER_MISSING in repository.problem:
                    repository.backups.all().delete()  # those that are there after all are listed again
                meta = job_runs.metadata(repository, service.namespace, "backup", run.operation.pk)
                pod = partial(sync.backup_pod, repository)
                started[repository] = job_runs.start(gateways.kubernetes, repository, meta, pod)
            outcomes = job_runs.finish(run, gateways.kubernetes, started, "copy")
            with run.fenced():
                for repository, outcome in outcomes.items():
                    sync.record(repository, outcome, timezone.now())
            if problems := {one.volume: outcome.problem for one, outcome in outcomes.items() if outcome.problem}:
                raise failures.backup_failed(problems)


@handler("drill", steps=(("drill", "Restore, count and delete"),), deadline_seconds=jobs.JOB_SECONDS, verifies=True)
def drill(run: Run) -> None:
    """Restore each volume's newest backup onto a temporary volume, one after the other, and record the count."""
    counts, problems = {}, {}
    with opened_release(run) as (service, gateways, _), run.step("drill"):
        run.left_behind = "The job that had started runs to its end."
        count = selectors.declared(service).get("count")
        for backup in selectors.newest_of_each_volume(service):
            repository = backup.repository
            meta = job_runs.metadata(repository, service.namespace, "drill", run.operation.pk)
            pod = partial(jobs.drill_pod, mount=repository.mount, snapshot=backup.snapshot, count=count)
            ref = job_runs.start(gateways.kubernetes, repository, meta, pod)
            outcome = job_runs.finish(run, gateways.kubernetes, {repository: ref}, "drill")[repository]
            counted = reports.counted(outcome.lines, str((count or jobs.COUNT_FILES)["unit"]))
            problem = outcome.problem or ("" if counted else "The count did not end with a number.")
            with run.fenced():
                VolumeBackup.objects.filter(pk=backup.pk).update(
                    drilled_at=timezone.now(), counted=counted, problem=problem
                )
                VolumeRepository.objects.filter(pk=repository.pk).update(drill_problem=problem)
            if problem:
                problems[repository.volume] = problem
            else:
                counts[repository.volume] = counted
                run.log(f"{repository.volume}: {counted}", step="drill")
        if problems:
            raise failures.drill_failed(problems)
    run.result = {"counted": counts}
