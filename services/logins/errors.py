"""Errors of users, databases and rotations."""

from __future__ import annotations

from collections.abc import Iterable

from anywhere.lib.errors import ConflictFault, UserFault
from anywhere.operations.errors import OperationFailed

NOT_DECLARED = "The portal does not manage the {} of its package."
NEEDS_UPDATE = "Update it to the latest version of its package first."
IS_STANDBY = "It is a standby, and has the users and data of its source."
NOT_RUNNING = "It is not running."
BOTH_WORK = "The old password may still work, and so may the new one. Rotate again to finish."
HELD_BY_STORAGE = (
    "The backup storage may use the key of {}, and backups would fail without it. "
    "Create another user, and give its key to the backup storage. Then rotate or delete the others one by one."
)
NO_BACKUP = "Its backups are off, so the data would be lost. Turn them on, or skip the backup (--skip-backup)."
TOPIC_NOT_IN_BACKUPS = (
    "Its backups leave out the records of {}, so they would be lost. Include them, or skip the backup (--skip-backup)."
)
NO_RECORDS_IN_BACKUPS = "Records are not restored while they are left out of its backups."
NO_RECORDS_IN_PRACTICE = "Topics on a practice cluster are simulated and have no records. Connect a real cluster."


class AccessRefused(ConflictFault):
    """The users or databases of the service cannot be changed in this way now."""

    code = "access.not_possible"
    title = "This is not possible now"


class NameRefused(UserFault):
    """The name of a user or database is taken or not allowed, or names none."""

    code = "access.invalid_name"
    title = "This name cannot be used"


class OptionRefused(UserFault):
    """The package's users have no such option, or its value does not fit."""

    code = "access.invalid_option"
    title = "This option cannot be used"


def in_use(what: str, names: Iterable[str], way: str) -> AccessRefused:
    """Return the error of deleting what others need."""
    return AccessRefused(f"{what} is needed by {', '.join(sorted(names))}. {way}")


def topic_not_restored(why: str) -> OperationFailed:
    """Return the failure of the restore of one topic."""
    kept = "The topics that existed are unchanged. If the import had begun, delete the new one before you retry."
    return OperationFailed(why, code="backup.restore_failed", title="The backup could not be restored", kept=kept)


def not_backed_up(what: str, why: str) -> OperationFailed:
    """Return the failure of the backup before a database or a topic is deleted."""
    kept = f"The {what} was not deleted."
    return OperationFailed(why, code="backup.not_taken", title="No backup could be taken first", kept=kept)
