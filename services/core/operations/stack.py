"""Install, change and uninstall a stack: one operation per member, in sequence, without occupying a worker to wait.

The stack's operation only starts the next member's operation and is suspended until that ends. Its progress is read
from the database, so it may be killed at any moment; each member's own operation reports what it leaves behind.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from typing import Any

from django.db import IntegrityError, transaction
from django.db.models import F

from anywhere.clusters.connection import access_of
from anywhere.clusters.rules.findings import Finding
from anywhere.helm.errors import InvalidChart
from anywhere.operations.errors import OperationFailed
from anywhere.operations.models import ACTIVE, Operation, State
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.core.actions import service_requests
from services.core.models import Service, ServiceState, Stack, StackState
from services.core.operations import children, failures
from services.core.operations.checks import permissions, preflight
from services.core.operations.release import desired_release, recovery
from services.core.rules import stacks as rules
from services.core.rules import undo
from services.core.rules.checks import preflight_findings
from services.core.selectors import free_names, stack_details

DEADLINE_SECONDS = 6 * 3600
RETRY = {"action": "retry", "title": "Retry", "detail": "Continues where it stopped; what is installed stays."}
CHANGE = {"action": "change", "detail": "Correct the values of this service, then retry the stack."}
UNINSTALL = {
    "action": "uninstall",
    "title": "Uninstall",
    "detail": "Remove all services of the stack; their volumes are retained.",
}
UNINSTALL_REST = {"action": "uninstall", "title": "Uninstall the rest", "detail": "Continues where it stopped."}


@handler("install_stack", steps=(), deadline_seconds=DEADLINE_SECONDS, verifies=True, stops_itself=True)
def install_stack(run: Run) -> None:
    """Check that all members fit together, then install the remaining members in order."""
    _apply_members(run, "installed")


@handler("change_stack", steps=(), deadline_seconds=DEADLINE_SECONDS, verifies=True, stops_itself=True)
def change_stack(run: Run) -> None:
    """Apply the desired state of each member, in order; those that do not change are left alone."""
    _apply_members(run, "changed")


def _apply_members(run: Run, verb: str) -> None:
    stack = _load_stack(run)
    run.confirm()
    run.left_behind = _progress(stack, verb)
    children.stop_if_requested(run)
    _preflight(run, stack)
    for service in stack_details.members(stack):
        if not run.is_done(service.member):
            _apply_member(run, stack, service, verb)
    run.result = {
        "services": [{"id": str(s.pk), "name": s.name, "member": s.member} for s in stack_details.members(stack)]
    }


def _load_stack(run: Run) -> Stack:
    related = ("cluster", "package", "version", "organization")
    return Stack.objects.select_related(*related).get(pk=str(run.operation.subject_id))


@contextmanager
def _locked(stack: Stack) -> Iterator[None]:
    """Open a transaction that locks the stack's row; always before service and operation rows, as requests do."""
    with transaction.atomic():
        Stack.locking().only("pk").get(pk=stack.pk)
        yield


def _progress(stack: Stack, verb: str) -> str:
    done: list[str] = []
    begun: list[str] = []
    untouched: list[str] = []
    for service in stack_details.members(stack):
        if verb == "uninstalled":
            kind = done if service.state == ServiceState.UNINSTALLED else untouched
        else:
            kind = done if _is_installed(service) else begun if _is_started(service) else untouched
        kind.append(service.name)
    return rules.progress_message(done, begun, untouched, verb)


def _is_started(service: Service) -> bool:
    """Return whether an operation for the member's current desired state got as far as Helm."""
    newest = service.operation
    return service.is_installed and newest is not None and newest.generation >= service.generation


def _is_installed(service: Service) -> bool:
    return service.state == ServiceState.PRESENT and service.applied_generation >= service.generation


# the check of all members together


