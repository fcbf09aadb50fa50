"""Errors of users, databases and rotations."""

from __future__ import annotations

from collections.abc import Iterable

from anywhere.lib.errors import ConflictFault, UserFault
from anywhere.operations.errors import OperationFailed

NOT_DECLARED = "The portal does not manage the {} of its package."
NEEDS_UPDATE = "Update it to the latest version of its package first."
IS_STANDBY = "It is a standby, and has the users and databases of its source."
NOT_RUNNING = "It is not running."
BOTH_WORK = "The former password may still work, and so may the new one. Rotate again to finish."
HELD_BY_STORAGE = (
    "The backup storage may use the key of {}, and backups would fail without it. "
    "Create another user, and give its key to the backup storage. Then rotate or delete the others one by one."
)
NO_BACKUP = "Its backups are off, so the data would be lost. Turn them on, or skip the backup (--skip-backup)."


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


def not_backed_up(database: str, why: str) -> OperationFailed:
    """Return the failure of the backup before a database is deleted."""
    kept = f"The database {database} was not deleted."
    return OperationFailed(why, code="backup.not_taken", title="No backup could be taken first", kept=kept)
