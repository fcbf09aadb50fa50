"""The lease on an operation: one worker at a time, fenced by an epoch, timed by the database's clock."""

from __future__ import annotations

import logging
import os
import secrets
import socket
import threading
import time
from collections.abc import Iterable
from datetime import timedelta
from uuid import UUID

import psutil
from django.conf import settings
from django.db import DatabaseError, IntegrityError, InterfaceError, close_old_connections, connection, transaction
from django.db.models import DateTimeField, ExpressionWrapper, F, Q
from django.db.models.functions import Coalesce, Now

from anywhere.operations import access
from anywhere.operations.models import LEASED, Operation, State

logger = logging.getLogger(__name__)
SAFE_FRACTION = 0.65  # of the lease's duration; without a renewal in that time the owner stops automatically
MAX_PAUSE = timedelta(minutes=1)
GRACE = timedelta(seconds=5)
CLOCK_JUMP = timedelta(minutes=1)  # a lease that expired this long ago means the clock jumped or the portal was down

ACQUIRED_FIELDS = (
    "state", "epoch", "attempt", "lease_owner", "lease_expires_at", "started_at", "deadline_at", "next_attempt_at",
)  # fmt: skip

_PROCESS_TOKEN = secrets.token_hex(4)  # distinguishes this process from an earlier one with the same id


def process_scope() -> str:
    """Return the scope in which process ids are unique: the host and its PID namespace."""
    try:
        space = os.readlink("/proc/self/ns/pid").strip("pid:[]")
    except OSError:
        space = ""
    return f"{socket.gethostname()[:60]}/{space}"


def owner() -> str:
    """Return the name under which this thread of this process holds leases."""
    return f"{process_scope()}:{os.getpid()}:{_PROCESS_TOKEN}:{threading.get_ident()}"


def release_dead_leases() -> int:
    """End the leases whose process, in this scope, no longer exists, and return how many there were."""
    ended = 0
    held = Operation.objects.filter(
        state__in=LEASED, lease_expires_at__gt=Now(), lease_owner__startswith=f"{process_scope()}:"
    )
    for pk, epoch, name in held.values_list("pk", "epoch", "lease_owner"):
        pid, life = name.removeprefix(f"{process_scope()}:").split(":")[:2]
        if life == _PROCESS_TOKEN or (int(pid) != os.getpid() and psutil.pid_exists(int(pid))):
            continue
        ended += Operation.objects.filter(pk=pk, epoch=epoch, lease_owner=name).update(lease_expires_at=Now())
    return ended


def acquire(operation_id: str, owner: str, deadline_seconds: int) -> Operation | None:
    """Acquire the operation for `owner` under a new epoch and return it, or None if it is not available.

    It is available when it is queued and due, or when its owner's lease has expired. In the second case the outcome of
    the previous owner's work is unknown, and the operation becomes `verifying`.
    """
    lease = timedelta(seconds=settings.OPERATION_LEASE_SECONDS)
    due = Q(next_attempt_at=None) | is_attempt_due()
    free = Q(state=State.QUEUED) | Q(state__in=LEASED, lease_expires_at__lt=Now())
    available = Operation.objects.select_for_update(skip_locked=True).filter(due, free, pk=operation_id)
    try:
        with transaction.atomic():
            operation = available.annotate(database_now=Now()).first()
            if operation is None:
                return None
            known = operation.attempt == 0 or operation.state == State.QUEUED or _is_suspended(operation)
            state = State.RUNNING if known else State.VERIFYING
            if operation.cancel_requested_at:
                state = State.CANCELLING
            now = operation.database_now
            operation.deadline_at = now + _time_left(operation, timedelta(seconds=deadline_seconds))
            operation.state, operation.epoch, operation.attempt = state, operation.epoch + 1, operation.attempt + 1
            operation.lease_owner, operation.lease_expires_at = owner, now + lease
            operation.started_at, operation.next_attempt_at = operation.started_at or now, None
            acquired = {name: getattr(operation, name) for name in ACQUIRED_FIELDS}
            Operation.objects.filter(pk=operation.pk, epoch=operation.epoch - 1).update(**acquired)
    except IntegrityError:  # another operation on the same subject is running
        return None
    return operation


def is_attempt_due() -> Q:
    """Return the condition for an operation whose next attempt is due.

    No pause is longer than MAX_PAUSE: a longer pause was written before the database's clock was set back.
    """
    return Q(next_attempt_at__lte=Now()) | Q(next_attempt_at__gt=Now() + MAX_PAUSE + GRACE)


