"""Runs restic's jobs in a cluster, and reads how they ended."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from uuid import UUID, uuid5

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.errors import NotFound
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import condition, is_condition_true, mappings_at, name_of, number_at, text_at
from anywhere.lib import redact
from anywhere.operations.models import ACTIVE, Operation
from anywhere.operations.run import Run
from services.backups import selectors
from services.backups.models import PendingRestore, VolumeRepository
from services.backups.rules import hooks, jobs, reports
from services.core.models import Service
from services.core.operations import cluster_jobs

LOG_LINES = 2000  # more than the snapshots of two days, at one every five minutes


@dataclass(frozen=True)
class JobOutcome:
    """The output of a job that succeeded, or the `problem` of one that failed."""

    lines: list[str]
    problem: str = ""
    warnings: list[str] = field(default_factory=list)  # of its hook
    holds: dict[str, int] = field(default_factory=dict)  # see reports.holds


def metadata(repository: VolumeRepository, namespace: str, purpose: str, key: UUID) -> Object:
    """Return the metadata of a job and its Secret; the same `key` gives the same name."""
    name = f"{purpose}-{uuid5(key, str(repository.pk)).hex[:16]}"
    return {"name": name, "namespace": namespace, "labels": {jobs.LABEL: str(repository.pk)}}


def start(
    run: Run,
    kubernetes: KubernetesGateway,
    repository: VolumeRepository,
    meta: Object,
    pod: Callable[[str], Object],
    target: Service | None = None,
) -> Ref:
    """Create a job unless an earlier attempt did; `pod` gets the name of its Secret, which is deleted with it.

    `target` is the service that it restores, whose mirror it uses.
    """
    spec = jobs.mirrored(pod(meta["name"]), repository.mount, selectors.mirror_of(target or repository.service))
    job, secret = jobs.job(meta, spec), jobs.secret(meta, selectors.environment(repository))
    if meta["name"] in run.input.get("ended_jobs", {}):
        return Ref.of(job)
    kubernetes.apply(secret)  # first, since a container that misses its environment is retried late
    try:
        cluster_jobs.start(kubernetes, job, [secret])
    except Exception:
        kubernetes.delete(Ref.of(secret))
        raise
    return Ref.of(job)


def stop_drills(kubernetes: KubernetesGateway, repository: VolumeRepository, but: str = "") -> None:
    """Delete the jobs of drills that were stopped: they would keep the repository locked."""
    cluster_jobs.delete(
        kubernetes, repository.service.namespace, f"{jobs.LABEL}={repository.pk}", prefix="drill-", but=but
    )


def delete_abandoned(gateways: Gateways, service: Service) -> None:
    """Delete the jobs of cancelled backups: a volume cannot be deleted while even a finished pod has it."""
    backups = Operation.objects.filter(subject_id=service.pk, kind="back_up", state__in=ACTIVE)
    if not backups.filter(cancel_requested_at=None).exists():
        for repository in service.backup_repositories.all():
            selector = f"{jobs.LABEL}={repository.pk}"
            cluster_jobs.delete(gateways.kubernetes, service.namespace, selector, prefix="backup-")


def stop_restore(kubernetes: KubernetesGateway, service: Service) -> None:
    """Delete the jobs that restore into a service: they keep its volumes attached."""
    for restore in PendingRestore.objects.filter(service=service):
        for repository in VolumeRepository.objects.filter(service=restore.source_id):
            for purpose in ("restore", "import"):
                name = metadata(repository, service.namespace, purpose, service.pk)["name"]
                kubernetes.delete(Ref.named("Job", name, service.namespace))


def stop_import(kubernetes: KubernetesGateway, service: Service, key: UUID) -> None:
    """Delete the job, named after `key`, that imports a service's own export into it."""
    for repository in service.backup_repositories.filter(volume=hooks.EXPORT):
        name = metadata(repository, service.namespace, "import", key)["name"]
        kubernetes.delete(Ref.named("Job", name, service.namespace))


