"""The step that takes a backup before an upgrade, and before an uninstall that deletes the data."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from anywhere.clusters.gateways import Gateways
from anywhere.lib.errors import AppError
from anywhere.operations.errors import OperationFailed, OperationInProgress, WaitFor
from anywhere.operations.models import Operation, State
from anywhere.operations.run import Run
from services.backups import actions, errors, selectors
from services.backups.applications import database_of
from services.backups.models import BackupSchedule
from services.backups.operations import failures
from services.backups.rules import jobs
from services.core.models import Revision, Service
from services.core.operations import children
from services.core.rules.apply.refused_apply import SKIP_BACKUP
from services.core.selectors.effective_values import server_version

STEP, DATABASE_STEP = "backup", "backup-database"
TITLES = {STEP: "Take a backup", DATABASE_STEP: "Take a backup of its database"}


def before_upgrade(run: Run, gateways: Gateways, service: Service) -> None:
    """Back up before another version is applied. A rollback takes none: it has to work on a broken service.

    The database that an application migrates comes first, so that the time of the volume's backup selects both.
    """
    if run.operation.kind in ("install", "rollback") or not (last := upgraded_from(service)):
        return
    failure = partial(failures.not_upgraded, service, last.number if last.status == "current" else None)
    is_skipped = SKIP_BACKUP in (run.input.get("ways") or ())
    if found := database_of(service):
        back_up_first(run, found.service, partial(failure, found.service), is_skipped=is_skipped, step=DATABASE_STEP)
    back_up_first(run, service, partial(failure, service), is_skipped=is_skipped)


def before_deletion(run: Run, service: Service) -> None:
    """Back up before an uninstall that deletes the data, now or later: afterwards no pod has the volumes."""
    back_up_first(run, service, partial(failures.not_deleted, service), is_skipped=bool(run.input.get(SKIP_BACKUP)))


def upgraded_from(service: Service) -> Revision | None:
    """Return the last revision, if another version of the package or the server is desired."""
    last = service.revisions.select_related("version").order_by("-number").first()
    return last if last and _versions(last) != _versions(service) else None


def _versions(state: Revision | Service) -> tuple[object, str]:
    return state.version_id, server_version(state.version, state.plan, state.values)


def is_backed_up(service: Service) -> bool:
    """Return whether the service's backups are on, and can be taken."""
    is_on = BackupSchedule.objects.filter(service=service, enabled=True).exists()
    return is_on and "unsupported" not in selectors.declared(selectors.as_applied(service))


def back_up_first(
    run: Run, service: Service, failure: Callable[[str], OperationFailed], *, is_skipped: bool, step: str = STEP
) -> None:
    """Return once a backup that began after the request has succeeded; the operation holds no worker meanwhile."""

    def not_taken(backup: Operation) -> OperationFailed:
        return failure("It was cancelled." if backup.state != State.FAILED else (backup.error or {})["detail"])

    is_taken = any(one["name"] == step for one in run.steps) or is_backed_up(service)
    if run.is_done(step) or not (is_taken or step == DATABASE_STEP):
        return
    following = next((one["name"] for one in run.steps if one["state"] == "pending"), "")
    run.insert_steps([(step, TITLES[step])], before=following)
    if is_skipped or not is_taken:
        run.skip(step, "as requested" if is_skipped else f"Warning: {errors.database_not_backed_up(service.name)}")
        return
    run.extend_deadline(jobs.JOB_SECONDS, step)
    with run.step(step):
        try:
            request = partial(actions.request_backup, service, None)
            children.delegate(run, step, request, not_taken, kind="back_up", subject_id=service.pk)
        except OperationInProgress as busy:
            backup = Operation.objects.get(pk=busy.extra["operation"])
            run.set_step_operation(step, backup.pk)
            run.detail(step, f"Waiting for “{backup.summary}” to finish")
            raise WaitFor(backup.pk) from None
        except OperationFailed:
            raise
        except AppError as refusal:
            raise failure(refusal.detail) from refusal
