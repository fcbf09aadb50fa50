"""Requests for backups. Each one writes its rows, operation and audit entry in one transaction."""

from __future__ import annotations

import re
import secrets
from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import datetime
from functools import partial
from typing import Any
from uuid import uuid4

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.lib.errors import ConflictFault
from anywhere.lib.inheritance import Occasion
from anywhere.operations import actions as operations
from anywhere.operations.models import ACTIVE, Operation
from services.approvals import twins
from services.backups import applications, bound_services, errors, restore_plans, selectors
from services.backups.models import (
    BackupHooks,
    BackupSchedule,
    PendingRestore,
    RepositoryMethod,
    ServiceArchive,
    Storage,
    VolumeBackup,
)
from services.backups.rules import archives, hooks, logins
from services.core.actions import service_requests, succession
from services.core.errors import service_suspended
from services.core.models import Service, ServiceState
from services.core.rules.checks import schedules
from services.core.selectors.effective_values import is_standby
from services.policies.rules import cron

STORAGE_FIELDS = ("endpoint", "bucket", "region", *logins.FIELDS)


def changed_storage(organization: Organization, given: Mapping[str, str], *, is_moved: bool) -> Storage:
    """Return the storage at its new place, not saved; the organization stays locked until the transaction ends."""
    _check_login(organization, given)
    Organization.objects.select_for_update(no_key=True).get(pk=organization.pk)
    storage = Storage.objects.filter(organization=organization).first() or Storage(organization=organization)
    place = given["endpoint"].rstrip("/"), given["bucket"]
    backups = VolumeBackup.objects.filter(repository__service__organization=organization)
    has_backups = backups.exclude(repository__service__cluster__is_practice=True).exists()  # those are in no bucket
    if has_backups and place != (storage.endpoint, storage.bucket) and not is_moved:
        raise errors.storage_in_use(storage.bucket)
    own_key = (storage.keys or {}).get("recovery_key")
    scheduled = BackupSchedule.objects.filter(
        service__organization=organization, enabled=True, service__state=ServiceState.PRESENT
    )
    if given.get("recovery_key", own_key) != own_key and (
        has_backups or scheduled.exclude(service__cluster__is_practice=True).exists()
    ):
        raise errors.other_recovery_key()
    storage.endpoint, storage.bucket = place
    return storage


def _check_login(organization: Organization, given: Mapping[str, str]) -> None:
    role = given.get("role")
    is_needed = {"endpoint": True, "bucket": True, **dict.fromkeys(logins.KEYS, not role)}
    for field, needed in is_needed.items():
        if bool(given.get(field)) != needed:
            raise errors.incomplete_storage(field)
    if not role:
        return
    archiving = Service.objects.filter(
        organization=organization, state=ServiceState.PRESENT, version__definition__backups__has_key="archive"
    )
    if names := [one.name for one in archiving if selectors.needs_access_keys(one.version) and _uses_archive(one)]:
        raise errors.needs_access_keys(names)


def _uses_archive(service: Service) -> bool:
    return selectors.is_archived(service) or is_standby(service)


def cluster_for_bucket(organization: Organization, chosen: Cluster | None) -> Cluster | None:
    """Return the real cluster from which to reach a bucket: the chosen one, else the oldest that answers."""
    if chosen:
        service_requests.check_cluster(chosen)
        return None if chosen.is_practice else chosen
    connected = organization.clusters.filter(state=ClusterState.REGISTERED, is_practice=False, reachable=True)
    return connected.order_by("created_at").first()


@transaction.atomic
def request_storage(
    organization: Organization, user: User, given: Mapping[str, str], cluster: Cluster | None, *, is_moved: bool
) -> Operation:
    """Return the operation that tries a storage from a cluster, by default the oldest that answers, and sets it."""
    bucket = changed_storage(organization, given, is_moved=is_moved).bucket
    cluster = cluster_for_bucket(organization, cluster)
    place = str(cluster.pk) if cluster else None
    return operations.request(
        kind="set_backup_storage", organization=organization, summary="Set the backup storage", requested_by=user,
        subject=("storage", organization.pk, bucket),
        input={"storage": {key: given.get(key, "") for key in STORAGE_FIELDS}, "cluster": place, "is_moved": is_moved},
    )  # fmt: skip


@transaction.atomic
def set_storage(organization: Organization, user: User | None, given: Mapping[str, str], *, is_moved: bool) -> Storage:
    """Save where the organization's backups go. The recovery key is created once, or is a lost portal's.

    Raise StorageInUse for another bucket than the one that has backups, unless they were copied there (`is_moved`).
    """
    storage = changed_storage(organization, given, is_moved=is_moved)
    storage.region = given.get("region", "")
    storage.keys = {
        **{field: given.get(field, "") for field in logins.FIELDS},
        "recovery_key": given.get("recovery_key") or (storage.keys or {}).get("recovery_key") or secrets.token_hex(32),
    }
    storage.save()
    schedules = BackupSchedule.objects.filter(service__organization=organization)
    schedules.update(next_sync_at=timezone.now())
    stores = Service.objects.filter(pk__in=schedules.values("service"), binding__keys__contains="secret-access-key")
    schedules.filter(service__in=[one for one in stores if selectors.is_storage(one)]).update(enabled=False)
    write_audit(organization, user, "organization.set_backup_storage", organization, {"bucket": storage.bucket})
    return storage


