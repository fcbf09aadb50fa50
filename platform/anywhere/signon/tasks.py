"""Periodic tasks of sign-on."""

from __future__ import annotations

from celery import shared_task

from anywhere.accounts.sessions import SessionStore
from anywhere.operations import shares
from anywhere.operations.task_queues import OUTBOUND
from anywhere.signon import rechecks
from anywhere.signon.models import IdentityProvider


@shared_task(name="signon.sweep", ignore_result=True, expires=30)
def sweep_identities() -> None:
    """Queue a check for each provider with due identities, and delete expired sessions."""
    for pk in rechecks.due().values_list("provider", flat=True).distinct():
        check_identities.delay(str(pk))
    SessionStore.clear_expired()


@shared_task(name="signon.check", ignore_result=True, expires=120)
def check_identities(pk: str) -> None:
    """Check the due identities of one provider."""
    if provider := IdentityProvider.objects.filter(pk=pk).first():
        with shares.thread_of(OUTBOUND, provider.organization_id or provider.pk) as is_allowed:
            if is_allowed:
                rechecks.check_due(provider)
