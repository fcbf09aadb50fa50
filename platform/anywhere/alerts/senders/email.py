"""Sends e-mail through the portal's mail server."""

from __future__ import annotations

import smtplib
from typing import Any

from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.mail import EmailMultiAlternatives
from django.core.mail.backends.smtp import EmailBackend
from django.core.validators import validate_email

from anywhere.alerts.errors import NotDelivered
from anywhere.alerts.rules import messages
from anywhere.alerts.senders.sender import Delivery, Sender, Setting

MAX_RECEIVERS = 20


def _addresses(value: Any) -> list[str]:
    if not isinstance(value, list) or not value or len(value) > MAX_RECEIVERS:
        raise ValueError(f"Enter 1 to {MAX_RECEIVERS} addresses.")
    for address in value:
        try:
            validate_email(address)
        except ValidationError:
            raise ValueError(f"{str(address)[:100]} is not an e-mail address.") from None
    return list(dict.fromkeys(value))


def _unavailable() -> str:
    return "" if settings.EMAIL_HOST else "No mail server is set (ANYWHERE_EMAIL_URL)."


class _Backend(EmailBackend):
    """Reports refused recipients. Django discards that result of `sendmail` when one of them was accepted."""

    @property
    def connection_class(self) -> type[smtplib.SMTP]:
        """Return the SMTP client, which raises NotDelivered after a partial delivery."""
        return _StrictSslClient if self.use_ssl else _StrictClient


class _StrictClient(smtplib.SMTP):
    def sendmail(self, *args: Any, **kwargs: Any) -> dict[str, tuple[int, bytes]]:
        """Send the mail. A partial failure is final: retries would repeat it to the others, and delay later mails."""
        if refused := super().sendmail(*args, **kwargs):
            reasons = "; ".join(
                f"{to} ({code} {text.decode(errors='replace')})" for to, (code, text) in refused.items()
            )
            raise NotDelivered(f"The other addresses got the message, but the mail server refused {reasons}.")
        return {}


class _StrictSslClient(_StrictClient, smtplib.SMTP_SSL):
    pass


def _send(delivery: Delivery) -> None:
    if reason := _unavailable():
        raise NotDelivered(reason)
    message = delivery.message
    domain = settings.DEFAULT_FROM_EMAIL.rpartition("@")[2].strip(">") or "localhost"
    headers = {"Message-ID": f"<{delivery.id}@{domain}>", "Auto-Submitted": "auto-generated"}
    mail = EmailMultiAlternatives(
        messages.subject(message), messages.plain_text(message), to=delivery.settings["to"], headers=headers
    )
    mail.attach_alternative(messages.html(message), "text/html")
    try:
        _Backend().send_messages([mail])
    except smtplib.SMTPRecipientsRefused as error:
        refused = next(iter(error.recipients.values()))
        raise _not_delivered(*refused) from None
    except smtplib.SMTPResponseException as error:
        raise _not_delivered(error.smtp_code, error.smtp_error) from None
    except (OSError, smtplib.SMTPException) as error:
        raise NotDelivered(f"The mail server does not answer: {type(error).__name__}.", retryable=True) from None


def _not_delivered(code: int, reason: bytes | str) -> NotDelivered:
    text = reason.decode(errors="replace") if isinstance(reason, bytes) else reason
    return NotDelivered(f"The mail server refused the message: {code} {text}", retryable=code < 500)


SENDER = Sender((Setting("to", _addresses),), _send, _unavailable)
