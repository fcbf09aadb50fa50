"""Copies the state of a service's Jobs into its run history. A run that has ended never changes again."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, replace

from django.db import transaction
from django.utils import timezone

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes import kinds
from anywhere.kubernetes.gateway import KubernetesGateway, Object
from anywhere.kubernetes.health.jobs import RUN_LABEL, command_of
from anywhere.kubernetes.objects import name_of, text_at
from anywhere.lib import redact
from anywhere.lib.times import parse_time
from anywhere.operations.models import ACTIVE
from services.core.actions.service_requests import lock_present
from services.core.models import Service
from services.core.operations.release import ownership
from services.runs import rules, selectors
from services.runs.models import JobRun
from services.runs.rules import RunStatus

DELETED = "Its Job was deleted or replaced before the portal saw it end."


def labelled(kubernetes: KubernetesGateway, service: Service, kind: str) -> list[Object]:
    """Return the Jobs or CronJobs of a service's runs, oldest first."""
    objects = kubernetes.list(kinds.collection(kind), service.namespace, label_selector=f"{RUN_LABEL}={service.name}")
    return sorted(objects, key=rules.created_at)


def pods_of(kubernetes: KubernetesGateway, service: Service, uid: str) -> list[Object]:
    """Return the pods of the Job with this uid."""
    selector = f"batch.kubernetes.io/controller-uid={uid}"
    return kubernetes.list(kinds.collection("Pod"), service.namespace, label_selector=selector)


def update(gateways: Gateways, service: Service) -> None:
    """Add the runs that are new, update the unfinished ones, and forget the oldest of each command."""
    # Read before the Jobs: a run that starts in between must not count as deleted.
    expected = list(selectors.unfinished(service).exclude(operation__state__in=ACTIVE))
    jobs = {job["metadata"]["uid"]: job for job in labelled(gateways.kubernetes, service, "Job")}
    ended = set(selectors.runs_of(service).exclude(state__in=rules.UNFINISHED).values_list("uid", flat=True))
    changing = [job for uid, job in jobs.items() if uid not in ended]
    if not changing and not expected:
        return
    ownership.check_owner(gateways.helm, service)
    statuses = [_read_status(gateways.kubernetes, service, job) for job in changing]
    with transaction.atomic():
        lock_present(service)
        seen = [_run_of(service, job) for job in changing]
        for job_run, status in zip(seen, statuses, strict=True):
            _save_status(job_run, status)
        for job_run in set(expected) - set(seen):
            _save_status(job_run, _status_without_job(job_run))
        for command in {job_run.command for job_run in (*seen, *expected)}:
            runs = selectors.runs_of(service).filter(command=command)
            runs.exclude(pk__in=runs.values("pk")[: rules.KEPT_RUNS]).exclude(uid__in=jobs).delete()


def _read_status(kubernetes: KubernetesGateway, service: Service, job: Object) -> RunStatus:
    pods = pods_of(kubernetes, service, job["metadata"]["uid"])
    events: Sequence[Object] = ()
    if not pods or any(text_at(pod, "status", "phase") == "Pending" for pod in pods):
        events = kubernetes.list(kinds.collection("Event"), service.namespace)
    status = rules.status_of(job, pods, events, timezone.now())
    return replace(status, message=redact.text(status.message, service.secret_texts, 600))


def _run_of(service: Service, job: Object) -> JobRun:
    runs, uid = selectors.runs_of(service), job["metadata"]["uid"]
    runs.filter(name=name_of(job), uid="").update(uid=uid)
    return runs.filter(uid=uid).first() or JobRun.objects.create(
        service=service, number=selectors.next_number(service), name=name_of(job), uid=uid, command=command_of(job),
        trigger=rules.trigger_of(job), started_at=parse_time(rules.created_at(job)) or timezone.now(),
    )  # fmt: skip


def _status_without_job(job_run: JobRun) -> RunStatus:
    if not job_run.uid and job_run.operation and (error := job_run.operation.error):
        return RunStatus(rules.FAILED, f"It did not start. {error.get('detail') or error['title']}", timezone.now())
    return RunStatus(rules.STOPPED, DELETED, timezone.now())


def _save_status(job_run: JobRun, status: RunStatus) -> None:
    JobRun.objects.filter(pk=job_run.pk, state__in=rules.UNFINISHED).update(**asdict(status))
