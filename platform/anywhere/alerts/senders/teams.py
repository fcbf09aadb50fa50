"""Microsoft Teams: a workflow that begins when a webhook request is received, and posts an Adaptive Card.

https://learn.microsoft.com/microsoftteams/platform/webhooks-and-connectors/how-to/connectors-using
"""

from __future__ import annotations

from typing import Any

from anywhere.alerts.rules import messages
from anywhere.alerts.senders import requests
from anywhere.alerts.senders.sender import Delivery, Sender, Setting

CARD = "application/vnd.microsoft.card.adaptive"
SCHEMA = "http://adaptivecards.io/schemas/adaptive-card.json"
MAX_LISTED = 10  # a card is limited to 28 KB


def _send(delivery: Delivery) -> None:
    message = delivery.message
    shown, more = message.entries[:MAX_LISTED], max(0, len(message.entries) - MAX_LISTED)
    body: list[dict[str, Any]] = []
    for entry in shown:
        body.append(_text(messages.headline(entry, message.written_at), weight="Bolder"))
        body += [_text(line) for line in messages.facts(entry)]
    if more:
        body.append(_text(f"And {more} more."))
    url = shown[0].url if len(message.entries) == 1 else message.url
    card = {"$schema": SCHEMA, "type": "AdaptiveCard", "version": "1.4", "body": body}
    card["actions"] = [{"type": "Action.OpenUrl", "title": messages.OPEN_PAGE, "url": url}]
    requests.post(
        delivery.settings["url"], {"type": "message", "attachments": [{"contentType": CARD, "content": card}]}
    )


def _text(text: str, **style: str) -> dict[str, Any]:
    """Return a paragraph; a TextRun, unlike a TextBlock, does not parse Markdown."""
    return {"type": "RichTextBlock", "inlines": [{"type": "TextRun", "text": text, **style}]}


SENDER = Sender((Setting("url", requests.read_url, is_secret=True),), _send)
