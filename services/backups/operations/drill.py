"""The drill: it restores the newest backups into a scratch service, which has to answer, and counts what that holds.

A package that does not declare `drill` may act on its own when it starts. Its backups are only read, and so are those
for whose scratch service the cluster has no room.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial

from django.db.models import QuerySet
from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.lib.errors import AppError, UserFault
from anywhere.operations.errors import OperationFailed
from anywhere.operations.models import Operation, State
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.backups import scratch_services, selectors
from services.backups.models import VolumeBackup, VolumeRepository
from services.backups.operations import failures, job_runs
from services.backups.operations.methods import archive, volumes
from services.backups.operations.methods.known import METHODS
from services.backups.rules import archives, hooks, jobs, reports
from services.core.errors import service_uninstalled
from services.core.models import Service, ServiceState
from services.core.operations import children, uninstall
from services.core.operations.release import live_objects, recovery
from services.core.operations.release.opened_release import opened_release

RESTORE, COUNT, DELETE = "restore", "drill", "delete"
NO_ROOM = ("capacity.", "quota.", "placement.")  # the starts of the codes of such failures
NOT_COMPARED = "The backup has no exact figure to compare the count with."
NO_NUMBER = "The count did not end with a number."


@handler("drill", steps=((COUNT, "Count the data"),), deadline_seconds=jobs.JOB_SECONDS, verifies=True)
def drill(run: Run) -> None:
    """Record for each of the newest backups what was counted, or why it could not be restored."""
    children.stop_if_requested(run)
    service = Service.objects.select_related("cluster", "version").get(pk=str(run.operation.subject_id))
    if service.state != ServiceState.PRESENT:
        raise service_uninstalled(service.name)
    run.secrets |= service.secret_texts
    if scratch_services.declared(service) is not None and "counted" not in run.checkpoint:
        _in_scratch_service(run, service)
    if children.find(run, kind="install"):
        _delete(run)
    run.result = (
        {"counted": run.checkpoint["counted"]}
        if run.checkpoint.get("counted")
        else {"counted": _read(run), "is_only_read": True}
    )


def _in_scratch_service(run: Run, service: Service) -> None:
    """Save the counts in the checkpoint; none if the scratch service cannot be installed here."""
    run.insert_steps([(RESTORE, "Restore into a temporary service")], before=COUNT)
    run.left_behind = "The temporary service is deleted in the background."
    if "backups" not in run.checkpoint:
        run.save_checkpoint(backups=[str(one.pk) for one in selectors.newest_of_each_volume(service, timezone.now())])
    backups = VolumeBackup.objects.filter(pk__in=run.checkpoint["backups"])
    with run.step(RESTORE):
        try:
            for name, request in scratch_services.installs(service, run.operation).items():
                children.delegate(run, RESTORE, request, kind="install", subject_name=name)
        except (OperationFailed, UserFault) as error:
            problem, install = _cause(error), children.find(run, kind="install")
            if install and install.state == State.FAILED and not _is_refused(install):
                raise failures.drill_failed(dict.fromkeys(_record(run, backups, "", problem), problem)) from error
            run.log(failures.only_read(problem), level="warning", step=RESTORE)
            run.skip(RESTORE, f"Warning: {failures.only_read(problem)}")
            run.save_checkpoint(counted={}, refusal=problem)
            return
    with run.step(COUNT):
        counted, problem = _count(run, service, backups)
        names = _record(run, backups, counted, problem, is_verified=not problem)
        if problem:
            raise failures.drill_failed(dict.fromkeys(names, problem))
        run.save_checkpoint(counted=dict.fromkeys(names, counted))


def _cause(error: AppError) -> str:
    """Return why an install has failed, with the end of its container's log: the pod is about to be deleted."""
    log = (getattr(error, "cause", None) or {}).get("log_tail", ())
    return f"{error.title}. {reports.cause(log) or error.detail}"[:600]


def _is_refused(install: Operation) -> bool:
    """Return whether a failed install says nothing about the backups."""
    has_passed = any(step["name"] == "preflight" and step["state"] in ("done", "skipped") for step in install.steps)
    return not has_passed or (install.error or {}).get("code", "").startswith(NO_ROOM)


