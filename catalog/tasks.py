"""Periodic Celery task that refreshes repositories."""

from __future__ import annotations

from celery import shared_task

from catalog.repositories import refreshing


@shared_task(name="catalog.refresh_due_repositories", ignore_result=True, expires=60)
def refresh_due_repositories() -> None:
    """Refresh the repositories that are due."""
    refreshing.refresh_due()
