"""How the watcher keeps up with the clusters."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime, timedelta
from uuid import UUID

from anywhere.clusters.models import Cluster, ClusterState

LATE_AFTER = timedelta(seconds=90)  # the watcher writes each cluster's status at least every 20 seconds


@dataclass(frozen=True)
class Watched:
    """A cluster as the watcher saw it last; `lag` is the time since then, in seconds."""

    id: UUID
    name: str
    organization: str
    reachable: bool | None
    reason: str
    checked_at: datetime | None
    lag: float | None

    @property
    def is_late(self) -> bool:
        """Return whether the watcher's check of this cluster is overdue."""
        return self.lag is not None and self.lag > LATE_AFTER.total_seconds()


def clusters(now: datetime, known: Collection[UUID] = ()) -> list[Watched]:
    """Return the registered clusters, least recently checked first.

    Names are included only for the organizations in `known`: other organizations' names are private.
    """
    rows = Cluster.objects.filter(state=ClusterState.REGISTERED).select_related("organization")
    shown = rows.only(
        "name", "organization__name", "reachable", "unreachable_reason", "checked_at", "created_at"
    ).order_by("checked_at", "name")
    return [
        Watched(
            row.pk,
            row.name if row.organization_id in known else "",
            row.organization.name if row.organization_id in known else "",
            row.reachable,
            row.unreachable_reason if row.organization_id in known and not row.reachable else "",
            row.checked_at,
            max((now - (row.checked_at or row.created_at)).total_seconds(), 0.0),
        )
        for row in shown
    ]
