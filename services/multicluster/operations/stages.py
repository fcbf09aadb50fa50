"""Changes the copies of a service one after the other, and undoes that.

As for a stack, the operation only starts an ordinary operation for each copy and waits without a worker. Its progress
is in the database, so it may be killed at any moment.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from django.utils import timezone

from anywhere.lib.errors import UserFault
from anywhere.operations.errors import CheckAgain, OperationFailed, WaitFor
from anywhere.operations.models import ACTIVE, Operation
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.core.actions.service_choices import changed_fields, check_guards, choice_after_change
from services.core.actions.service_requests import lock_present, save_choice, start_operation
from services.core.errors import ServiceUninstalled
from services.core.models import Service, ServiceState, Verdict
from services.core.operations import children
from services.core.selectors.service_details import is_stale
from services.multicluster import errors, rules, selectors
from services.multicluster.models import StagedChange
from services.multicluster.operations import failures

DEADLINE_SECONDS = 24 * 3600
CHECK_SECONDS = 3


@handler("change_copies", steps=(), deadline_seconds=DEADLINE_SECONDS, verifies=True, stops_itself=True)
def change_copies(run: Run) -> None:
    """Change and watch each copy in turn; at the first that fails, roll that one back and stop."""
    change, copies = _begin(run)
    if failed := _failed_copy(run, copies):
        if str(failed.pk) in change.applied:
            run.insert_steps([rules.step("back", failed.pk, failed.cluster.name)])
            _roll_back(run, change, failed)
        raise _failure(run, change, copies, failed, failures.CONTINUE_OR_UNDO)
    try:
        for place, copy in enumerate(copies):
            _run_stage(run, change, copy, copies[:place])
    except OperationFailed:
        if _failed_copy(run, copies):
            raise CheckAgain(0) from None  # the rollback begins with fresh rows, as it does after a kill
        raise
    with run.fenced():
        StagedChange.objects.filter(pk=change.pk).update(request_blob=None)


@handler("undo_copies", steps=(), deadline_seconds=DEADLINE_SECONDS, verifies=True, stops_itself=True)
def undo_copies(run: Run) -> None:
    """Roll back the copies that have the change; one that fails does not hold up the others."""
    change, copies = _begin(run)
    for copy in reversed(copies):
        if str(copy.pk) in change.applied:
            _roll_back(run, change, copy)
    run.raise_if_cancelled()
    if failed := _failed_copy(run, copies):
        raise _failure(run, change, copies, failed, failures.UNDO_AGAIN)


def _begin(run: Run) -> tuple[StagedChange, list[Service]]:
    change = StagedChange.objects.get(operation=run.operation)
    copies = selectors.staged_copies(change)
    run.confirm()
    run.left_behind = _progress(change, copies)
    children.stop_if_requested(run)
    return change, copies


def _progress(change: StagedChange, copies: Sequence[Service]) -> str:
    """Return where the change is in place; that is unknown for a copy that a person has edited meanwhile."""
    present = (copy for copy in copies if copy.state == ServiceState.PRESENT)
    known = [copy for copy in present if not selectors.edits_by_hand(copy).filter(created_at__gt=change.created_at)]
    clusters = [(copy.cluster.name, str(copy.pk) in change.applied) for copy in known]
    return failures.progress([name for name, has in clusters if has], [name for name, has in clusters if not has])


def _state_of(run: Run, part: rules.Part, copy: Service) -> dict[str, Any]:
    return next(step for step in run.steps if step["name"] == rules.step_name(part, copy.pk))


@contextmanager
def _step(run: Run, part: rules.Part, copy: Service) -> Iterator[str]:
    """Run one copy's step and yield its name; the operation's first failure is saved, with its copy."""
    name = rules.step_name(part, copy.pk)
    with run.step(name):
        try:
            yield name
        except (OperationFailed, UserFault) as error:
            failure = children.as_failure(error)
            run.log(f"{copy.cluster.name}: {failure.title}. {failure.detail}", level="error", step=name)
            if "failed" not in run.checkpoint:
                run.save_checkpoint(failed=str(copy.pk), error=failure.as_error())
            raise failure from None


def _failed_copy(run: Run, copies: Sequence[Service]) -> Service | None:
    return next((copy for copy in copies if str(copy.pk) == run.checkpoint.get("failed")), None)


def _failure(
    run: Run, change: StagedChange, copies: Sequence[Service], failed: Service, way: dict[str, str]
) -> OperationFailed:
    return failures.stopped(run.checkpoint["error"], failed.cluster.name, _progress(change, copies), way)


# one stage


def _run_stage(run: Run, change: StagedChange, copy: Service, earlier: Sequence[Service]) -> None:
    if _state_of(run, "change", copy)["state"] in ("pending", "skipped"):
        if copy.state != ServiceState.PRESENT:
            run.skip(rules.step_name("change", copy.pk), "uninstalled")
            run.skip(rules.step_name("watch", copy.pk), "uninstalled")
            return
        for other in earlier:
            _check_still_healthy(run, other)
    if not run.is_done(rules.step_name("change", copy.pk)):
        with _step(run, "change", copy) as name:
            request = partial(_start_change, run, change, copy)
            if not children.delegate(run, name, request, subject_id=copy.pk, kind="change"):
                run.detail(name, "already changed")
    if not run.is_done(rules.step_name("watch", copy.pk)):
        with _step(run, "watch", copy):
            copy.refresh_from_db()  # its operation may have ended after the row was read
            _watch(run, change, copy, datetime.fromisoformat(_state_of(run, "watch", copy)["started_at"]))


def _lock_idle(copy: Service) -> Service:
    """Lock and return a copy; wait for the operation of a person or a policy on it."""
    row = lock_present(copy)
    if row.operation and row.operation.state in ACTIVE:
        raise WaitFor(row.operation.pk)
    if row.cluster.reachable is False:
        raise errors.unreachable(row.cluster.name)
    return row


def _start_change(run: Run, change: StagedChange, copy: Service) -> Operation | None:
    """Return the copy's new operation; None when it already runs with the change."""
    row = _lock_idle(copy)
    choice = selectors.choice_for(row, change.request)
    if not changed_fields(row, choice) and row.applied_generation >= row.generation:
        return None
    before = None if selectors.is_edited_since(change, row) else change.applied.get(str(row.pk))
    working = row.revisions.exclude(status="failed").order_by("-number").values_list("number", flat=True).first()
    changes, user = save_choice(row, choice), run.operation.requested_by
    child = start_operation(row, user, "change", "Change with its copies", parent=run.operation, changes=changes)
    change.applied[str(row.pk)] = {"revision": before["revision"] if before else working, "generation": row.generation}
    change.save(update_fields=["applied"])
    return child


