"""Requests and cancels operations."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any
from uuid import UUID

from django.db import transaction
from django.db.models.functions import Now

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from anywhere.operations import ended, errors, lease, registry, task_queues
from anywhere.operations.errors import superseded_document
from anywhere.operations.models import ACTIVE, LEASED, Operation, State
from anywhere.operations.rules.steps import step
from anywhere.operations.sending import enqueue


def request(
    *,
    kind: str,
    organization: Organization,
    summary: str = "",
    subject: tuple[str, UUID, str] | None = None,
    requested_by: User | None = None,
    input: Mapping[str, Any] | None = None,
    generation: int = 0,
    supersede: bool = True,
    steps: Sequence[tuple[str, str]] = (),
    parent: Operation | None = None,
    changes: Sequence[Mapping[str, Any]] | None = None,
    is_first: bool = False,
) -> Operation:
    """Create and return a queued operation; it is sent to a worker when the surrounding transaction commits.

    `summary` describes the request in words, and `subject` is (type, id, name). The newest request wins: queued
    operations on the subject end as superseded, and a running operation is asked to stop; with supersede=False,
    OperationInProgress is raised instead, unless a person's request meets a policy's. `steps` is used when the kind's
    handler declares no steps. `parent` is the operation that this one is part of; it is resumed when this one ends.
    `changes` lists, field by field, how the request changes the subject's desired state; there are none when the
    desired state stays the same. `is_first` means that the subject was created in this transaction, so there is nothing
    to supersede.
    """
    handler = registry.find(kind)
    named = [step(name, title) for name, title in handler.steps or steps]
    with transaction.atomic(savepoint=False):
        operation = Operation(
            organization=organization, kind=kind, requested_by=requested_by, generation=generation, steps=named,
            parent=parent, summary=summary[:200], changes=None if changes is None else [dict(one) for one in changes],
        )  # fmt: skip
        operation.input = dict(input or {})
        if subject:
            operation.subject_type, operation.subject_id, operation.subject_name = subject
            if not is_first:
                supersede_others(operation, operation.subject_type, supersede)
        operation.save(force_insert=True)
    transaction.on_commit(lambda: enqueue(operation.pk, kind))
    return operation


def supersede_others(operation: Operation, subject_type: str, supersede: bool = True) -> None:
    """Supersede, as `request` describes, what is active on the operation's subject id under this subject type."""
    others = Operation.objects.select_for_update().filter(
        subject_type=subject_type, subject_id=operation.subject_id, state__in=ACTIVE
    )
    for other in others:
        if not supersede and not (other.policy and operation.requested_by):
            raise errors.operation_in_progress(other.kind, other.pk)
        other.superseded_by = operation.pk
        if other.state == State.QUEUED:
            other.state, other.finished_at, other.input_blob = State.SUPERSEDED, Now(), None
            other.error = superseded_error(operation)
            other.save()
            _count_on_commit(other, State.SUPERSEDED)
            _resume_on_commit(other.parent_id)
        else:
            other.cancel_requested_at = Now()
            other.save()
            _resume_on_commit(other.pk)


def superseded_error(newer: Operation) -> dict[str, Any]:
    """Return the error document of an operation that a newer one superseded."""
    who = newer.requested_by.email if newer.requested_by else None
    return superseded_document(newer.summary or newer.kind, who)


def cancel(operation: Operation, user: User | None = None) -> Operation:
    """Cancel a queued operation or ask a running one to stop, and return it; raise NotCancellable if it has ended.

    `user` is the requester, for the audit log; None when the portal cancels a child operation.
    """
    with transaction.atomic():
        row = Operation.objects.select_for_update().get(pk=operation.pk)
        if user is not None:
            subject = (row.subject_type, row.subject_id, row.subject_name)
            write_audit(operation.organization, user, "operation.cancel", subject, {"operation": str(row.pk)})
        started = Operation.objects.filter(parent=row, state__in=ACTIVE) if row.state == State.QUEUED else ()
        if started:  # they were requested together with it, and its handler cleans up after them
            Operation.objects.filter(pk=row.pk).update(cancel_requested_at=Now())
            for child in started:
                with suppress(errors.NotCancellable):
                    cancel(child)
        elif row.state == State.QUEUED:
            row.state, row.finished_at, row.input_blob = State.CANCELLED, Now(), None
            row.error = errors.cancelled_before_start()
            row.save()
            _count_on_commit(row, State.CANCELLED)
            _resume_on_commit(row.parent_id)
        elif row.state in LEASED:
            fields: dict[str, Any] = {"cancel_requested_at": Now()}
            if row.state != State.VERIFYING:
                fields["state"] = State.CANCELLING
            Operation.objects.filter(pk=row.pk).update(**fields)
            _resume_on_commit(row.pk)  # a requeued operation has no reason to wait any more
        else:
            raise errors.not_cancellable(row.state)
    row.refresh_from_db()
    return row


def _count_on_commit(operation: Operation, state: State) -> None:
    transaction.on_commit(lambda: ended.count(operation, state))


def _resume_on_commit(operation_id: UUID | None) -> None:
    if operation_id is not None:
        transaction.on_commit(lambda: resume(operation_id))


def resume(operation_id: UUID) -> None:
    """Resume a suspended operation; one that a worker holds is left alone."""
    if lease.resume(operation_id):
        enqueue(operation_id)


def _can_parent_wait(child: Operation) -> bool:
    """Return whether the parent may learn of a success from a later child, or at its periodic check.

    It may while its queued children fill a worker: whatever it requested now would wait behind them.
    """
    queued = Operation.objects.filter(parent=child.parent_id, state=State.QUEUED)
    return child.state == State.SUCCEEDED and queued.count() >= task_queues.OPERATIONS.per_organization


def enqueue_dependents(operation: Operation) -> None:
    """Send the operations that waited for the end of this one to the workers."""
    if operation.parent_id and not _can_parent_wait(operation):
        resume(operation.parent_id)
    if operation.subject_type == "none":
        return
    rows = Operation.objects.values_list("pk", "state")
    following = rows.filter(subject_type=operation.subject_type, subject_id=operation.subject_id, state=State.QUEUED)
    step = {"operation": str(operation.pk), "state": "running"}
    others = rows.filter(organization=operation.organization_id, state=State.RUNNING, steps__contains=[step])
    for waiting, state in following[:1].union(others.exclude(pk__in=filter(None, [operation.parent_id])), all=True):
        (enqueue if state == State.QUEUED else resume)(waiting)
