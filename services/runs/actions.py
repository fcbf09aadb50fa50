"""Requests to start and to stop a run."""

from __future__ import annotations

from django.db import transaction
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from catalog.rules.definition import is_job
from services.core.actions.service_requests import lock_present
from services.core.errors import service_not_installed, service_suspended
from services.core.models import Service
from services.runs import errors, rules, selectors
from services.runs.models import JobRun


@transaction.atomic
def request_run(service: Service, user: User | None, reason: str = "", command: str = "") -> JobRun:
    """Return a new run, whose operation creates its Job; raise unless the job or the command is installed and at rest.

    An app's only command need not be named.
    """
    row = lock_present(service)
    if not selectors.has_runs(row):
        latest = row.package.latest
        raise errors.not_a_job(row.name, after_upgrade=latest is not None and "runs" in latest.definition)
    if not row.is_installed:
        raise service_not_installed(row.name)
    if row.suspension:
        raise service_suspended(row.name)
    command = _chosen_command(row, command)
    check_at_rest(row, command)
    number = selectors.next_number(row)
    return JobRun.objects.create(
        service=row, number=number, command=command, trigger=rules.REQUEST, reason=reason[:200], requested_by=user,
        started_at=timezone.now(), operation=_request(row, user, "start_run", f"Start run {number}", number),
    )  # fmt: skip


@transaction.atomic
def request_stop(service: Service, user: User, number: int) -> Operation:
    """Return the operation that stops a run; raise RunNotFound or RunEnded."""
    row = lock_present(service)
    if selectors.get_run(row, number).state not in rules.UNFINISHED:
        raise errors.ended(number)
    return _request(row, user, "stop_run", f"Stop run {number}", number)


def check_at_rest(service: Service, command: str = "") -> None:
    """Raise RunInProgress while a job, or this command of an app, has an unfinished run."""
    if other := selectors.unfinished(service).filter(command=command).first():
        raise errors.in_progress(other.number)


def _chosen_command(service: Service, command: str) -> str:
    names = [one.name for one in selectors.commands_of(service, timezone.now())]
    if command in names or (not command and is_job(service.version.definition)):
        return command
    if command or len(names) != 1:
        raise errors.unknown_command(service.name, names)
    return names[0]


def _request(service: Service, user: User | None, kind: str, summary: str, number: int) -> Operation:
    """Start an operation on the service's runs, beside any on the service itself: an install waits for its run."""
    operation = operations.request(
        kind=kind, organization=service.organization, summary=summary,
        subject=("runs", service.pk, service.name), requested_by=user, input={"number": number}, supersede=False,
    )  # fmt: skip
    detail = {"number": number, "operation": str(operation.pk)}
    write_audit(service.organization, user, f"service.{kind}", ("service", service.pk, service.name), detail)
    return operation
