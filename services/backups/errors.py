"""Errors of backups."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault, UserFault

DATABASE_NOT_DRILLED = "Its database is not a service that supports test restores."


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
    needed = "Name an object store service, or the endpoint and bucket with either both keys or a role."
    return InvalidBackupSettings.of_field(field, needed)


def needs_access_keys(services: list[str]) -> InvalidBackupSettings:
    """Return the error for archives whose version of the package cannot assume a role."""
    names = ", ".join(sorted(services)[:10])
    return InvalidBackupSettings.of_field(
        "role", f"The package's version of {names} cannot assume a role. Use a later version, or access keys."
    )


def not_an_object_store(service: str) -> InvalidBackupSettings:
    """Return the error for a service without S3 credentials."""
    return InvalidBackupSettings.of_field("service", f"{service} is not an S3 object store of this organization.")


def time_in_future() -> InvalidBackupSettings:
    """Return the error for a moment that no archive can have."""
    return InvalidBackupSettings.of_field("at", "This time is in the future. Leave it out to get the latest state.")


def shares_database(application: str, database: str, path: str) -> InvalidBackupSettings:
    """Return the error for a restore of an application onto the database that its original uses."""
    return InvalidBackupSettings.of_field(
        "values",
        f"The copy would write to {database}, which {application} uses. Restore {database} as NEW first, and set the "
        f"value {path} to NEW-binding. To restore only the volume, suspend or uninstall {application}.",
    )


def binding_out_of_reach(other: str, place: str, path: str, original: str) -> InvalidBackupSettings:
    """Return the error for a restore to a place without a bound service; `original` is its binding, if within reach."""
    value = f"the value {path}" if path else "its binding"
    shared = f" To write to the same {other} as the original, set it to {original}." if original else ""
    return InvalidBackupSettings.of_field(
        "values",
        f"The original is bound to {other}, which is not in {place}. Install or restore {other} there first, or "
        f"change {value}.{shared}",
    )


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


def other_recovery_key() -> InvalidBackupSettings:
    """Return the error for a key that would not open the backups that the organization has."""
    return InvalidBackupSettings.of_field(
        "recovery_key", "This organization has backups with another key. Recover into a new organization."
    )


class NotBackedUp(ConflictFault):
    """The volumes of this service cannot be backed up; the detail says why."""

    code = "backup.unsupported"
    title = "It cannot be backed up"


def has_own_hooks(service: str) -> NotBackedUp:
    """Return the error for hooks that would replace those of the package."""
    return NotBackedUp(f"The package of {service} has its own backup method.")


def archive_followed(name: str) -> NotBackedUp:
    """Return the error of turning off an archive that a standby reads."""
    return NotBackedUp(f"A standby replicates from the backups of {name}. Uninstall it before you turn them off.")


def archive_off(service: str) -> NotBackedUp:
    """Return the error for a backup or drill that needs the archive, which only a person turns on."""
    return NotBackedUp(
        f"The backups of {service} are off. Turn them on, on its Backups tab or with `anywhere backups schedule "
        f"{service}`. Its servers restart once."
    )


def no_import(service: str) -> NotBackedUp:
    """Return the error for a restore of an export whose hooks were removed."""
    return NotBackedUp(f"This backup is an export, and {service} has no hooks to import it. Set them again.")


class NoBackup(ConflictFault):
    """The service has no backup, or none from before the requested time."""

    code = "backup.none"
    title = "There is no such backup"


def no_backup_of_version(service: str, version: str) -> NoBackup:
    """Return the error for a moment between a major upgrade and the next base backup."""
    return NoBackup(
        f"At that time {service} had no backup since its change to version {version}. Choose a time before that "
        "change, or after the next backup."
    )


def no_backup(service: str, *, has_time: bool = False) -> NoBackup:
    """Return the error for a restore or a drill without a backup."""
    return NoBackup(f"{service} has no backup{' from that time or earlier' if has_time else ''}.")


def shares_binding(other: str) -> str:
    """Return the note of a restore whose original is bound to another service."""
    return f"Like the original, it is bound to {other} and can write to it, unless you give other values."


def repeats_schedule(cron_job: str) -> str:
    """Return the note of a restore whose chart has a CronJob that the portal knows nothing about."""
    return f"Its chart has the CronJob {cron_job}, which runs for the copy too unless you turn it off in the values."


class NotDownloaded(ConflictFault):
    """The data of this service cannot be downloaded; the detail says why."""

    code = "backup.not_downloaded"
    title = "Its data cannot be downloaded"


def no_download(service: str, *, is_practice: bool) -> NotDownloaded:
    """Return the error for a service without a portable format, or without data."""
    if is_practice:
        return NotDownloaded(f"{service} is on a practice cluster, so it has no data.")
    return NotDownloaded(f"Its package has no portable format. Read it with a client: `anywhere connect {service}`.")


def database_not_backed_up(name: str) -> str:
    """Return the warning that an application's database gets no backup before an update."""
    return f"The database {name} has no backups in the backup storage, so it is not backed up before an update."
