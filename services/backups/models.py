"""Where backups go, which services take them, and what the storage was last seen to hold."""

from __future__ import annotations

from django.db import models

from anywhere.accounts.models import Organization
from anywhere.lib.encryption import Sealed, SealedField
from anywhere.lib.inheritance import NOT_INHERITED, TAKEOVERS, Inheritance, Occasion
from anywhere.lib.models import Row
from anywhere.operations.models import Operation
from services.core.models import Service


class RepositoryMethod(models.TextChoices):
    """How a repository is filled: see operations/methods."""

    VOLUMES = "volumes"
    EXPORT = "export"
    ARCHIVE = "archive"


class Storage(Row):
    """The S3 bucket of an organization's backups."""

    organization = models.OneToOneField(Organization, on_delete=models.CASCADE, related_name="+")
    endpoint = models.CharField(max_length=300)
    bucket = models.CharField(max_length=63)
    region = models.CharField(max_length=40, blank=True)
    keys_blob = SealedField()  # rules.logins.FIELDS and recovery_key

    keys = Sealed("keys_blob")

    def __str__(self) -> str:
        return self.bucket

    @property
    def role(self) -> str:
        """Return the role that is used in place of access keys, or ""."""
        return str((self.keys or {}).get("role", ""))


class BackupSchedule(Row):
    """Whether and when the volumes of a service are backed up. Without it, nobody has decided yet."""

    service = models.OneToOneField(Service, on_delete=models.CASCADE, related_name="backup_schedule")
    enabled = models.BooleanField()
    cron = models.CharField(max_length=100)
    saved_at = models.DateTimeField()
    next_sync_at = models.DateTimeField(null=True, db_index=True)  # null: nothing of it is in the cluster
    drilled_at = models.DateTimeField(null=True, blank=True)  # when a drill was last requested
    problem = models.CharField(max_length=600, blank=True)  # why the cluster does not have the schedule
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    record_digest = models.CharField(max_length=64, blank=True, default="", db_default="")  # of its recovery record
    record_problem = models.CharField(max_length=600, blank=True, default="", db_default="")  # why that is outdated

    INHERITANCE = Inheritance((Occasion.MOVE_INSTALL, *TAKEOVERS), by="services.backups.actions.inherit_schedule")

    def __str__(self) -> str:
        return self.cron


class BackupHooks(Row):
    """The commands that a person has set to export and import a service's data."""

    service = models.OneToOneField(Service, on_delete=models.CASCADE, related_name="+")
    commands_blob = SealedField()  # rules.hooks.Hooks

    commands = Sealed("commands_blob")

    INHERITANCE = Inheritance(
        (Occasion.RESTORE, Occasion.MOVE_INSTALL, *TAKEOVERS), by="services.backups.actions.inherit_hooks"
    )

    def __str__(self) -> str:
        return str(self.service_id)


class VolumeRepository(Row):
    """The restic repository of one volume, or a service's archive, with what a restore takes when they are gone."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="backup_repositories")
    volume = models.CharField(max_length=253)
    method = models.CharField(
        max_length=10,
        choices=RepositoryMethod.choices,
        default=RepositoryMethod.VOLUMES,
        db_default=RepositoryMethod.VOLUMES,
    )
    former_folder = models.CharField(max_length=500, blank=True, default="", db_default="")  # one that it has inherited
    mount = models.JSONField(default=dict)  # rules.jobs.Mount
    is_mounted = models.BooleanField(default=True)
    reported_at = models.DateTimeField(null=True, blank=True)  # the end of the last job that was read
    problem = models.CharField(max_length=600, blank=True)  # why that job failed
    drill_problem = models.CharField(max_length=600, blank=True)  # why the last drill failed
    check_problem = models.CharField(max_length=600, blank=True, default="", db_default="")  # why an archive is behind

    INHERITANCE = NOT_INHERITED  # each service writes to folders of its own

    class Meta:
        constraints = [models.UniqueConstraint(fields=["service", "volume"], name="backup_repository_once")]

    def __str__(self) -> str:
        return self.volume

    @property
    def folder(self) -> str:
        """Return its folder in the bucket."""
        service = self.service
        return self.former_folder or f"anywhere/{service.namespace}/{service.name}-{service.pk.hex[-12:]}/{self.volume}"

    @property
    def owner_name(self) -> str:
        """Return the part of its folder that names the service which created it."""
        return self.folder.split("/")[2]


class VolumeBackup(Row):
    """A snapshot in a repository. After a drill, either `counted` or `problem` says how that ended."""

    repository = models.ForeignKey(VolumeRepository, on_delete=models.CASCADE, related_name="backups")
    snapshot = models.CharField(max_length=64)
    taken_at = models.DateTimeField()
    bytes = models.PositiveBigIntegerField()
    drilled_at = models.DateTimeField(null=True, blank=True)
    counted = models.CharField(max_length=80, blank=True)  # "510 000 keys"
    problem = models.CharField(max_length=600, blank=True)
    is_verified = models.BooleanField(default=False, db_default=False)  # a server has started on it, and answered
    warnings = models.JSONField(default=list, db_default=[], blank=True)  # of its export
    holds = models.JSONField(default=dict, db_default={}, blank=True)  # rules.reports.holds
    # Of an archive: when its log was last seen to be whole since this backup, and whether it breaks off after that.
    log_until = models.DateTimeField(null=True, blank=True)
    has_gap = models.BooleanField(default=False, db_default=False)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["repository", "snapshot"], name="backup_snapshot_once")]

    def __str__(self) -> str:
        return self.snapshot[:8]


class ServiceArchive(Row):
    """Since when a service writes an archive, and which one it was restored from."""

    service = models.OneToOneField(Service, on_delete=models.CASCADE, related_name="+")
    started_at = models.DateTimeField(null=True, blank=True)  # null: it is off
    source = models.ForeignKey(Service, null=True, blank=True, on_delete=models.SET_NULL, related_name="+")
    source_folder = models.CharField(max_length=300, blank=True)
    moment = models.DateTimeField(null=True, blank=True)  # null: the end of the source's archive

    INHERITANCE = NOT_INHERITED

    def __str__(self) -> str:
        return str(self.service_id)


class PendingRestore(Row):
    """What a new service still lacks of another's backups: volumes before it starts, an export once it is ready."""

    service = models.OneToOneField(Service, on_delete=models.CASCADE, related_name="+")
    source = models.ForeignKey(Service, null=True, on_delete=models.SET_NULL, related_name="+")
    snapshots = models.JSONField()  # by the `volume` of the source's repository
    has_volumes = models.BooleanField(default=False)  # only the export is left
    # False in rows of earlier versions: their services may have been in use for long without the import.
    degrades_service = models.BooleanField(default=True, db_default=False)

    INHERITANCE = NOT_INHERITED

    def __str__(self) -> str:
        return str(self.service_id)
