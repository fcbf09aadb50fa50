"""Tasks of sign-on: periodic checks, and mailing sign-up links."""

from __future__ import annotations

from celery import Task, shared_task

from anywhere.accounts.sessions import SessionStore
from anywhere.accounts.tasks import retrying_mail
from anywhere.operations import backlog
from anywhere.signon import rechecks, sign_up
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


@shared_task(name=sign_up.MAIL_TASK, bind=True, ignore_result=True)
def send_sign_up_link(task: Task, link_id: str) -> None:
    """Mail a link that creates an account."""
    with retrying_mail(task):
        sign_up.mail_link(link_id)
