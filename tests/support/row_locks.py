"""Waiting for row locks between the threads of a test."""

from __future__ import annotations

import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from django.db import OperationalError, connection, transaction

from anywhere.operations.models import Operation
from anywhere.operations.run import Run
from tests.support.waiting import PATIENCE, wait_for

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


def request_at_each_fence(monkeypatch, *models) -> list[tuple[str, bool]]:
    """Lock an operation's subject, as a request does, before each of its fenced transactions.

    The list gets the operation's kind, and whether the request could then lock the operation. If not, it deadlocks.
    Each of these transactions has to change the subject.
    """
    fenced, found = Run.fenced, []

    def request(operation: Operation, holds: threading.Event) -> None:
        try:
            with transaction.atomic():
                for model in models:
                    model.objects.select_for_update().filter(pk=operation.subject_id).exists()
                holds.set()
                wait_until_blocking()
                connection.cursor().execute("SET LOCAL lock_timeout = '500ms'")
                found.append((operation.kind, Operation.objects.select_for_update().filter(pk=operation.pk).exists()))
        except OperationalError:
            found.append((operation.kind, False))
        finally:
            connection.close()

    @contextmanager
    def fenced_beside_a_request(run: Run, *rows):
        with ThreadPoolExecutor(1) as pool:
            holds = threading.Event()
            requested = pool.submit(request, run.operation, holds)
            assert holds.wait(PATIENCE)
            with fenced(run, *rows):
                yield
            requested.result()

    monkeypatch.setattr(Run, "fenced", fenced_beside_a_request)
    return found
