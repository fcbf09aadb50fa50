"""Resetting a forgotten password by a link, which is mailed or passed on by an administrator. It signs nobody in."""

from __future__ import annotations

from uuid import UUID

from django.conf import settings
from django.contrib.auth.tokens import PasswordResetTokenGenerator, default_token_generator
from django.core.cache import cache
from django.db import transaction
from django.dispatch import Signal

from anywhere.accounts import errors, mail
from anywhere.accounts.actions import replace_password, write_account_audit
from anywhere.accounts.models import User
from anywhere.accounts.selectors import people

MAIL_TASK = "accounts.mail_password_reset"
MAIL_INTERVAL = 300  # seconds between two mails to one account
MAIL_TEXT = """\
Somebody asked to reset the password of {email} on Anywhere.
{warning}
Choose a new password:
{link}

The link works once, for {hours} hours. If you did not ask for it, ignore this mail: your password is unchanged.
"""
UNCONFIRMED_TEXT = """
This address was never confirmed, so somebody else may have created the account. If it has a second factor or single
sign-on, this link removes them, and the account leaves all its organizations. To keep them, first ask an administrator
of the portal to confirm your address.
"""

# Sent with `user` when the password of an account with an unconfirmed address is reset: it may be changing hands.
unconfirmed_account_reset = Signal()
# Sent with `user` instead, if the link was mailed: the account now belongs to whoever reads that mailbox.
account_claimed = Signal()


class MailedResetTokens(PasswordResetTokenGenerator):
    """The tokens of mailed links, which also prove the address."""

    key_salt = "anywhere.accounts.mailed_reset"


class AdministratorResetTokens(PasswordResetTokenGenerator):
    """The tokens of one administrator's links, which end with that role."""

    def __init__(self, administrator: UUID) -> None:
        super().__init__()
        self.key_salt = f"anywhere.accounts.administrator_reset.{administrator}"


def request_reset_mail(email: str) -> bool:
    """Return whether the portal can send mail. A worker looks the address up, so timing reveals no account."""
    return mail.server() is not None and mail.enqueue(MAIL_TASK, email.strip().lower())


def mail_reset_link(email: str) -> None:
    """Mail a link if the address has an active account with a password; raise MailNotSent."""
    person = people().filter(email=email, is_active=True).first()
    if person is None or not person.has_usable_password():
        return
    mailed = f"password-reset:{person.pk}"
    if not cache.add(mailed, 1, MAIL_INTERVAL):
        return
    link, hours = _link(person, MailedResetTokens()), settings.PASSWORD_RESET_TIMEOUT // 3600
    warning = UNCONFIRMED_TEXT if _can_be_claimed(person) else ""
    text = MAIL_TEXT.format(email=person.email, link=link, hours=hours, warning=warning)
    try:
        mail.send_text(person.email, "Reset your Anywhere password", text, link.partition("#")[2])
    except errors.MailNotSent:
        cache.delete(mailed)
        raise


def create_reset_link(person: User, administrator: User) -> str:
    """Return a link for an administrator to pass on; the person's organizations see that in their audit trails."""
    if not person.is_active:
        raise errors.person_disabled()
    write_account_audit(person, "account.create_reset_link", actor=administrator)
    return f"{_link(person, AdministratorResetTokens(administrator.pk))}.{administrator.pk.hex}"


def reset_password(secret: str, new_password: str) -> User:
    """Set the password, revoke the person's tokens and end their sessions; raise LinkNotValid or WeakPassword."""
    key, _, rest = secret.partition(".")
    token, _, issuer = rest.partition(".")
    try:
        rows = people().filter(pk=UUID(key), is_active=True)
        administrator = UUID(issuer) if issuer else None
    except ValueError:
        raise errors.reset_link_not_valid() from None
    with transaction.atomic():
        person = rows.select_for_update(no_key=True).first()
        was_mailed = MailedResetTokens().check_token(person, token)
        if person is None or not (was_mailed or _is_from_administrator(person, token, administrator)):
            raise errors.reset_link_not_valid()
        replace_password(person, new_password, "account.reset_password")
        if was_mailed and _can_be_claimed(person):
            account_claimed.send(User, user=person)
            person.is_address_confirmed = True
            person.save(update_fields=["is_address_confirmed"])
        elif not person.is_address_confirmed:
            unconfirmed_account_reset.send(User, user=person)
    return person


def _is_from_administrator(person: User, token: str, administrator: UUID | None) -> bool:
    if administrator is None:  # the links of version 0.3.0 do not name one
        return default_token_generator.check_token(person, token)
    administrators = people().filter(is_staff=True, is_active=True)
    may_reset = administrator == person.pk or administrators.filter(pk=administrator).exists()
    return may_reset and AdministratorResetTokens(administrator).check_token(person, token)


def _can_be_claimed(person: User) -> bool:
    return not person.is_address_confirmed and not person.is_staff


def _link(person: User, tokens: PasswordResetTokenGenerator) -> str:
    token = tokens.make_token(person)
    return f"{settings.PUBLIC_URL.rstrip('/')}/reset-password#{person.pk.hex}.{token}"
