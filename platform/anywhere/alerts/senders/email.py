"""Sends e-mail through the portal's mail server."""

from __future__ import annotations

from typing import Any

from django.core.exceptions import ValidationError
from django.core.mail import EmailMultiAlternatives
from django.core.validators import validate_email

from anywhere.accounts import mail
from anywhere.accounts.errors import MailNotSent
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
    return "" if mail.server() else mail.NO_SERVER


def _send(delivery: Delivery) -> None:
    message = delivery.message
    email = EmailMultiAlternatives(messages.subject(message), messages.plain_text(message), to=delivery.settings["to"])
    email.attach_alternative(messages.html(message), "text/html")
    try:
        mail.send(email, delivery.id)
    except MailNotSent as error:
        raise NotDelivered(error.detail, retryable=error.retryable) from None


SENDER = Sender((Setting("to", _addresses),), _send, _unavailable)
