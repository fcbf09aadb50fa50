"""Waiting for row locks between the threads of a test."""

from __future__ import annotations

from django.db import connection

from tests.support.waiting import wait_for

BLOCKS_ANOTHER = (
    "SELECT EXISTS (SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY(pg_blocking_pids(pid)))"
)


def blocks_another() -> bool:
    """Return whether a lock of this thread's connection blocks another connection."""
    with connection.cursor() as cursor:
        cursor.execute(BLOCKS_ANOTHER)
        return cursor.fetchone()[0]


def wait_until_blocking() -> None:
    """Wait until another connection is blocked by a lock that this thread's connection holds."""
    wait_for(blocks_another, "another connection waits for the lock")
