"""Promotes a standby, and reopens a source.

The source is fenced before its last position is read, so no acknowledged write lies beyond that position. Until Helm
is asked to change the standby, a failure lifts the fence again; from then on the standby may take writes.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from typing import Any, NoReturn

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.kubernetes.errors import Stopped
from anywhere.lib.inheritance import Occasion
from anywhere.lib.times import format_time
from anywhere.operations.errors import Cancelled, OperationFailed, WaitFor
from anywhere.operations.models import ACTIVE, Operation, State
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from catalog.rules.values import difference, find, insert_secrets, put
from services.core.actions import succession
from services.core.actions.service_choices import patched_choice
from services.core.actions.service_requests import save_choice, start_operation
from services.core.models import Service, ServiceState, Suspension
from services.core.operations import children
from services.core.operations.checks import carry_check
from services.core.operations.probing import probe_step
from services.standbys import actions, selectors
from services.standbys.models import Stage, Standby
from services.standbys.operations import failures
from services.standbys.operations.servers import Servers, reported, servers_of

STEPS = (
    ("catch-up", "Wait for the standby to catch up"),
    ("fence", "Stop writes on the source"),
    ("verify", "Verify that the standby has the last commit"),
    ("promote", "Promote the standby"),
    ("suspend", "Wait for the source to stop"),
    probe_step.STEP,
)
REOPEN_STEPS = (("resume", "Start the source"), ("unfence", "Accept clients"), probe_step.STEP)
ROUNDS, CLOSE_SECONDS = 5, 15  # catching up is repeated until it takes no longer than this
STALLED_SECONDS = 180
VERIFY_SECONDS = 45
PROMOTE_SECONDS = 70
STOP_PATIENCE = timedelta(seconds=30)


@handler("promote_standby", steps=STEPS, deadline_seconds=24 * 3600, verifies=True, stops_itself=True)
def promote_standby(run: Run) -> None:
    """Hand the writes over from the source to the standby."""
    standby = _load(run)
    run.confirm()
    if "error" in run.checkpoint:
        _undo(run)
    if standby.stage == Stage.FOLLOWING:
        try:
            (_check_standby if run.input["is_source_off"] else _hand_over)(run, standby)
            run.raise_if_cancelled()
        except (OperationFailed, Cancelled, Stopped) as stop:
            run.save_checkpoint(error=stop.as_error() if isinstance(stop, OperationFailed) else None)
            _undo(run)
        _suspend_source(run)
    run.ignore_stops()
    for step in ("catch-up", "fence", "verify"):
        run.skip(step)
    if not run.is_done("promote"):
        _promote(run, standby)
    if not run.is_done("suspend"):
        with run.step("suspend"):
            if not _has_stopped(run, standby.source):
                run.log(failures.STOPS_LATER, level="warning", step="suspend")
    _probe(run, standby.service)


@handler("reopen_source", steps=REOPEN_STEPS, deadline_seconds=45 * 60)
def reopen_source(run: Run) -> None:
    """Wait for a source that is being started, and lift its fence."""
    standby = _load(run)
    if not run.is_done("unfence"):
        _reopen(run, standby)
    _probe(run, standby.source)


def _reopen(run: Run, standby: Standby) -> None:
    if start := children.find(run, kind="resume") or children.find(run, kind="install"):
        with run.step("resume"):
            children.wait_for(run, "resume", start)
    run.skip("resume", "it runs")
    with run.step("unfence"), servers_of(standby.source, run.connect) as source:
        source.run("unfence")  # a server that is down must not keep clients from the others
        replace(source, needs_all=True).run("unfence")
        _save(run, is_source_fenced=False)


def _probe(run: Run, service: Service) -> None:
    with run.connect(access_of(service.cluster)) as gateways:
        probe_step.probe(run, gateways, Service.objects.select_related("version", "package").get(pk=service.pk))


def _load(run: Run) -> Standby:
    standby = selectors.rows().get(operation=run.operation)
    run.secrets |= standby.service.secret_texts | standby.source.secret_texts
    return standby


def _locked(run: Run) -> Standby:
    actions.lock(Q(operation=run.operation))
    return _load(run)


def _save(run: Run, **fields: Any) -> None:
    with run.fenced():
        Standby.objects.filter(operation=run.operation).update(**fields)


def _check_standby(run: Run, standby: Standby) -> None:
    """Make sure that the standby answers before its source is given up. Promoted, it first replays what is left."""
    with run.step("catch-up"), servers_of(standby.service, run.connect) as target:
        if last := target.replay("unknown").last_commit_at:
            run.log(f"Its last commit so far is from {format_time(last)}.", step="catch-up")


def _hand_over(run: Run, standby: Standby) -> None:
    with (
        servers_of(standby.source, run.connect, needs_all=True) as source,
        servers_of(standby.service, run.connect, needs_all=True) as target,
    ):
        if not run.is_done("catch-up"):
            with run.step("catch-up"):
                _check_losses(run, source)
                _catch_up(run, source, target)
        with run.step("fence"):
            _save(run, is_source_fenced=True)
            source.run("fence")
        with run.step("verify"):
            position, end = source.position("flush"), run.clock.now() + VERIFY_SECONDS
            while not target.replay(position).has_reached:
                if run.clock.now() > end:
                    raise failures.behind(VERIFY_SECONDS)
                run.sleep(0.5)


def _check_losses(run: Run, source: Servers) -> None:
    with reported(source.service):
        if lost := carry_check.name_losses(run, source.kubernetes, source.service, "promotion", "catch-up"):
            raise failures.unavailable(source.service, " ".join(lost))


def _catch_up(run: Run, source: Servers, target: Servers) -> None:
    for _ in range(ROUNDS):
        position, seen = source.position("flush"), None
        began = advanced = run.clock.now()
        while not (replay := target.replay(position)).has_reached:
            if (replay.progress or replay.last_commit_at) and replay != seen:
                seen, advanced, last = replay, run.clock.now(), replay.last_commit_at
                run.detail("catch-up", f"It has the commits up to {format_time(last)}" if last else replay.progress)
            if run.clock.now() - advanced > STALLED_SECONDS:
                raise failures.behind(STALLED_SECONDS)
            run.sleep(2)
        if run.clock.now() - began <= CLOSE_SECONDS:
            break
    run.detail("catch-up", "")


@transaction.atomic
def _suspend_source(run: Run) -> None:
    source = _locked(run).source
    _save(run, stage=Stage.PROMOTING, problem="", behind_since=None)
    if source.state == ServiceState.PRESENT:
        actions.set_suspension(source, Suspension.SUSPENDED, run.operation)


def _has_stopped(run: Run, source: Service) -> bool:
    """Wait a little for the suspension: a pod on a lost node must not hold up the promotion."""
    suspend = children.find(run, kind="suspend")
    if suspend is None:
        return True
    is_recent = timezone.now() - suspend.created_at < STOP_PATIENCE
    if suspend.state in ACTIVE and is_recent and source.cluster.reachable is not False:
        raise WaitFor(suspend.pk)
    return suspend.state == State.SUCCEEDED


def _promote(run: Run, standby: Standby) -> None:
    try:
        with run.step("promote"):
            if run.input["is_source_off"]:  # without a fence, and it may still archive as it stops
                _has_stopped(run, standby.source)
            children.delegate(run, "promote", lambda: _request_change(run), kind="change")
            with servers_of(standby.service, run.connect) as target:
                target.run("promote", seconds=PROMOTE_SECONDS)
            if standby.source.secrets != _load(run).service.secrets:
                run.log(failures.OTHER_SECRETS, level="warning", step="promote")
            _finish(run)
    except OperationFailed as failure:
        change = children.find(run, kind="change")
        is_untouched = change and change.state != State.SUCCEEDED and not change.memory.get("checked")
        if is_untouched and children.find(run, kind="suspend") and not run.input["is_source_off"]:
            _take_back(run, failure)
            _undo(run)
        raise failures.stopped(failure.as_error(), failures.HALF_PROMOTED) from failure


@transaction.atomic
def _finish(run: Run) -> None:
    standby = _locked(run)
    if run.operation.parent_id is None:  # a move does that itself, once all its services have started
        succession.inherit(standby.source, standby.service, Occasion.PROMOTION)
    _save(run, stage=Stage.PROMOTED)


def _set_following(service: Service, *, follows: bool, source: Service | None = None) -> list[dict[str, Any]]:
    """Save the value that the package's guard keeps people from changing, and return the changes.

    From a source it takes over what has changed there since the standby was made, such as users and their passwords.
    """
    declared = service.version.definition["standby"]
    values = put({}, declared["enabled"], follows or None)
    if source and "takesOver" in source.version.definition["standby"]:
        own, theirs = (insert_secrets(one.values, one.secrets or {}) for one in (service, source))
        for path in declared.get("takesOver", ()):
            change = difference({"": find(own, path)}, {"": find(theirs, path)})
            values = put(values, path, change[""]) if change else values
    return save_choice(service, patched_choice(service, values))


def _request_change(run: Run) -> Operation:
    standby = _locked(run)
    service, parent = standby.service, run.operation
    changes = _set_following(service, follows=False, source=standby.source)
    return start_operation(
        service, parent.requested_by, "change", "Promote", {"parent_probes": True}, parent=parent, changes=changes
    )


@transaction.atomic
def _take_back(run: Run, failure: OperationFailed) -> None:
    standby = _locked(run)
    _save(run, stage=Stage.FOLLOWING)
    _set_following(standby.service, follows=True)
    actions.set_suspension(standby.source, Suspension.RESUMING, run.operation)
    run.save_checkpoint(error=failure.as_error())


def _undo(run: Run) -> NoReturn:
    """Reopen the source and end with the saved error, or as cancelled. A fence that stays is left to the sweep."""
    run.ignore_stops()
    if _load(run).is_source_fenced:
        run.insert_steps(REOPEN_STEPS)
        with suppress(OperationFailed):
            reopen_source(run)
    run.left_behind = failures.STILL_FENCED if _load(run).is_source_fenced else failures.NOT_PROMOTED
    if error := run.checkpoint["error"]:
        raise failures.stopped(error, run.left_behind)
    raise Cancelled
