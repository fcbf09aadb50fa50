"""Periodic tasks for builds."""

from __future__ import annotations

from uuid import UUID

from celery import current_app, shared_task
from django.utils import timezone

from anywhere.operations import shares
from anywhere.operations.task_queues import OUTBOUND
from services.builds import actions
from services.builds.operations import polling


@shared_task(name="builds.sweep", ignore_result=True, expires=15)
def sweep_pushes() -> None:
    """Queue the checks for new commits that are due, and undo the pushes that did not start."""
    actions.undo_failed_pushes()
    for ids in polling.claim_due(timezone.now()):
        _queue_check(*map(str, ids))


@shared_task(name="builds.check", ignore_result=True)
def check_for_push(organization: str, service: str) -> None:
    """Deploy one service if its repository has a new commit."""
    turn = shares.thread_of(
        OUTBOUND, UUID(organization), f"push:{service}", lambda: _queue_check(organization, service)
    )
    with turn as is_allowed:
        if is_allowed:
            polling.check(UUID(service))


def _queue_check(*ids: str) -> None:
    current_app.send_task("builds.check", ids, ignore_result=True, expires=60)


@shared_task(name="builds.delete_unused_uploads", ignore_result=True, expires=600)
def delete_unused_uploads() -> None:
    """Delete the uploads that no service needs."""
    actions.delete_unused_uploads()
