"""What a handler uses while it runs an operation: steps, log, cancellation, fenced writes and the gateways."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

from django.db import transaction
from django.db.models import Model
from django.db.models.functions import Now
from django.utils.module_loading import import_string

from anywhere.kubernetes.errors import GatewayError
from anywhere.lib import redact, redis_client
from anywhere.lib.times import format_time
from anywhere.operations import ended, errors, event_writer, pubsub
from anywhere.operations.clock import Clock
from anywhere.operations.errors import Cancelled, CheckAgain, LeaseLost, OperationFailed, WaitFor
from anywhere.operations.lease import Heartbeat, check_cancelled, seconds_added
from anywhere.operations.models import Operation, OperationEvent, State
from anywhere.operations.rules.steps import step as step_of
from anywhere.operations.rules.steps import with_declared


def _now() -> str:
    return format_time(datetime.now(UTC))


HandlerFunction = Callable[["Run"], None]


@dataclass(frozen=True)
class Handler:
    """How one kind of operation is run.

    `steps` are (name, title), empty when each request declares its own; `deadline_seconds` limits the whole operation;
    `verifies` means that the handler itself checks what a lost worker did (and then calls `run.confirm()`);
    `stops_itself` means that the handler is also called after a stop was requested, and handles the stop.
    """

    kind: str
    function: HandlerFunction
    steps: tuple[tuple[str, str], ...]
    deadline_seconds: int
    is_read_only: bool
    verifies: bool
    stops_itself: bool


class Run:
    """One worker's run of one operation. Every write is fenced: after the lease is lost it raises LeaseLost."""

    def __init__(self, operation: Operation, handler: Handler, heartbeat: Heartbeat, clock: Clock) -> None:
        self.operation, self.handler, self._heartbeat, self.clock = operation, handler, heartbeat, clock
        self.secrets: set[str] = set()
        self.result: Any = None
        wait = operation.memory.get("wait") or {}
        # The wait that this run continues. After a lost worker or an outage there is none: all is verified again.
        self.resumed: dict[str, Any] = wait if wait.get("attempt") == operation.attempt else {}
        self.left_behind: str = self.resumed.get("left_behind", "")  # what a cancel at this moment would leave behind
        self._cancelled = heartbeat.cancelled
        self._verifying = operation.state == State.VERIFYING
        self._unwritten: dict[str, Any] = {}  # fields that are written with the next event
        self._deferred: list[OperationEvent] = []  # events that are written with the next event
        self.steps = with_declared(operation.steps, handler.steps)  # and any that were inserted later
        self._current: dict[str, Any] | None = None  # the step whose block is running
        self._seq = _last_seq(operation) if operation.epoch > 1 else 0  # a new operation has no events

    # input and checkpoint

    @property
    def input(self) -> dict[str, Any]:
        """Return the operation's sealed input."""
        return self.operation.input or {}

    @property
    def checkpoint(self) -> dict[str, Any]:
        """Return what earlier attempts saved with `save_checkpoint`; the column is `memory`."""
        return self.operation.memory

    def save_checkpoint(self, **facts: Any) -> None:
        """Save facts for a later attempt of the same operation."""
        self.operation.memory = {**self.operation.memory, **facts}
        self.raise_if_lost()
        own = Operation.objects.filter(pk=self.operation.pk, epoch=self.operation.epoch)
        if not own.update(memory=self.operation.memory):
            raise LeaseLost(str(self.operation.pk))
        self._unwritten.pop("memory", None)

    def save_checkpoint_later(self, **facts: Any) -> None:
        """Save facts together with the next event; use it when nothing depends on them before that."""
        self.operation.memory = {**self.operation.memory, **facts}
        self._unwritten["memory"] = self.operation.memory

    def add_to_input(self, **facts: Any) -> None:
        """Save facts for a later attempt that are large or secret: the input is sealed, and deleted in the end."""
        self.operation.input = {**self.input, **facts}
        self._write(input_blob=self.operation.input_blob)

    # waiting without a thread

    def begin_wait(self, step: str, seconds: float) -> None:
        """Let `sending.wake` reach the operation; the caller then checks once more before it raises CheckAgain.

        The handler is called again with `resumed` set, even after a stop request, and must return to this step.
        """
        wait = {"step": step, "attempt": self.operation.attempt, "left_behind": self.left_behind}
        self.save_checkpoint(wait={**wait, "ends": self.seconds_spent() + seconds})

    def is_resumed_in(self, step: str) -> bool:
        """Return whether this run continues a wait in this step."""
        return self.resumed.get("step") == step

    def end_wait(self) -> None:
        """Record that the operation no longer waits."""
        self.resumed = {}
        if self.checkpoint.get("wait"):
            self.save_checkpoint_later(wait=None)

    # stopping

    def read_stop_request(self) -> None:
        """Learn of a stop request now instead of with the next heartbeat."""
        check_cancelled([self._heartbeat])

    def should_stop(self) -> bool:
        """Return whether the work must stop: it was cancelled, the lease is lost or the deadline has passed."""
        return self._cancelled.is_set() or self._heartbeat.is_lost() or self.seconds_left() <= 0

    def is_stop_requested(self) -> bool:
        """Return whether the operation was asked to stop: by a person, a newer request or a revoked permission."""
        return self._cancelled.is_set()

    def ignore_stops(self) -> None:
        """Go on with this attempt whoever asks it to stop: for work that must not be left half done."""
        self._cancelled = threading.Event()

    @property
    def ignores_stops(self) -> bool:
        """Return whether `ignore_stops` was called."""
        return self._cancelled is not self._heartbeat.cancelled

    def raise_if_lost(self) -> None:
        """Raise LeaseLost when this worker does not hold the operation any more."""
        if self._heartbeat.is_lost():
            raise LeaseLost(str(self.operation.pk))

    def raise_if_cancelled(self) -> None:
        """Raise LeaseLost, Cancelled or the deadline's failure when the work must stop."""
        self.raise_if_lost()
        if self._cancelled.is_set():
            raise Cancelled
        if self.seconds_left() <= 0:
            raise errors.deadline_passed(self._total_seconds() / 60)

    def sleep(self, seconds: float) -> None:
        """Sleep, but return at once when cancellation is requested."""
        self.clock.wait(self._cancelled, seconds)
        self.raise_if_cancelled()

    def seconds_left(self) -> float:
        """Return the seconds until the deadline."""
        return self._heartbeat.finish_by - time.monotonic()

    def seconds_spent(self) -> float:
        """Return the seconds that all attempts and their pauses have taken; clock changes have no effect."""
        return self._total_seconds() - self.seconds_left()

    def extend_deadline(self, seconds: float, reason: str) -> None:
        """Extend the deadline by `seconds`; repeated calls with the same reason extend it only once."""
        allowed = self.checkpoint.get("allowed") or {}
        more = seconds - allowed.get(reason, 0)
        if more > 0:
            self._heartbeat.extend(more)
            self.operation.memory = {**self.operation.memory, "allowed": {**allowed, reason: seconds}}
            left = timedelta(seconds=self.seconds_left())
            self._write(memory=self.operation.memory, deadline_at=Now() + left)

    def _total_seconds(self) -> float:
        return self.handler.deadline_seconds + seconds_added(self.operation)

    # steps and events

    @contextmanager
    def step(self, name: str, *, defer_end: bool = False) -> Iterator[None]:
        """Run one named step; its state is published live, and its end is written whatever happens inside.

        With `defer_end` its success is written together with the next event. That saves a statement where another step
        or the end of the operation follows at once.
        """
        self.raise_if_cancelled()
        if self._verifying and not self.handler.verifies:
            self.confirm()
        step = next(s for s in self.steps if s["name"] == name)
        before = dict(step)
        step.update(state="running", started_at=step["started_at"] or _now(), finished_at=None, detail="", manifest="")
        if self.is_resumed_in(name):
            step["detail"], self.left_behind = before["detail"], self.resumed["left_behind"]
        if step != before:
            self._publish_step(step)
        self._current = step
        try:
            yield
        except Cancelled:
            self._end_step(step, "cancelled")
            raise
        except LeaseLost, WaitFor, CheckAgain:
            raise
        except OperationFailed as failure:
            self._end_step(step, "failed", failure.title)
            raise
        except Exception as exc:
            self._end_step_after_error(step, exc)
            raise
        else:
            self._end_step(step, "skipped" if step["state"] == "skipped" else "done", defer=defer_end)
        finally:
            self._current = None

    def _end_step_after_error(self, step: dict[str, Any], exc: Exception) -> None:
        """Record the state of a step that raised an error; raise LeaseLost if the lease is lost."""
        self.raise_if_lost()
        if self._cancelled.is_set() and isinstance(exc, GatewayError):  # caused by the stop request
            self._end_step(step, "cancelled")
        elif _is_retryable(exc):
            self.detail(step["name"], _error_text(exc))
        else:
            self._end_step(step, "failed")

    def insert_steps(self, steps: Sequence[tuple[str, str]], *, before: str = "") -> None:
        """Insert steps, in order, before the step named `before` or at the end; existing steps stay."""
        known = {step["name"] for step in self.steps}
        for name, title in steps:
            if name not in known:
                place = next((i for i, step in enumerate(self.steps) if step["name"] == before), len(self.steps))
                added = step_of(name, redact.text(title, self.secrets, 200))
                self.steps.insert(place, added)
                self._append("step", step=name, data={**added, "before": before}, also={"steps": self.steps})

    def is_done(self, name: str) -> bool:
        """Return whether a step was done or skipped, in this attempt or an earlier one."""
        return any(step["state"] in ("done", "skipped") for step in self.steps if step["name"] == name)

    def skip(self, name: str, why: str = "") -> None:
        """Mark a step as not needed, also from inside it."""
        step = next(s for s in self.steps if s["name"] == name)
        if step["state"] != "done":  # by an earlier attempt
            step.update(state="skipped", detail=redact.text(why, self.secrets, 500))
            if step is not self._current:  # which is published as it ends
                self._publish_step(step)

    def detail(self, name: str, text: str, manifest: str = "") -> None:
        """Set the detail shown beside a step, such as what it waits for, with a manifest that unblocks it."""
        step = next(s for s in self.steps if s["name"] == name)
        text = redact.text(text, self.secrets, 500)
        if (step["detail"], step.get("manifest", "")) != (text, manifest):
            step.update(detail=text, manifest=manifest)
            self._publish_step(step)

    def set_step_operation(self, name: str, operation_id: Any) -> None:
        """Set the operation that carries out a step."""
        step = next(s for s in self.steps if s["name"] == name)
        if step.get("operation") != str(operation_id):
            step["operation"] = str(operation_id)
            self._publish_step(step)

    def log(self, message: str, *, level: str = "info", step: str = "", defer: bool = False) -> None:
        """Append a log event to the operation; with `defer` it is written together with the next one."""
        self._append("log", message=message, level=level, step=step, defer=defer)

    def warn(self, step: str, messages: Sequence[str]) -> None:
        """Show warnings beside a step, and add each once to the log and to `warnings` of the result."""
        if not messages:
            return
        known = self.checkpoint.get("warnings", [])
        new = [text for text in dict.fromkeys(redact.data(list(messages), self.secrets)) if text not in known]
        for text in new:
            self.log(text, level="warning", step=step)
        self.save_checkpoint(warnings=[*known, *new])
        more = f" The log has {len(messages) - 1} more." if len(messages) > 1 else ""
        self.detail(step, f"Warning: {redact.text(messages[0], self.secrets, 450)}{more}")

    def show_workloads(self, rows: Sequence[Mapping[str, Any]]) -> None:
        """Publish the progress of each workload; write nothing when nothing changed."""
        shown = redact.data([dict(row) for row in rows], self.secrets)
        if shown != self.operation.workloads:
            self.operation.workloads = shown
            self._append("workload", data={"workloads": shown}, also={"workloads": shown})

    def confirm(self) -> None:
        """Change the state from `verifying` to `running`: the outcome of the lost worker's attempt is now known."""
        if self._verifying:
            self._verifying = False
            self.operation.state = State.RUNNING
            self._append("state", data={"state": "running"}, also={"state": State.RUNNING})

    def _publish_step(self, step: dict[str, Any], *, defer: bool = False) -> None:
        also = {"steps": self.steps}
        self._append("step", step=step["name"], message=step["detail"], data=step, also=also, defer=defer)

    def _end_step(self, step: dict[str, Any], state: str, detail: str | None = None, *, defer: bool = False) -> None:
        step.update(state=state, finished_at=_now(), manifest="")
        if detail is not None:
            step["detail"] = redact.text(detail, self.secrets, 500)
        self._publish_step(step, defer=defer)

    # writing

    @contextmanager
    def fenced(self, *rows: Model) -> Iterator[None]:
        """Open a transaction in which this run still holds its operation; else raise LeaseLost.

        The `rows` are locked first. Name the subject if the transaction changes it: a request locks the subject and
        then its operations, so the opposite order would deadlock.
        """
        self.raise_if_lost()
        with transaction.atomic(savepoint=False):
            for row in rows:
                type(row)._default_manager.select_for_update(no_key=True).filter(pk=row.pk).exists()
            own = Operation.objects.filter(pk=self.operation.pk, epoch=self.operation.epoch)
            if not own.select_for_update(no_key=True).exists():
                raise LeaseLost(str(self.operation.pk))
            yield

    def _write(self, **fields: Any) -> None:
        self.raise_if_lost()
        own = Operation.objects.filter(pk=self.operation.pk, epoch=self.operation.epoch)
        if not own.update(**fields):
            raise LeaseLost(str(self.operation.pk))

    def _append(
        self,
        event: str,
        *,
        step: str = "",
        message: str = "",
        level: str = "info",
        data: Mapping[str, Any] | None = None,
        also: Mapping[str, Any] | None = None,
        durable: bool = False,
        defer: bool = False,
    ) -> None:
        self._seq += 1
        row = OperationEvent(
            operation=self.operation,
            seq=self._seq,
            event=event,
            step=step,
            level=level,
            message=redact.text(message, self.secrets),
            data=redact.data(dict(data or {}), self.secrets),
        )
        self.raise_if_lost()
        self._unwritten.update(also or {})
        self._deferred.append(row)
        if defer:
            return
        if not event_writer.append_events(self._deferred, self.operation, self._unwritten, durable=durable):
            raise LeaseLost(str(self.operation.pk))
        self._unwritten.clear()
        self._deferred.clear()
        transaction.on_commit(lambda: publish_event(row))

    def finish(self, state: State, error: Mapping[str, Any] | None = None) -> None:
        """End the operation in a final state, with its error or its result."""
        self.operation.state = state
        ends = {State.FAILED: "failed", State.CANCELLED: "cancelled", State.SUPERSEDED: "cancelled"}
        for step in self.steps:
            if state in ends and step["state"] == "running":
                step.update(state=ends[state], finished_at=_now())
        fields: dict[str, Any] = {
            "state": state,
            "finished_at": Now(),
            "lease_expires_at": None,
            "lease_owner": "",
            "input_blob": None,
            "steps": self.steps,
            "error": redact.data(dict(error), self.secrets) if error else None,
        }
        if warnings := self.checkpoint.get("warnings"):
            self.result = {**(self.result or {}), "warnings": warnings}
        if self.result is not None:
            fields["result"] = redact.data(self.result, self.secrets)
        self._append("done", data={"state": state.value, "error": fields["error"]}, also=fields, durable=True)
        ended.count(self.operation, state)

    # gateways

    @contextmanager
    def connect(self, access: Any) -> Iterator[Any]:
        """Open the gateways of a cluster; cancellation or a lost lease stops calls in progress."""
        from django.conf import settings

        connector = import_string(settings.CONNECTOR)
        with connector(access, cancelled=self.should_stop) as gateways:
            yield gateways


def _last_seq(operation: Operation) -> int:
    events = OperationEvent.objects.filter(operation=operation)
    return events.order_by("-seq").values_list("seq", flat=True).first() or 0


def publish_event(row: OperationEvent) -> None:
    """Publish an event row to the subscribers of the operation."""
    redis_client.publish(
        pubsub.channel(row.operation_id),
        {
            "seq": row.seq,
            "event": row.event,
            "step": row.step,
            "level": row.level,
            "message": row.message,
            "data": row.data,
            "at": _now(),
        },
    )


def _is_retryable(exc: Exception) -> bool:
    return bool(getattr(exc, "retryable", False) or getattr(exc, "outcome_unknown", False))


def _error_text(exc: Exception) -> str:
    return str(getattr(exc, "detail", "") or exc)
