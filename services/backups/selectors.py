"""The state of a service's volume backups, read from the portal's own rows."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from copy import copy
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from django.db.models import Max, Q, QuerySet

from anywhere.clusters.models import Cluster
from anywhere.operations.models import Operation, State
from catalog.models import Version
from catalog.rules.values import find
from services.backups import errors
from services.backups.models import (
    BackupHooks,
    BackupSchedule,
    RepositoryMethod,
    Storage,
    VolumeBackup,
    VolumeRepository,
)
from services.backups.rules import archives, hooks, jobs, logins
from services.builds.selectors import network_variables
from services.core.models import Service, ServiceState
from services.core.rules.values.cluster_layer import image_mirror
from services.core.rules.values.conditions import in_force
from services.core.selectors import effective_values, service_details
from services.policies.rules import cron

LATE_AFTER = timedelta(hours=6)
BETWEEN_CHECKS = timedelta(minutes=20)  # after a longer time, nobody has seen that a log leads to the next backup
SHOWN = 200
OWN_ARCHIVE = "It takes its own backups, once they are turned on in its values and an object store is bound."
BOUND_ARCHIVE = "Its backups go to a bound object store. Turn those off to use the backup storage."
OLD_VERSION = "This version of its package cannot use the backup storage. Upgrade it to the latest one."
IS_STORAGE = "It is the backup storage, and is not backed up into itself. Copy its objects to another S3 store."
NO_VOLUMES = "It has no volumes."


@dataclass(frozen=True)
class BackupStatus:
    """Whether the volumes are backed up; `detail` says why they cannot be, or what is wrong."""

    state: str
    detail: str
    schedule: str
    last_at: datetime | None
    note: str = ""
    is_continuous: bool = False


@dataclass(frozen=True)
class RestoreWindow:
    """A time range in which point-in-time recovery is possible."""

    start: datetime
    end: datetime


@dataclass(frozen=True)
class VolumeBackups:
    """The status, the backups with the newest first, and the latest backup or drill that was requested."""

    status: BackupStatus
    results: list[VolumeBackup]
    operation: Operation | None
    takes_hooks: bool
    windows: list[RestoreWindow]
    is_recorded: bool
    can_download: bool
    is_simulated: bool


def find_storage(service: Service) -> Storage | None:
    """Return the storage of the service's organization. A practice cluster may have a simulated, unsaved one."""
    if not service.cluster.has_simulated_storage:
        return Storage.objects.filter(organization=service.organization_id).first()
    storage = Storage(endpoint="https://simulated.invalid", bucket="simulated", created_at=service.cluster.created_at)
    storage.keys = dict.fromkeys((*logins.KEYS, "recovery_key"), service.cluster_id.hex)
    return storage


def storage_of(service: Service) -> Storage:
    """Return the storage of the service's backups; raise NoStorage."""
    storage = find_storage(service)
    if storage is None:
        raise errors.no_storage()
    return storage


def environment(repository: VolumeRepository) -> dict[str, str]:
    """Return the variables with which restic opens a repository."""
    storage = storage_of(repository.service)
    return {
        "RESTIC_REPOSITORY": f"s3:{storage.endpoint}/{storage.bucket}/{repository.folder}",
        "RESTIC_PASSWORD": jobs.password(storage.keys["recovery_key"], repository.folder),
        **logins.variables(storage.keys, archives.signing_region(storage.endpoint, storage.region)),
        "AWS_DEFAULT_REGION": storage.region,
        "MAY_CREATE": "" if repository.backups.exists() else "yes",
        **network_variables(repository.service.organization_id, repository.service.cluster_facts),
    }


def mirror_of(service: Service) -> str:
    """Return the registry from which the service pulls its images; "" for the public ones."""
    return image_mirror(service.cluster_facts, effective_values.merged_values(service), service.values)


def as_applied(service: Service) -> Service:
    """Return the service as it runs, for reading only: during an upgrade, its row has the new version already."""
    if service.applied_generation >= service.generation:
        return service
    applied = copy(service)
    for last in service.revisions.select_related("version").order_by("-number")[:1]:
        applied.version, applied.plan, applied.values = last.version, last.plan, last.values
        applied.cluster_facts = last.cluster_facts
    return applied


def declared_archive(version: Version) -> archives.Declared:
    """Return `backups` of a version that can write an archive to the backup storage; empty for any other."""
    backups: archives.Declared = version.definition.get("backups", {})
    return backups if "archive" in backups else {}


def archive_format(version: Version) -> int:
    """Return the latest format of archive that a version reads, and the one that it writes; 0 without an archive."""
    declared = declared_archive(version)
    return int(declared["archive"].get("format", 1)) if declared else 0


def needs_access_keys(version: Version) -> bool:
    """Return whether a version writes an archive and cannot assume a role for it."""
    declared = declared_archive(version)
    return bool(declared) and not declared["archive"].get("assumesRole")


