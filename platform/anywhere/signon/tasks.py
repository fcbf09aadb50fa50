"""Periodic tasks of sign-on."""

from __future__ import annotations

from celery import shared_task

from anywhere.accounts.sessions import SessionStore
from anywhere.operations import backlog
from anywhere.signon import rechecks
from anywhere.signon.models import IdentityProvider


@shared_task(name="signon.sweep", ignore_result=True, expires=30)
def sweep_identities() -> None:
    """Queue a check for each provider with due identities, end old suspensions, and delete expired sessions."""
    providers = rechecks.due().values_list("provider__organization", "provider").distinct()
    backlog.add(check_identities, [(organization or pk, pk) for organization, pk in providers])
    rechecks.end_suspensions()
    SessionStore.clear_expired()


@shared_task(name="signon.check")
def check_identities(pk: str) -> None:
    """Check the due identities of one provider."""
    if provider := IdentityProvider.objects.filter(pk=pk).first():
        rechecks.check_due(provider)
