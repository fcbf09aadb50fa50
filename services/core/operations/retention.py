"""Retention of history: finished operations with their events, observations of services, alerts, the audit trail."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import Any

from django.conf import settings
from django.db.models import Exists, OuterRef, QuerySet
from django.utils import timezone

from anywhere.accounts.models import AuditEntry
from anywhere.alerts.models import Alert, Notice, ReceivedAlert
from anywhere.alerts.received import STALE_AFTER
from anywhere.operations.models import FINAL, Operation
from services.core import extensions
from services.core.models import Revision, Service, Sighting, Stack
from services.core.selectors.availability import counts_at, counts_for_statement

BATCH_SIZE, MAX_BATCHES = 1000, 200  # rows per statement, and statements per table and run; the next run continues


def delete_old_history(now: datetime | None = None) -> dict[str, int]:
    """Delete expired history; return the number of deleted rows by table.

    An operation stays while a revision or a service refers to it: it identifies the owner of the revision. 0 days keep
    everything.
    """
    moment = now or timezone.now()
    for save in extensions.BEFORE_RETENTION:
        save(moment)
    return {name: sum(delete_in_batches(rows)) for name, rows in _expired_rows(moment)}


def _expired_rows(now: datetime) -> Iterator[tuple[str, QuerySet[Any]]]:
    yield "received_alerts", ReceivedAlert.objects.filter(heard_at__lt=now - STALE_AFTER)
    if days := settings.KEEP_OPERATIONS_DAYS:
        tables = (Revision, Service, Stack)
        named = [Exists(table._default_manager.filter(operation=OuterRef("pk"))) for table in tables]
        done = Operation.objects.filter(state__in=FINAL, finished_at__lt=now - timedelta(days=days))
        yield "operations", done.exclude(named[0] | named[1] | named[2])
    if days := settings.KEEP_EVENTS_DAYS:
        since = now - timedelta(days=days)
        yield (
            "events",
            Sighting.objects.filter(at__lt=since).exclude(counts_at(since)).exclude(counts_for_statement(now)),
        )
        yield "alerts", Alert.objects.filter(resolved_at__lt=since)
        yield "notices", Notice.objects.filter(created_at__lt=since, entries=None)
    if days := settings.KEEP_AUDIT_DAYS:
        yield "audit", AuditEntry.objects.filter(created_at__lt=now - timedelta(days=days))


def delete_in_batches(rows: QuerySet[Any]) -> Iterator[int]:
    """Delete rows in batches and yield each batch's size, until none is left or the run reaches its limit."""
    for _ in range(MAX_BATCHES):
        keys = list(rows.order_by("pk").values_list("pk", flat=True)[:BATCH_SIZE])
        if not keys:
            return
        rows.model._default_manager.filter(pk__in=keys).delete()
        yield len(keys)
