"""Applies a set: starts each target once those that it needs are ready, and prunes when all others are.

A failure stops only what depends on it. The steps hold all progress, so another worker can continue at any moment.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta
from typing import Any
from uuid import UUID

from django.utils import timezone

from anywhere.lib.errors import UserFault
from anywhere.operations.errors import Cancelled, CheckAgain, OperationFailed, WaitFor
from anywhere.operations.models import ACTIVE, Operation
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.core.operations import children
from services.policies.errors import InvalidPolicy
from services.sets.actions.requests import lock_sets
from services.sets.actions.settings import save_settings
from services.sets.actions.starting import SetApplier
from services.sets.errors import SetPlanOutdated
from services.sets.rules.targets import SetTarget
from services.sets.selectors import installed

KEPT = "What has succeeded stays. Apply the files again to continue."
OBSERVED_WITHIN = timedelta(minutes=1)  # a policy may need volumes that the watcher has not seen yet


@handler("apply_set", steps=(), deadline_seconds=6 * 3600, stops_itself=True)
def apply_set(run: Run) -> None:
    """Advance every step as far as it goes, then wait without a worker."""
    run.left_behind, user, stored = KEPT, run.operation.requested_by, run.input
    if run.operation.superseded_by:
        raise Cancelled  # the newer one waits for the operations that have begun, or supersedes them
    children.stop_if_requested(run)  # also when the requester has lost the permission
    if user is None:
        raise Cancelled
    applier = SetApplier(
        run.operation.organization, user, stored["name"], stored["take_over"], stored.get("places", [])
    )
    targets = [SetTarget.of_stored(data) for data in stored["targets"]]
    steps = {target.key: step for target, step in zip(targets, run.steps, strict=True)}
    described = [target.key for target in targets if target.specs]
    busy, pause = _busy(run), None
    ended = {str(child.pk): child for child in Operation.objects.filter(pk__in=_awaited(run) - busy)}
    for target in targets:
        step = steps[target.key]
        if step["state"] not in ("pending", "running") or step.get("operation") in busy:
            continue
        before = {
            steps[key]["state"]
            for key in target.needs + ([] if target.specs or target.stage else described)
            if key in steps
        }
        if before & {"failed", "skipped"}:
            run.skip(step["name"], "an earlier step failed")
        elif before <= {"done"}:
            try:
                with suppress(WaitFor), _step(run, step, target):
                    _advance(run, applier, step, target, ended.get(step.get("operation", "")))
            except CheckAgain as later:
                pause = later
    if pause:
        raise pause
    _wait_or_end(run)


def _awaited(run: Run) -> set[str]:
    return {step["operation"] for step in run.steps if step["state"] == "running" and step.get("operation")}


def _busy(run: Run) -> set[str]:
    rows = Operation.objects.filter(pk__in=_awaited(run), state__in=ACTIVE)
    return {str(pk) for pk in rows.values_list("pk", flat=True)}


def _wait_or_end(run: Run) -> None:
    if awaited := _awaited(run):
        raise WaitFor(UUID(min(awaited - _busy(run) or awaited)))  # one that has ended meanwhile resumes this at once
    if failure := run.checkpoint.get("failure"):
        raise OperationFailed(**failure, kept=KEPT)


@contextmanager
def _step(run: Run, step: dict[str, Any], target: SetTarget) -> Iterator[None]:
    """Run a step whose failure ends only the step; the first one becomes the operation's."""
    run.raise_if_cancelled()
    with suppress(OperationFailed), run.step(step["name"]):
        try:
            yield
        except (UserFault, OperationFailed) as error:
            failure = OperationFailed(error.detail, code=error.code, title=error.title)
            facts = children.as_failure(error).as_error()
            if "failure" not in run.checkpoint:
                facts["title"] = f"{target.name}: {error.title}"
                run.save_checkpoint(failure={key: facts[key] for key in ("detail", "code", "title", "whose", "cause")})
            raise failure from error


def _advance(run: Run, applier: SetApplier, step: dict[str, Any], target: SetTarget, child: Operation | None) -> None:
    def request() -> Operation | None:
        nonlocal child  # may be an operation that is only awaited, such as the one that an earlier attempt requested
        lock_sets(applier.organization)
        act = applier.start if target.specs else applier.give_up_domain if target.stage else applier.prune
        line, child = act(target, installed.find(applier.organization, target))
        if target.approved is not None and line.changes not in ([], target.approved):
            raise SetPlanOutdated(f"{target.name} or its package has changed since the approval.")
        return None if line.action == "wait" else child

    if child is None:
        children.start(run, request)
    if child:
        children.wait_for(run, step["name"], child)
    if target.has_settings or (target.specs and not (child and child.kind == "install")):
        _save_settings(run, applier, target, child)


def _save_settings(run: Run, applier: SetApplier, target: SetTarget, child: Operation | None) -> None:
    try:
        with children.unless_stopped(run):
            lock_sets(applier.organization)
            if row := installed.find(applier.organization, target):
                save_settings(applier.user, target, row)
    except InvalidPolicy:
        if child and child.finished_at and timezone.now() < child.finished_at + OBSERVED_WITHIN:
            raise CheckAgain(1) from None
        raise
