"""Tasks of accounts: mailing links, and deleting expired records."""

from __future__ import annotations

import logging
from collections.abc import Iterator
from contextlib import contextmanager

from celery import Task, shared_task

from anywhere.accounts import actions, invitation_links, password_reset
from anywhere.accounts.errors import MailNotSent

logger = logging.getLogger(__name__)
RETRY_SECONDS = 5  # short, because a waiting task counts against the threads of its queue


@shared_task(name="accounts.forget_old_records", ignore_result=True, expires=600)
def delete_old_records() -> None:
    """Delete idempotency records older than a day and tokens that expired a month ago."""
    actions.delete_old_records()


@shared_task(name=invitation_links.MAIL_TASK, bind=True, ignore_result=True)
def send_invitation(task: Task, shown_digest: str) -> None:
    """Mail the link of an invitation."""
    with retrying_mail(task):
        invitation_links.mail_invitation(shown_digest)


@shared_task(name=password_reset.MAIL_TASK, bind=True, ignore_result=True)
def send_password_reset(task: Task, email: str) -> None:
    """Mail a link that resets a password."""
    with retrying_mail(task):
        password_reset.mail_reset_link(email)


@contextmanager
def retrying_mail(task: Task) -> Iterator[None]:
    """Log a mail that was not sent, and retry once if the failure may pass."""
    try:
        yield
    except MailNotSent as error:
        logger.warning("mail.not_sent", extra={"reason": error.detail})
        if error.retryable and not task.request.retries:
            raise task.retry(countdown=RETRY_SECONDS) from None
