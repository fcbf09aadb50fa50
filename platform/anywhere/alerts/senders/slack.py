"""Slack's incoming webhooks, which Mattermost and others understand, too.

https://docs.slack.dev/messaging/sending-messages-using-incoming-webhooks
"""

from __future__ import annotations

from typing import Any

from anywhere.alerts.rules import messages
from anywhere.alerts.senders import requests
from anywhere.alerts.senders.sender import Delivery, Sender, Setting

LONGEST = 2900  # characters of a text object


def escape(text: str) -> str:
    """Escape the text so that nothing in it is parsed as a link or a mention."""
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")


def _send(delivery: Delivery) -> None:
    message = delivery.message
    shown, more = messages.listed(message)
    blocks: list[dict[str, Any]] = []
    for entry in shown:
        lines = [messages.headline(entry, message.written_at), *messages.facts(entry)]
        text = {"type": "plain_text", "text": "\n".join(lines)[:LONGEST], "emoji": False}  # not parsed as markup
        link = {"type": "mrkdwn", "text": f"<{escape(entry.url)}|{messages.OPEN_PAGE}>"}
        blocks += [{"type": "section", "text": text}, {"type": "context", "elements": [link]}]
    if more:
        blocks.append({"type": "section", "text": {"type": "plain_text", "text": f"And {more} more."}})
    requests.post(delivery.settings["url"], {"text": escape(messages.plain_text(message))[:LONGEST], "blocks": blocks})


SENDER = Sender((Setting("url", requests.read_url, is_secret=True),), _send)
