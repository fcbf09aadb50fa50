"""Periodic work of approvals."""

from celery import shared_task

from services.approvals import actions


@shared_task(name="approvals.expire", ignore_result=True, expires=60)
def expire() -> None:
    """End the requests that nobody has decided in time."""
    actions.expire()
