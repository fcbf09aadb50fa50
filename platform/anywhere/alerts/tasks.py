"""Periodic tasks for alerts, and the task that sends notices."""

from __future__ import annotations

import logging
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
from anywhere.operations.task_queues import OUTBOUND

logger = logging.getLogger(__name__)
SEND_TASK = "alerts.send_notices"


@shared_task(name="alerts.evaluate", ignore_result=True, expires=10)
def evaluate() -> None:
    """Evaluate alerts, then enqueue one send task per channel, so that a slow channel does not block the others."""
    evaluation.evaluate()
    for channel in outbox.channels_with_due_notices():
        _enqueue(str(channel))


@shared_task(name="alerts.repeat_open_alerts", ignore_result=True, expires=50)
def repeat_open_alerts() -> None:
    """Enqueue a task for each Alertmanager that sends it its open alerts again."""
    for channel in Channel.objects.filter(kind=ChannelKind.ALERTMANAGER, enabled=True).values_list("pk", flat=True):
        _enqueue(str(channel), repeat=True)


def _enqueue(channel: str, *, repeat: bool = False) -> None:
    current_app.send_task(SEND_TASK, [channel, repeat], ignore_result=True, expires=60)


@shared_task(name="alerts.send_heartbeat", ignore_result=True, expires=50)
def send_heartbeat() -> None:
    """Ping the external heartbeat URL, if set, while the portal is healthy; that monitor alerts when pings stop."""
    if settings.HEARTBEAT_URL and portal.is_healthy(timezone.now()):
        try:
            requests.get(settings.HEARTBEAT_URL, is_from_settings=True)
        except NotDelivered as error:
            logger.warning("heartbeat.not_sent", extra={"reason": error.detail})


@shared_task(name=SEND_TASK, ignore_result=True)
def send_notices(channel: str, repeat: bool = False) -> None:
    """Send the notices that are due to a channel; with `repeat`, then its open alerts again."""
    row = Channel.objects.filter(pk=channel, enabled=True).first()
    if row is None:
        return
    send_again = partial(_enqueue, channel, repeat=repeat)
    with shares.thread_of(OUTBOUND, row.organization_id, f"{channel} {repeat}", send_again) as is_allowed:
        if is_allowed:
            outbox.send_due(channel)
        if is_allowed and repeat:
            outbox.repeat_open_alerts(row)
