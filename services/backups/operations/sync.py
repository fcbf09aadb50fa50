"""Keeps a CronJob for each mounted volume in the cluster, and records what their jobs found in the storage."""

from __future__ import annotations

from contextlib import suppress
from datetime import datetime, timedelta
from uuid import UUID

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, Window
from django.db.models.functions import RowNumber
from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways, open_cluster
from anywhere.kubernetes import kinds
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.objects import kind_of, mappings_at, text_at
from anywhere.lib import redact
from anywhere.lib.errors import AppError, ConflictFault
from anywhere.operations.models import ACTIVE, Operation, State
from services.backups import actions, selectors
from services.backups.models import (
    BackupSchedule,
    RepositoryMethod,
    ServiceArchive,
    Storage,
    VolumeBackup,
    VolumeRepository,
)
from services.backups.operations import job_runs, recording
from services.backups.operations.methods import archive
from services.backups.operations.methods.known import METHODS
from services.backups.operations.methods.protocol import BackupSources, PodOf
from services.backups.rules import jobs, reports
from services.core.models import Service, ServiceState, Verdict
from services.core.operations import cluster_jobs
from services.core.operations.release import live_objects, ownership
from services.policies.selectors import operations, pauses

SYNC_INTERVAL = timedelta(minutes=10)
SYNC_LEASE = timedelta(minutes=2)  # a sync that has not ended by then is due again: its worker may have died
DRILL_INTERVAL = timedelta(days=7)
FIRST_DRILL_AFTER = timedelta(hours=1)
RETRY_AFTER = timedelta(hours=1)
BATCH = 100  # new services of one organization
SYNC_BATCH = 1250  # every 15 seconds, so 50 000 in an interval


def sync(gateways: Gateways, service: Service) -> dict[VolumeRepository, PodOf]:
    """Bring the CronJobs in line with the schedule and the pods; return what can be backed up now, with its pod."""
    kubernetes, schedule = gateways.kubernetes, BackupSchedule.objects.get(service=service)
    has_release = ownership.check_owner(gateways.helm, service)
    manifest = gateways.helm.manifest(service.name, service.namespace) if has_release else []
    live = live_objects.read_live_objects(kubernetes, manifest, service.namespace, events=False)
    owner = next((obj for obj in live.objects if kind_of(obj) in kinds.ROLLED_OUT), None)
    archive.sync_secret(gateways, service, manifest)
    applied, sources = selectors.as_applied(service), BackupSources()
    is_unsupported = "unsupported" in selectors.declared(applied)
    for method in METHODS.values() if owner and not is_unsupported else ():
        sources = method.sources(applied, manifest, live, sources)
    readable = {volume: source for volume, source in sources.found.items() if source.mount}
    for volume, source in readable.items():
        fields = {"method": source.method, "mount": source.mount, "is_mounted": True}
        service.backup_repositories.update_or_create(volume=volume, defaults=fields)
    # Without any pod, the volumes that were in use last are those to restore, and to miss a backup of.
    if readable or is_unsupported:
        service.backup_repositories.exclude(volume__in=sources.found).update(is_mounted=False)
    ready, problem = {}, sources.problem
    for repository in service.backup_repositories.order_by("created_at"):
        _read_jobs(kubernetes, repository)
        volume = repository.volume
        pod = sources.found[volume].pod if volume in sources.found else None
        is_scheduled = schedule.enabled and repository.is_mounted and not service.suspension
        if is_scheduled and jobs.is_exclusive(repository.mount):
            is_scheduled, problem = False, f"{volume} is not backed up. {jobs.EXCLUSIVE}"
        _sync_cron_job(kubernetes, repository, owner if is_scheduled else None, pod, schedule.cron)
        if pod and volume in readable:
            ready[repository] = pod
    BackupSchedule.objects.filter(pk=schedule.pk).update(problem=problem if schedule.enabled else "")
    return ready