def _count(run: Run, service: Service, backups: Iterable[VolumeBackup]) -> tuple[str, str]:
    """Return what a client of the scratch service counts, or why it cannot."""
    scratch = scratch_services.named(run.operation, scratch_services.name_of(run.operation))
    declared = scratch_services.declared(service)
    assert scratch is not None and declared is not None
    commands = hooks.for_count(declared, selectors.hooks_of(scratch))
    with recovery.requeued_after_outage(run, scratch.cluster), run.connect(access_of(scratch.cluster)) as gateways:
        manifest = gateways.helm.manifest(scratch.name, scratch.namespace)
        pods = live_objects.read_live_objects(gateways.kubernetes, manifest, scratch.namespace, events=False).pods
        if (client := hooks.client_of(commands, manifest, pods)) is None:
            return "", hooks.NO_CLIENT
        repository = service.backup_repositories.earliest("created_at")
        meta = job_runs.metadata(repository, scratch.namespace, "drill", run.operation.pk)
        pod = partial(hooks.count_pod, hooks=commands, client=client)
        ref = job_runs.start(run, gateways.kubernetes, repository, meta, pod, scratch)
        return _counted(
            job_runs.finish(run, gateways.kubernetes, {repository: ref}, COUNT)[repository], commands["unit"], backups
        )


def _counted(outcome: job_runs.JobOutcome, unit: str, backups: Iterable[VolumeBackup]) -> tuple[str, str]:
    if problem := reports.shortfall(outcome.lines, unit, sum(backup.holds.get(unit, 0) for backup in backups)):
        return "", problem
    counted = reports.counted(outcome.lines, unit)
    return counted, outcome.problem or ("" if counted else NO_NUMBER)


def _delete(run: Run) -> None:
    """Delete the scratch services. If that fails, the result of the drill still holds, and the sweep tries again."""
    run.insert_steps([(DELETE, "Delete the temporary service")], before="" if run.checkpoint["counted"] else COUNT)
    installs = Operation.objects.filter(parent=run.operation, kind="install").order_by("-created_at")
    with run.step(DELETE):
        try:
            for name in installs.values_list("subject_name", flat=True):
                scratch = scratch_services.named(run.operation, name)
                request = partial(scratch_services.request_delete, scratch) if scratch else lambda: None
                children.delegate(run, DELETE, request, kind=scratch_services.DELETE, subject_name=name)
        except OperationFailed as error:
            run.detail(DELETE, f"Warning: {error.detail} It is retried in an hour.")


def _read(run: Run) -> dict[str, str]:
    """Read each backup onto a temporary volume, one after the other, and return the counts."""
    counts, problems = {}, dict[str, str]()
    with opened_release(run) as (service, gateways, manifest), run.step(COUNT):
        run.left_behind = "The job that had started runs to completion."
        for backup in selectors.newest_of_each_volume(service):
            repository = backup.repository
            reader = METHODS[repository.method].reader(selectors.as_applied(service), backup, manifest)
            counted, problem = "", run.checkpoint.get("refusal") or archives.NOT_APPLIED
            if reader:
                meta = job_runs.metadata(repository, service.namespace, "drill", run.operation.pk)
                job_runs.stop_drills(gateways.kubernetes, repository, but=meta["name"])
                ref = job_runs.start(run, gateways.kubernetes, repository, meta, reader[0])
                outcome = job_runs.finish(run, gateways.kubernetes, {repository: ref}, COUNT)[repository]
                counted, problem = _counted(outcome, reader[1], [backup])
            _record(run, VolumeBackup.objects.filter(pk=backup.pk), counted, problem)
            counts[repository.volume] = counted
            problems |= {repository.volume: problem} if problem else {}
        if problems:
            raise failures.drill_failed(problems)
    return counts


def _record(
    run: Run, backups: QuerySet[VolumeBackup], counted: str, problem: str, *, is_verified: bool = False
) -> list[str]:
    """Save the result of backups, and return the names of their volumes."""
    repositories = VolumeRepository.objects.filter(backups__in=backups)
    with run.fenced():
        backups.update(drilled_at=timezone.now(), counted=counted, problem=problem, is_verified=is_verified)
        repositories.update(drill_problem=problem)
    names = list(repositories.values_list("volume", flat=True)) or ["The backup"]  # it has expired meanwhile
    if counted:
        run.log(f"{', '.join(names)}: {counted}", step=COUNT)
        if not any(backups.values_list("holds", flat=True)):
            run.detail(COUNT, NOT_COMPARED)
    return names


@handler(scratch_services.DELETE, steps=uninstall.STEPS, deadline_seconds=20 * 60, verifies=True)
def delete_scratch(run: Run) -> None:
    """Uninstall a scratch service with its data and what an unfinished restore has left, and forget it."""
    scratch = Service.objects.select_related("cluster").filter(pk=str(run.operation.subject_id)).first()
    if scratch is None:
        return
    with recovery.requeued_after_outage(run, scratch.cluster), run.connect(access_of(scratch.cluster)) as gateways:
        job_runs.stop_restore(gateways.kubernetes, scratch)
        uninstall.uninstall(run)
        volumes.delete_restored(gateways.kubernetes, scratch)
        archive.delete_secret(gateways, scratch)
    scratch.delete()
