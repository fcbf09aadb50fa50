"""Periodic Celery tasks for consoles."""

from __future__ import annotations

from celery import shared_task

from services.consoles import actions


@shared_task(name="services.close_lost_consoles", ignore_result=True, expires=25)
def close_lost_consoles() -> None:
    """Close consoles whose portal process is gone; the command in the container has already ended."""
    actions.close_lost()