def reveal_recovery_key(organization: Organization, user: User) -> str:
    """Return the key from which the password of each repository follows, and write an audit entry."""
    storage = Storage.objects.filter(organization=organization).first()
    if storage is None:
        raise errors.no_storage()
    write_audit(organization, user, "organization.reveal_recovery_key", organization)
    return str(storage.keys["recovery_key"])


@transaction.atomic
def set_schedule(service: Service, user: User | None, *, enabled: bool, schedule: str = "") -> BackupSchedule:
    """Turn scheduled backups on or off; the cluster follows with the next sync. Existing backups stay.

    An archive is turned on or off by a change of the service; raise OperationInProgress while another is under way.
    """
    service, now = service_requests.lock_present(service), timezone.now()
    if enabled:
        selectors.storage_of(service)
        if reason := selectors.why_unsupported(service):
            raise errors.NotBackedUp(reason)
    if schedule and (problem := cron.problem(schedule, now) or schedules.problem(schedule)):
        raise errors.InvalidBackupSettings.of_field("schedule", problem)
    row = BackupSchedule.objects.filter(service=service).first() or BackupSchedule(service=service)
    if selectors.declared_archive(service.version) and enabled != bool(row.enabled):
        restored = ServiceArchive.objects.filter(source=service, service__state=ServiceState.PRESENT)
        if not enabled and any(is_standby(one.service) for one in restored):
            raise errors.archive_followed(service.name)
        summary = f"Turn backups {'on' if enabled else 'off'}"
        service_requests.start_operation(service, user, "change", summary, supersede=False)
    row.enabled, row.cron = enabled, schedule or row.cron or selectors.default_cron(service)
    row.saved_at = row.next_sync_at = now
    row.save()
    write_audit(service.organization, user, "service.schedule_backups", service, {"enabled": enabled})
    return row


@transaction.atomic
def set_hooks(service: Service, user: User, commands: hooks.Hooks) -> None:
    """Back up what a command exports in place of files, from the next backup on; without commands, files again."""
    service = service_requests.lock_present(service)
    BackupHooks.objects.filter(service=service).delete()
    if commands:
        if not re.search(r"\$\{?HOST\b", commands["import"]):
            raise errors.import_without_host()
        if reason := selectors.why_unsupported(service):
            raise errors.NotBackedUp(reason)
        if not selectors.takes_hooks(service):
            raise errors.has_own_hooks(service.name)
        save_hooks(service, commands)
    BackupSchedule.objects.filter(service=service, enabled=True).update(next_sync_at=timezone.now())
    write_audit(service.organization, user, "service.set_backup_hooks", service, {"enabled": bool(commands)})


def save_hooks(service: Service, commands: hooks.Hooks) -> None:
    """Save the hooks of a service that has none."""
    row = BackupHooks(service=service)
    row.commands = commands
    row.save()


@transaction.atomic
def request_backup(service: Service, user: User | None) -> Operation:
    """Return the operation that takes a backup now. The first one of volumes also turns scheduled backups on.

    A person's request joins the backup that an upgrade or a deletion waits for.
    """
    service = service_requests.lock_present(service)
    if service.suspension:
        raise service_suspended(service.name)
    selectors.storage_of(service)
    applied = selectors.as_applied(service)
    if reason := selectors.why_unsupported(applied):
        raise errors.NotBackedUp(reason)
    _check_archive_on(applied)
    if not BackupSchedule.objects.filter(service=service).exists():
        set_schedule(service, user, enabled=True)
    write_audit(service.organization, user, "service.back_up", service)
    awaited = _automatic(service).filter(kind="back_up", parent__isnull=False).first() if user else None
    return awaited or _request(service, user, "back_up", "Take a backup")


def backup_if_scheduled(service: Service) -> Callable[[Service], Operation] | None:
    """Return the request for a backup; None while scheduled backups are off."""
    is_on = BackupSchedule.objects.filter(service=service, enabled=True).exists()
    return partial(request_backup, user=None) if is_on else None


def _check_archive_on(service: Service) -> None:
    if selectors.declared_archive(service.version) and not selectors.is_archived(service):
        raise errors.archive_off(service.name)


def _automatic(service: Service) -> QuerySet[Operation]:
    return Operation.objects.filter(subject_id=service.pk, state__in=ACTIVE, requested_by=None, superseded_by=None)


@transaction.atomic
def request_drill(service: Service, user: User | None) -> Operation:
    """Return the operation that restores the newest backups, counts what they hold, and deletes that copy."""
    service = service_requests.lock_present(service)
    if not selectors.backups_of(service).exists():
        raise errors.no_backup(service.name)
    _check_archive_on(service)
    BackupSchedule.objects.filter(service=service).update(drilled_at=timezone.now())
    write_audit(service.organization, user, "service.drill", service)
    return _request(service, user, "drill", "Test restore of the newest backup")


