"""Periodic tasks: record usage and delete old usage."""

from __future__ import annotations

from uuid import UUID

from celery import shared_task
from django.utils import timezone

from anywhere.operations import backlog
from services.metering.actions import recording


@shared_task(name="metering.record", ignore_result=True, expires=50)
def record() -> None:
    """Queue the recording of usage for each shard of the organizations."""
    backlog.add(record_shard, [(shard, shard) for shard in recording.shards()])


@shared_task(name="metering.record_shard")
def record_shard(shard: str) -> None:
    """Record the current usage of the services of one shard."""
    recording.record(timezone.now(), UUID(shard))


@shared_task(name="metering.forget_old_usage", ignore_result=True, expires=3000)
def delete_old_usage() -> None:
    """Delete usage that is older than the configured retention period."""
    recording.delete_old_usage(timezone.now())
