"""Periodic tasks for previews."""

from __future__ import annotations

from uuid import UUID

from celery import shared_task
from django.utils import timezone

from anywhere.operations import backlog
from services.previews import operations


@shared_task(name="previews.sweep", ignore_result=True, expires=15)
def sweep_previews() -> None:
    """Queue the previews that may have a step to take."""
    backlog.add(advance_preview, operations.due(timezone.now()))


@shared_task(name=operations.ADVANCE_TASK)
def advance_preview(preview: str) -> None:
    """Create, deploy or remove one preview, and tell its git host."""
    operations.advance(UUID(preview))