def _request(service: Service, user: User | None, kind: str, summary: str) -> Operation:
    """Start an operation on the service's backups: it may take hours, in which the service can be changed.

    An automatic drill gives way to a person and to a backup, and is due again afterwards. A person's backup takes
    over from an automatic one, whose jobs it waits for.
    """
    has_priority = (user is not None or kind != "drill") and _automatic(service).filter(kind="drill").exists()
    if has_priority and kind != "drill":
        BackupSchedule.objects.filter(service=service).update(drilled_at=None)
    if user and kind == "back_up":
        has_priority |= _automatic(service).filter(kind="back_up").exists()
    operation = operations.request(
        kind=kind, organization=service.organization, summary=summary, requested_by=user, supersede=has_priority,
        subject=("backups", service.pk, service.name),
    )  # fmt: skip
    BackupSchedule.objects.filter(service=service).update(operation=operation)
    return operation


@transaction.atomic
def request_restore(
    source: Service,
    user: User,
    *,
    name: str,
    namespace: str,
    cluster: Cluster,
    at: datetime | None,
    values: Mapping[str, Any] | None = None,
    as_standby: bool = False,
) -> Operation:
    """Return the install of a new service from backups, with the version, values and secrets of their time.

    `values` are a merge patch over what `restore_plans.plan` leaves of those values.
    """
    plan = restore_plans.plan(source, cluster, at, values, as_standby=as_standby)
    bound_services.check_within_reach(source, plan.values, cluster, namespace)
    service, operation = service_requests.request_install(
        source.organization, user, cluster=cluster, version=plan.version, name=name, namespace=namespace,
        plan=plan.state.plan or None, values=plan.values, labels=source.labels,
        secrets=plan.state.secrets, hook_seconds=source.hook_seconds, is_copy=True,
        summary=f"Create a standby of {source.name}" if as_standby else f"Restore a backup of {source.name}",
    )  # fmt: skip
    applications.check_own_database(source, service)
    succession.inherit(source, service, Occasion.RESTORE)
    if plan.backups:
        start_from(plan, source, service, at)
    twins.note_transfer(source, cluster, f"Send its data to {cluster.name}", [selectors.describe_hooks])
    write_audit(source.organization, user, "service.restore_backup", source, {"name": name})
    return operation


def start_from(plan: restore_plans.RestorePlan, source: Service, service: Service, at: datetime | None) -> None:
    """Make the install of a new service restore the plan's backups."""
    first = plan.backups[0].repository
    if first.method == RepositoryMethod.ARCHIVE:
        ServiceArchive.objects.create(service=service, source=source, source_folder=first.folder, moment=at)
    else:
        snapshots = {backup.repository.volume: backup.snapshot for backup in plan.backups}
        PendingRestore.objects.create(service=service, source=source, snapshots=snapshots)


def take_over(former: Service, service: Service, release_values: Mapping[str, Any]) -> None:
    """Move the former service's backups to the adopted one. They continue in the same folders."""
    now = timezone.now()
    for repository in former.backup_repositories.all():
        repository.former_folder, repository.service = repository.folder, service
        repository.save()
        if repository.method == RepositoryMethod.ARCHIVE:
            folder, moment = archives.restored_from(selectors.declared_archive(service.version), release_values)
            since = former.revisions.earliest("number").created_at
            ServiceArchive.objects.create(service=service, started_at=since, source_folder=folder, moment=moment)
    revisions = former.revisions.filter(version__package=service.package_id).exclude(status="failed")
    for revision in revisions:  # a restore takes the values of its time
        kept, revision.pk, revision.service, revision.status = revision.secrets, uuid4(), service, "superseded"
        revision.secrets = kept
        revision.save(force_insert=True)
    inherit_hooks(former, service, Occasion.RESTORE)
    cron = BackupSchedule.objects.filter(service=former).values_list("cron", flat=True).first()
    BackupSchedule.objects.create(
        service=service, enabled=True, cron=cron or selectors.default_cron(service), saved_at=now, next_sync_at=now
    )


def inherit_hooks(original: Service, heir: Service, occasion: Occasion) -> None:
    """Copy the original's custom backup hooks to the heir."""
    for own in BackupHooks.objects.filter(service=original):
        BackupHooks.objects.filter(service=heir).delete()
        save_hooks(heir, own.commands)


def inherit_schedule(original: Service, heir: Service, occasion: Occasion) -> None:
    """Copy the backup schedule to a successor and request its first backup; a disabled one before its install."""
    schedule, now = BackupSchedule.objects.filter(service=original).first(), timezone.now()
    if schedule is None or schedule.enabled == (occasion == Occasion.MOVE_INSTALL):
        return
    if not schedule.enabled:  # or it would get backups, as any new service
        BackupSchedule.objects.create(service=heir, enabled=False, cron=schedule.cron, saved_at=schedule.saved_at)
        return
    settings = {"enabled": True, "cron": schedule.cron, "saved_at": now, "next_sync_at": now}
    if not BackupSchedule.objects.update_or_create(service=heir, defaults=settings)[0].operation_id:
        with suppress(ConflictFault):
            request_backup(heir, None)