def _time_left(operation: Operation, whole: timedelta) -> timedelta:
    """Return the time until the deadline, not counting the time in which no worker could run the operation.

    `operation` is annotated with `database_now`.
    """
    if operation.deadline_at is None:
        return whole
    now = operation.database_now  # type: ignore[attr-defined]
    noted = [moment for moment in (operation.lease_expires_at, operation.next_attempt_at) if moment is not None]
    rested = now - max(noted) if noted else timedelta()
    left: timedelta = operation.deadline_at - now + (rested if rested > CLOCK_JUMP else timedelta())
    return min(left, whole + timedelta(seconds=seconds_added(operation)))


def seconds_added(operation: Operation) -> float:
    """Return the seconds by which the operation has extended its deadline."""
    return float(sum((operation.memory.get("allowed") or {}).values()))


def correct_times_after_clock_change() -> int:
    """Correct the leases after a jump of the database's clock or a long portal outage; return how many.

    A lease that ends too far in the future would block other workers. A lease that ended long ago may belong to a live
    worker, whose next heartbeat renews it; deadlines move with the clock.
    """
    lease = timedelta(seconds=settings.OPERATION_LEASE_SECONDS)
    heartbeat = timedelta(seconds=settings.OPERATION_HEARTBEAT_SECONDS) + GRACE
    held = Operation.objects.filter(state__in=LEASED)
    resting, taken = held.filter(lease_owner=""), held.exclude(lease_owner="")
    passed = ExpressionWrapper(F("deadline_at") + (Now() - F("lease_expires_at")), output_field=DateTimeField())
    return (
        resting.filter(lease_expires_at__gt=Now() + GRACE).update(lease_expires_at=Now(), deadline_at=passed)
        + taken.filter(lease_expires_at__gt=Now() + lease + GRACE).update(
            lease_expires_at=Now() + lease, deadline_at=passed + lease
        )
        + taken.filter(lease_expires_at__lt=Now() - CLOCK_JUMP).update(
            lease_expires_at=Now() + heartbeat, deadline_at=passed
        )
    )


def release(operation: Operation) -> bool:
    """End the lease now, so that another worker can acquire it; return whether this worker still held it."""
    own = Operation.objects.filter(pk=operation.pk, epoch=operation.epoch, state__in=LEASED)
    return bool(own.update(lease_expires_at=Now()))


def requeue(operation: Operation, state: State, after_seconds: float) -> bool:
    """Release the operation, to be acquired by any worker after a pause; return whether this worker still held it."""
    return bool(
        Operation.objects.filter(pk=operation.pk, epoch=operation.epoch).update(
            state=state,
            lease_owner="",
            lease_expires_at=Now(),
            next_attempt_at=Now() + min(timedelta(seconds=after_seconds), MAX_PAUSE),
        )
    )


def _is_suspended(operation: Operation) -> bool:
    """Return whether the operation waits for another one, with no work of its own in progress."""
    return operation.state == State.RUNNING and not operation.lease_owner


def suspend(operation: Operation, after_seconds: float) -> bool:
    """Suspend the operation until it is resumed or the time is over; return whether this worker still held it.

    It does not count as an attempt. One that was woken while this worker held it stays due.
    """
    return bool(
        Operation.objects.filter(pk=operation.pk, epoch=operation.epoch).update(
            attempt=F("attempt") - 1,
            lease_owner="",
            lease_expires_at=Now(),
            next_attempt_at=Coalesce("next_attempt_at", Now() + timedelta(seconds=after_seconds)),
        )
    )


def resume(operation_id: UUID) -> bool:
    """Make a suspended or requeued operation due now; return whether it was waiting."""
    waiting = Operation.objects.filter(pk=operation_id, state__in=LEASED, lease_expires_at__lte=Now())
    return bool(waiting.filter(next_attempt_at__gt=Now()).update(next_attempt_at=Now()))


def _seconds_left(operation: Operation) -> float:
    """Return the seconds to the deadline of an operation that was just acquired, by the database's clock alone."""
    assert operation.deadline_at is not None, "an acquired operation has a deadline"
    left: timedelta = operation.deadline_at - operation.database_now  # type: ignore[attr-defined]
    return left.total_seconds()


