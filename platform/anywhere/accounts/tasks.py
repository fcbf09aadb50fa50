"""Periodic tasks: expired idempotency records and tokens are deleted."""

from __future__ import annotations

from celery import shared_task

from anywhere.accounts import actions


@shared_task(name="accounts.forget_old_records", ignore_result=True, expires=600)
def delete_old_records() -> None:
    """Delete idempotency records older than a day and tokens that expired a month ago."""
    actions.delete_old_records()