def declared_download(service: Service) -> Mapping[str, Any] | None:
    """Return the entry of the package's `download` that applies."""
    entries = service_details.definition_with(service, "download").get("download")
    return next(iter(in_force(entries, effective_values.merged_values(service))), None)


def is_archived(service: Service) -> bool:
    """Return whether the service writes an archive to the backup storage."""
    is_on = BackupSchedule.objects.filter(service=service, enabled=True)
    return bool(declared_archive(service.version)) and "unsupported" not in declared(service) and is_on.exists()


def declared(service: Service) -> Mapping[str, Any]:
    """Return the entry of `volumeBackups` that applies. A version without the key uses that of the latest version."""
    latest = service.package.latest
    definitions: list[dict[str, Any]] = [service.version.definition, latest.definition if latest else {}]
    if archive := declared_archive(service.version):
        if find(effective_values.merged_values(service), archive["enabled"]):
            return {"unsupported": BOUND_ARCHIVE}
    elif any("restore" in definition.get("backups", {}) for definition in definitions):
        return {"unsupported": OLD_VERSION if latest and declared_archive(latest) else OWN_ARCHIVE}
    entries = next((definition["volumeBackups"] for definition in definitions if "volumeBackups" in definition), None)
    return next(iter(in_force(entries, effective_values.merged_values(service))), {})


def hooks_of(service: Service) -> hooks.Hooks:
    """Return the hooks that a person has set, else those of the package; they are empty when files are copied."""
    own = BackupHooks.objects.filter(service=service).first()
    commands: hooks.Hooks = own.commands if own else declared(service).get("hooks", {})
    if "imagePath" in commands and (image := find(effective_values.merged_values(service), commands["imagePath"])):
        return {**commands, "image": image}
    return commands


def describe_hooks(service: Service) -> list[str]:
    """Return the hooks that a person has set, as lines for an approver."""
    own = BackupHooks.objects.filter(service=service).first()
    return [f"backup hook {name}: {text}" for name, text in sorted(own.commands.items())] if own else []


def takes_hooks(service: Service) -> bool:
    """Return whether a person may set hooks: the package has no way of its own."""
    return "hooks" not in declared(service) and not declared_archive(service.version)


def is_storage(service: Service) -> bool:
    """Return whether the service is the object store that has its organization's backups, at whichever address."""
    if "secret-access-key" not in service.binding.get("keys", ()):
        return False
    storage = Storage.objects.filter(organization=service.organization_id).first()
    return storage is not None and not storage.role and storage.keys["secret_access_key"] in service.secret_texts


def why_unsupported(service: Service) -> str:
    """Return why the service's volumes cannot be backed up; "" when they can."""
    if reason := declared(service).get("unsupported"):
        return str(reason)
    if is_storage(service):
        return IS_STORAGE
    has_volumes = declared_archive(service.version) or (service.objects_seen or {}).get("claims")
    return "" if has_volumes or service.backup_repositories.exists() else NO_VOLUMES


def backups_of(service: Service) -> QuerySet[VolumeBackup]:
    """Return the service's backups, newest first."""
    rows = VolumeBackup.objects.filter(repository__service=service).select_related("repository__service")
    return rows.order_by("-taken_at", "repository__volume")


def has_current_backup(service: Service) -> bool:
    """Return whether there is a backup from after the last change of the server's major version."""
    listed_at = backups_of(service).aggregate(at=Max("created_at"))["at"]
    if listed_at is None:
        return False
    revisions = service.revisions.exclude(status="failed").select_related("version").order_by("-number")
    since = (*revisions.filter(created_at__gt=listed_at), *revisions.filter(created_at__lte=listed_at)[:1])
    versions = (effective_values.server_version(one.version, one.plan, one.values) for one in since)
    return len({version.partition(".")[0] for version in versions}) <= 1


def newest_of_each_volume(service: Service, at: datetime | None = None) -> list[VolumeBackup]:
    """Return each volume's newest backup up to a time; without one, only of the volumes that were in use last."""
    rows = backups_of(service).filter(taken_at__lte=at) if at else backups_of(service)
    newest = list(rows.order_by("repository", "-taken_at").distinct("repository"))
    if archive := next((one for one in newest if one.repository.method == RepositoryMethod.ARCHIVE), None):
        return [archive]
    if export := next((one for one in newest if one.repository.method == RepositoryMethod.EXPORT), None):
        # Hooks were set or removed at some time: the export or the files that it stands for, whichever is newer.
        files = [one for one in newest if hooks.replaces(export.repository.mount, one.repository.volume)]
        older = [export] if any(one.taken_at > export.taken_at for one in files) else files
        newest = [one for one in newest if one not in older]
    return newest if at else [backup for backup in newest if backup.repository.is_mounted] or newest


def default_cron(service: Service) -> str:
    """Return a nightly schedule; services are spread over five hours."""
    return f"{service.pk.int % 60} {service.pk.int // 60 % 5} * * *"


