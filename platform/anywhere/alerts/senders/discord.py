"""Discord's webhooks: https://discord.com/developers/docs/resources/webhook#execute-webhook."""

from __future__ import annotations

import re

from anywhere.alerts.rules import messages
from anywhere.alerts.senders import requests
from anywhere.alerts.senders.sender import Delivery, Sender, Setting

LONGEST = 2000  # characters of a message
_MARKUP = re.compile(r"([\\`*_~|<>\[\]()#:@-])")


def escape(text: str) -> str:
    """Escape the text so that nothing in it is parsed as Markdown, a link or a mention."""
    return _MARKUP.sub(r"\\\1", text)


def _send(delivery: Delivery) -> None:
    message = delivery.message
    parts: list[str] = []
    for entry in message.entries:
        lines = [f"**{escape(messages.headline(entry, message.written_at))}**"]
        lines += [escape(line)[:500].rstrip("\\") for line in messages.facts(entry)]
        part = "\n".join([*lines, f"<{entry.url}>"])
        if sum(map(len, parts)) + len(part) > LONGEST - 200:
            parts.append(messages.more_text(len(message.entries) - len(parts), message.url))
            break
        parts.append(part)
    requests.post(
        delivery.settings["url"], {"content": "\n\n".join(parts)[:LONGEST], "allowed_mentions": {"parse": []}}
    )


SENDER = Sender((Setting("url", requests.read_url, is_secret=True),), _send)
