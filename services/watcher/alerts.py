"""Fallback for alerts: while no worker evaluates them, the watcher does and sends the due notices."""

from __future__ import annotations

import asyncio
import logging
from concurrent.futures import ThreadPoolExecutor
from uuid import UUID

from django.conf import settings
from django.db import Error as DatabaseError
from django.db import close_old_connections, connections

from anywhere.alerts import selectors

logger = logging.getLogger(__name__)
INTERVAL_SECONDS = 10.0
SENDERS = 3  # so that a slow channel does not hold up the others


async def evaluate_as_fallback() -> None:
    """Check every few seconds whether a worker evaluates alerts, and evaluate them if none does, until cancelled."""
    thread = ThreadPoolExecutor(max_workers=1, thread_name_prefix="alerts")
    loop = asyncio.get_running_loop()
    try:
        while True:
            await asyncio.sleep(INTERVAL_SECONDS)
            await loop.run_in_executor(thread, evaluate_when_late)
    finally:
        thread.submit(connections.close_all)
        thread.shutdown(wait=False)


def evaluate_when_late() -> None:
    """Evaluate alerts and send the due notices, unless a worker did so recently."""
    close_old_connections()
    try:
        if selectors.is_evaluation_late():
            _evaluate()
    except DatabaseError as error:
        logger.warning("alerts.database_away", extra={"error": type(error).__name__})
    except Exception:  # it must not end the watches
        logger.exception("alerts.fallback_failed")


def _evaluate() -> None:
    """Evaluate and send. Sources and senders are imported lazily: they use memory and most watchers never need them."""
    from anywhere.alerts import portal  # noqa: F401
    from anywhere.alerts.operations import evaluate, outbox
    from anywhere.clusters import observations as clusters  # noqa: F401

    if "services.alerting" in settings.APPS:
        from services.alerting.selectors import sources  # noqa: F401

    if evaluate.evaluate():
        with ThreadPoolExecutor(SENDERS, "notices") as senders:
            sent = [senders.submit(_send, channel) for channel in outbox.channels_with_due_notices()]
        for future in sent:
            future.result()


def _send(channel: UUID) -> None:
    from anywhere.alerts.operations import outbox

    try:
        outbox.send_due(channel)
    finally:
        connections.close_all()
