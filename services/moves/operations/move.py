"""Moves services to another cluster, mostly by starting ordinary operations; it may be killed at any moment.

Until a service with data runs on the target, a failure or a cancellation undoes the move. From then on the target may
have newer data, so the move goes on with whatever it still can.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import NoReturn, cast

from django.db import transaction

from anywhere.accounts.models import User
from anywhere.clusters.connection import access_of
from anywhere.clusters.models import Cluster
from anywhere.kubernetes.errors import GatewayError, Stopped
from anywhere.lib import redact
from anywhere.lib.errors import AppError
from anywhere.lib.inheritance import Occasion
from anywhere.operations.errors import Cancelled, CheckAgain, OperationInProgress, WaitFor
from anywhere.operations.models import Operation, State
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.backups.operations.methods.volumes import delete_restored
from services.core.actions import service_requests, succession
from services.core.models import Service, ServiceState, Suspension
from services.core.operations import children
from services.core.operations.volumes import restoring
from services.moves import errors, rules
from services.moves.operations import check, failures, successors, volumes
from services.runs.actions import check_at_rest
from services.standbys import actions as standbys
from services.standbys.selectors import takeover

DEADLINE_SECONDS = 7 * 24 * 3600


@dataclass(frozen=True)
class MovingService:
    """One service of a running move. The checkpoint has each step's child operation under the step's name."""

    run: Run
    target: Cluster
    place: int
    id: str
    method: rules.Method
    generation: int

    @property
    def user(self) -> User:
        """Return who requested the move."""
        return cast(User, self.run.operation.requested_by)

    def step(self, part: rules.Part) -> str:
        """Return the name of one of its steps."""
        return f"{part}-{self.place}"

    def child(self, part: rules.Part) -> Operation | None:
        """Return the operation of a step, once it is requested."""
        return children.find(self.run, pk__in=[self.run.checkpoint.get(self.step(part))])

    def source(self) -> Service:
        """Return the present row of the service that moves."""
        return Service.objects.select_related("cluster").get(pk=self.id)

    def successor(self) -> Service | None:
        """Return the service on the target, while there is one."""
        install = self.child("prepare" if self.method == "standby" else "start")
        rows = Service.objects.filter(state=ServiceState.PRESENT)
        return rows.filter(pk=str(install.subject_id)).first() if install else None

    def delegate(self, part: rules.Part, request: Callable[[], Operation]) -> None:
        """Request a step's operation once, and return when it has succeeded."""
        step = self.step(part)

        def request_and_save() -> Operation:
            child = request()
            self.run.save_checkpoint(**{step: str(child.pk)})
            return child

        try:
            children.delegate(self.run, step, request_and_save, pk__in=[self.run.checkpoint.get(step)])
        except OperationInProgress as busy:
            raise WaitFor(busy.extra["operation"]) from None


@handler("move", steps=(), deadline_seconds=DEADLINE_SECONDS, verifies=True, stops_itself=True)
def move(run: Run) -> None:
    """Check, copy ahead, stop, copy the rest, start on the target, and uninstall what has started there."""
    run.confirm()
    target = Cluster.objects.get(pk=run.input["cluster"])
    members = [MovingService(run, target, place, **one) for place, one in enumerate(run.input["services"])]
    for member in members:
        run.secrets |= member.source().secret_texts
    steps = {"check": partial(_check, run, members)}
    for part, place in rules.steps([member.method for member in members]):
        steps[members[place].step(part)] = partial(FORWARD[part], members[place])
    for name, work in steps.items():
        if not _is_over(run, name):
            _decide(run, members)
            _attempt(run, name, work)
    run.result = {"services": {one.id: str(successor.pk) for one in members if (successor := one.successor())}}
    if unfinished := [one.source().name for one in members if one.source().state == ServiceState.PRESENT]:
        kept = failures.partly_moved(unfinished, members[0].source().cluster.name, target.name)
        raise failures.stopped(run.checkpoint["error"], kept)


