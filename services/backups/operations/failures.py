"""Why backups, drills and restores fail."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from anywhere.operations.errors import OperationFailed
from services.backups.rules.archives import NOT_APPLIED
from services.backups.rules.hooks import NO_CLIENT
from services.core.models import Service
from services.core.rules.apply.refused_apply import SKIP_BACKUP

NOT_STARTED = "The service was not started."
STORAGE_UNCHANGED = "The backup storage was not changed."
NO_RECORD = "The portal no longer has a record of the backups."


def _each(problems: Mapping[str, str]) -> str:
    return " ".join(f"{volume}: {problem}" for volume, problem in problems.items())


def storage_refused(cluster: str, problem: str) -> OperationFailed:
    """Return the failure of a bucket's trial, in the server's words."""
    again = {
        "action": "set_backup_storage", "title": "Fix the settings and save them again",
        "detail": "If only other clusters reach the bucket, try it from one of those (--cluster).",
    }  # fmt: skip
    return OperationFailed(
        problem,
        code="backup.storage_refused",
        title=f"The bucket cannot be used from {cluster}",
        kept=STORAGE_UNCHANGED,
        next=[again],
    )


def backup_failed(problems: Mapping[str, str]) -> OperationFailed:
    """Return the failure with the cause for each volume."""
    return OperationFailed(
        _each(problems), code="backup.failed", title="The backup failed", kept="Earlier backups are unaffected."
    )


def nothing_mounted(service: str, *, has_hooks: bool = False) -> OperationFailed:
    """Return the failure of a service whose pods have no volume, or no container for its hooks."""
    return backup_failed({service: NO_CLIENT if has_hooks else "None of its pods has a volume mounted."})


def not_archiving(service: str) -> OperationFailed:
    """Return the failure of a service whose release was not applied with its archive."""
    return backup_failed({service: NOT_APPLIED})


def drill_failed(problems: Mapping[str, str]) -> OperationFailed:
    """Return the failure with the cause for each volume."""
    return OperationFailed(
        _each(problems), code="backup.drill_failed", title="The test restore failed",
        kept="The service was not changed.",
    )  # fmt: skip


def only_read(why: str) -> str:
    """Return the warning of a drill without its scratch service."""
    return f"No server is started on the backup, because the temporary service cannot be installed. {why}"


def restore_failed(problems: Mapping[str, str]) -> OperationFailed:
    """Return the failure with the cause for each volume."""
    return OperationFailed(
        _each(problems), code="backup.restore_failed", title="The backup could not be restored", kept=NOT_STARTED
    )


def import_failed(problem: str) -> OperationFailed:
    """Return the failure of a restore whose service runs already."""
    return OperationFailed(
        problem, code="backup.restore_failed", title="The backup could not be restored",
        kept="The service runs without all of its data. A retry imports the backup again.",
    )  # fmt: skip


def volumes_unmatched(volumes: Iterable[str]) -> OperationFailed:
    """Return the failure of backups for which the new service has no volume."""
    return restore_failed({", ".join(sorted(volumes)): "The new service has no volume that corresponds to it."})


def volumes_not_its_own(volumes: Iterable[str]) -> OperationFailed:
    """Return the failure of a restore whose pods would write to an existing claim that the values name."""
    why = "The values name this existing claim, so the new service would write to it. Restore it with restic."
    return restore_failed({", ".join(sorted(volumes)): why})


def volume_exists(volume: str) -> OperationFailed:
    """Return the failure of a restore that would overwrite data."""
    return restore_failed({volume: "This volume exists and is not overwritten. Restore under another name."})


def source_gone(service: str) -> OperationFailed:
    """Return the failure of a restore whose source was removed with its cluster."""
    return restore_failed({service: NO_RECORD})


def not_upgraded(service: Service, revision: int | None, backed_up: Service, why: str) -> OperationFailed:
    """Return the failure of a backup before an upgrade; `revision` is the one that runs, if it works."""
    retry = {"action": "retry", "title": "Retry", "detail": "Take the backup again, then upgrade."}
    skip = {
        "action": SKIP_BACKUP, "title": "Upgrade without a backup",
        "detail": "If the upgrade damages the data, only earlier backups can be restored.",
    }  # fmt: skip
    back = {"action": "rollback", "title": "Roll back", "detail": "Keep the running version."}
    ways: list[Mapping[str, object]] = [retry, skip, *([{**back, "revision": revision}] if revision else [])]
    return _not_taken(backed_up, why, f"{service.name} was not upgraded.", ways)


def not_deleted(service: Service, why: str) -> OperationFailed:
    """Return the failure of the backup before an uninstall that deletes the data."""
    again = {
        "action": "uninstall", "title": "Uninstall again, with or without a backup",
        "detail": "Without one, what was written since the last backup is lost. Clear “Take a backup first”, "
        "or add --skip-backup to the command.",
    }  # fmt: skip
    return _not_taken(service, why, f"{service.name} was not uninstalled, and nothing was deleted.", [again])


def _not_taken(service: Service, why: str, kept: str, ways: Sequence[Mapping[str, object]]) -> OperationFailed:
    if service.stack_id:  # the stack's operation shows this detail, but not the ways
        why += f" For its stack to go on without a backup, turn the backups of {service.name} off."
    return OperationFailed(why, code="backup.not_taken", title="No backup could be taken first", kept=kept, next=ways)
