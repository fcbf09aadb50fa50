"""Rotates passwords without a failed request: the phases of `rules`, with the bound services restarted in between."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from django.utils import timezone

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes import kinds
from anywhere.kubernetes.objects import kind_of, text_at
from anywhere.lib.times import format_time, parse_time
from anywhere.operations.errors import CheckAgain, OperationFailed
from anywhere.operations.models import Operation
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from catalog.rules.definition import is_job
from services.core.actions.service_requests import request_patch, request_restart
from services.core.errors import CommandRefused
from services.core.models import Service
from services.core.operations import children
from services.core.operations.probing.probe_step import refresh_server_mounts
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release.opened_release import opened_release
from services.core.rules.values import logins
from services.logins import actions, errors, rules, selectors

STEPS = (
    ("open", "Add the new password"),
    ("switch", "Update the binding"),
    ("drain", "Wait until the old password is unused"),
    ("close", "Revoke the old password"),
)
END_INTERRUPTED = ("end", "Revoke the passwords of an interrupted rotation")
DRAIN_SECONDS, DRAIN_SECONDS_AFTER_LEAK = 300, 30
HOLD_SECONDS, RECHECK_SECONDS, ASK_SECONDS = 10, 10, 20


@handler("rotate", steps=STEPS, deadline_seconds=3600, stops_itself=True)
def rotate(run: Run) -> None:
    """Rotate the passwords of the users that the input names."""
    users, is_leak = run.input["users"], run.input["is_leak"]
    run.left_behind = errors.BOTH_WORK
    children.stop_if_requested(run)
    run.extend_deadline(60 * run.input["overlap"], "overlap")

    def closed(row: Service, internal: Sequence[str] = ()) -> rules.Patch:
        passwords = actions.passwords(row) | {path: actions.new_password() for path in internal}
        now = format_time(timezone.now(), numeric_offset=True)
        return rules.closed(row.values, passwords, users, actions.new_password, now)

    service = _service(run)
    internal = ("seed", *selectors.declared(service).get("internal", ())) if is_leak else ()
    is_interrupted = any("other" in entry for entry in logins.entries(service.values).values())
    if is_leak and is_interrupted and not children.find(run):
        run.insert_steps([END_INTERRUPTED], before="open")
    try:
        if run.steps[0]["name"] == END_INTERRUPTED[0]:
            _change(run, END_INTERRUPTED[0], closed)
        _change(run, "open", lambda row: rules.opened(row.values, actions.passwords(row), users, actions.new_password))
        _change(run, "switch", lambda row: rules.switched(row.values, users))
        if not run.is_done("drain"):
            _restart_apps(run, _apps(run))
            with run.step("drain"):
                _drain(run)
        _change(run, "close", partial(closed, internal=internal))
    except OperationFailed as failure:
        error = failure.as_error()
        words = {key: error[key] for key in ("code", "title", "whose")}
        raise OperationFailed(error["detail"], kept=errors.BOTH_WORK, **words) from failure
    if is_leak and (note := selectors.declared(service).get("afterLeak")):
        run.log(note, level="warning", step="close")


def _service(run: Run) -> Service:
    return Service.objects.select_related("version", "cluster").get(pk=str(run.operation.subject_id))


def _apps(run: Run) -> list[Service]:
    """Return the running services that log in as one of the users."""
    bound = selectors.apps_by_user(_service(run))
    apps = dict.fromkeys(app for user in run.input["users"] for app in bound.get(user, ()))
    return [app for app in apps if app.is_installed and not app.suspension]


def _change(run: Run, step: str, patch: Callable[[Service], rules.Patch]) -> None:
    summary = f"Rotation: {dict([*STEPS, END_INTERRUPTED])[step].lower()}"
    children.delegate_in_turn(run, step, lambda: request_patch(_service(run), None, summary, patch), summary=summary)


def _restart_apps(run: Run, apps: list[Service]) -> None:
    """Restart one service after the other. After a leak, one that fails does not keep the former password alive."""
    steps = {f"restart-{app.pk.hex[-12:]}": app for app in apps if not is_job(app.version.definition)}
    run.insert_steps([(step, f"Restart {app.name}") for step, app in steps.items()], before="drain")
    run.extend_deadline(900 * len(steps), "restarts")
    for step, app in steps.items():
        try:
            children.delegate_in_turn(run, step, partial(request_restart, app, None), subject_id=app.pk)
        except OperationFailed as failure:
            is_asleep = failure.code == "restart.no_workloads"
            if not (is_asleep or run.input["is_leak"]):
                raise
            run.skip(step, "It has no running pods." if is_asleep else f"Warning: {failure.title}")
            if not is_asleep:
                run.log(f"{app.name} was not restarted, and loses its access.", level="warning", step=step)


def _drain(run: Run) -> None:
    """Wait for the overlap, and for a limited time while the former password is in use."""
    if "drains_since" not in run.checkpoint:
        with opened_release(run) as (service, gateways, _):  # its consoles and reports log in with mounted passwords
            refresh_server_mounts(gateways, service)
        run.save_checkpoint(drains_since=timezone.now().isoformat())
    since, overlap = parse_time(run.checkpoint["drains_since"]) or timezone.now(), 60 * run.input["overlap"]
    if (left := overlap - (timezone.now() - since).total_seconds()) > 0:
        run.detail("drain", f"Both passwords work for another {left / 60:.0f} min")
        raise CheckAgain(min(left, 300))
    patience, began = DRAIN_SECONDS_AFTER_LEAK if run.input["is_leak"] else DRAIN_SECONDS, run.clock.now()
    with opened_release(run) as (service, gateways, _):
        while users := _users_of_former(run, gateways, service):
            if (timezone.now() - since).total_seconds() > overlap + patience:
                run.log(f"The old password is revoked, although {users} had it.", level="warning", step="drain")
                break
            run.detail("drain", f"It is in use by {users}")
            if run.clock.now() - began > HOLD_SECONDS:
                raise CheckAgain(RECHECK_SECONDS)
            run.sleep(1)
    run.detail("drain", "")


def _users_of_former(run: Run, gateways: Gateways, service: Service) -> str:
    """Name what may still use a former password: pods from before the switch, else open sessions; "" if nothing."""
    switch = Operation.objects.filter(parent=run.operation, subject_id=service.pk).latest("created_at")
    for app in _apps(run):
        selector = f"app.kubernetes.io/instance={app.name}"
        for pod in gateways.kubernetes.list(kinds.collection("Pod"), app.namespace, label_selector=selector):
            made = parse_time(text_at(pod, "metadata", "creationTimestamp"))
            is_leaving = "deletionTimestamp" in pod["metadata"]
            is_of_job = any(kind_of(one) == "Job" for one in pod["metadata"].get("ownerReferences") or [])
            is_older = made is not None and made < (switch.finished_at or made)
            if text_at(pod, "status", "phase") == "Running" and (is_leaving or (is_of_job and is_older)):
                return f"the pod {pod['metadata']['name']}"
    if command := selectors.declared(service).get("sessions"):
        target = CommandTarget.of(gateways.kubernetes, service, "")
        for user, slot in rules.closing(service.values, run.input["users"]).items():
            try:
                count = target.ask([*command, user, slot], ASK_SECONDS)
            except CommandRefused:
                return "sessions that could not be counted"
            if count.isdecimal() and int(count):
                return f"{count} of the sessions of {user}"
    return ""
