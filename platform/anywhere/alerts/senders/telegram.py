"""Telegram's bots: https://core.telegram.org/bots/api#sendmessage. No parse mode is set, so text stays plain."""

from __future__ import annotations

import re
from typing import Any

from django.conf import settings

from anywhere.alerts.rules import messages
from anywhere.alerts.senders import requests
from anywhere.alerts.senders.sender import Delivery, Sender, Setting

LONGEST = 4096
_TOKEN = re.compile(r"[0-9]{3,20}:[A-Za-z0-9_-]{20,100}")
_CHAT = re.compile(r"-?[0-9]{1,20}|@[A-Za-z0-9_]{4,40}")


def _token(value: Any) -> str:
    if not isinstance(value, str) or not _TOKEN.fullmatch(value):
        raise ValueError("Enter the bot's token, as 123456:ABC…")
    return value


def _chat(value: Any) -> str:
    if not isinstance(value, str) or not _CHAT.fullmatch(value):
        raise ValueError("Enter the chat's ID, or @name of a channel.")
    return value


def _send(delivery: Delivery) -> None:
    text = messages.plain_text(delivery.message)
    text = text if len(text) <= LONGEST else text[: LONGEST - 1] + "…"
    body = {"chat_id": delivery.settings["chat"], "text": text, "link_preview_options": {"is_disabled": True}}
    requests.post(f"{settings.TELEGRAM_URL}/bot{delivery.settings['token']}/sendMessage", body, is_from_settings=True)


SENDER = Sender((Setting("token", _token, is_secret=True), Setting("chat", _chat)), _send)
