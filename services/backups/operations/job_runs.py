"""Runs restic's jobs in a cluster, and reads how they ended."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass
from uuid import UUID, uuid5

from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Invalid, NotFound
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import condition, is_condition_true, mappings_at, name_of, number_at, text_at
from anywhere.lib import redact
from anywhere.operations.models import Operation
from anywhere.operations.run import Run
from services.backups import selectors
from services.backups.models import VolumeRepository
from services.backups.rules import jobs, reports

START_SECONDS = 600
LOG_LINES = 2000  # more than the snapshots of two days, at one every five minutes


@dataclass(frozen=True)
class JobOutcome:
    """The output of a job that succeeded, or the `problem` of one that failed."""

    lines: list[str]
    problem: str = ""


def metadata(repository: VolumeRepository, namespace: str, purpose: str, key: UUID) -> Object:
    """Return the metadata of a job and its Secret; the same `key` gives the same name."""
    name = f"{purpose}-{uuid5(key, str(repository.pk)).hex[:16]}"
    return {"name": name, "namespace": namespace, "labels": {jobs.LABEL: str(repository.pk)}}


def start(
    run: Run, kubernetes: KubernetesGateway, repository: VolumeRepository, meta: Object, pod: Callable[[str], Object]
) -> Ref:
    """Create a job unless an earlier attempt did; `pod` gets the name of its Secret, which is deleted with it."""
    job, environment = jobs.job(meta, pod(meta["name"])), selectors.environment(repository)
    if meta["name"] in run.input.get("ended_jobs", {}):
        return Ref.of(job)
    kubernetes.apply(jobs.secret(meta, environment))
    try:
        live = kubernetes.find(Ref.of(job)) or kubernetes.create(job)
    except Exception:
        kubernetes.delete(Ref.named("Secret", meta["name"], meta["namespace"]))
        raise
    kubernetes.apply(jobs.secret(jobs.owned_by(meta, live), environment))
    return Ref.of(job)


def stop_drills(kubernetes: KubernetesGateway, repository: VolumeRepository, but: str = "") -> None:
    """Delete the jobs of drills that were stopped: they would keep the repository locked."""
    namespace, selector = repository.service.namespace, f"{jobs.LABEL}={repository.pk}"
    for job in kubernetes.list(kinds.collection("Job"), namespace, label_selector=selector):
        if name_of(job).startswith("drill-") and name_of(job) != but:
            kubernetes.delete(Ref.named("Job", name_of(job), namespace))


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
    outcomes, began = run.input.get("ended_jobs", {}), run.clock.now()
    for repository, ref in started.items():
        if ref.name in outcomes:
            continue
        run.detail(step, repository.volume)
        while (ended := outcome(kubernetes, repository, job := kubernetes.get(ref))) is None:
            if run.clock.now() - began > START_SECONDS and (why := _why_waiting(_last_pod(kubernetes, job))):
                ended = JobOutcome([], f"Its job did not start: {why}"[:500])
                break
            run.sleep(1 if run.clock.now() - began < 60 else 10)
        outcomes[ref.name] = asdict(ended)
        run.add_to_input(ended_jobs=outcomes)
    for ref in started.values():
        kubernetes.delete(ref)
    run.detail(step, "")
    return {repository: JobOutcome(**outcomes[ref.name]) for repository, ref in started.items()}


def outcome(kubernetes: KubernetesGateway, repository: VolumeRepository, job: Object) -> JobOutcome | None:
    """Return how a job ended; None while it runs."""
    is_failed = is_condition_true(job, "Failed")
    if not is_failed and not is_condition_true(job, "Complete"):
        return None
    lines = _output(kubernetes, _last_pod(kubernetes, job))
    if not is_failed:
        return JobOutcome(lines)
    environment = selectors.environment(repository)
    secrets = {
        environment[key] for key in ("RESTIC_PASSWORD", "AWS_SECRET_ACCESS_KEY")
    } | repository.service.secret_texts
    cause = reports.cause([redact.text(line, secrets) for line in lines])
    return JobOutcome([], cause or text_at(condition(job, "Failed"), "message")[:500] or "Its job failed.")


def _last_pod(kubernetes: KubernetesGateway, job: Object) -> Object | None:
    selector = f"batch.kubernetes.io/job-name={name_of(job)}"
    pods = kubernetes.list(kinds.collection("Pod"), job["metadata"]["namespace"], label_selector=selector)
    return max(pods, key=lambda pod: text_at(pod, "metadata", "creationTimestamp"), default=None)


def _statuses(pod: Object) -> list[Mapping[str, object]]:
    return [*mappings_at(pod, "status", "initContainerStatuses"), *mappings_at(pod, "status", "containerStatuses")]


def _output(kubernetes: KubernetesGateway, pod: Object | None) -> list[str]:
    """Return the log of the container that failed, else of the last one."""
    if pod is None:
        return []
    failed = [one for one in _statuses(pod) if number_at(one, "state", "terminated", "exitCode")]
    container = text_at(failed[0], "name") if failed else pod["spec"]["containers"][0]["name"]
    try:
        return kubernetes.logs(pod["metadata"]["namespace"], name_of(pod), container, tail=LOG_LINES)
    except (NotFound, Invalid):
        return []


def _why_waiting(pod: Object | None) -> str:
    """Return why a pod or one of its containers does not start; "" when nothing holds them up."""
    if pod is None:
        return "the cluster did not create its pod. Check the namespace's quota and Pod Security level."
    waiting = next(filter(None, (text_at(one, "state", "waiting", "message") for one in _statuses(pod))), "")
    if waiting or any(one.get("containerID") for one in _statuses(pod)):
        return waiting
    return text_at(condition(pod, "PodScheduled"), "message") or "its pod is pending."