def wait_for_superseded(run: Run, kubernetes: KubernetesGateway, repository: VolumeRepository, step: str) -> None:
    """Wait for the job of the backup that this one took over from, and delete it: it may create the repository."""
    service = repository.service
    for earlier in Operation.objects.filter(subject_id=service.pk, superseded_by=run.operation.pk):
        ref = Ref.named("Job", metadata(repository, service.namespace, "backup", earlier.pk)["name"], service.namespace)
        with suppress(NotFound):
            finish(run, kubernetes, {repository: ref}, step)


def finish(
    run: Run, kubernetes: KubernetesGateway, started: Mapping[VolumeRepository, Ref], step: str
) -> dict[VolumeRepository, JobOutcome]:
    """Wait for jobs to end, delete them, and return how each ended. That is saved first, so that none runs twice."""
    outcomes = run.input.get("ended_jobs", {})
    waits = {ref: cluster_jobs.JobWait(run, kubernetes, ref) for ref in started.values()}
    for repository, ref in started.items():
        if ref.name in outcomes:
            continue
        # A quota may be full for minutes, with another backup or a rolling update.
        why = waits[ref].until(cluster_jobs.is_done, step, cluster_jobs.START_SECONDS, repository.volume)
        ended = None if why else _outcome(kubernetes, repository, kubernetes.get(ref))
        outcomes[ref.name] = asdict(ended or JobOutcome([], f"Its job did not start: {why}"[:500]))
        run.add_to_input(ended_jobs=outcomes)
    for ref in started.values():
        kubernetes.delete(ref)
        # Not left to the garbage collector: after a restore, it holds the key to another service's backups.
        kubernetes.delete(Ref.named("Secret", ref.name, ref.namespace))
    run.detail(step, "")
    finished = {repository: JobOutcome(**outcomes[ref.name]) for repository, ref in started.items()}
    run.warn(step, [warning for result in finished.values() for warning in result.warnings])
    return finished


def outcome(kubernetes: KubernetesGateway, repository: VolumeRepository, job: Object) -> JobOutcome | None:
    """Return how a job ended; None while it runs."""
    return _outcome(kubernetes, repository, job) if cluster_jobs.has_ended(job) else None


def _outcome(kubernetes: KubernetesGateway, repository: VolumeRepository, job: Object) -> JobOutcome:
    """Read the log of the container that failed, else of the last one."""
    lines = []
    if pod := cluster_jobs.last_pod(kubernetes, Ref.named("Job", name_of(job), job["metadata"]["namespace"])):
        failed = (
            name for name, state in cluster_jobs.states(pod).items() if number_at(state, "terminated", "exitCode")
        )
        lines = cluster_jobs.log(kubernetes, pod, next(failed, pod["spec"]["containers"][0]["name"]), LOG_LINES)
    has_failed = is_condition_true(job, "Failed")
    has_hook = any(container["name"] == hooks.CONTAINER for container in mappings_at(pod, "spec", "containers"))
    if not has_failed and not has_hook:
        return JobOutcome(lines)
    environment = selectors.environment(repository)
    secrets = {environment.get(key, "") for key in ("RESTIC_PASSWORD", "AWS_SECRET_ACCESS_KEY")}
    secrets |= repository.service.secret_texts | redact.secrets_in(environment.get("https_proxy", ""))
    if not has_failed:
        hook_lines = cluster_jobs.log(kubernetes, pod, hooks.CONTAINER, LOG_LINES)
        warnings = [redact.text(warning, secrets, 2000) for warning in reports.warnings(hook_lines)]
        return JobOutcome(reports.without_remarks(lines), warnings=warnings, holds=reports.holds(hook_lines))
    cause = reports.cause([redact.text(line, secrets) for line in lines])
    return JobOutcome([], cause or text_at(condition(job, "Failed"), "message")[:500] or "Its job failed.")
