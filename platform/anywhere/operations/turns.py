"""The order in which workers take the due operations: organizations take turns, the one with the fewest threads first.

Within an organization, operations that have begun come before new ones, and then the one that has been due longest.
"""

from __future__ import annotations

from typing import NamedTuple
from uuid import UUID

from django.db import connection

from anywhere.operations import registry
from anywhere.operations.models import ACTIVE
from anywhere.operations.task_queues import OF_KIND

# Plain SQL, since it runs for every message. Without a join, its cost does not depend on the table's statistics.
ORDER = """
WITH active AS (
    SELECT id, kind, organization_id, state = 'queued' AS is_new, coalesce(next_attempt_at, created_at) AS since,
        (next_attempt_at IS NULL OR next_attempt_at <= statement_timestamp())
            AND (lease_owner = '' OR id = %(lost)s::uuid AND lease_expires_at < statement_timestamp()) AS is_due,
        subject_type <> 'none' AND count(*) OVER (PARTITION BY subject_type, subject_id) > 1 AS shares_subject,
        count(*) FILTER (WHERE lease_expires_at > statement_timestamp()) OVER (PARTITION BY organization_id) AS threads,
        lease_owner <> '' AS is_lost
    FROM operations_operation WHERE state = ANY(%(states)s) AND kind = ANY(%(kinds)s)
)
SELECT id::text, kind, organization_id FROM active WHERE is_due AND NOT (is_new AND shares_subject)
ORDER BY is_lost DESC, threads + row_number() OVER (PARTITION BY organization_id ORDER BY is_new, since), since
LIMIT %(limit)s
"""


class Turn(NamedTuple):
    """An operation that waits for a thread."""

    id: str
    kind: str
    organization: UUID


def upcoming(limit: int | None = None, lost: str | None = None) -> list[Turn]:
    """Return the due operations of the queue of operations, the next one first.

    Of those with an expired lease only `lost` is included, as the first: the sweeper rules out a jump of the clock.
    """
    kinds = [kind for kind in registry.kinds() if kind not in OF_KIND]
    with connection.cursor() as cursor:
        cursor.execute(ORDER, {"states": [one.value for one in ACTIVE], "kinds": kinds, "lost": lost, "limit": limit})
        return [Turn(*row) for row in cursor.fetchall()]


def positions() -> dict[str, int]:
    """Return the place of each due operation by its id, from 1."""
    return {turn.id: place for place, turn in enumerate(upcoming(), 1)}
