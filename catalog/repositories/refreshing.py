"""A refresh: list a repository's charts, import them, and record the result."""

from __future__ import annotations

import logging
import random
import time
from datetime import timedelta

from django.db.models import Window
from django.db.models.functions import RowNumber
from django.utils import timezone

from anywhere.lib.errors import AppError
from anywhere.operations import shares
from anywhere.operations.task_queues import REPOSITORIES
from catalog.models import Repository
from catalog.repositories import errors, fetching, importing, sources, verification
from catalog.repositories.importing import Report
from catalog.repositories.sources import Unchanged
from catalog.signals import versions_changed

logger = logging.getLogger(__name__)
EVERY = timedelta(minutes=30)
LONGEST = timedelta(hours=24)
SPREAD = 0.2
AT_ONCE = 20
BUDGET_SECONDS = 45.0
SOURCE_CHANGED = (
    "The address or the credentials changed meanwhile, so this response was discarded. The new ones are used."
)
CLAIM = timedelta(minutes=10)  # a repository whose worker was lost is due again after that


def refresh(repository: Repository, *, accept_removals: bool = False) -> Report:
    """Refresh a repository and return the report, or raise RepositoryFault. Either result is saved on its row.

    Nothing is saved if its URL or credentials changed in the meantime.
    """
    try:
        if accept_removals:
            repository.validators = {}
        with sources.read(repository) as found:
            if isinstance(found, Unchanged):
                report = importing.summary(repository)
            else:
                report = importing.import_versions(repository, found.items, accept_removals=accept_removals)
        validators = {} if report.kept else found.validators
        verification.verify_fetched(repository)
        verification.update_badges(repository)
        unfit = fetching.fetch_upgrades(repository)
        report.refusals, report.refused = unfit + report.refusals, report.refused + len(unfit)
    except importing.SourceChanged:
        report = importing.summary(repository)
        report.kept = SOURCE_CHANGED
        return report
    except AppError as fault:
        _save_failure(repository, fault)
        raise
    except Exception:
        _save_failure(repository, errors.not_read())
        raise
    now = timezone.now()
    importing.with_same_source(repository).update(
        checked_at=now,
        refreshed_at=now,
        due_at=now + _spread(EVERY),
        failures=0,
        error=None,
        report=report.as_json(),
        validators=validators,
    )
    if report.added or repository.failures:
        versions_changed.send(Repository, provider=repository.provider_id)
    return report


def _save_failure(repository: Repository, fault: AppError) -> None:
    now, failures = timezone.now(), repository.failures + 1
    requested = timedelta(seconds=fault.retry_after if isinstance(fault, errors.RepositoryFault) else 0)
    wait = max(_spread(min(EVERY * 2 ** min(failures - 1, 10), LONGEST)), min(requested, LONGEST))
    error = {"code": fault.code, "title": fault.title, "detail": fault.detail}
    rows = importing.with_same_source(repository)
    rows.update(checked_at=now, due_at=now + wait, failures=failures, error=error)


def _spread(wait: timedelta) -> timedelta:
    """Add jitter to a delay, so that many portals do not send requests at the same moment."""
    return wait * random.uniform(1 - SPREAD, 1 + SPREAD)  # noqa: S311 - no secret


def refresh_due() -> int:
    """Refresh the repositories that are due, and return how many were attempted."""
    moment, requested, ends = timezone.now(), 0, time.monotonic() + BUDGET_SECONDS
    turn = Window(RowNumber(), partition_by="organization", order_by="due_at")  # organizations take turns
    due = Repository.objects.filter(due_at__lte=moment).annotate(turn=turn)
    for repository in due.order_by("turn", "due_at")[:AT_ONCE]:
        if time.monotonic() > ends:
            break
        claimed = Repository.objects.filter(pk=repository.pk, due_at=repository.due_at)
        with shares.thread_of(REPOSITORIES, repository.organization_id) as is_allowed:
            if not is_allowed or not claimed.update(due_at=moment + CLAIM):
                continue
            requested += 1
            try:
                refresh(repository)
            except AppError as fault:
                extra = {"repository": str(repository.pk), "code": fault.code}
                logger.warning("repository.not_refreshed", extra=extra)
            except Exception:  # the others are still due
                logger.exception("repository.not_read", extra={"repository": str(repository.pk)})
    return requested