def _decide(run: Run, members: list[MovingService]) -> None:
    """Return if the move goes on; otherwise undo it."""
    is_cancelled = False
    if "direction" not in run.checkpoint:
        try:
            # Once data is served on the target, only its outcome tells which cluster has the newest data.
            if any(_has_run(one) or one.child("start" if one.method == "standby" else "remove") for one in members):
                run.ignore_stops()
            children.stop_if_requested(run)
        except Cancelled:
            is_cancelled = True
        if not is_cancelled and "error" not in run.checkpoint:
            return
        has_arrived = any(map(_has_newer_data, members)) or all(run.is_done(one.step("start")) for one in members)
        run.save_checkpoint(direction="forward" if has_arrived else "back")
    run.ignore_stops()
    if run.checkpoint["direction"] == "back":
        _undo(run, members)


def _has_newer_data(member: MovingService) -> bool:
    """Return whether its successor has taken over."""
    if member.method == "install" or (start := member.child("start")) is None:
        return False
    is_promoted = takeover(member.source()) is not None
    return is_promoted or start.state in (State.SUCCEEDED, State.SUPERSEDED)  # superseded: a person has taken it over


def _is_over(run: Run, name: str) -> bool:
    return run.is_done(name) or name in run.checkpoint.get("failed", ())


def _attempt(run: Run, name: str, work: Callable[[], None]) -> None:
    """Run a step. Its failure is saved instead of raised; after a stop was requested, the move decides anew."""
    try:
        with run.step(name):
            work()
    except Cancelled:
        raise CheckAgain(0) from None
    except AppError as error:
        if run.is_stop_requested():
            raise CheckAgain(0) from None
        if isinstance(error, GatewayError) and (error.retryable or error.outcome_unknown or isinstance(error, Stopped)):
            raise
        run.log(f"{error.title}. {error.detail}", level="error", step=name)
        first = run.checkpoint.get("error") or redact.data(children.as_failure(error).as_error(), run.secrets)
        run.save_checkpoint(error=first, failed=[*run.checkpoint.get("failed", ()), name])


# the way there


def _check(run: Run, members: list[MovingService]) -> None:
    target = members[0].target
    try:
        check.check_fit(run, [member.source() for member in members], target)
        for member in members:
            check.check_volumes(run, member.source(), member.method, target)
    except GatewayError as error:  # without retries, which would begin the interruption at a time that nobody chose
        raise children.as_failure(error) from error


def _unchanged(member: MovingService) -> Service:
    """Lock and return the source; raise CannotMove when the target would not get what it has now."""
    source, stop = service_requests.lock_present(member.source()), member.child("stop")
    is_pinned = member.method != "install" or member.target.needs_approval  # to its data, or to what was approved
    is_edited = is_pinned and source.generation != member.generation
    if is_edited or (stop and source.operation_id != stop.pk):
        raise errors.refused(source.name, errors.CHANGED)
    return source


def _prepare(member: MovingService) -> None:
    if member.method == "standby":
        member.delegate("prepare", lambda: successors.request_standby(_unchanged(member), member.user, member.target))
    else:
        snapshots = volumes.copy_running(member.run, member.step("prepare"), member.source())
        member.run.save_checkpoint(**{f"earlier-{member.place}": snapshots})
    with transaction.atomic():
        _unchanged(member)  # this may have taken hours, and nothing is interrupted yet


def _stop(member: MovingService) -> None:

    def suspend() -> Operation:
        source = _unchanged(member)
        check_at_rest(source)  # a job's run would go on writing to data that is being copied
        return service_requests.request_suspend(source, member.user, force=True)

    member.delegate("stop", suspend)


def _copy(member: MovingService) -> None:
    earlier = member.run.checkpoint[f"earlier-{member.place}"]
    snapshots = volumes.copy_stopped(member.run, member.step("copy"), member.source(), earlier)
    member.run.save_checkpoint(**{f"final-{member.place}": snapshots})


def _start(member: MovingService) -> None:
    member.delegate("start", partial(_request_promotion if member.method == "standby" else _request_install, member))


