"""Periodic tasks for alerts, and the task that sends notices."""

from __future__ import annotations

import logging
from collections.abc import Callable
from functools import partial

from celery import current_app, shared_task
from django.conf import settings
from django.utils import timezone

from anywhere.alerts import portal
from anywhere.alerts.errors import NotDelivered
from anywhere.alerts.models import Channel, ChannelKind
from anywhere.alerts.operations import evaluate as evaluation
from anywhere.alerts.operations import outbox
from anywhere.alerts.senders import requests
from anywhere.operations import shares
from anywhere.operations.task_queues import NOTICES

logger = logging.getLogger(__name__)
SEND_TASK, REPEAT_TASK = "alerts.send_notices", "alerts.repeat_open_alerts_to"


@shared_task(name="alerts.evaluate", ignore_result=True, expires=10)
def evaluate() -> None:
    """Evaluate alerts, then enqueue one send task per channel, so that a slow channel does not block the others."""
    evaluation.evaluate()
    for channel in outbox.channels_with_due_notices():
        _enqueue(SEND_TASK, str(channel))


@shared_task(name="alerts.repeat_open_alerts", ignore_result=True, expires=50)
def repeat_open_alerts() -> None:
    """Enqueue a task for each Alertmanager that sends it its open alerts again."""
    for channel in Channel.objects.filter(kind=ChannelKind.ALERTMANAGER, enabled=True).values_list("pk", flat=True):
        _enqueue(REPEAT_TASK, str(channel))


def _enqueue(task: str, channel: str) -> None:
    current_app.send_task(task, [channel], ignore_result=True, expires=60)


@shared_task(name="alerts.send_heartbeat", ignore_result=True, expires=50)
def send_heartbeat() -> None:
    """Ping the external heartbeat URL, if set, while the portal is healthy; that monitor alerts when pings stop."""
    if settings.HEARTBEAT_URL and portal.is_healthy(timezone.now()):
        try:
            requests.get(settings.HEARTBEAT_URL, is_from_settings=True)
        except NotDelivered as error:
            logger.warning("heartbeat.not_sent", extra={"reason": error.detail})


@shared_task(name=SEND_TASK, ignore_result=True)
def send_notices(channel: str) -> None:
    """Send the notices that are due to a channel."""
    _within_share(SEND_TASK, channel, lambda row: outbox.send_due(row.pk))


@shared_task(name=REPEAT_TASK, ignore_result=True)
def repeat_open_alerts_to(channel: str) -> None:
    """Send an Alertmanager its open alerts again."""
    _within_share(REPEAT_TASK, channel, outbox.repeat_open_alerts)


def _within_share(task: str, channel: str, send: Callable[[Channel], object]) -> None:
    """Call `send` with the channel, or defer the task while its organization holds its whole share of the threads."""
    if row := Channel.objects.filter(pk=channel, enabled=True).first():
        send_again = partial(_enqueue, task, channel)
        with shares.thread_of(NOTICES, row.organization_id, f"{task} {channel}", send_again) as is_allowed:
            if is_allowed:
                send(row)
