"""Creates, changes, deletes and restores a topic, and resets the offsets of a consumer group."""

from __future__ import annotations

import re
import shlex
from collections.abc import Callable
from contextlib import suppress
from functools import partial

from anywhere.clusters.connection import access_of
from anywhere.kubernetes.errors import GatewayError, Stopped
from anywhere.lib import redact
from anywhere.operations.errors import Cancelled
from anywhere.operations.models import Operation
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from catalog.rules.values import put
from services.backups.operations.before_changes import back_up_first
from services.backups.operations.job_runs import stop_import
from services.backups.operations.methods.export import run_import
from services.backups.rules import jobs, reports
from services.backups.selectors import hooks_of, newest_of_each_volume
from services.core.actions.service_requests import request_patch
from services.core.errors import CommandRefused
from services.core.models import Service
from services.core.operations import children
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release.opened_release import opened_release
from services.core.selectors.effective_values import merged_values
from services.logins import errors
from services.logins.topics import actions, rules

SERVER, VALUES = "server", "values"
VALUES_STEP = (VALUES, "Update the values, if they declare it")
COMMAND_SECONDS = 600


@handler("create_topic", steps=((SERVER, "Create the topic"),), deadline_seconds=900)
def create_topic(run: Run) -> None:
    """Create the topic that the input describes."""
    _ask(run, "create", *_description(run))


@handler("change_topic", steps=((SERVER, "Change the topic"), VALUES_STEP), deadline_seconds=3600, stops_itself=True)
def change_topic(run: Run) -> None:
    """Change a topic on the server first, so that a setting that it refuses never reaches the values."""
    children.stop_if_requested(run)
    _ask(run, "change", *_description(run))
    run.left_behind = "The topic is changed, but the values may declare it as it was. Change it again."
    _declare(run, partial(rules.changed, partitions=run.input["partitions"], settings=run.input["settings"]))


@handler("delete_topic", steps=(VALUES_STEP, (SERVER, "Delete its records")), deadline_seconds=3600, stops_itself=True)
def delete_topic(run: Run) -> None:
    """Delete a topic after a backup, and after it has left the values, which would create it again."""
    children.stop_if_requested(run)
    service, name, is_skipped = _service(run), run.input["name"], run.input["skip_backup"]
    run.left_behind = f"The topic {name} was not deleted."
    actions.check_deletable(service, name, skip_backup=is_skipped)  # again after each wait
    back_up_first(run, service, partial(errors.not_backed_up, f"topic {name}"), is_skipped=is_skipped)
    if not is_skipped:
        _check_backup(service, name)
    _declare(run, rules.without)
    run.left_behind = ""
    _ask(run, "delete")


@handler("reset_offsets", steps=((SERVER, "Reset the offsets"),), deadline_seconds=900)
def reset_offsets(run: Run) -> None:
    """Set where a group goes on; the result has its former offsets."""
    _ask(run, "reset-offsets", run.input["partition"], run.input["group"], run.input["to"])
    run.result = {"output": run.checkpoint["output"]}


@handler("restore_topic", steps=((SERVER, "Import the topic"),), deadline_seconds=jobs.JOB_SECONDS, stops_itself=True)
def restore_topic(run: Run) -> None:
    """Give a backup to the hook that imports one topic. A stop ends the job, which may be filling the volumes."""
    try:
        _import_topic(run)
    except Cancelled, Stopped:
        if not run.is_stop_requested():
            raise
        run.ignore_stops()
        run.left_behind = "Its job could not be stopped, and runs to completion."
        service = _service(run)
        with suppress(GatewayError), run.connect(access_of(service.cluster)) as gateways:
            stop_import(gateways.kubernetes, service, run.operation.pk)
            run.left_behind = f"If it has created the topic {run.input['new_name']}, that may lack records."
        raise Cancelled(run.left_behind) from None


def _import_topic(run: Run) -> None:
    with opened_release(run) as (service, gateways, manifest), run.step(SERVER):
        hooks = hooks_of(service)
        actions.check_changeable(service)
        if "importTopic" not in hooks:
            raise errors.topic_not_restored(errors.NO_RECORDS_IN_BACKUPS)
        command = f"{hooks['importTopic'].rstrip()} {shlex.join([run.input['name'], run.input['new_name']])}"
        problem = run_import(
            run, gateways.kubernetes, service, manifest, {**hooks, "import": command},
            source=service, snapshot=run.input["snapshot"], key=run.operation.pk, step=SERVER,
        )  # fmt: skip
        if problem:
            raise errors.topic_not_restored(problem)


def _service(run: Run) -> Service:
    return Service.objects.get(pk=str(run.operation.subject_id))


def _check_backup(service: Service, name: str) -> None:
    """Raise when the newest backup warns about the topic, as it does for records behind an open transaction."""
    for backup in newest_of_each_volume(service):
        for warning in backup.warnings:
            if re.search(rf" {re.escape(name)}(,|\.$)", warning):
                raise errors.not_backed_up(f"topic {name}", warning)


def _description(run: Run) -> list[str]:
    settings = (key if value is None else f"{key}={value}" for key, value in run.input["settings"].items())
    return [str(run.input["partitions"] or 0), *settings]


def _ask(run: Run, verb: str, *arguments: str) -> None:
    """Run a verb of the package's command for the topic, and log what it prints."""
    if run.is_done(SERVER):
        return
    with opened_release(run) as (service, gateways, _), run.step(SERVER):
        actions.check_changeable(service)
        command = [*service.version.definition["topics"]["command"], verb, run.input["name"], *arguments]
        try:
            lines = CommandTarget.of(gateways.kubernetes, service, "").ask(command, COMMAND_SECONDS).splitlines()
        except CommandRefused as refusal:
            raise children.as_failure(refusal) from refusal
        run.save_checkpoint(output=redact.data(lines, run.secrets))
        for line in reports.without_remarks(lines):
            run.log(line, step=SERVER)
        run.warn(SERVER, reports.warnings(lines))


def _declare(run: Run, topics_after: Callable[[rules.Values, str], list[rules.Values]]) -> None:
    name = run.input["name"]

    def patch(row: Service) -> rules.Values:
        return put({}, rules.DECLARED, topics_after(merged_values(row), name))

    def request() -> Operation | None:
        if not rules.is_declared(merged_values(service := _service(run)), name):
            return None
        return request_patch(service, None, run.operation.summary, patch)

    children.delegate_in_turn(run, VALUES, request, kind="change")