def _health(copy: Service) -> tuple[str, timedelta]:
    """Return the copy's verdict, and for how long it has had it since its last apply."""
    applied = copy.revisions.order_by("-number").values_list("created_at", flat=True).first()
    since = max(at for at in (applied, copy.health_since, copy.created_at) if at)
    return Verdict.UNKNOWN if is_stale(copy) else copy.verdict, timezone.now() - since


def _watch(run: Run, change: StagedChange, copy: Service, began: datetime) -> None:
    edits = selectors.edits_by_hand(copy).filter(created_at__gt=began)
    is_changed = children.find(run, subject_id=copy.pk, kind="change")
    is_edited = selectors.is_edited_since(change, copy) if is_changed else edits.exists()
    if copy.state != ServiceState.PRESENT or copy.suspension or is_edited:
        raise failures.interrupted()
    verdict, lasted = _health(copy)
    outcome = rules.assess(verdict, lasted, timezone.now() - began, timedelta(seconds=change.watch_seconds))
    if outcome == "watched":
        raise CheckAgain(CHECK_SECONDS)
    if outcome == "failed":
        raise failures.unhealthy(copy, verdict)


def _check_still_healthy(run: Run, copy: Service) -> None:
    """Fail the stage of an earlier copy that has become unhealthy after it passed."""
    verdict, lasted = _health(copy)
    if rules.is_unhealthy(verdict, lasted):
        with _step(run, "watch", copy):
            raise failures.unhealthy(copy, verdict)


# the way back


def _roll_back(run: Run, change: StagedChange, copy: Service) -> None:
    """Roll a copy back to its revision before the change. A failure ends only the step, and leaves it in `applied`."""
    if _state_of(run, "back", copy)["state"] == "failed":
        return
    with suppress(OperationFailed), _step(run, "back", copy) as name:
        request = partial(_start_rollback, run, change, copy)
        if not children.delegate(run, name, request, subject_id=copy.pk, kind="rollback"):
            run.detail(name, "left as it is")
            run.log(f"{copy.cluster.name}: {failures.LEFT_ALONE}", level="warning", step=name)
    if run.is_done(rules.step_name("back", copy.pk)):
        del change.applied[str(copy.pk)]
        with run.fenced():
            change.save(update_fields=["applied"])


def _start_rollback(run: Run, change: StagedChange, copy: Service) -> Operation | None:
    """Return the copy's new operation; None when it is gone, never ran before the change, or was edited since."""
    try:
        row = _lock_idle(copy)
    except ServiceUninstalled:
        return None
    number = change.applied[str(copy.pk)]["revision"]
    if number is None or selectors.is_edited_since(change, row):
        return None
    choice = choice_after_change(row, {"revision": number})
    check_guards(row, choice)
    changes, summary = save_choice(row, choice), f"Roll back to revision {number}"
    return start_operation(row, run.operation.requested_by, "rollback", summary, None, run.operation, changes=changes)
