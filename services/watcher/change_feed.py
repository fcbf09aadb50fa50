"""Follows the change log for clusters whose endpoint, credential or services changed."""

from __future__ import annotations

from uuid import UUID

from anywhere.operations import changes

WATCHERS = UUID(int=0)  # triggers write this in place of an organization, so no event stream gets these rows


class ChangeFeed:
    """A position in the change log."""

    def __init__(self) -> None:
        self.moment: changes.Moment | None = None
        self._seen: set[int] = set()  # the log repeats rows while an older transaction is open

    def read(self) -> set[UUID] | None:
        """Return the clusters that changed since the last call; None if the log does not reach back that far."""
        until = changes.now()
        if self.moment is None or not changes.is_retained(self.moment, until):
            self.moment, self._seen = until, set()
            return None
        rows = changes.since(self.moment, [WATCHERS])
        clusters = {row.subject for row in rows if row.pk not in self._seen}
        self.moment, self._seen = until, {row.pk for row in rows}
        return clusters
