"""Requests for the topics of a service."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from django.db import transaction

from anywhere.accounts.models import User
from anywhere.operations.models import Operation
from services.backups import selectors as backups
from services.backups.models import RepositoryMethod
from services.backups.operations.before_changes import is_backed_up
from services.core import extensions
from services.core.actions.service_requests import lock_present
from services.core.errors import confirmation_missing
from services.core.models import Service
from services.core.selectors.effective_values import merged_values
from services.logins import errors, selectors
from services.logins.actions import start_access_operation
from services.logins.topics import rules


def check_changeable(service: Service) -> None:
    """Raise unless the topics can be changed now. What changes during a move or a promotion would be lost."""
    if reason := selectors.why_not(service, "topics"):
        raise errors.AccessRefused(reason)
    for check in extensions.OPERATION_CHECKS:
        check(service, "change_topic", None)


def check_has_records(service: Service) -> None:
    """Raise AccessRefused on a practice cluster, whose topics have neither records nor consumer groups."""
    if service.cluster.is_practice:
        raise errors.AccessRefused(errors.NO_RECORDS_IN_PRACTICE)


def _locked(service: Service) -> Service:
    check_changeable(row := lock_present(service))
    return row


@transaction.atomic
def request_topic(
    service: Service, user: User, verb: str, *, name: str, partitions: int | None, settings: Mapping[str, str | None]
) -> Operation:
    """Return the operation that does the `verb`, which is create or change."""
    given = {"name": name, "partitions": partitions, "settings": settings}
    row, summary = _locked(service), f"{verb.capitalize()} the topic {name}"
    return start_access_operation(row, user, "create_topic" if verb == "create" else "change_topic", summary, given)


@transaction.atomic
def request_deletion(service: Service, user: User, *, name: str, confirm: str, skip_backup: bool) -> Operation:
    """Return the operation that takes a backup and deletes a topic."""
    row = _locked(service)
    check_deletable(row, name, skip_backup=skip_backup)
    if confirm != name:
        raise confirmation_missing(name)
    summary = f"Delete the topic {name}" + (", without a backup" if skip_backup else "")
    return start_access_operation(row, user, "delete_topic", summary, {"name": name, "skip_backup": skip_backup})


def check_deletable(service: Service, name: str, *, skip_backup: bool) -> None:
    """Raise AccessRefused for a protected service, and when the backup would not have the topic's records."""
    if service.deletion_protection:
        raise errors.AccessRefused(f"{service.name} is protected from deletion, and so are its topics.")
    if skip_backup:
        return
    if not is_backed_up(service):
        raise errors.AccessRefused(errors.NO_BACKUP)
    applied = backups.as_applied(service)
    if "importTopic" not in backups.hooks_of(applied) or not rules.is_in_backups(merged_values(applied), name):
        raise errors.AccessRefused(errors.TOPIC_NOT_IN_BACKUPS.format(name))


@transaction.atomic
def request_offset_reset(
    service: Service, user: User, *, name: str, group: str, to: str, partition: int | None
) -> Operation:
    """Return the operation that sets where a stopped consumer group goes on in a topic."""
    check_has_records(service)
    given = {"name": name, "group": group, "to": to, "partition": "all" if partition is None else str(partition)}
    where = name if partition is None else f"partition {partition} of {name}"
    row, summary = _locked(service), f"Reset the offsets of {group} in {where} to {to}"
    return start_access_operation(row, user, "reset_offsets", summary, given)


@transaction.atomic
def request_restore(service: Service, user: User, *, name: str, new_name: str, at: datetime | None) -> Operation:
    """Return the operation that makes a new topic from one in the newest backup up to a time."""
    check_has_records(row := _locked(service))
    if "importTopic" not in backups.hooks_of(row):
        raise errors.AccessRefused(errors.NO_RECORDS_IN_BACKUPS)
    newest = backups.newest_of_each_volume(row, at)
    backup = next((one for one in newest if one.repository.method == RepositoryMethod.EXPORT), None)
    if backup is None:
        raise errors.AccessRefused(f"{row.name} has no backup{' up to that time' if at else ''}.")
    summary = f"Restore the topic {name} as {new_name}, from the backup of {backup.taken_at:%Y-%m-%d %H:%M} UTC"
    given = {"name": name, "new_name": new_name, "snapshot": backup.snapshot}
    return start_access_operation(row, user, "restore_topic", summary, given)