def _sync_cron_job(
    kubernetes: KubernetesGateway, repository: VolumeRepository, owner: Object | None, pod: PodOf | None, cron: str
) -> None:
    """Apply a repository's CronJob, which an uninstall deletes with its `owner`; without an owner, delete it."""
    service = repository.service
    meta = job_runs.metadata(repository, service.namespace, "backup", service.pk)
    if owner is None:
        for kind in ("CronJob", "Secret"):
            kubernetes.delete(Ref.named(kind, meta["name"], service.namespace))
        return
    meta = cluster_jobs.owned_by(meta, owner)
    if repository.method != RepositoryMethod.ARCHIVE:
        kubernetes.apply(jobs.secret(meta, selectors.environment(repository)), force=True)
    if pod:  # while its pods are away, an export's CronJob stays
        spec = jobs.mirrored(pod(meta["name"]), repository.mount, selectors.mirror_of(service))
        kubernetes.apply(jobs.cron_job(meta, spec, cron), force=True)


def _read_jobs(kubernetes: KubernetesGateway, repository: VolumeRepository) -> None:
    """Record the scheduled jobs that have ended since the last look, oldest first."""
    namespace, selector = repository.service.namespace, f"{jobs.LABEL}={repository.pk}"
    ended = [
        (datetime.fromisoformat(state["lastTransitionTime"]), job)
        for job in kubernetes.list(kinds.collection("Job"), namespace, label_selector=selector)
        if mappings_at(job, "metadata", "ownerReferences")
        for state in mappings_at(job, "status", "conditions")
        if text_at(state, "type") in ("Complete", "Failed") and text_at(state, "status") == "True"
    ]
    for at, job in sorted(ended, key=lambda pair: pair[0]):
        is_new = repository.reported_at is None or at > repository.reported_at
        if is_new and (outcome := job_runs.outcome(kubernetes, repository, job)):
            record(repository, outcome, at)


@transaction.atomic
def record(repository: VolumeRepository, outcome: job_runs.JobOutcome, at: datetime) -> None:
    """Save how a backup ended; the snapshots that it listed replace those on record."""
    VolumeRepository.objects.filter(pk=repository.pk).update(reported_at=at, problem=outcome.problem)
    if listed := reports.snapshots(outcome.lines):
        VolumeRepository.objects.filter(pk=repository.pk).update(check_problem="")
        repository.backups.exclude(snapshot__in=[one.id for one in listed]).delete()
        rows = [
            VolumeBackup(repository=repository, snapshot=one.id, taken_at=one.taken_at, bytes=one.bytes)
            for one in listed
        ]
        VolumeBackup.objects.bulk_create(rows, ignore_conflicts=True)
        if outcome.warnings or outcome.holds:
            stored = repository.backups.filter(snapshot=reports.stored(outcome.lines))
            stored.update(warnings=outcome.warnings, holds=outcome.holds)


def turn_on_for_new_services() -> None:
    """Take the first backup of each healthy service with volumes that was installed after its storage was set."""
    storage = Storage.objects.filter(organization=OuterRef("organization"), created_at__lt=OuterRef("created_at"))
    new = Service.objects.filter(
        Exists(storage) | Q(cluster__has_simulated_storage=True), state=ServiceState.PRESENT, verdict=Verdict.HEALTHY,
        applied_generation__gt=0, backup_schedule=None, objects_seen__claims__0__isnull=False,
    ).exclude(revisions__kind="adopt")  # fmt: skip
    first = new.annotate(turn=Window(RowNumber(), partition_by="organization")).filter(turn__lte=BATCH)
    services = Service.objects.filter(pk__in=list(first.values_list("pk", flat=True)))
    for service in services.select_related("cluster", "version", "package__latest"):
        if selectors.why_unsupported(service) or selectors.declared_archive(service.version):  # it would restart
            undecided = {"enabled": False, "cron": selectors.default_cron(service), "saved_at": timezone.now()}
            BackupSchedule.objects.get_or_create(service=service, defaults=undecided)
        elif not pauses(service.organization_id, service.cluster_id).exists():
            with suppress(ConflictFault):
                actions.request_backup(service, None)


def claim_due(now: datetime) -> list[tuple[UUID, UUID, UUID]]:
    """Return (organization, cluster, service) of the schedules to sync now; they are not due during the lease."""
    due = BackupSchedule.objects.filter(next_sync_at__lte=now, service__state=ServiceState.PRESENT).order_by(
        "next_sync_at"
    )
    due = due.exclude(service__cluster__reachable=False)
    claimed = list(due.values_list("service__organization", "service__cluster", "service")[:SYNC_BATCH])
    BackupSchedule.objects.filter(service__in=[service for *_, service in claimed]).update(
        next_sync_at=now + SYNC_LEASE
    )
    return claimed


