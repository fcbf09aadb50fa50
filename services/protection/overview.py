"""The backups of all services of an organization, read from the portal's own rows."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from django.db.models import Exists, OuterRef, Q, QuerySet

from anywhere.accounts.models import Organization
from services.backups import selectors as volume_backups
from services.backups.models import VolumeBackup
from services.core.models import Service, ServiceState
from services.protection import selectors

STATES = ("on", "none_yet", "failing", "own", "off", "uninstalled")


@dataclass(frozen=True)
class LastDrill:
    """The last drill of each volume, as one: as old as the oldest, and failed if any has."""

    at: datetime
    counted: str
    problem: str
    is_verified: bool


@dataclass(frozen=True)
class BackupSummary:
    """Whether a service is backed up. `can_restore`: the backup storage has a backup of it."""

    service: Service
    state: str
    detail: str
    last_at: datetime | None
    can_restore: bool
    drill: LastDrill | None
    is_continuous: bool
    note: str


def services_with_data(organization: Organization) -> QuerySet[Service]:
    """Return the installed services that have volumes, and all services that have backups."""
    has_backups = Exists(VolumeBackup.objects.filter(repository__service=OuterRef("pk")))
    has_volumes = Q(objects_seen__claims__0__isnull=False) | Q(backup_schedule__enabled=True)
    rows = Service.objects.filter(Q(state=ServiceState.PRESENT) & has_volumes | has_backups, organization=organization)
    return rows.select_related("cluster").prefetch_related("version", "package__latest", "backup_repositories")


def summaries(services: Sequence[Service], now: datetime) -> list[BackupSummary]:
    """Return the state of each service's backups, whether the portal takes them or its package."""
    statuses = volume_backups.statuses(services, now)
    drilled = VolumeBackup.objects.filter(repository__service__in=services, repository__is_mounted=True)
    newest = drilled.exclude(drilled_at=None).order_by("repository", "-drilled_at").distinct("repository")
    drills: dict[UUID, list[VolumeBackup]] = {}
    for backup in newest.select_related("repository"):
        drills.setdefault(backup.repository.service_id, []).append(backup)
    return [_summary(one, statuses[one.pk], _last_drill(drills.get(one.pk, []))) for one in services]


def _summary(service: Service, status: volume_backups.BackupStatus, drill: LastDrill | None) -> BackupSummary:
    state, detail, last_at = "off", status.detail, status.last_at
    if service.state != ServiceState.PRESENT:
        state, detail = "uninstalled", ""
    elif status.state == "on":
        state = "failing" if detail else "on" if last_at else "none_yet"
    elif (own := selectors.own_backups(service)) and own.state != "off":
        state, detail, last_at = "own", "", own.last_at
    return BackupSummary(
        service, state, detail, last_at, status.last_at is not None, drill, status.is_continuous, status.note
    )


def _last_drill(newest: Sequence[VolumeBackup]) -> LastDrill | None:
    times = [one.drilled_at for one in newest if one.drilled_at]
    counts = [one.counted for one in newest if one.counted]
    is_verified = all(one.is_verified for one in newest)  # then they were counted together
    problem = next((one.problem for one in newest if one.problem), "")
    return (
        LastDrill(min(times), ", ".join(counts[:1] if is_verified else counts), problem, is_verified) if times else None
    )
