"""Writes service health, cluster reachability and sightings to the database, in batches and from one thread."""

from __future__ import annotations

import json
import logging
import os
import socket
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, fields, replace
from datetime import datetime
from typing import Any
from uuid import UUID, uuid4

from django.db import DataError, connection, transaction
from django.utils import timezone
from psycopg2.extras import execute_values  # type: ignore[import-untyped]

from anywhere.kubernetes.health.repeated_probe import is_repeated_probe_failure
from anywhere.kubernetes.health.scheduling import MAINTENANCE
from anywhere.kubernetes.health.sentences import without_empty_reason
from anywhere.kubernetes.release_health.event_causes import count_of, seen_at
from anywhere.lib import redact
from anywhere.lib.encryption import CannotDecrypt
from anywhere.operations import changes, process_heartbeats
from anywhere.operations.sending import wake
from services.core.models import Service, ServiceState, Sighting
from services.watcher import leases, uptime
from services.watcher.health_updates import HealthUpdate

logger = logging.getLogger(__name__)
LEVELS = {"healthy": "info", "progressing": "info", "suspended": "info", "degraded": "warning", "failed": "error"}


@dataclass(frozen=True)
class Reachability:
    """The current reachability of a cluster."""

    cluster: UUID
    reachable: bool
    since: datetime
    at: datetime
    code: str = ""
    reason: str = ""


@dataclass(frozen=True)
class ServiceEvent:
    """A Kubernetes Event about a service, or an event that the watcher generates in the same form."""

    service: UUID
    event: Mapping[str, Any]
    kind: str = "cluster"


type Observation = HealthUpdate | ServiceEvent | Reachability


def write_held[Row: Observation](
    rows: Sequence[Row], by: Callable[[Sequence[Row]], None], holder: str, epochs: leases.Epochs
) -> set[UUID]:
    """Write the rows about clusters that the watcher still holds; return the services or clusters written."""
    services = Service.objects.filter(pk__in=[_subject(row) for row in rows if not isinstance(row, Reachability)])
    clusters = dict(services.values_list("pk", "cluster_id"))
    clusters.update({row.cluster: row.cluster for row in rows if isinstance(row, Reachability)})
    written: set[UUID] = set()

    def fenced(batch: Sequence[Row]) -> None:
        with leases.fence(holder, epochs, set(clusters.values())) as held:
            allowed = [row for row in batch if clusters.get(_subject(row)) in held]
            by(allowed)
        written.update(_subject(row) for row in allowed)

    write(rows, fenced)
    return written


def _subject(row: HealthUpdate | ServiceEvent | Reachability) -> UUID:
    return row.cluster if isinstance(row, Reachability) else row.service


def write[Row: Observation](rows: Sequence[Row], by: Callable[[Sequence[Row]], None]) -> None:
    """Write the rows in one batch if possible; a row that the database rejects does not block the others.

    Invalid text from a cluster causes this: the row is retried without the characters that the database cannot store,
    or else dropped.
    """
    try:
        by(rows)
    except (DataError, ValueError) as error:
        if len(rows) > 1:
            half = len(rows) // 2
            write(rows[:half], by)
            write(rows[half:], by)
        elif (plain := _without_odd_characters(rows[0])) != rows[0]:
            write([plain], by)
        else:
            details = {"row": type(rows[0]).__name__, "error": type(error).__name__}
            logger.error("watcher.not_writable", extra=details)


def _without_odd_characters[Row: Observation](row: Row) -> Row:
    given = {one.name: getattr(row, one.name) for one in fields(row)}
    return replace(row, **{name: redact.data(it) for name, it in given.items() if isinstance(it, str | Mapping)})


def write_health(updates: Sequence[HealthUpdate]) -> None:
    """Write the health of services, and a sighting for each change of verdict."""
    if not updates:
        return
    known = _secret_texts(f.service for f in updates)
    updates = [_masked(f, known[f.service]) for f in updates if f.service in known]
    plain = [f for f in updates if f.objects is None]
    full = [f for f in updates if f.objects is not None]
    columns = "verdict = v.verdict, health_code = v.code, reason = v.reason, health_since = v.since, observed_at = v.at"
    with transaction.atomic(), connection.cursor() as cursor, connection.wrap_database_errors:
        if updates:
            Sighting.objects.bulk_create(uptime.gaps(Service.objects.filter(pk__in=known), min(f.at for f in updates)))
        for rows, extra, cast in ((plain, "", ""), (full, ", objects_seen = v.objects", ", objects")):
            values = [
                (str(f.service), f.verdict, f.code[:60], f.reason, f.since, f.at)
                + ((json.dumps(f.objects, default=str),) if cast else ())
                for f in rows
            ]
            if values:
                kinds = "(%s::uuid, %s, %s, %s, %s::timestamptz, %s::timestamptz" + (", %s::jsonb)" if cast else ")")
                execute_values(
                    cursor.cursor,
                    f"UPDATE services_service s SET {columns}{extra} FROM (VALUES %s)"
                    f" AS v(id, verdict, code, reason, since, at{cast}) WHERE s.id = v.id AND s.state = 'present'",
                    values,
                    template=kinds,
                    page_size=200,
                )
        Sighting.objects.bulk_create([_sighting(f) for f in updates if f.verdict_changed])
        Sighting.objects.bulk_create(uptime.readiness(updates))
        _make_probes_due({f.service for f in updates if f.code == MAINTENANCE})
    if any(update.is_urgent for update in updates):
        transaction.on_commit(changes.notify_streams)
    wake("service", list(known))


