"""Periodic tasks for rollouts."""

from __future__ import annotations

import logging

from celery import shared_task
from django.utils import timezone

from services.rollouts.operations import advance, watch_updates

logger = logging.getLogger(__name__)


@shared_task(name="rollouts.advance", ignore_result=True, expires=10)
def advance_rollouts() -> None:
    """Advance every unfinished rollout and update; an error in one does not block the others."""
    for id_ in advance.unfinished():
        try:
            advance.advance(id_, timezone.now())
        except Exception:
            logger.exception("rollout.stuck", extra={"rollout": str(id_)})
    for id_ in watch_updates.unfinished():
        try:
            watch_updates.watch(id_, timezone.now())
        except Exception:
            logger.exception("update.stuck", extra={"update": str(id_)})
