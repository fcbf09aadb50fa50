"""Deletes a database: after a backup, and after it has left the values, which would create it again."""

from __future__ import annotations

from functools import partial

from anywhere.operations.models import Operation
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.backups.operations.before_changes import back_up_first
from services.core.actions.service_requests import request_patch
from services.core.errors import CommandRefused
from services.core.models import Service
from services.core.operations import children
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release.opened_release import opened_release
from services.core.selectors.effective_values import merged_values
from services.logins import actions, errors, rules, selectors

STEPS = (("unlist", "Remove it from the values"), ("delete", "Delete its data"))
DELETE_SECONDS = 600


@handler("delete_database", steps=STEPS, deadline_seconds=3600, stops_itself=True)
def delete_database(run: Run) -> None:
    """Delete the database that the input names."""
    children.stop_if_requested(run)
    service, name = Service.objects.get(pk=str(run.operation.subject_id)), run.input["name"]
    run.left_behind = f"The database {name} was not deleted."
    back_up_first(run, service, partial(errors.not_backed_up, f"database {name}"), is_skipped=run.input["skip_backup"])

    def unlisted(row: Service) -> rules.Patch:
        actions.check_deletable(row, name)
        return {"databases": [one for one in merged_values(row).get("databases", ()) if one["name"] != name] or None}

    def request() -> Operation | None:
        if name not in selectors.databases(service):
            return None
        return request_patch(service, None, f"Remove the database {name} from the values", unlisted)

    children.delegate_in_turn(run, "unlist", request, kind="change")
    with run.step("delete"), opened_release(run) as (service, gateways, _):
        command = [*service.version.definition["databases"]["delete"], name]
        try:
            CommandTarget.of(gateways.kubernetes, service, "").ask(command, DELETE_SECONDS)
        except CommandRefused as refusal:
            raise children.as_failure(refusal) from refusal
