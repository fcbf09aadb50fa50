"""The senders for each kind of channel: their settings and send functions."""

from __future__ import annotations

from anywhere.alerts.senders import alertmanager, discord, email, pagerduty, slack, teams, telegram, webhook
from anywhere.alerts.senders.sender import Sender

SENDERS: dict[str, Sender] = {
    "email": email.SENDER,
    "webhook": webhook.SENDER,
    "slack": slack.SENDER,
    "teams": teams.SENDER,
    "discord": discord.SENDER,
    "telegram": telegram.SENDER,
    "pagerduty": pagerduty.SENDER,
    "alertmanager": alertmanager.SENDER,
}
