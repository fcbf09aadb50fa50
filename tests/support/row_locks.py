"""Waiting for row locks between the threads of a test."""

from __future__ import annotations

import time

from django.db import connection

BLOCKS_ANOTHER = (
    "SELECT EXISTS (SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY(pg_blocking_pids(pid)))"
)


def wait_until_blocking(seconds: float = 10) -> None:
    """Wait until another connection is blocked by a lock that this thread's connection holds."""
    end = time.monotonic() + seconds
    with connection.cursor() as cursor:
        while True:
            cursor.execute(BLOCKS_ANOTHER)
            if cursor.fetchone()[0]:
                return
            assert time.monotonic() < end, "no other connection waited for the lock"
            time.sleep(0.02)
