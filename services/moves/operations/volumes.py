"""Copies all volumes of a service to the backup storage: once while it runs, and again when it has stopped.

The copies have repositories of their own and are not listed as backups: only a service of the same name can use them.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from anywhere.clusters.connection import access_of
from anywhere.kubernetes.gateway import KubernetesGateway, Object
from anywhere.kubernetes.objects import name_of
from anywhere.operations.run import Run
from services.backups.models import VolumeRepository
from services.backups.operations import job_runs
from services.backups.rules import claims, jobs, reports
from services.core.models import Service
from services.core.operations import cluster_jobs
from services.core.operations.release import live_objects
from services.moves import errors
from services.moves.operations import failures

FOLDER = "Move/"
FILES_CHANGED = "Some files could not be read"  # as restic.sh says it
Snapshots = dict[str, list[str]]  # the ids in each repository, oldest first


def copy_running(run: Run, step: str, service: Service) -> Snapshots:
    """Store most of the data ahead, which also proves that the storage takes it."""
    with run.connect(access_of(service.cluster)) as gateways:
        manifest = gateways.helm.manifest(service.name, service.namespace)
        live = live_objects.read_live_objects(gateways.kubernetes, manifest, service.namespace, events=False)
        mounts = {name_of(claim): jobs.mount_of(claim, live.pods) for claim in live.claims}
        names = [name_of(claim) for claim in claims.of_release(manifest)]
        if unused := [name for name in names if not mounts.get(name)]:
            raise errors.refused(service.name, errors.not_copied(unused))
        repositories = [
            VolumeRepository.objects.update_or_create(
                service=service, volume=FOLDER + name, defaults={"mount": mounts[name], "is_mounted": False}
            )[0]
            for name in names
        ]
        outcomes = _run_jobs(run, step, gateways.kubernetes, repositories, partial(jobs.backup_pod, paths=()))
    for volume, outcome in outcomes.items():
        if outcome.problem and FILES_CHANGED not in outcome.problem:  # a server deletes files as it works
            raise failures.not_copied(volume.removeprefix(FOLDER), outcome.problem)
    return {volume: [one.id for one in reports.snapshots(outcome.lines)] for volume, outcome in outcomes.items()}


def copy_stopped(run: Run, step: str, service: Service, earlier: Snapshots) -> dict[str, str]:
    """Return the snapshot in each repository that has the final state of its volume."""
    repositories = list(service.backup_repositories.filter(volume__in=earlier))
    with run.connect(access_of(service.cluster)) as gateways:
        outcomes = _run_jobs(run, step, gateways.kubernetes, repositories, _stopped_pod)
    snapshots = {}
    for volume, outcome in outcomes.items():
        new = [one.id for one in reports.snapshots(outcome.lines) if one.id not in earlier[volume]]
        if not new:
            raise failures.not_copied(volume.removeprefix(FOLDER), outcome.problem or "Its job listed no snapshot.")
        snapshots[volume] = new[-1]
    return snapshots


def _stopped_pod(name: str, mount: jobs.Mount, volume: str) -> Object:
    # Every file is read again: a write through a memory map need not change a file's times.
    restic = jobs.restic_container(name, mount, "backup", "--force", "/data")
    return jobs.pod_of(mount, {"persistentVolumeClaim": {"claimName": volume, "readOnly": True}}, restic)


def _run_jobs(
    run: Run,
    step: str,
    kubernetes: KubernetesGateway,
    repositories: Sequence[VolumeRepository],
    pod: Callable[..., Object],
) -> dict[str, job_runs.JobOutcome]:
    started = {}
    for one in repositories:
        meta = job_runs.metadata(one, one.service.namespace, f"move-{step}", run.operation.pk)
        volume = one.volume.removeprefix(FOLDER)
        started[one] = job_runs.start(run, kubernetes, one, meta, partial(pod, mount=one.mount, volume=volume))
    return {one.volume: outcome for one, outcome in job_runs.finish(run, kubernetes, started, step).items()}


def delete_jobs(kubernetes: KubernetesGateway, source: Service) -> None:
    """Delete the jobs that copy or restore the source's volumes on a cluster: they keep those attached."""
    for repository in source.backup_repositories.filter(volume__startswith=FOLDER):
        cluster_jobs.delete(kubernetes, source.namespace, f"{jobs.LABEL}={repository.pk}")
