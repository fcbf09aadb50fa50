"""A backup on demand, and the drill that proves a backup by restoring it."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from functools import partial

from django.utils import timezone

from anywhere.kubernetes.gateway import Object
from anywhere.kubernetes.objects import name_of
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.backups import selectors
from services.backups.models import VolumeBackup, VolumeRepository
from services.backups.operations import failures, job_runs, sync
from services.backups.rules import claims, hooks, jobs, reports
from services.core.models import Service
from services.core.operations.opened_release import opened_release

STEPS = (("schedule", "Find the volumes"), ("copy", "Copy them to the backup storage"))


@handler("back_up", steps=STEPS, deadline_seconds=jobs.JOB_SECONDS, verifies=True)
def back_up(run: Run) -> None:
    """Back up all mounted volumes at the same time, and record what their repositories hold afterwards."""
    with opened_release(run) as (service, gateways, manifest):
        with run.step("schedule"):
            repositories = sync.sync(gateways, service)
            if not repositories:
                raise failures.nothing_mounted(service.name, has_hooks=bool(selectors.hooks_of(service)))
            if run.operation.parent and run.operation.parent.kind == "uninstall":
                _check_complete(manifest, repositories)
        with run.step("copy"):
            run.left_behind = "The jobs that had started run to their end."
            started = {}
            for repository, pod in repositories.items():
                job_runs.stop_drills(gateways.kubernetes, repository)
                if run.operation.requested_by_id and jobs.FOLDER_MISSING in repository.problem:
                    repository.backups.all().delete()  # those that are there after all are listed again
                meta = job_runs.metadata(repository, service.namespace, "backup", run.operation.pk)
                started[repository] = job_runs.start(gateways.kubernetes, repository, meta, pod)
            outcomes = job_runs.finish(run, gateways.kubernetes, started, "copy")
            with run.fenced():
                for repository, outcome in outcomes.items():
                    sync.record(repository, outcome, timezone.now())
            if problems := {one.volume: outcome.problem for one, outcome in outcomes.items() if outcome.problem}:
                raise failures.backup_failed(problems)


def _check_complete(manifest: Sequence[Object], repositories: Collection[VolumeRepository]) -> None:
    """Fail a backup that would leave out a volume of the release, which is about to be deleted."""
    volumes = map(name_of, (*claims.plain(manifest), *claims.of_stateful_sets(manifest)))
    missing = {
        volume: "No pod has it mounted."
        for volume in volumes
        if not any(
            one.volume == volume or (one.volume == hooks.EXPORT and hooks.replaces(one.mount, volume))
            for one in repositories
        )
    }
    if missing:
        raise failures.backup_failed(missing)


@handler("drill", steps=(("drill", "Restore, count and delete"),), deadline_seconds=jobs.JOB_SECONDS, verifies=True)
def drill(run: Run) -> None:
    """Restore each volume's newest backup onto a temporary volume, one after the other, and record the count."""
    counts, problems = {}, {}
    with opened_release(run) as (service, gateways, _), run.step("drill"):
        run.left_behind = "The job that had started runs to its end."
        for backup in selectors.newest_of_each_volume(service):
            repository = backup.repository
            meta = job_runs.metadata(repository, service.namespace, "drill", run.operation.pk)
            job_runs.stop_drills(gateways.kubernetes, repository, but=meta["name"])
            pod, unit = _drill_of(service, backup)
            ref = job_runs.start(gateways.kubernetes, repository, meta, pod)
            outcome = job_runs.finish(run, gateways.kubernetes, {repository: ref}, "drill")[repository]
            counted = reports.counted(outcome.lines, unit)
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


def _drill_of(service: Service, backup: VolumeBackup) -> tuple[Callable[[str], jobs.Object], str]:
    """Return the pod of a backup's drill, by the name of its Secret, and the unit of its count."""
    mount, snapshot = backup.repository.mount, backup.snapshot
    if backup.repository.volume == hooks.EXPORT:
        commands = selectors.hooks_of(service)
        commands = commands if "count" in commands else hooks.COUNT_BYTES
        return partial(hooks.drill_pod, hooks=commands, mount=mount, snapshot=snapshot), commands["unit"]
    count = selectors.declared(service).get("count")
    unit = str((count or jobs.COUNT_FILES)["unit"])
    return partial(jobs.drill_pod, mount=mount, snapshot=snapshot, count=count), unit
