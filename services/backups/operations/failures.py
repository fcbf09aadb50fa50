"""Why backups, drills and restores fail."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from anywhere.operations.errors import OperationFailed

NOT_STARTED = "The service was not started."


def _each(problems: Mapping[str, str]) -> str:
    return " ".join(f"{volume}: {problem}" for volume, problem in problems.items())


def backup_failed(problems: Mapping[str, str]) -> OperationFailed:
    """Return the failure with the cause for each volume."""
    return OperationFailed(_each(problems), code="backup.failed", title="The backup failed", kept="Earlier ones stay.")


def nothing_mounted(service: str) -> OperationFailed:
    """Return the failure of a service whose pods have no volume."""
    return backup_failed({service: "None of its pods has a volume mounted."})


def drill_failed(problems: Mapping[str, str]) -> OperationFailed:
    """Return the failure with the cause for each volume."""
    return OperationFailed(
        _each(problems), code="backup.drill_failed", title="The backup did not pass its drill",
        kept="The service was not changed.",
    )  # fmt: skip


def restore_failed(problems: Mapping[str, str]) -> OperationFailed:
    """Return the failure with the cause for each volume."""
    return OperationFailed(
        _each(problems), code="backup.restore_failed", title="The backup could not be restored", kept=NOT_STARTED
    )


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
    return restore_failed({service: "The portal no longer has a record of the backups."})