def _preflight(run: Run, stack: Stack) -> None:
    planned = [service for service in stack_details.members(stack) if service.state == ServiceState.PLANNED]
    if not planned:
        if not run.is_done("preflight"):
            run.skip("preflight", "already done")
        return
    if "lacking" in run.checkpoint:  # the step shows the awaited permissions, so it is not restarted
        with recovery.requeued_after_outage(run, stack.cluster), run.connect(access_of(stack.cluster)) as gateways:
            permissions.keep_waiting(run, gateways.kubernetes)
    with run.step("preflight"):
        for service in planned:
            desired_release.ensure_secrets(run, service)
        titles = {service.pk: stack_details.member_title(stack, service) for service in planned}
        with recovery.requeued_after_outage(run, stack.cluster), run.connect(access_of(stack.cluster)) as gateways:
            parts = [(titles[service.pk], desired_release.of_service(service)) for service in planned]
            for _, wanted in parts:
                run.secrets |= set(wanted.secret_values)
            try:
                rendered = preflight.render_parts(stack.cluster, gateways, parts)
            except InvalidChart as exc:
                raise _does_not_fit(Finding("error", exc.code, exc.title, exc.detail)) from exc
            found = preflight.findings_for_stack(stack.cluster, gateways, rendered)
        for finding in found:
            level = {"error": "error", "warning": "warning"}.get(finding.level, "info")
            run.log(f"{finding.title}: {finding.detail} {finding.fix}", level=level, step="preflight")
        errors = [finding for finding in found if finding.level == "error"]
        if errors:
            permissions.wait_for(run, errors)
            raise _does_not_fit(*errors)
        _activate_members(run, stack, planned)


def _does_not_fit(*errors: Finding) -> OperationFailed:
    return failures.findings_failure(errors, "Nothing was created on the cluster.", [RETRY, UNINSTALL])


def _activate_members(run: Run, stack: Stack, planned: Sequence[Service]) -> None:
    """Mark all planned members as present, or none of them: their names may have been taken meanwhile."""
    cluster, namespace = planned[0].cluster, planned[0].namespace
    try:
        with transaction.atomic():
            free_names.lock_namespace(cluster, namespace)
            known = [service.pk for service in planned]
            if taken := free_names.name_conflict(cluster, namespace, [service.name for service in planned], known):
                raise _does_not_fit(_name_taken(taken.detail))
            with _locked(stack), run.fenced():
                Service.objects.filter(pk__in=known, state=ServiceState.PLANNED).update(
                    state=ServiceState.PRESENT, reason="Waiting for earlier members"
                )
    except IntegrityError:
        detail = "Another service with the name of a member was installed in the meantime."
        raise _does_not_fit(_name_taken(detail)) from None


def _name_taken(detail: str) -> Finding:
    fix = "Uninstall this stack, and install it under another name."
    return replace(preflight_findings.name_taken(detail), fix=fix)


# one member


def _apply_member(run: Run, stack: Stack, service: Service, verb: str) -> None:
    if service.state == ServiceState.UNINSTALLED:
        run.skip(service.member, "uninstalled")
        return
    if service.suspension and service.has_deferred_change:
        run.skip(service.member, "waits until it is resumed")
        return
    with run.step(service.member):
        child = _current_operation(run, service)
        if child is None and (_has_failed(service) or not _is_installed(service)):
            child = children.start(run, partial(_request_apply, run, stack, service, verb))
        if child is None:
            run.detail(service.member, "already installed" if verb == "installed" else "unchanged")
            return
        children.wait_for(run, service.member, child, partial(_member_failure, stack, service, verb))
        run.log(f"{service.name} is {verb}.", step=service.member)


def _request_apply(run: Run, stack: Stack, service: Service, verb: str) -> Operation:
    changes = (run.input.get("changes") or {}).get(service.member)
    if not service.is_installed:
        return _start_operation(run, service, "install", f"{service_requests.install_summary(service)} in {stack.name}")
    if verb == "changed" and changes:
        return _start_operation(run, service, "change", f"Change with {stack.name}", changes=changes)
    return _start_operation(run, service, "retry", f"Apply again in {stack.name}")


