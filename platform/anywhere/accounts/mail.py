"""The portal's mail server: that of ANYWHERE_EMAIL_URL, or else the one that an administrator set."""

from __future__ import annotations

import logging
import smtplib
import ssl
from contextlib import suppress
from email.utils import formataddr, parseaddr
from typing import Any
from uuid import uuid4

from celery import current_app
from django.conf import settings
from django.core.mail import EmailMessage
from django.core.mail.backends.smtp import EmailBackend
from django.utils.encoding import punycode
from django.utils.functional import cached_property
from kombu.exceptions import OperationalError

from anywhere.accounts.errors import MailNotSent
from anywhere.accounts.models import MailSecurity, MailSettings
from anywhere.lib import redact, tls_client
from anywhere.lib.encryption import CannotDecrypt

logger = logging.getLogger(__name__)
TIMEOUT_SECONDS = 10
NO_SERVER = "No mail server is set. An administrator sets one under Administration, or with ANYWHERE_EMAIL_URL."


def server() -> MailSettings | None:
    """Return the mail server in use; that of the environment is an unsaved row."""
    given = settings.MAIL_SERVER
    if not given.host:
        return MailSettings.objects.first()
    unless_tls = MailSecurity.STARTTLS if given.is_starttls else MailSecurity.OFF
    row = MailSettings(
        host=given.host,
        port=given.port,
        security=MailSecurity.TLS if given.is_tls else unless_tls,
        username=given.user,
        sender=settings.DEFAULT_FROM_EMAIL,
    )
    row.password = given.password or None
    return row


def enqueue(task: str, *arguments: str) -> bool:
    """Have a worker write and send a mail; return False if the broker is down. No secret is an argument."""
    try:
        current_app.send_task(task, arguments, ignore_result=True)
    except OperationalError:
        logger.warning("mail.not_queued", extra={"task": task})
        return False
    return True


def send_text(to: str, subject: str, text: str, secret: str = "") -> None:
    """Send a plain mail, or raise MailNotSent. `secret` is kept out of the error, in which a server may quote it."""
    send(EmailMessage(" ".join(subject.split()), text, to=[to]), str(uuid4()), secret)


def send(message: EmailMessage, id_: str, secret: str = "") -> None:
    """Send the message from the portal's address; raise MailNotSent, which says whether a retry may help."""
    via = server()
    if via is None:
        raise MailNotSent(NO_SERVER)
    try:
        password = via.password or ""
    except CannotDecrypt:
        raise MailNotSent("The mail server's password cannot be decrypted. Enter it again.", retryable=True) from None
    is_starttls, is_tls = via.security == MailSecurity.STARTTLS, via.security == MailSecurity.TLS
    backend = _Backend(
        via.host,
        via.port,
        via.username,
        password,
        use_tls=is_starttls,
        use_ssl=is_tls,
        timeout=TIMEOUT_SECONDS,
        alias="portal",
    )
    try:
        message.from_email, domain = _sender(via.sender)
        message.extra_headers |= {"Message-ID": f"<{id_}@{domain}>", "Auto-Submitted": "auto-generated"}
        backend.send_messages([message])
    except (OSError, ValueError) as error:  # the errors of smtplib and ssl are OSErrors
        reason, is_temporary = _explain(error)
        hidden = [text for text in (password, secret) if text]
        raise MailNotSent(redact.text(reason, hidden, limit=500), retryable=is_temporary) from None
    finally:
        with suppress(OSError):  # after a refused sign-in the connection is still open
            backend.close()


def _sender(typed: str) -> tuple[str, str]:
    """Return the sender as a strict header, in which a name such as Example Inc. needs quotes, and its domain."""
    name, address = parseaddr(typed)
    user, at, domain = address.partition("@")
    domain = punycode(domain)
    return formataddr((name, user + at + domain)), domain or "localhost"


def _explain(error: Exception) -> tuple[str, bool]:
    """Return why a mail was not sent, and whether that may pass."""
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        error = smtplib.SMTPResponseException(*next(iter(error.recipients.values())))
    match error:
        case smtplib.SMTPResponseException(smtp_code=code, smtp_error=reply):
            text = reply.decode(errors="replace") if isinstance(reply, bytes) else reply
            refused = "credentials" if isinstance(error, smtplib.SMTPAuthenticationError) else "message"
            return f"The mail server refused the {refused}: {code} {text}", code < 500
        case smtplib.SMTPNotSupportedError():
            return f"{error} Check the mail server's encryption and user name.", True
        case ssl.SSLCertVerificationError():
            return f"The mail server's certificate is not trusted: {error.verify_message}.", True
        case ssl.SSLError():
            return "The TLS handshake with the mail server failed. Check its port and encryption.", True
        case ValueError():
            return "An address, or the mail server's name or password, has characters that SMTP cannot carry.", False
    return f"The mail server does not answer: {type(error).__name__}.", True


class _Backend(EmailBackend):
    """Reports refused recipients. Django discards that result of `sendmail` when one of them was accepted."""

    @cached_property
    def ssl_context(self) -> ssl.SSLContext:
        """Return the context that verifies the mail server."""
        return tls_client.context()

    @property
    def connection_class(self) -> type[smtplib.SMTP]:
        """Return the SMTP client, which raises MailNotSent after a partial delivery."""
        return _StrictSslClient if self.use_ssl else _StrictClient


class _StrictClient(smtplib.SMTP):
    def sendmail(self, *args: Any, **kwargs: Any) -> dict[str, tuple[int, bytes]]:
        """Send the mail. A partial failure is final: retries would repeat it to the others, and delay later mails."""
        if refused := super().sendmail(*args, **kwargs):
            reasons = "; ".join(
                f"{to} ({code} {text.decode(errors='replace')})" for to, (code, text) in refused.items()
            )
            raise MailNotSent(f"The other addresses got the message, but the mail server refused {reasons}.")
        return {}


class _StrictSslClient(_StrictClient, smtplib.SMTP_SSL):
    pass
