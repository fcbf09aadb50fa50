"""Periodic tasks for standbys."""

from __future__ import annotations

from functools import partial
from uuid import UUID

from celery import current_app, shared_task
from django.utils import timezone

from anywhere.operations import shares
from anywhere.operations.task_queues import OUTBOUND
from services.standbys import actions, selectors
from services.standbys.operations import lag

MEASURE_TASK = "standbys.measure"


@shared_task(name="standbys.sweep", ignore_result=True, expires=30)
def sweep_standbys() -> None:
    """Queue the measurement of each standby, and finish what promotions have left."""
    following = selectors.rows().filter(selectors.FOLLOWS, service__applied_generation__gt=0)
    for organization, pk in following.order_by("measured_at").values_list("service__organization", "pk"):
        _enqueue(str(organization), str(pk))
    for standby in selectors.rows().filter(selectors.SOURCE_MAY_RUN | selectors.FENCE_IS_LEFT):
        actions.reconcile_source(standby)


def _enqueue(organization: str, pk: str) -> None:
    current_app.send_task(MEASURE_TASK, [organization, pk], ignore_result=True, expires=30)


@shared_task(name=MEASURE_TASK, ignore_result=True)
def measure_standby(organization: str, pk: str) -> None:
    """Measure the lag of one standby."""
    again = partial(_enqueue, organization, pk)
    with shares.thread_of(OUTBOUND, UUID(organization), f"standby:{pk}", again) as is_allowed:
        if is_allowed and (standby := selectors.rows().filter(selectors.FOLLOWS, pk=pk).first()):
            lag.measure(standby, timezone.now())