def _current_operation(run: Run, service: Service) -> Operation | None:
    """Return the member's latest operation if it is active or newer than the stack's operation, else None."""
    newest = service.operation
    if newest is None or (newest.state not in ACTIVE and newest.created_at < run.operation.created_at):
        return None
    return newest


def _has_failed(service: Service) -> bool:
    return service.operation is not None and service.operation.state != State.SUCCEEDED


def _start_operation(run: Run, service: Service, kind: str, summary: str, **options: Any) -> Operation:
    with desired_release.locked(service):
        who = run.operation.requested_by
        child = service_requests.start_operation(service, who, kind, summary, parent=run.operation, **options)
    transaction.on_commit(lambda: run.log(f"{summary}: {service.name}.", step=service.member))
    return child


def _member_failure(stack: Stack, service: Service, verb: str, child: Operation) -> OperationFailed:
    """Return the failure of the stack's operation: the cause is the member's."""
    next_actions = [UNINSTALL_REST] if verb == "uninstalled" else [RETRY, UNINSTALL]
    offered = (action["action"] for action in (child.error or {}).get("next") or [])
    if verb != "uninstalled" and "change" in offered:
        next_actions.insert(0, {**CHANGE, "title": f"Change values of {service.name}"})
    return children.child_failure(child, f"{service.name}: ", _progress(stack, verb), next_actions)


# uninstall


@handler("uninstall_stack", steps=(), deadline_seconds=DEADLINE_SECONDS, verifies=True, stops_itself=True)
def uninstall_stack(run: Run) -> None:
    """Uninstall the members, those bound to others first; their volumes stay unless the input says otherwise."""
    stack = _load_stack(run)
    run.confirm()
    run.left_behind = _progress(stack, "uninstalled")
    children.stop_if_requested(run)
    members = stack_details.members(stack)
    for service in reversed(members):
        if not run.is_done(service.member):
            _uninstall_member(run, stack, service)
    with _locked(stack), run.fenced():
        Stack.objects.filter(pk=stack.pk).update(state=StackState.UNINSTALLED)
    kept = [claim for service in stack_details.members(stack) for claim in service.data_kept]
    run.result = {"data_kept": kept, "data_deleted": bool(run.input.get("delete_data")) and not kept}
    results = Operation.objects.filter(parent=run.operation, result__has_key="left").values_list(
        "result__left", flat=True
    )
    for sentence in sorted({sentence for left in results for sentence in left}):
        run.log(sentence, level="warning")


def _drop_planned(stack: Stack, service: Service) -> None:
    """Delete a member that was never installed; the stack keeps its generation, which must never decrease."""
    planned = Service.objects.select_for_update(of=("self",)).filter(pk=service.pk, state=ServiceState.PLANNED)
    if row := planned.only("pk", "generation").first():
        Stack.objects.filter(pk=stack.pk).update(dropped_generations=F("dropped_generations") + row.generation)
        row.delete()


def _uninstall_member(run: Run, stack: Stack, service: Service) -> None:
    if service.state == ServiceState.UNINSTALLED:
        child = children.find(run, subject_id=service.pk, state=State.SUCCEEDED)
        with run.step(service.member):
            if child is None:
                run.detail(service.member, "already uninstalled")
            else:
                run.log(f"{service.name} is uninstalled.", step=service.member)
        return
    with run.step(service.member):
        if service.state == ServiceState.PLANNED:
            run.detail(service.member, "was never installed")
            with _locked(stack), run.fenced():
                _drop_planned(stack, service)
            return
        data = {key: bool(run.input.get(key)) for key in ("delete_data", "delete_data_later")}
        summary = f"{undo.uninstall_summary(**data)} with {stack.name}"
        request = partial(_start_operation, run, service, "uninstall", summary, extra=data)
        failure = partial(_member_failure, stack, service, "uninstalled")
        children.delegate(run, service.member, request, failure, subject_id=service.pk)
        run.log(f"{service.name} is uninstalled.", step=service.member)