class Heartbeat:
    """Renews a lease until stopped; sets `lost` when the lease is gone and `cancelled` when a stop was requested.

    When the database does not answer, or this process did not run for a while, the lease counts as lost on the
    monotonic clock well before it expires for others, so that a running helm has ended when the next worker begins. A
    lost lease stays lost. The operation's deadline is kept on the monotonic clock too, and saved with each renewal, so
    that changes of the system clock have no effect.
    """

    def __init__(self, operation: Operation) -> None:
        self.operation_id, self.epoch = operation.pk, operation.epoch
        self.lost, self.cancelled = threading.Event(), threading.Event()
        self._renewed = time.monotonic()
        self.finish_by = self._renewed + _seconds_left(operation)
        self._operation = operation
        self._beating = threading.Lock()
        if operation.cancel_requested_at or not access.is_still_allowed(operation):
            self.cancelled.set()

    def is_lost(self) -> bool:
        """Return whether this worker must stop: the lease is gone, or has not been renewed for too long."""
        if time.monotonic() - self._renewed > settings.OPERATION_LEASE_SECONDS * SAFE_FRACTION:
            self.lost.set()
        return self.lost.is_set()

    def start(self) -> None:
        """Start to renew the lease."""
        _HEARTBEAT_THREAD.add(self)

    def stop(self) -> None:
        """Stop the renewals and wait for the current one, unless the database hangs."""
        _HEARTBEAT_THREAD.remove(self)
        self._wait_for_renewal()

    def extend(self, seconds: float) -> None:
        """Move the deadline, and wait for a renewal that may still save the earlier one."""
        self.finish_by += seconds
        self._wait_for_renewal()

    def _wait_for_renewal(self) -> None:
        if self._beating.acquire(timeout=2):
            self._beating.release()

    def beat(self) -> None:
        """Renew the lease when it is due, and check whether the person may still run the operation."""
        with self._beating:
            if self.is_lost():
                return
            now = time.monotonic()
            try:
                if now >= self._renewed + settings.OPERATION_HEARTBEAT_SECONDS:
                    if not self._renew():
                        self.lost.set()
                        return
                    self._renewed = now
                    if not access.is_still_allowed(self._operation):
                        self.cancelled.set()
            except DatabaseError, InterfaceError:
                logger.warning("operation.heartbeat_failed", extra={"operation": str(self.operation_id)})

    def _renew(self) -> bool:
        lease = timedelta(seconds=settings.OPERATION_LEASE_SECONDS)
        own = Operation.objects.filter(pk=self.operation_id, epoch=self.epoch, state__in=LEASED).exclude(lease_owner="")
        left = timedelta(seconds=self.finish_by - time.monotonic())
        return bool(own.update(lease_expires_at=Now() + lease, deadline_at=Now() + left))


def check_cancelled(heartbeats: Iterable[Heartbeat]) -> None:
    """Flag the heartbeats whose operation was cancelled or taken over by another worker, using a single query."""
    pending = [heartbeat for heartbeat in heartbeats if not (heartbeat.cancelled.is_set() or heartbeat.lost.is_set())]
    if not pending:
        return
    rows = Operation.objects.filter(pk__in=[heartbeat.operation_id for heartbeat in pending])
    try:
        known = {pk: (epoch, at) for pk, epoch, at in rows.values_list("pk", "epoch", "cancel_requested_at")}
    except DatabaseError, InterfaceError:
        logger.warning("operation.cancellation_unknown")
        return
    for heartbeat in pending:
        epoch, requested_at = known.get(heartbeat.operation_id, (None, None))
        if epoch != heartbeat.epoch:
            heartbeat.lost.set()
        elif requested_at:
            heartbeat.cancelled.set()


class _HeartbeatThread:
    """The one thread of a process that renews all its leases, over one connection to the database."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._held: set[Heartbeat] = set()
        self._thread: threading.Thread | None = None

    def add(self, heartbeat: Heartbeat) -> None:
        """Start to renew the lease of an operation."""
        with self._changed:
            self._held.add(heartbeat)
            if self._thread is None or not self._thread.is_alive():
                self._thread = threading.Thread(target=self._run, name="heartbeats", daemon=True)
                self._thread.start()

    def remove(self, heartbeat: Heartbeat) -> None:
        """Stop renewing a lease; after the last lease, wait for the thread to end and close its connection."""
        with self._changed:
            self._held.discard(heartbeat)
            thread = None if self._held else self._thread
            self._changed.notify()
        if thread is not None:
            thread.join(2)

    def _run(self) -> None:
        try:
            while True:
                with self._changed:
                    if self._held:
                        self._changed.wait(min(1.0, settings.OPERATION_HEARTBEAT_SECONDS))
                    if not self._held:
                        self._thread = None
                        return
                    held = list(self._held)
                close_old_connections()
                for heartbeat in held:
                    heartbeat.beat()
                check_cancelled(held)
        finally:
            connection.close()


_HEARTBEAT_THREAD = _HeartbeatThread()
