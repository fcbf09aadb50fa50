"""Periodic tasks for builds."""

from __future__ import annotations

from uuid import UUID

from celery import shared_task
from django.utils import timezone

from anywhere.operations import backlog
from services.builds import actions
from services.builds.operations import polling


@shared_task(name="builds.sweep", ignore_result=True, expires=15)
def sweep_pushes() -> None:
    """Queue the checks for new commits that are due, and undo the pushes that did not start."""
    actions.undo_failed_pushes()
    backlog.add(check_for_push, polling.claim_due(timezone.now()), spread_seconds=15)


@shared_task(name="builds.check")
def check_for_push(service: str) -> None:
    """Deploy one service if its repository has a new commit."""
    polling.check(UUID(service))


@shared_task(name="builds.delete_unused_uploads", ignore_result=True, expires=600)
def delete_unused_uploads() -> None:
    """Delete the uploads that no service needs."""
    actions.delete_unused_uploads()
