"""Waiting for the heartbeat thread, through which a running operation learns that it is to stop."""

from anywhere.operations import lease
from anywhere.operations.models import Operation
from tests.support.waiting import wait_for


def wait_until_stops_are_noticed() -> None:
    """Wait until each operation that runs in this process and was cancelled or superseded knows it."""
    asked = set(Operation.objects.exclude(cancel_requested_at=None).values_list("pk", flat=True))
    heartbeats = [heartbeat for heartbeat in list(lease._HEARTBEAT_THREAD._held) if heartbeat.operation_id in asked]
    wait_for(lambda: all(one.cancelled.is_set() or one.lost.is_set() for one in heartbeats), "the stop is noticed")
