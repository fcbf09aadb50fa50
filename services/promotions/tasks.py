"""Periodic tasks for promotions."""

from __future__ import annotations

from functools import partial
from uuid import UUID

from celery import shared_task
from django.utils import timezone

from anywhere.operations import shares
from anywhere.operations.task_queues import OUTBOUND
from services.promotions import selectors
from services.promotions.operations.look import look


@shared_task(name="promotions.sweep", ignore_result=True, expires=5)
def sweep_gates() -> None:
    """Queue a look at each gate."""
    for organization, pk in selectors.gated().exclude(cluster__reachable=False).values_list("organization", "pk"):
        look_at_gate.delay(str(organization), str(pk))


@shared_task(name="promotions.look", ignore_result=True, expires=15)
def look_at_gate(organization: str, pk: str) -> None:
    """Advance the gate of one service."""
    again = partial(look_at_gate.delay, organization, pk)
    with shares.thread_of(OUTBOUND, UUID(organization), f"gate:{pk}", again) as is_allowed:
        if is_allowed and (service := selectors.gated().filter(pk=pk).first()):
            look(service, timezone.now())
