"""Errors of runs."""

from __future__ import annotations

from collections.abc import Sequence

from anywhere.lib.errors import ConflictFault, NotFoundFault


class NotAJob(ConflictFault):
    """The service's version of its package has no runs."""

    code = "runs.not_a_job"
    title = "This service has no runs"


class CommandUnknown(ConflictFault):
    """A run of an app names one of its scheduled commands, and a run of a job names none."""

    code = "runs.unknown_command"
    title = "Choose a scheduled command"


class RunInProgress(ConflictFault):
    """A run is started on request only while no other of the job or command is under way."""

    code = "runs.in_progress"
    title = "A run is in progress"


class RunEnded(ConflictFault):
    """Only a pending or running run can be stopped."""

    code = "runs.ended"
    title = "The run has ended"


class RunNotFound(NotFoundFault):
    """The service has no run of this number, or it is no longer kept."""

    code = "runs.not_found"
    title = "There is no such run"


def not_a_job(name: str, *, after_upgrade: bool) -> NotAJob:
    """Return the error for a service without runs; `after_upgrade` says that a newer version has them."""
    return NotAJob(f"Upgrade {name} to the newest version first." if after_upgrade else f"{name} is not a job.")


def unknown_command(name: str, commands: Sequence[str]) -> CommandUnknown:
    """Return the error that lists the commands to choose from."""
    return CommandUnknown(f"{name} has {'these: ' + ', '.join(commands) if commands else 'no scheduled commands'}.")


def in_progress(number: int) -> RunInProgress:
    """Return the error that names the run under way."""
    return RunInProgress(f"Run {number} has not ended. Wait for it, or stop it.")


def ended(number: int) -> RunEnded:
    """Return the error for stopping a run that is over."""
    return RunEnded(f"Run {number} has ended, so there is nothing to stop.")


def run_not_found(name: str, kept: int) -> RunNotFound:
    """Return the error for an unknown number."""
    return RunNotFound(f"{name} has no run of this number. Its last {kept} runs are kept.")