def _secret_texts(services: Iterable[UUID]) -> dict[UUID, set[str]]:
    """Return the texts to mask for each of the services that still exists."""
    found: dict[UUID, set[str]] = {}
    for service in Service.objects.filter(pk__in=set(services)).only("secrets_blob", "rendered_secrets_blob"):
        try:
            found[service.pk] = service.secret_texts
        except CannotDecrypt:  # its health is still needed
            found[service.pk] = set()
    return found


def _masked(update: HealthUpdate, secrets: set[str]) -> HealthUpdate:
    return replace(
        update, reason=redact.messages(update.reason, secrets), objects=redact.messages(update.objects, secrets)
    )


def _sighting(update: HealthUpdate) -> Sighting:
    return Sighting(
        service_id=update.service,
        kind="health",
        at=update.at,
        level=LEVELS.get(update.verdict, "warning"),
        reason=update.verdict,
        message=update.reason,
    )


def _make_probes_due(services: set[UUID]) -> None:
    if services:
        Service.objects.filter(pk__in=services, probe_due_at=None).update(probe_due_at=timezone.now())


def write_events(events: Sequence[ServiceEvent]) -> None:
    """Write events as sightings; a repeated event updates the count of its existing row.

    A failure of the repeated probe is no sighting: it makes the portal's own probe due, which decides and says why.
    """
    _make_probes_due({one.service for one in events if is_repeated_probe_failure(one.event)})
    events = [one for one in events if not is_repeated_probe_failure(one.event)]
    if not events:
        return
    newest = {(str(one.service), _uid(one.event)): one for one in events}
    known = _secret_texts(one.service for one in events)
    rows = [_event_row(one, known[one.service]) for (_, uid), one in newest.items() if uid and one.service in known]
    if not rows:
        return
    with transaction.atomic(), connection.cursor() as cursor, connection.wrap_database_errors:
        execute_values(
            cursor.cursor,
            "INSERT INTO services_sighting (id, service_id, kind, at, level, reason, object, message, count, key)"
            " VALUES %s ON CONFLICT (service_id, key) WHERE NOT (key = '')"
            " DO UPDATE SET at = excluded.at, count = excluded.count, message = excluded.message"
            " WHERE services_sighting.count <> excluded.count"
            " OR services_sighting.message <> excluded.message",
            rows,
            template="(%s::uuid, %s::uuid, %s, %s, %s, %s, %s, %s, %s, %s)",
            page_size=500,
        )
    wake("service", {one.service for one in events if one.event.get("type") == "Warning"})


def _uid(event: Mapping[str, Any]) -> str:
    return str((event.get("metadata") or {}).get("uid") or "")[:100]


def _event_row(one: ServiceEvent, secrets: set[str]) -> tuple[Any, ...]:
    event = one.event
    target = event.get("involvedObject") or {}
    level = "warning" if event.get("type") == "Warning" else "info"
    named = f"{target.get('kind', '')} {target.get('name', '')}"
    return (
        str(uuid4()), str(one.service), one.kind, seen_at(event) or timezone.now(), level,
        redact.text(str(event.get("reason") or ""), limit=100), redact.text(named, limit=200),
        redact.text(without_empty_reason(str(event.get("message") or "")), secrets, limit=1000),
        count_of(event), _uid(event),
    )  # fmt: skip


def write_reachability(clusters: Sequence[Reachability]) -> None:
    """Write whether clusters can be reached; `reachable_since` changes only when that does."""
    rows = [
        (str(one.cluster), one.reachable, one.since, one.at, one.code[:60], redact.text(one.reason, limit=500))
        for one in clusters
    ]
    with connection.cursor() as cursor, connection.wrap_database_errors:
        execute_values(
            cursor.cursor,
            "UPDATE clusters_cluster c SET reachable = v.reachable, checked_at = v.at, unreachable_code = v.code,"
            " unreachable_reason = v.reason,"
            " reachable_since = CASE WHEN c.reachable = v.reachable THEN c.reachable_since ELSE v.since END"
            " FROM (VALUES %s) AS v(id, reachable, since, at, code, reason) WHERE c.id = v.id",
            rows,
            template="(%s::uuid, %s, %s::timestamptz, %s::timestamptz, %s, %s)",
        )
    if lost := [one.cluster for one in clusters if not one.reachable]:
        wake("service", Service.objects.filter(cluster__in=lost).values_list("pk", flat=True))


def mark_observed(clusters: Sequence[UUID], at: datetime) -> None:
    """Set `observed_at` on the services of continuously watched clusters, without waiting for locked rows."""
    services = Service.objects.filter(cluster_id__in=list(clusters), state=ServiceState.PRESENT)
    with transaction.atomic():
        Sighting.objects.bulk_create(uptime.gaps(services, at), batch_size=1000)
        unlocked = services.select_for_update(skip_locked=True, no_key=True)
        Service.objects.filter(pk__in=unlocked.values("pk")).update(observed_at=at)


def write_heartbeat() -> None:
    """Record a heartbeat for this process."""
    process_heartbeats.record(f"watcher@{socket.gethostname()}:{os.getpid()}", "watcher")


def delete_old_heartbeats() -> None:
    """Delete the heartbeats of processes that ended."""
    process_heartbeats.delete_old()
