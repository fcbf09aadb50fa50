"""Periodic tasks for logins."""

from __future__ import annotations

from celery import shared_task

from services.logins import actions


@shared_task(name="logins.sweep", ignore_result=True, expires=30)
def sweep_logins() -> None:
    """Delete the users whose binding is gone."""
    actions.remove_unused_logins()
