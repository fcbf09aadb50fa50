"""Asks git hosts for new commits."""

from __future__ import annotations

from datetime import datetime, timedelta
from uuid import UUID

from django.db.models import Q

from anywhere.lib.http_client import RequestError
from services.builds import actions, selectors
from services.builds.models import PushTrigger
from services.builds.operations.sources import GitHost
from services.core.models import ServiceState

INTERVAL = timedelta(seconds=55)


def claim_due(now: datetime) -> list[tuple[UUID, UUID]]:
    """Return (organization, service) of each trigger to poll, or with a commit that waits."""
    is_due = Q(poll=True) & (Q(polled_at=None) | Q(polled_at__lt=now - INTERVAL))
    rows = PushTrigger.objects.filter(
        is_due | ~Q(pending=""), service__state=ServiceState.PRESENT, service__suspension=""
    )
    due = list(rows.values_list("service__organization", "service"))
    rows.filter(is_due).update(polled_at=now)
    return due


def check(service_id: UUID) -> None:
    """Deploy a service's waiting commit, else its newest if that is new; save why the host cannot be asked."""
    rows = PushTrigger.objects.filter(service=service_id, service__state=ServiceState.PRESENT)
    if (row := rows.select_related("service__version").first()) is None:
        return
    if row.pending:
        actions.notice_commit(row.service)
    elif row.poll and (recipe := selectors.recipe_of(row.service)) and recipe.url:
        ca = selectors.settings_of(row.service.organization_id).ca
        try:
            actions.notice_commit(row.service, GitHost(recipe, ca).commit(), "poll")
        except RequestError as error:
            rows.update(problem=str(error))
