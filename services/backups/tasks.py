"""Periodic tasks for backups."""

from __future__ import annotations

from uuid import UUID

from celery import shared_task
from django.utils import timezone

from anywhere.operations import backlog
from services.backups import scratch_services
from services.backups.operations import sync


@shared_task(name="backups.sweep", ignore_result=True, expires=15)
def sweep_backups() -> None:
    """Turn backups on for new services, delete what drills have left, and queue the syncs that are due."""
    sync.turn_on_for_new_services()
    scratch_services.delete_abandoned(timezone.now())
    backlog.add(sync_backups, sync.claim_due(timezone.now()), spread_seconds=15)


@shared_task(name="backups.sync")
def sync_backups(service: str) -> None:
    """Sync one service's backups with its cluster."""
    sync.look_after(UUID(service), timezone.now())