def _was_missed_while_suspended(service: Service) -> bool:
    """Return whether a backup came due before the service was resumed; a new CronJob does not catch up."""
    resumed = operations(service).filter(kind="resume").values_list("finished_at", flat=True).first()
    if resumed is None or service.suspension:
        return False
    schedules = BackupSchedule.objects.filter(service=service, enabled=True).exclude(operation__created_at__gt=resumed)
    found = selectors.with_repositories(schedules)
    return any((selectors.due_at(schedule, one) or resumed) < resumed for schedule, mounted in found for one in mounted)


def _check_archive(gateways: Gateways, service: Service, repository: VolumeRepository, now: datetime) -> bool:
    """Record whether the archive is written; return whether to take a base backup now."""
    checked = archive.check(gateways, service)
    if checked:
        VolumeRepository.objects.filter(pk=repository.pk).update(check_problem=checked.problem)
    started_at = ServiceArchive.objects.filter(service=service).values("started_at")
    has_backup = repository.backups.filter(created_at__gt=started_at).exists() and selectors.has_current_backup(service)
    has_just_failed = BackupSchedule.objects.filter(
        service=service, operation__kind="back_up", operation__state__in=(State.FAILED, State.CANCELLED),
        operation__finished_at__gt=now - RETRY_AFTER,
    )  # fmt: skip
    is_writing = not checked.problem if checked else service.verdict == Verdict.HEALTHY
    if checked and is_writing:
        newest = VolumeBackup.objects.filter(pk__in=repository.backups.order_by("-taken_at")[:1], has_gap=False)
        newest.update(**({"has_gap": True} if checked.needs_backup else {"log_until": now}))
    return is_writing and (not has_backup or bool(checked and checked.needs_backup)) and not has_just_failed.exists()


def look_after(service_id: UUID, now: datetime) -> None:
    """Sync one service, and request a backup or its drill when that is due.

    A sync that is cut off by an outage or by the death of its worker is repeated when its lease ends.
    """
    schedule = BackupSchedule.objects.filter(service=service_id)
    schedule.exclude(next_sync_at=None).update(next_sync_at=now + SYNC_LEASE)
    leased = schedule.filter(next_sync_at=now + SYNC_LEASE)  # empty once another sync is requested
    service = Service.objects.filter(pk=service_id, state=ServiceState.PRESENT).select_related("cluster").first()
    if service is None:
        return
    if service.operation and service.operation.state in ACTIVE and selectors.declared_archive(service.version):
        schedule.update(next_sync_at=now)  # a restart is no failure of its archive, and a backup may be due after it
        return
    try:
        with open_cluster(access_of(service.cluster)) as gateways:
            archived = next((one for one in sync(gateways, service) if one.method == RepositoryMethod.ARCHIVE), None)
            needs_backup = archived is not None and _check_archive(gateways, service, archived, now)
            recording.sync_record(gateways.kubernetes, service)
    except AppError as error:
        if not getattr(error, "retryable", False):  # an outage has its own alert, and makes the backup late
            schedule.update(problem=f"The schedule could not be applied: {redact.text(error.detail, limit=500)}")
            leased.update(next_sync_at=now + SYNC_INTERVAL)
        return
    is_paused = pauses(service.organization_id, service.cluster_id).exists()
    if needs_backup or (not is_paused and _was_missed_while_suspended(service)):  # an archive is useless without it
        with suppress(ConflictFault):
            actions.request_backup(service, None)
    is_due = Q(drilled_at=None, created_at__lt=now - FIRST_DRILL_AFTER) | Q(drilled_at__lt=now - DRILL_INTERVAL)
    drills = Operation.objects.filter(organization=service.organization_id, kind="drill", state__in=ACTIVE)
    is_held = drills.exists() or is_paused
    if not is_held and schedule.filter(is_due, enabled=True).exists():
        with suppress(ConflictFault):
            actions.request_drill(service, None)
    leased.filter(enabled=False).update(next_sync_at=None)
    leased.update(next_sync_at=now + SYNC_INTERVAL)
