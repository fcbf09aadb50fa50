"""The alert source that tells an organization about waiting requests."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from anywhere.alerts.observations import Known, Observation, source
from services.approvals import selectors

PREFIX = "approval:"


@source
def waiting_requests(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield each request that waits, and the end of those that were decided."""
    waiting = {f"{PREFIX}{held.pk}": held for held in selectors.waiting().defer("plan_blob")}
    for key, held in waiting.items():
        yield Observation(
            held.organization_id, key, since=held.created_at, severity="info", code="approval.waiting", page=held.page,
            title=f"Waiting for approval: {held.name}", detail=f"Requested by {held.requested_by.email}.",
            next="Review its plan in the Inbox.",
        )  # fmt: skip
    for organization, key in known:
        if key.startswith(PREFIX) and key not in waiting:
            yield Observation(organization, key, is_failing=False)
