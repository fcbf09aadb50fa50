"""An administrator sets, tests and removes the portal's mail server."""

from __future__ import annotations

from typing import Any

from django.conf import settings
from django.db import transaction

from anywhere.accounts import errors, mail
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import MailSettings, User
from anywhere.lib.locks import lock_until_commit

RECEIVER_OF_PASSWORD = ("host", "port", "security", "username")


def set_mail_server(actor: User, password: str = "", **fields: Any) -> None:
    """Store the mail server. Its password is kept only for the same server, so that no change can divert it."""
    _check_editable()
    with transaction.atomic():
        lock_until_commit("mail-settings")
        row = MailSettings.objects.first() or MailSettings()
        if password and not fields["username"]:
            raise errors.mail_username_needed()
        if password or not fields["username"]:
            row.password = password or None
        elif any(getattr(row, name) != fields[name] for name in RECEIVER_OF_PASSWORD):
            raise errors.mail_password_needed()
        for name, value in fields.items():
            setattr(row, name, value)
        row.save()
        write_audit(None, actor, "mail.set", row)


def remove_mail_server(actor: User) -> None:
    """Remove the stored mail server, if there is one."""
    _check_editable()
    with transaction.atomic():
        for row in MailSettings.objects.all():
            write_audit(None, actor, "mail.remove", row)
            row.delete()


def send_test_mail(to: str) -> None:
    """Send a mail at once; raise MailNotSent with the server's reason."""
    mail.send_text(to, "Test from Anywhere", f"The portal at {settings.PUBLIC_URL} can send mail.\n")


def _check_editable() -> None:
    if settings.MAIL_SERVER.host:
        raise errors.mail_from_environment()
