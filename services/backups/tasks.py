"""Periodic tasks for backups."""

from __future__ import annotations

from functools import partial
from uuid import UUID

from celery import current_app, shared_task
from django.utils import timezone

from anywhere.operations import shares
from anywhere.operations.task_queues import OUTBOUND
from services.backups.operations import sync

SYNC_TASK = "backups.sync"


@shared_task(name="backups.sweep", ignore_result=True, expires=15)
def sweep_backups() -> None:
    """Turn backups on for new services, and queue the sync of the schedules that are due."""
    sync.turn_on_for_new_services()
    for organization, service in sync.claim_due(timezone.now()):
        _enqueue(str(organization), str(service))


def _enqueue(organization: str, service: str) -> None:
    current_app.send_task(SYNC_TASK, [organization, service], ignore_result=True, expires=600)


@shared_task(name=SYNC_TASK, ignore_result=True)
def sync_backups(organization: str, service: str) -> None:
    """Sync one service's backups with its cluster."""
    again = partial(_enqueue, organization, service)
    with shares.thread_of(OUTBOUND, UUID(organization), f"backups:{service}", again) as is_allowed:
        if is_allowed:
            sync.look_after(UUID(service), timezone.now())
