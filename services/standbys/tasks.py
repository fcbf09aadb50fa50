"""Periodic tasks for standbys."""

from __future__ import annotations

from celery import shared_task
from django.utils import timezone

from anywhere.operations import backlog
from services.standbys import actions, selectors
from services.standbys.operations import lag


@shared_task(name="standbys.sweep", ignore_result=True, expires=30)
def sweep_standbys() -> None:
    """Queue the measurement of each standby, and finish what promotions have left."""
    following = selectors.rows().filter(selectors.FOLLOWS, service__applied_generation__gt=0)
    due = following.values_list("service__organization", "service__cluster", "pk")
    backlog.add(measure_standby, due, spread_seconds=25)
    for standby in selectors.rows().filter(selectors.SOURCE_MAY_RUN | selectors.FENCE_IS_LEFT):
        actions.reconcile_source(standby)


@shared_task(name="standbys.measure")
def measure_standby(pk: str) -> None:
    """Measure the lag of one standby."""
    if standby := selectors.rows().filter(selectors.FOLLOWS, pk=pk).first():
        lag.measure(standby, timezone.now())
