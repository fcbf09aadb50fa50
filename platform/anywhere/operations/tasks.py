"""The one Celery task for operations, and the periodic ones. Arguments are ids only; no result is read."""

from __future__ import annotations

import logging
from typing import Any

from celery import shared_task
from celery.signals import worker_ready
from django.db import DatabaseError, connection

from anywhere.operations import backlog, changes, lease, runner, sweeper
from anywhere.operations.sending import RUN_TASK
from anywhere.operations.task_queues import BACKLOG_TASK, OPERATIONS

logger = logging.getLogger(__name__)


@shared_task(name=RUN_TASK, ignore_result=True, acks_late=True)
def run_operation(operation_id: str) -> None:
    """Run one operation: in the queue of operations, the one whose turn it is."""
    if (run_operation.request.delivery_info or {}).get("routing_key") == OPERATIONS.name:
        runner.run_next(operation_id)
    else:
        runner.run(operation_id)


@shared_task(name="operations.sweep", ignore_result=True, expires=30)
def sweep() -> None:
    """Send due operations to the workers again, and wake them for periodic work."""
    sweeper.sweep()
    backlog.wake_for_due()


@shared_task(name=BACKLOG_TASK, ignore_result=True)
def run_backlog() -> None:
    """Run the periodic work that is due."""
    backlog.run_due()


@shared_task(name="operations.forget_old_questions", ignore_result=True, expires=300)
def delete_old_read_only_operations() -> None:
    """Delete old preflight, plan and fetch operations, and row changes past their retention period."""
    changes.delete_old()
    sweeper.delete_old_read_only_operations()


@worker_ready.connect
def release_leases_of_killed_workers(**kwargs: Any) -> None:
    """Release the leases of killed workers of this host at once, instead of waiting until they expire."""
    try:
        if lease.release_dead_leases():
            sweeper.sweep()
    except DatabaseError:
        logger.warning("worker.database_away")  # the leases expire automatically
    finally:
        connection.close()
