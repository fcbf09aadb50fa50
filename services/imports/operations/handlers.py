"""The operations of an import. After a failure or a stop, each runs the verb that cleans up."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress

from anywhere.kubernetes.errors import GatewayError, Stopped
from anywhere.operations.errors import Cancelled, OperationFailed, WaitFor
from anywhere.operations.models import ACTIVE
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.backups.rules.jobs import JOB_SECONDS
from services.imports import errors
from services.imports.models import BEGUN, ENDED, ImportStage
from services.imports.operations.verbs import delete_jobs, load, run_verb, save

CHECK, CLEAN = ("check", "Check the source"), ("clean", "Clean up")
SECONDS = JOB_SECONDS + 3600  # a Job ends first, so there is time to clean up
NOT_MEASURED = {"lag_bytes": None, "measured_at": None, "problem": "", "failing_since": None}


@handler("check_import", steps=(CHECK,), deadline_seconds=SECONDS, stops_itself=True)
def check_import(run: Run) -> None:
    """Find out whether and how a source can be imported."""
    _with_clean_up(run, _check, lambda _: errors.UNCHANGED)


@handler("import", steps=(CHECK, ("copy", "Copy the data")), deadline_seconds=SECONDS, stops_itself=True)
def import_data(run: Run) -> None:
    """Check the source and copy it. The import of a file ends with that."""
    _with_clean_up(run, _copy, _discard)


@handler("finish_import", steps=(("finish", "Cut over and compare"),), deadline_seconds=SECONDS, stops_itself=True)
def finish_import(run: Run) -> None:
    """Stop the source's writes and take its place."""
    _with_clean_up(run, _finish, _reopen)


@handler("cancel_import", steps=(CLEAN,), deadline_seconds=SECONDS, stops_itself=True)
def cancel_import(run: Run) -> None:
    """Remove what the import has put at the source."""
    _with_clean_up(run, _cancel, lambda _: errors.NOT_CLEANED)


def _with_clean_up(run: Run, work: Callable[[Run], None], clean_up: Callable[[Run], str]) -> None:
    """Do the work. If it fails or is stopped, end with that after `clean_up`, which returns what is left."""
    if "error" not in run.checkpoint:
        try:
            work(run)
        except (OperationFailed, Cancelled, Stopped) as stop:
            run.save_checkpoint(error=stop.as_error() if isinstance(stop, OperationFailed) else None)
        except GatewayError as error:
            if error.retryable or error.outcome_unknown:
                raise
            run.save_checkpoint(error=errors.failed("", f"{error.title}: {error.detail}").as_error())
    run.ignore_stops()
    if "error" in run.checkpoint:
        try:
            run.left_behind = clean_up(run)
        except OperationFailed as failure:
            run.left_behind = f"{errors.NOT_CLEANED} {failure.detail}"
    with suppress(GatewayError):
        delete_jobs(run)
    if failed := run.checkpoint.get("error"):
        raise errors.stopped(failed, run.left_behind)
    if "error" in run.checkpoint:
        raise Cancelled


def _wait_for_service(run: Run) -> None:
    run.raise_if_cancelled()
    if (change := load(run).service.operation) and change.state in ACTIVE:
        raise WaitFor(change.pk)


def _check(run: Run) -> None:
    if run.is_done("check"):
        return
    _wait_for_service(run)
    with run.step("check"):
        if "lines" not in run.checkpoint:
            save(run, findings=[], **({} if load(run).stage in BEGUN else {"follows": False}))
        run_verb(run, "check", "check")
        if load(run).stage == ImportStage.NEW:
            save(run, stage=ImportStage.CHECKED)


def _copy(run: Run) -> None:
    if run.is_done("copy"):
        return
    _check(run)
    is_file = bool(load(run).file_bytes)
    with run.step("copy"):
        if load(run).stage not in ENDED:
            save(run, stage=ImportStage.COPYING, **NOT_MEASURED)
        run_verb(run, "file" if is_file else "copy", "copy")
        if not is_file:
            save(run, stage=ImportStage.COPIED)


def _discard(run: Run) -> str:
    has_begun_copy = any(step["name"] == "copy" and step["started_at"] for step in run.steps)
    if has_begun_copy and load(run).stage == ImportStage.COPYING:
        _clean(run, "discard")
        if load(run).stage == ImportStage.COPYING:
            save(run, stage=ImportStage.CHECKED, received_bytes=None)
            return errors.DISCARDED
    return errors.CUT_OVER if load(run).stage == ImportStage.FINISHED else errors.UNCHANGED


def _finish(run: Run) -> None:
    if not run.is_done("finish"):
        with run.step("finish"):
            run_verb(run, "finish", "finish")


def _reopen(run: Run) -> str:
    if load(run).stage != ImportStage.FINISHED:
        _clean(run, "reopen")
    return errors.CUT_OVER if load(run).stage == ImportStage.FINISHED else errors.REOPENED


def _cancel(run: Run) -> None:
    with run.step("clean"):
        if load(run).stage in BEGUN:
            run_verb(run, "cancel", "clean")
        if load(run).stage not in ENDED:
            save(run, stage=ImportStage.CANCELLED, login_blob=None)


def _clean(run: Run, verb: str) -> None:
    run.insert_steps([CLEAN])
    with run.step("clean"):
        run_verb(run, verb, "clean")
