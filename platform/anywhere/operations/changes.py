"""Recent changes in organizations, in the order of transactions: read from rows that triggers and `announce` write."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass
from datetime import timedelta
from uuid import UUID

from django.db import connection
from django.db.models.functions import Now

from anywhere.lib import redis_client
from anywhere.operations.models import RowChange

RETENTION = timedelta(minutes=10)
KINDS = {
    "service": "services", "operation": "operations", "stack": "stacks", "cluster": "clusters", "alert": "alerts",
    "event": "events", "rollout": "rollouts", "support": "support", "audit": "audit", "repository": "repositories",
    "join": "joins", "install": "installs", "step": "steps",
}  # fmt: skip
URGENT_CHANNEL = "aw:changes"  # a message on this channel triggers an immediate poll
MAX_ROWS = 500  # listed by id; with more, `everything` is set
_MOMENT_PATTERN = re.compile(r"([0-9]{1,18})\.([0-9]{1,12})")


@dataclass(frozen=True)
class Moment:
    """A position in the order of transactions: all earlier ones have ended. `seconds` is the database's clock."""

    transaction: int
    seconds: int

    def __str__(self) -> str:
        return f"{self.transaction}.{self.seconds}"

    @classmethod
    def read(cls, text: str) -> Moment | None:
        """Parse a moment from text; return None if the text is invalid."""
        found = _MOMENT_PATTERN.fullmatch(text)
        return cls(int(found[1]), int(found[2])) if found else None


@dataclass(frozen=True)
class Changes:
    """What changed up to a moment, by kind; `everything` when it is unknown or too much to list."""

    until: Moment
    everything: bool = False
    rows: frozenset[tuple[str, UUID]] = frozenset()

    def document(self) -> dict[str, object]:
        """Return `everything`, and the ids of each of KINDS; `events` has ids of services."""
        named = {plural: sorted(str(id_) for kind, id_ in self.rows if kind == one) for one, plural in KINDS.items()}
        return {"everything": self.everything, **named}


def now() -> Moment:
    """Return the present moment."""
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT pg_snapshot_xmin(pg_current_snapshot())::text::bigint,"
            " extract(epoch FROM clock_timestamp())::bigint"
        )
        return Moment(*cursor.fetchone())


def announce(kind: str, rows: Collection[tuple[UUID, UUID]]) -> None:
    """Put (organization, id) on the event streams, for changes no trigger covers; call it in their transaction."""
    if not rows:
        return
    organizations, subjects = zip(*rows, strict=True)
    with connection.cursor() as cursor:
        cursor.execute(
            "INSERT INTO operations_rowchange (organization, kind, subject, transaction, at)"
            " SELECT organization, %s, subject, pg_current_xact_id()::text::bigint, statement_timestamp()"
            " FROM unnest(%s::uuid[], %s::uuid[]) AS changed (organization, subject)",
            [kind, list(organizations), list(subjects)],
        )


def notify_streams() -> None:
    """Notify the event streams to send what was committed now, instead of after their next poll."""
    redis_client.publish(URGENT_CHANNEL, {})


def since(moment: Moment, organizations: Collection[UUID]) -> list[RowChange]:
    """Return the changes of transactions that had not ended at a moment; some may have been returned before."""
    return list(RowChange.objects.filter(transaction__gte=moment.transaction, organization__in=organizations))


def changes_after(organization: UUID, after: str) -> Changes:
    """Return what changed after the moment that a client gives; everything when it is invalid or too long ago."""
    until, begun = now(), Moment.read(after)
    if begun is None or not is_retained(begun, until):
        return Changes(until, everything=True)
    return summarize(until, {(row.kind, row.subject) for row in since(begun, [organization])})


def is_retained(begun: Moment, until: Moment) -> bool:
    """Return whether all changes since then are still stored; a moment in the future is from another database."""
    return begun.transaction <= until.transaction and until.seconds - begun.seconds < RETENTION.total_seconds() / 2


def summarize(until: Moment, rows: Collection[tuple[str, UUID]]) -> Changes:
    """Return the `Changes` for these (kind, id) pairs."""
    return Changes(until, everything=True) if len(rows) > MAX_ROWS else Changes(until, rows=frozenset(rows))


def delete_old() -> int:
    """Delete the changes that are older than the retention period, and return how many."""
    return RowChange.objects.filter(at__lt=Now() - RETENTION).delete()[0]
