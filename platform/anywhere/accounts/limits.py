"""What a token or a member can be limited to."""

from __future__ import annotations

from datetime import datetime
from typing import NamedTuple
from uuid import UUID


class Place(NamedTuple):
    """The cluster and namespace of an environment."""

    cluster_id: UUID
    namespace: str


class Limit(NamedTuple):
    """What a request is limited to. A token's limit may leave the cluster or the namespace open, and has no `since`."""

    cluster_id: UUID | None
    namespace: str
    since: datetime | None = None

    def covers(self, cluster_id: UUID | None, namespace: str) -> bool:
        """Return whether a place is within the limit."""
        return self.cluster_id in (None, cluster_id) and self.namespace in ("", namespace)