def with_repositories(schedules: QuerySet[BackupSchedule]) -> list[tuple[BackupSchedule, list[VolumeRepository]]]:
    """Return the schedules with the repositories of their mounted volumes, each of which has `last_at`."""
    rows = VolumeRepository.objects.filter(service__in=schedules.values("service"), is_mounted=True)
    by_service: dict[Any, list[VolumeRepository]] = {}
    for repository in rows.annotate(last_at=Max("backups__taken_at")).defer("mount"):
        by_service.setdefault(repository.service_id, []).append(repository)
    return [(schedule, by_service.get(schedule.service_id, [])) for schedule in schedules.select_related("operation")]


def due_at(schedule: BackupSchedule, repository: VolumeRepository) -> datetime | None:
    """Return when the next backup is or was due, for a repository from `with_repositories`."""
    since = max(filter(None, (repository.last_at, repository.created_at, schedule.saved_at)))  # type: ignore[attr-defined]
    return next(iter(cron.next_runs(schedule.cron, "UTC", since, 1)), None)


def problem(schedule: BackupSchedule, repositories: list[VolumeRepository], now: datetime) -> str:
    """Return what is wrong with an enabled schedule's backups; "" when nothing is."""
    for repository in repositories:
        if repository.check_problem:
            return repository.check_problem
        if repository.problem:
            return f"The backup of {repository.volume} failed: {repository.problem}"
        if repository.drill_problem:
            return f"The test restore of {repository.volume} failed: {repository.drill_problem}"
        if (due := due_at(schedule, repository)) and due + LATE_AFTER < now:
            return f"The backup of {repository.volume} is overdue: it was due on {due:%Y-%m-%d at %H:%M} UTC."
    last = schedule.operation
    if last and last.state == State.FAILED:  # also before any job could report
        is_past = any(one.reported_at and one.reported_at > (last.finished_at or now) for one in repositories)
        if last.kind == "drill" or not is_past:
            return f"{last.summary}: {(last.error or {}).get('title', 'it failed')}."
    if schedule.record_problem and not schedule.problem:
        return (
            f"Another portal could not find its backups: the recovery record was not written. {schedule.record_problem}"
        )
    return schedule.problem


def statuses(services: Sequence[Service], now: datetime) -> dict[UUID, BackupStatus]:
    """Return whether each service is backed up, by its id."""
    backups = VolumeBackup.objects.filter(repository__service__in=services)
    last = dict(backups.values_list("repository__service").annotate(Max("taken_at")))
    enabled = BackupSchedule.objects.filter(service__in=services, enabled=True, service__state=ServiceState.PRESENT)
    scheduled = {schedule.service_id: (schedule, mounted) for schedule, mounted in with_repositories(enabled)}
    has_storage = Q(has_simulated_storage=True) | Q(organization__in=Storage.objects.values("organization"))
    clusters = Cluster.objects.filter(has_storage, pk__in={service.cluster_id for service in services})
    with_storage = set(clusters.values_list("pk", flat=True))

    def status_of(service: Service) -> BackupStatus:
        entry, last_at = declared(service), last.get(service.pk)
        note, is_continuous = entry.get("note", ""), bool(declared_archive(service.version))
        if service.pk in scheduled and "unsupported" not in entry:
            schedule, repositories = scheduled[service.pk]
            return BackupStatus("on", problem(schedule, repositories, now), schedule.cron, last_at, note, is_continuous)
        if reason := why_unsupported(service):
            return BackupStatus("unsupported", reason, "", last_at, "", is_continuous)
        state = "off" if service.cluster_id in with_storage else "no_storage"
        return BackupStatus(state, "", "", last_at, note, is_continuous)

    return {service.pk: status_of(service) for service in services}


def status(service: Service, now: datetime) -> BackupStatus:
    """Return whether the service is backed up."""
    return statuses([service], now)[service.pk]


def windows(service: Service) -> list[RestoreWindow]:
    """Return the spans for which the archive was seen to be whole, oldest first."""
    found, has_gap = list[RestoreWindow](), True
    for backup in backups_of(service).filter(repository__method=RepositoryMethod.ARCHIVE).reverse():
        is_continued = not has_gap and backup.taken_at - found[-1].end < BETWEEN_CHECKS
        start, has_gap = found.pop().start if is_continued else backup.taken_at, backup.has_gap
        found.append(RestoreWindow(start, max(backup.taken_at, backup.log_until or backup.taken_at)))
    return [one for one in found if one.start < one.end]


def volume_backups(service: Service, now: datetime) -> VolumeBackups:
    """Return what the Backups tab shows."""
    schedule = BackupSchedule.objects.filter(service=service).select_related("operation").first()
    return VolumeBackups(
        status(service, now),
        list(backups_of(service)[:SHOWN]),
        schedule.operation if schedule else None,
        takes_hooks(service),
        windows(service),
        bool(schedule and schedule.record_digest and not schedule.record_problem),
        service.state == ServiceState.PRESENT
        and not service.cluster.is_practice
        and declared_download(service) is not None,
        service.cluster.has_simulated_storage,
    )
