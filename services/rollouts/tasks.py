"""Periodic tasks for rollouts."""

from __future__ import annotations

import logging
from uuid import UUID

from celery import shared_task
from django.utils import timezone

from services.rollouts.operations import advance, watch_updates

logger = logging.getLogger(__name__)


@shared_task(name="rollouts.advance", ignore_result=True, expires=10)
def advance_rollouts() -> None:
    """Advance every unfinished rollout and update; an error in one does not block the others."""
    _advance_each(advance.unfinished())
    for id_ in watch_updates.unfinished():
        try:
            watch_updates.watch(id_, timezone.now())
        except Exception:
            logger.exception("update.stuck", extra={"update": str(id_)})


@shared_task(name="rollouts.catch_up", ignore_result=True, expires=30)
def catch_up() -> None:
    """Look at the services that finished rollouts have skipped. Those may wait for months, so this runs less often."""
    _advance_each(advance.catching_up())


def _advance_each(rollouts: list[UUID]) -> None:
    for id_ in rollouts:
        try:
            advance.advance(id_, timezone.now())
        except Exception:
            logger.exception("rollout.stuck", extra={"rollout": str(id_)})
