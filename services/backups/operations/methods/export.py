"""Exports: what hooks write in place of files. A restore gives it to the new service once that is ready."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from uuid import UUID

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.gateway import KubernetesGateway, Object
from anywhere.lib.errors import AppError
from anywhere.operations.errors import Cancelled
from anywhere.operations.run import Run
from services.backups import errors, selectors
from services.backups.models import PendingRestore, RepositoryMethod, VolumeBackup
from services.backups.operations import failures, job_runs
from services.backups.operations.methods.protocol import BackupSource, BackupSources, PodOf
from services.backups.rules import hooks, jobs
from services.core.models import Service
from services.core.operations.probing import problems
from services.core.operations.release import live_objects
from services.core.operations.release.live_objects import LiveObjects
from services.core.rules.observing.probes import ProbeResult, ProbeState

STEP = "import"
LOGGED_LINES = 10
NOT_IMPORTED = "Its backup is not fully imported. A retry imports it again, over newer data."


def sources(service: Service, manifest: Sequence[Object], live: LiveObjects, earlier: BackupSources) -> BackupSources:
    """Return the export in place of the volumes that it stands for."""
    if not (commands := selectors.hooks_of(service)):
        return earlier
    if (client := hooks.client_of(commands, manifest, live.pods)) is None:
        return BackupSources(problem=hooks.NO_CLIENT if live.pods else "")
    export = BackupSource(
        RepositoryMethod.EXPORT, client.mount, partial(hooks.export_pod, hooks=commands, client=client)
    )
    others = {name: one for name, one in earlier.found.items() if not hooks.replaces(client.mount, name)}
    return BackupSources(others | {hooks.EXPORT: export})


def reader(service: Service, backup: VolumeBackup, manifest: Sequence[Object]) -> tuple[PodOf, str] | None:
    """Return the pod that gives the export to the count of its hooks."""
    commands = selectors.hooks_of(service)
    commands = commands if "count" in commands else hooks.COUNT_BYTES
    pod = partial(hooks.drill_pod, hooks=commands, mount=backup.repository.mount, snapshot=backup.snapshot)
    return pod, commands["unit"]


def import_export(run: Run, gateways: Gateways, service: Service, manifest: Sequence[Object]) -> None:
    """Run the import of a service that is installed from an export. After a failure, only a retry repeats it."""
    restore = PendingRestore.objects.filter(service=service).first()
    if restore is None or hooks.EXPORT not in restore.snapshots:
        return
    if run.operation.kind not in ("install", "retry"):
        if not restore.degrades_service:  # else the probe warns
            run.log(NOT_IMPORTED, level="warning")
        return
    run.insert_steps([(STEP, "Import the backup")], before="probe")
    run.extend_deadline(jobs.JOB_SECONDS, STEP)
    with _degraded_on_failure(run, service), run.step(STEP):
        if restore.source is None:
            raise failures.import_failed(failures.NO_RECORD)
        if not (commands := selectors.hooks_of(service)):
            raise failures.import_failed(errors.no_import(service.name).detail)
        problem = run_import(
            run, gateways.kubernetes, service, manifest, commands,
            source=restore.source, snapshot=restore.snapshots[hooks.EXPORT], key=service.pk, step=STEP,
        )  # fmt: skip
        if problem:
            raise failures.import_failed(problem)
        with run.fenced():
            restore.delete()


def run_import(
    run: Run, kubernetes: KubernetesGateway, service: Service, manifest: Sequence[Object], commands: hooks.Hooks,
    *, source: Service, snapshot: str, key: UUID, step: str,
) -> str:  # fmt: skip
    """Give an export of `source` to the import of `commands`, in a job named after `key`; return its problem or ""."""
    pods = live_objects.read_live_objects(kubernetes, manifest, service.namespace, events=False).pods
    if (client := hooks.client_of(commands, manifest, pods)) is None:
        return hooks.NO_CLIENT
    run.left_behind = "The import runs to completion."
    repository = source.backup_repositories.get(volume=hooks.EXPORT)
    meta = job_runs.metadata(repository, service.namespace, "import", key)
    pod = partial(hooks.import_pod, hooks=commands, client=client, snapshot=snapshot)
    ref = job_runs.start(run, kubernetes, repository, meta, pod, service)
    outcome = job_runs.finish(run, kubernetes, {repository: ref}, step)[repository]
    if outcome.problem:
        return outcome.problem
    for line in outcome.lines[-LOGGED_LINES:]:
        run.log(line[:400], step=step)
    for backup in repository.backups.filter(snapshot=snapshot):
        run.warn(step, [*backup.warnings, *outcome.warnings])
    return ""


def missing_import(service: Service) -> str:
    """Return the problem of a service that runs without all of the export that it is restored from; else ""."""
    pending = PendingRestore.objects.filter(service=service, degrades_service=True, snapshots__has_key=hooks.EXPORT)
    return NOT_IMPORTED if pending.exists() else ""


@contextmanager
def _degraded_on_failure(run: Run, service: Service) -> Iterator[None]:
    """Save what the probe would have found, which an operation that ends here does not reach."""
    try:
        yield
    except AppError, Cancelled:
        with run.fenced(service):
            problems.save(service, ProbeResult(ProbeState.WARNING, NOT_IMPORTED))
        raise