def _request_install(member: MovingService) -> Operation:
    with member.run.connect(access_of(member.source().cluster)) as gateways:
        secrets = restoring.read_secrets(gateways, member.source(), with_kept=True)
    snapshots = member.run.checkpoint.get(f"final-{member.place}", {})
    return successors.request_install(_unchanged(member), member.user, member.target, secrets, snapshots)


def _request_promotion(member: MovingService) -> Operation:
    source, successor = _unchanged(member), member.successor()
    if successor is None:
        raise errors.refused(source.name, errors.CHANGED)
    return standbys.request_promotion(successor, member.user)


def _remove(member: MovingService) -> None:
    def uninstall() -> Operation:
        source = _unchanged(member)
        source.deletion_protection = False  # the successor has it, and the volumes stay
        summary = f"Uninstall: moved to {member.target.name}"
        return service_requests.start_operation(source, member.user, "uninstall", summary)

    successor = member.successor()
    if successor and not member.child("remove"):
        succession.inherit(member.source(), successor, Occasion.MOVE)
    if not (successor and member.run.is_done(member.step("start"))):
        raise errors.refused(member.source().name, f"It stays, since it has not started on {member.target.name}.")
    member.delegate("remove", uninstall)


FORWARD = {"prepare": _prepare, "stop": _stop, "copy": _copy, "start": _start, "remove": _remove}


# the way back; its operations have no requester, who may have lost the permission


def _undo(run: Run, members: list[MovingService]) -> NoReturn:
    source, target = members[0].source().cluster.name, members[0].target.name
    created = [one for one in reversed(members) if one.child("prepare") or one.child("start")]

    def discarding(one: MovingService) -> tuple[str, str, Callable[[], None]]:
        return one.step("discard"), f"Remove {one.source().name} from {target}", partial(_discard, one)

    steps: list[tuple[str, str, Callable[[], None]]] = [
        *(discarding(one) for one in created if _has_run(one)),
        *(
            (one.step("resume"), f"Resume {one.source().name} on {source}", partial(_resume, one))
            for one in members
            if one.child("stop")
        ),
        *(discarding(one) for one in created if not _has_run(one)),
    ]
    run.insert_steps([(name, title) for name, title, _ in steps])
    for name, _, work in steps:
        if not _is_over(run, name):
            _attempt(run, name, work)
    kept = failures.undone(source, [title for name, title, _ in steps if not run.is_done(name)])
    if "error" in run.checkpoint:
        raise failures.stopped(run.checkpoint["error"], kept)
    raise Cancelled(kept)


def _has_run(member: MovingService) -> bool:
    """Return whether pods may have used the copied volumes. One that never became ready can have taken writes."""
    start = member.child("start") if member.method == "volumes" else None
    return start is not None and any(step["name"] == "apply" and step["started_at"] for step in start.steps)


def _resume(member: MovingService) -> None:
    def resume() -> Operation:
        with member.run.connect(access_of(source.cluster)) as gateways:
            volumes.delete_jobs(gateways.kubernetes, source)
        return service_requests.request_resume(source, None)

    source = member.source()
    if source.suspension == Suspension.SUSPENDED or member.child("resume"):
        member.delegate("resume", resume)


def _discard(member: MovingService) -> None:
    def uninstall(successor: Service) -> Operation:
        row, data = service_requests.lock_present(successor), {"delete_data": not _has_run(member), "skip_backup": True}
        return service_requests.start_operation(row, None, "uninstall", "Uninstall: the move was undone", data)

    install = cast(Operation, member.child("prepare") or member.child("start"))
    successor = Service.objects.get(pk=str(install.subject_id))
    if successor.state == ServiceState.PRESENT or member.child("discard"):
        member.delegate("discard", partial(uninstall, successor))
    if _has_run(member):  # its volumes stay
        succession.link(member.source(), successor)
    elif member.child("discard"):
        with member.run.connect(access_of(member.target)) as gateways:
            volumes.delete_jobs(gateways.kubernetes, member.source())
            delete_restored(gateways.kubernetes, successor)
