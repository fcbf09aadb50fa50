"""A backup on demand."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from django.utils import timezone

from anywhere.kubernetes.gateway import Object
from anywhere.kubernetes.objects import name_of
from anywhere.operations.errors import WaitFor
from anywhere.operations.models import ACTIVE
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.backups import selectors
from services.backups.models import BackupSchedule, RepositoryMethod, VolumeRepository
from services.backups.operations import before_changes, failures, job_runs, sync
from services.backups.rules import claims, hooks, jobs
from services.core.models import Service
from services.core.operations.release.opened_release import opened_release

STEPS = (("schedule", "Find the data"), ("copy", "Copy it to the backup storage"))


@handler("back_up", steps=STEPS, deadline_seconds=jobs.JOB_SECONDS, verifies=True)
def back_up(run: Run) -> None:
    """Back up all mounted volumes at the same time, and record what their repositories hold afterwards."""
    with opened_release(run) as (service, gateways, manifest):
        with run.step("schedule"):
            if has_archive := bool(selectors.declared_archive(service.version)):
                _wait_for_servers(run, service)
            repositories = sync.sync(gateways, service)
            if has_archive and not repositories:
                raise failures.not_archiving(service.name)
            if not repositories:
                raise failures.nothing_mounted(service.name, has_hooks=bool(selectors.hooks_of(service)))
            if run.operation.parent and run.operation.parent.kind == "uninstall" and not has_archive:
                _check_complete(manifest, repositories)
        with run.step("copy"):
            run.left_behind = "The jobs that had started run to completion."
            started, problems = {}, {}
            for repository, pod in repositories.items():
                if jobs.is_exclusive(repository.mount):
                    problems[repository.volume] = jobs.EXCLUSIVE
                    continue
                job_runs.stop_drills(gateways.kubernetes, repository)
                if run.operation.requested_by_id and jobs.FOLDER_MISSING in repository.problem:
                    repository.backups.all().delete()  # those that are there after all are listed again
                meta = job_runs.metadata(repository, service.namespace, "backup", run.operation.pk)
                job_runs.wait_for_superseded(run, gateways.kubernetes, repository, "copy")
                started[repository] = job_runs.start(run, gateways.kubernetes, repository, meta, pod)
            outcomes = job_runs.finish(run, gateways.kubernetes, started, "copy")
            with run.fenced(service):
                for repository, outcome in outcomes.items():
                    sync.record(repository, outcome, timezone.now())
                BackupSchedule.objects.filter(service=service).update(next_sync_at=timezone.now())  # for its record
            problems |= {one.volume: outcome.problem for one, outcome in outcomes.items() if outcome.problem}
            if problems:
                raise failures.backup_failed(problems)


def _wait_for_servers(run: Run, service: Service) -> None:
    """Wait for an install or a change, which restarts the servers, unless that itself waits for a backup."""
    change = service.operation
    if change is None or change.state not in ACTIVE or change.created_at > run.operation.created_at:
        return
    if change.kind in ("install", "change") and not before_changes.upgraded_from(service):
        raise WaitFor(change.pk)


def _check_complete(manifest: Sequence[Object], repositories: Collection[VolumeRepository]) -> None:
    """Fail a backup that would leave out a volume of the release, which is about to be deleted."""
    volumes = map(name_of, claims.of_release(manifest))
    missing = {
        volume: "No pod has it mounted."
        for volume in volumes
        if not any(
            one.volume == volume or (one.method == RepositoryMethod.EXPORT and hooks.replaces(one.mount, volume))
            for one in repositories
        )
    }
    if missing:
        raise failures.backup_failed(missing)
