"""Errors of backups."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, UserFault


class NoStorage(ConflictFault):
    """The organization has no backup storage yet."""

    code = "backup.no_storage"
    title = "There is no backup storage"


def no_storage() -> NoStorage:
    """Return the error with the way to set the storage."""
    return NoStorage("An owner sets it once, in Settings → Backup storage or with `anywhere backups storage set`.")


class InvalidBackupSettings(UserFault):
    """The storage or the schedule cannot be used; the detail says why."""

    code = "backup.invalid"
    http_status = 422
    title = "These backup settings cannot be used"


def incomplete_storage(field: str) -> InvalidBackupSettings:
    """Return the error for a missing part of the storage."""
    return InvalidBackupSettings.of_field(field, "Name an object store service, or the endpoint, bucket and both keys.")


def not_an_object_store(service: str) -> InvalidBackupSettings:
    """Return the error for a service without S3 credentials."""
    return InvalidBackupSettings.of_field("service", f"{service} is not an S3 object store of this organization.")


def import_without_host() -> InvalidBackupSettings:
    """Return the error for an import that would write to a fixed address, such as the old service's."""
    return InvalidBackupSettings.of_field("import_command", "It must connect to $HOST, which is the new service.")


class StorageInUse(ConflictFault):
    """The storage holds backups of installed services, which another bucket would not have."""

    code = "backup.storage_in_use"
    title = "The backup storage is in use"


def storage_in_use(bucket: str) -> StorageInUse:
    """Return the error with the way to move."""
    return StorageInUse(
        f"The backups are in the bucket {bucket}. Copy its folder anywhere/ to the new bucket, then confirm the move."
    )


class NotBackedUp(ConflictFault):
    """The volumes of this service cannot be backed up; the detail says why."""

    code = "backup.unsupported"
    title = "Its volumes cannot be backed up"


def has_own_hooks(service: str) -> NotBackedUp:
    """Return the error for hooks that would replace those of the package."""
    return NotBackedUp(f"The package of {service} has hooks of its own.")


def no_import(service: str) -> NotBackedUp:
    """Return the error for a restore of an export whose hooks were removed."""
    return NotBackedUp(f"This backup is an export, and {service} has no hooks to import it. Set them again.")


class NoBackup(ConflictFault):
    """The service has no backup, or none from before the requested time."""

    code = "backup.none"
    title = "There is no such backup"


def no_backup(service: str, *, has_time: bool = False) -> NoBackup:
    """Return the error for a restore or a drill without a backup."""
    return NoBackup(f"{service} has no backup of its volumes{' from that time or earlier' if has_time else ''}.")
