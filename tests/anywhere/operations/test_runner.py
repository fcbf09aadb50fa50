"""Tests of the runner: one worker at a time, fenced, cancellable, repeatable; the row records the outcome."""

from __future__ import annotations

import threading
import time
import uuid
from datetime import timedelta

import pytest
import redis
from django.db.models import F, QuerySet
from django.db.models.functions import Now
from django.utils import timezone

from anywhere.accounts.models import AuditEntry, Role
from anywhere.helm.errors import InvalidChart
from anywhere.kubernetes.errors import Forbidden, Stopped, Unreachable
from anywhere.operations import access, actions, lease, pubsub, runner, sweeper, task_queues
from anywhere.operations.errors import (
    Cancelled,
    LeaseLost,
    NotCancellable,
    OperationFailed,
    OperationInProgress,
    WaitFor,
)
from anywhere.operations.models import Operation, OperationEvent, State
from anywhere.operations.run import Run
from tests.support import factories
from tests.support.clock import set_database_clock
from tests.support.waiting import PATIENCE, wait_for

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


def asked(kind: str, subject: tuple[str, uuid.UUID, str] | None = None, **options) -> Operation:
    return actions.request(kind=kind, organization=factories.organization(), subject=subject, **options)


def a_service() -> tuple[str, uuid.UUID, str]:
    return ("service", uuid.uuid4(), "db")


def both_steps(run):
    with run.step("first"):
        run.log("one")
    with run.step("second"):
        run.result = {"answer": 42}


def expire(operation: Operation) -> None:
    Operation.objects.filter(pk=operation.pk).update(lease_expires_at=Now() - timedelta(seconds=1))


def test_an_operation_runs_its_steps_and_records_their_events(kind):
    operation = asked(kind(both_steps))
    assert runner.run(str(operation.pk)) == "succeeded"
    operation.refresh_from_db()
    assert (operation.state, operation.result, operation.attempt) == ("succeeded", {"answer": 42}, 1)
    assert [s["state"] for s in operation.steps] == ["done", "done"]
    events = list(OperationEvent.objects.filter(operation=operation).values_list("seq", "event"))
    assert events == [(1, "step"), (2, "log"), (3, "step"), (4, "step"), (5, "step"), (6, "done")]


def test_a_step_that_was_done_before_a_wait_stays_done(kind):
    other = asked(kind(both_steps))

    def wait(run):
        with run.step("first"):
            pass
        raise WaitFor(other.pk)

    operation = asked(kind(wait))
    assert runner.run(str(operation.pk)) == "waiting"
    operation.refresh_from_db()
    assert [s["state"] for s in operation.steps] == ["done", "pending"]
    assert OperationEvent.objects.filter(operation=operation).count() == 2


@pytest.mark.parametrize(
    ("refusal", "title", "whose", "ways"),
    [
        (InvalidChart("an odd number"), InvalidChart.title, "yours", []),
        (Forbidden("no pods"), Forbidden.title, "cluster", ["retry"]),
    ],
)
def test_a_refusal_is_reported_with_the_responsible_party_and_next_actions(kind, refusal, title, whose, ways):
    def refused(run):
        raise refusal

    operation = asked(kind(refused))
    assert runner.run(str(operation.pk)) == "failed"
    operation.refresh_from_db()
    error = operation.error
    assert (error["title"], error["whose"], error["detail"]) == (title, whose, refusal.detail)
    assert [way["action"] for way in error["next"]] == ways


def test_five_deliveries_of_one_operation_run_it_once(kind, in_thread):
    ran = []
    operation = asked(kind(lambda run: (ran.append(1), time.sleep(0.3))))
    outcomes = []
    threads = [in_thread(lambda: outcomes.append(runner.run(str(operation.pk)))) for _ in range(5)]
    [thread.join(PATIENCE) for thread in threads]
    assert sorted(outcomes) == ["not_owner"] * 4 + ["succeeded"]
    assert ran == [1]


def test_an_ended_operation_is_not_run_again(kind):
    operation = asked(kind(both_steps))
    runner.run(str(operation.pk))
    assert runner.run(str(operation.pk)) == "not_owner"
    assert Operation.objects.get(pk=operation.pk).attempt == 1


def test_a_worker_that_lost_its_lease_writes_nothing_more(kind):
    def outlived(run):
        expire(run.operation)
        assert lease.acquire(str(run.operation.pk), "another", 60) is not None
        with pytest.raises(LeaseLost):
            run.log("too late")
        with pytest.raises(LeaseLost), run.fenced():
            pass
        raise LeaseLost

    operation = asked(kind(outlived))
    assert runner.run(str(operation.pk)) == "not_owner"
    operation.refresh_from_db()
    assert (operation.state, operation.lease_owner, operation.epoch) == ("verifying", "another", 2)
    assert not OperationEvent.objects.filter(operation=operation, message="too late").exists()


def test_the_operation_of_a_lost_worker_is_verified_before_it_resumes(kind):
    states = []

    def work(run):
        states.append(Operation.objects.get(pk=run.operation.pk).state)
        run.confirm()
        states.append(Operation.objects.get(pk=run.operation.pk).state)

    operation = asked(kind(work, verifies=True))
    assert lease.acquire(str(operation.pk), "a worker that dies", 60) is not None
    assert runner.run(str(operation.pk)) == "not_owner"
    expire(operation)
    assert runner.run(str(operation.pk)) == "succeeded"
    assert states == ["verifying", "running"]


@pytest.mark.parametrize("failure", [None, Unreachable("No route."), Forbidden("No.")])
def test_the_deferred_end_of_a_step_is_written_with_whatever_follows(kind, failure):
    def stored():
        return list(operation.events.filter(step="first").values_list("data__state", flat=True))

    def work(run):
        with run.step("first", defer_end=True):
            pass
        before.extend(stored())
        if failure:
            raise failure

    operation, before = asked(kind(work), a_service()), []
    runner.run(str(operation.pk))
    operation.refresh_from_db()
    assert (before, stored(), operation.steps[0]["state"]) == (["running"], ["running", "done"], "done")
    numbers = list(operation.events.values_list("seq", flat=True))
    assert numbers == list(range(1, len(numbers) + 1))


def test_the_heartbeat_keeps_a_long_operation(kind, settings, in_thread):
    settings.OPERATION_LEASE_SECONDS, settings.OPERATION_HEARTBEAT_SECONDS = 6, 0.3
    go_on = threading.Event()
    operation = asked(kind(lambda run: go_on.wait(PATIENCE)))
    thread = in_thread(runner.run, str(operation.pk))
    row = Operation.objects.filter(pk=operation.pk)
    wait_for(row.filter(state=State.RUNNING).exists)
    first_expiry = row.get().lease_expires_at
    wait_for(row.alias(now=Now()).filter(now__gt=first_expiry).exists)
    assert lease.acquire(str(operation.pk), "another", 60) is None
    go_on.set()
    thread.join(PATIENCE)
    assert Operation.objects.get(pk=operation.pk).state == "succeeded"


def test_a_running_operation_is_cancelled_at_once(kind, in_thread):
    def waits(run):
        with run.step("first"):
            run.sleep(2 * PATIENCE)

    operation = asked(kind(waits), a_service())
    thread = in_thread(runner.run, str(operation.pk))
    wait_for(lambda: Operation.objects.get(pk=operation.pk).state == "running")
    assert actions.cancel(operation).state == State.CANCELLING
    thread.join(PATIENCE)
    operation.refresh_from_db()
    assert (operation.state, operation.error["code"]) == ("cancelled", "operation.cancelled")
    assert [s["state"] for s in operation.steps] == ["cancelled", "skipped"]


def test_a_waiting_operation_is_cancelled_without_a_worker(kind):
    operation = asked(kind(both_steps))
    assert actions.cancel(operation).state == State.CANCELLED
    assert runner.run(str(operation.pk)) == "not_owner"
    with pytest.raises(NotCancellable):
        actions.cancel(operation)


def test_a_newer_request_supersedes_a_queued_operation(kind):
    subject, name = a_service(), kind(both_steps)
    first, second = asked(name, subject), asked(name, subject)
    first.refresh_from_db()
    assert (first.state, first.superseded_by) == ("superseded", second.pk)
    assert runner.run(str(first.pk)) == "not_owner"
    assert runner.run(str(second.pk)) == "succeeded"


def test_a_newer_request_supersedes_a_running_operation_and_runs_after_it(kind, in_thread):
    subject = a_service()

    def waits(run):
        with run.step("first"):
            run.sleep(2 * PATIENCE)

    first = asked(kind(waits), subject)
    thread = in_thread(runner.run, str(first.pk))
    wait_for(lambda: Operation.objects.get(pk=first.pk).state == "running")
    second = asked(kind(both_steps), subject)
    assert runner.run(str(second.pk)) == "not_owner", "two must not run on one subject"
    thread.join(PATIENCE)
    first.refresh_from_db()
    assert first.state == "superseded"
    assert runner.run(str(second.pk)) == "succeeded"


def test_a_request_that_may_not_supersede_is_refused(kind):
    subject, name = a_service(), kind(both_steps)
    asked(name, subject)
    with pytest.raises(OperationInProgress):
        asked(name, subject, supersede=False)


def test_an_unreachable_cluster_puts_the_operation_back_and_it_converges(kind):
    answers = [Unreachable("No route."), Unreachable("No route."), None]

    def work(run):
        with run.step("first"):
            problem = answers.pop(0)
            if problem:
                raise problem

    operation = asked(kind(work), a_service())
    assert runner.run(str(operation.pk)) == "verifying"
    assert runner.run(str(operation.pk)) == "not_owner", "not before its time"
    for expected in ("verifying", "succeeded"):
        Operation.objects.filter(pk=operation.pk).update(next_attempt_at=Now())
        assert runner.run(str(operation.pk)) == expected
    operation.refresh_from_db()
    assert (operation.attempt, operation.error) == (3, None)


def test_a_refusal_of_the_cluster_fails_with_its_code(kind):
    def work(run):
        raise Forbidden("pods is forbidden")

    operation = asked(kind(work))
    assert runner.run(str(operation.pk)) == "failed"
    operation.refresh_from_db()
    assert (operation.error["code"], operation.error["whose"]) == ("cluster.forbidden", "cluster")
    assert "pods is forbidden" in operation.error["detail"]


def test_a_failure_keeps_its_cause_and_next_actions(kind):
    def work(run):
        with run.step("first"):
            raise OperationFailed(
                "no such image", code="settle.image", title="Image not found", whose="package",
                cause={"kind": "Pod", "name": "db-0"}, kept="all", next=[{"action": "retry"}],
            )  # fmt: skip

    operation = asked(kind(work))
    runner.run(str(operation.pk))
    operation.refresh_from_db()
    assert operation.error["cause"] == {"kind": "Pod", "name": "db-0"}
    assert operation.error["next"] == [{"action": "retry"}]
    assert [s["state"] for s in operation.steps] == ["failed", "pending"]


def test_an_internal_error_gives_the_operation_id_and_hides_the_exception(kind):
    def work(run):
        raise RuntimeError("password=hunter2")

    operation = asked(kind(work))
    assert runner.run(str(operation.pk)) == "failed"
    operation.refresh_from_db()
    assert operation.error["code"] == "portal.fault"
    assert str(operation.pk) in operation.error["detail"]
    assert "hunter2" not in str(operation.error)


def test_an_operation_fails_at_its_deadline(kind):
    def work(run):
        with run.step("first"):
            run.sleep(5)

    operation = asked(kind(work, deadline_seconds=0))
    assert runner.run(str(operation.pk)) == "failed"
    assert Operation.objects.get(pk=operation.pk).error["code"] == "operation.deadline_passed"


def test_secrets_reach_neither_events_nor_results(kind):
    def work(run):
        run.secrets.add("s3cr3t-canary")
        with run.step("first"):
            run.log("the password is s3cr3t-canary")
            run.detail("first", "s3cr3t-canary here")
            run.show_workloads([{"kind": "Pod", "detail": "s3cr3t-canary"}])
        run.result = {"x": "s3cr3t-canary"}

    operation = asked(kind(work), input={"password": "s3cr3t-canary"})
    assert b"s3cr3t-canary" not in bytes(operation.input_blob)
    runner.run(str(operation.pk))
    operation.refresh_from_db()
    told = list(OperationEvent.objects.filter(operation=operation).values("message", "data", "step"))
    everything = str((operation.result, operation.steps, operation.workloads, told))
    assert "s3cr3t-canary" not in everything
    assert "••••" in everything
    assert operation.input_blob is None, "the input is dropped at the end"


def test_the_sweeper_finds_what_was_never_delivered_and_what_was_lost(kind, celery_sent):
    name = kind(both_steps)
    never, lost, fresh = asked(name, a_service()), asked(name, a_service()), asked(name, a_service())
    old = Now() - timedelta(minutes=1)
    Operation.objects.filter(pk__in=[never.pk, lost.pk]).update(created_at=old)
    lease.acquire(str(lost.pk), "a worker that dies", 60)
    expire(lost)
    celery_sent.clear()
    lose_messages()
    assert sweeper.sweep() == 2
    assert set(celery_sent) == {str(never.pk), str(lost.pk)}
    assert str(fresh.pk) not in celery_sent


def lose_messages() -> None:
    """Drop all queued messages, as if workers had received them and died before starting."""
    pubsub.client().delete(*task_queues.QUEUES)


def test_the_sweeper_does_not_resend_an_operation_whose_message_is_still_queued(kind, celery_sent):
    lose_messages()
    operations = [asked(kind(both_steps)) for _ in range(3)]
    Operation.objects.update(created_at=Now() - timedelta(minutes=1))
    celery_sent.clear()
    assert (sweeper.sweep(), celery_sent) == (0, [])
    lose_messages()
    assert sweeper.sweep() == 3
    assert sorted(celery_sent) == sorted(str(one.pk) for one in operations)
    assert sweeper.sweep() == 0


@pytest.mark.parametrize(("subject_type", "is_sent"), [("backups", True), ("service", False)])
def test_the_sweeper_resends_a_lost_backup_while_its_service_changes(kind, celery_sent, subject_type, is_sent):
    change = asked(kind(both_steps), a_service())
    lease.acquire(str(change.pk), "worker", 60)
    queued = Operation.objects.create(
        kind=change.kind, organization=change.organization, subject_type=subject_type, subject_id=change.subject_id
    )
    Operation.objects.update(created_at=Now() - timedelta(minutes=1))
    lose_messages()
    celery_sent.clear()
    sweeper.sweep()
    assert celery_sent == ([str(queued.pk)] if is_sent else [])


def test_the_sweeper_sends_everything_again_when_the_broker_cannot_say_what_it_has(kind, celery_sent, monkeypatch):
    def fail(*_: object) -> None:
        raise redis.ConnectionError

    operation = asked(kind(both_steps))
    Operation.objects.update(created_at=Now() - timedelta(minutes=1))
    celery_sent.clear()
    monkeypatch.setattr(pubsub.client(), "lrange", fail)
    assert (sweeper.sweep(), celery_sent) == (1, [str(operation.pk)])


def test_one_statement_asks_what_became_of_all_operations_of_a_process(kind, django_assert_num_queries):
    name = kind(both_steps)
    pairs = [(one := asked(name, a_service()), lease.acquire(str(one.pk), "a worker", 60)) for _ in range(3)]
    heartbeats = [lease.Heartbeat(held) for _, held in pairs]
    actions.cancel(pairs[0][0])
    Operation.objects.filter(pk=pairs[1][0].pk).update(epoch=F("epoch") + 1)
    with django_assert_num_queries(1):
        lease.check_cancelled(heartbeats)
    assert [one.cancelled.is_set() for one in heartbeats] == [True, False, False]
    assert [one.lost.is_set() for one in heartbeats] == [False, True, False]


def test_a_worker_that_was_frozen_gives_the_operation_up_and_another_finishes_it(kind, monkeypatch, celery_sent):
    frozen = [0.0]
    now = time.monotonic
    monkeypatch.setattr(time, "monotonic", lambda: now() + frozen[0])

    def work(run):
        with run.step("first"):
            if run.operation.attempt == 1:
                frozen[0] = 20.0
                assert run.should_stop(), "whatever runs has to end"
                time.sleep(1.5)  # stopping takes a moment, while heartbeats continue
                raise Stopped("The operation was stopped.")

    operation = asked(kind(work), a_service())
    celery_sent.clear()
    assert runner.run(str(operation.pk)) == "not_owner"
    assert celery_sent == [str(operation.pk)], "nobody waits for the lease to run out"
    assert runner.run(str(operation.pk)) == "succeeded"
    operation.refresh_from_db()
    assert (operation.attempt, operation.error) == (2, None)


@pytest.mark.parametrize("hours", [1, -1])
def test_a_clock_that_is_set_neither_fails_an_operation_nor_keeps_it_waiting(kind, celery_sent, hours):
    answers = [Unreachable("No route."), None]

    def work(run):
        with run.step("first"):
            if problem := answers.pop(0):
                raise problem

    name = kind(work)
    tried, new = asked(name, a_service()), asked(kind(both_steps), a_service())
    assert runner.run(str(tried.pk)) == "verifying"
    set_database_clock(hours)
    celery_sent.clear()
    lose_messages()
    sweeper.sweep()
    assert set(celery_sent) == {str(tried.pk), str(new.pk)}
    assert [runner.run(str(one.pk)) for one in (tried, new)] == ["succeeded", "succeeded"]


def test_a_worker_with_another_clock_than_the_databases_works_as_any(kind, monkeypatch):
    now = timezone.now
    monkeypatch.setattr(timezone, "now", lambda: now() + timedelta(hours=1))
    assert runner.run(str(asked(kind(both_steps)).pk)) == "succeeded"


def test_a_live_worker_keeps_its_operation_when_the_clock_is_set(kind, settings, in_thread, celery_sent):
    settings.OPERATION_HEARTBEAT_SECONDS = 0.2
    go_on = threading.Event()
    operation = asked(kind(lambda run: go_on.wait(PATIENCE)))
    thread = in_thread(runner.run, str(operation.pk))
    wait_for(lambda: Operation.objects.get(pk=operation.pk).state == "running")
    celery_sent.clear()
    set_database_clock(1)
    assert (sweeper.sweep(), celery_sent) == (0, [])
    go_on.set()
    thread.join(PATIENCE)
    operation.refresh_from_db()
    assert (operation.state, operation.attempt) == ("succeeded", 1)


@pytest.mark.parametrize("hours", [1, -1])
def test_a_dead_workers_operation_is_taken_up_soon_although_the_clock_was_set(kind, settings, celery_sent, hours):
    settings.OPERATION_LEASE_SECONDS, settings.OPERATION_HEARTBEAT_SECONDS = 1, 0.2
    operation = asked(kind(both_steps, verifies=True), a_service())
    assert lease.acquire(str(operation.pk), "a worker that dies", 60) is not None
    set_database_clock(hours)
    lose_messages()
    wait_for(lambda: sweeper.sweep() == 1)
    assert runner.run(str(operation.pk)) == "succeeded"


def test_a_renewal_that_is_under_way_does_not_undo_a_longer_deadline(kind, settings, monkeypatch, celery_sent):
    settings.OPERATION_HEARTBEAT_SECONDS = 0.05
    renewing, saved = threading.Event(), threading.Event()
    update = QuerySet.update

    def slow_renewal(rows, **fields):
        if set(fields) == {"lease_expires_at", "deadline_at"} and not renewing.is_set():
            renewing.set()
            saved.wait(0.3)
            settings.OPERATION_HEARTBEAT_SECONDS = 60  # so no later heartbeat corrects the row
        return update(rows, **fields)

    def work(run):
        assert renewing.wait(PATIENCE)
        run.extend_deadline(86_400, "hooks")
        saved.set()

    monkeypatch.setattr(QuerySet, "update", slow_renewal)
    monkeypatch.setattr(Run, "finish", lambda *_: None)  # so that the renewal still finds the row
    operation = asked(kind(work))
    runner.run(str(operation.pk))
    operation.refresh_from_db()
    assert operation.deadline_at - operation.started_at > timedelta(days=1)


def test_only_old_preflight_operations_are_deleted(kind):
    question, real = asked(kind(both_steps)), asked(kind(both_steps), a_service())
    Operation.objects.filter(pk=question.pk).update(kind="preflight")
    Operation.objects.update(created_at=Now() - timedelta(hours=2))
    sweeper.delete_old_read_only_operations()
    assert list(Operation.objects.values_list("pk", flat=True)) == [real.pk]


@pytest.fixture
def celery_sent(settings):
    """Return the ids sent to the workers."""
    from celery.signals import before_task_publish

    sent: list[str] = []

    def note(sender=None, body=None, **_):
        sent.append(body[0][0])

    before_task_publish.connect(note, weak=False)
    yield sent
    before_task_publish.disconnect(note)


# An operation that waits for others


def parent_of(kind, child_kind: str, started: list[Operation], **options) -> str:
    """Return an operation kind that delegates its only step to a child operation."""

    def work(run):
        run.confirm()
        if run.should_stop():
            active = Operation.objects.filter(parent=run.operation, finished_at=None).first()
            if active is None:
                raise Cancelled("Nothing is left.")
            actions.cancel(active)
            raise WaitFor(active.pk, stopping=True)
        with run.step("only"):
            child = Operation.objects.filter(parent=run.operation).first()
            if child is None:
                child = actions.request(
                    kind=child_kind, organization=run.operation.organization, parent=run.operation
                )  # fmt: skip
                started.append(child)
                run.set_step_operation("only", child.pk)
            if child.state in ("queued", "running"):
                raise WaitFor(child.pk)

    return kind(work, steps=(), stops_itself=True, **options)


def with_child(kind, work=lambda run: None, **options) -> tuple[Operation, list[Operation]]:
    started: list[Operation] = []
    name = parent_of(kind, kind(work), started, **options)
    return asked(name, a_service(), steps=[("only", "Only")]), started


def test_a_waiting_operation_frees_its_worker_and_resumes_when_its_child_ends(kind):
    parent, started = with_child(kind)
    assert runner.run(str(parent.pk)) == "waiting"
    parent.refresh_from_db()
    assert (parent.state, parent.lease_owner, parent.attempt, len(started)) == ("running", "", 0, 1)
    assert runner.run(str(parent.pk)) == "not_owner", "its time has not come"
    assert runner.run(str(started[0].pk)) == "succeeded"
    assert runner.run(str(parent.pk)) == "succeeded"
    parent.refresh_from_db()
    assert (parent.attempt, len(started)) == (1, 1)
    assert [(s["state"], s["operation"]) for s in parent.steps] == [("done", str(started[0].pk))]
    events = OperationEvent.objects.filter(operation=parent).values_list("event", flat=True)
    assert list(events) == ["step", "step", "step", "done"], "waking up is no news"


def test_a_child_that_ends_just_before_its_parent_waits_is_not_missed(kind):
    started: list[Operation] = []

    def work(run):
        with run.step("only"):
            if started:
                return
            started.append(actions.request(kind=child, organization=run.operation.organization, parent=run.operation))
            runner.run(str(started[0].pk))
            raise WaitFor(started[0].pk)

    child = kind(lambda run: None)
    parent = asked(kind(work, steps=()), steps=[("only", "Only")])
    assert runner.run(str(parent.pk)) == "waiting"
    assert runner.run(str(parent.pk)) == "succeeded", "it is due at once"


def test_a_cancel_reaches_an_operation_that_waits_and_what_it_waits_for(kind):
    parent, started = with_child(kind)
    runner.run(str(parent.pk))
    actions.cancel(parent)
    assert runner.run(str(parent.pk)) == "waiting"
    assert runner.run(str(parent.pk)) == "cancelled"
    parent.refresh_from_db()
    started[0].refresh_from_db()
    assert (started[0].state, parent.error["kept"]) == ("cancelled", "Nothing is left.")


def test_a_newer_request_wakes_and_supersedes_a_waiting_operation(kind):
    parent, _ = with_child(kind)
    runner.run(str(parent.pk))
    newer = actions.request(
        kind=kind(lambda run: None), organization=parent.organization,
        subject=(parent.subject_type, parent.subject_id, "db"),
    )  # fmt: skip
    assert runner.run(str(newer.pk)) == "not_owner"
    assert [runner.run(str(parent.pk)) for _ in range(2)] == ["waiting", "superseded"]
    assert runner.run(str(newer.pk)) == "succeeded"


def test_the_sweeper_takes_up_a_waiting_operation_that_nobody_woke(kind):
    parent, started = with_child(kind)
    runner.run(str(parent.pk))
    assert not Operation.objects.filter(pk=parent.pk, next_attempt_at__lte=Now()).exists()
    Operation.objects.filter(pk=started[0].pk).update(state="succeeded", finished_at=Now())  # its worker died just then
    Operation.objects.filter(pk=parent.pk).update(next_attempt_at=Now() - timedelta(seconds=1))
    lose_messages()
    assert sweeper.sweep() == 1
    assert runner.run(str(parent.pk)) == "succeeded"


def test_an_operation_of_somebody_who_was_removed_while_it_waited_does_nothing(kind):
    ran = []
    person = factories.user()
    organization = factories.organization(member=person)
    name = kind(lambda run: ran.append(1))
    operation = actions.request(kind=name, organization=organization, requested_by=person)
    organization.memberships.filter(user=person).delete()
    assert runner.run(str(operation.pk)) == "cancelled"
    operation.refresh_from_db()
    assert (ran, operation.error["code"]) == ([], "operation.right_lost")


def test_an_operation_of_somebody_whose_role_is_lowered_stops_while_it_runs(kind, settings, in_thread):
    settings.OPERATION_HEARTBEAT_SECONDS = 0.05
    begun = threading.Event()

    def work(run):
        with run.step("first"):
            begun.set()
            run.sleep(2 * PATIENCE)

    person = factories.user()
    organization = factories.organization(owner=person)
    operation = actions.request(kind=kind(work), organization=organization, requested_by=person)
    thread = in_thread(runner.run, str(operation.pk))
    assert begun.wait(PATIENCE)
    organization.memberships.filter(user=person).update(role=Role.VIEWER)
    thread.join(PATIENCE)
    operation.refresh_from_db()
    assert (operation.state, operation.error["code"]) == ("cancelled", "operation.right_lost")


def test_a_viewer_may_run_read_only_operations_and_system_operations_need_no_requester(kind, monkeypatch):
    viewer = factories.user()
    organization = factories.organization(viewer=viewer)
    name = kind(both_steps, is_read_only=True)
    monkeypatch.setattr(access, "READ_ONLY_KINDS", (name,))
    assert runner.run(str(actions.request(kind=name, organization=organization, requested_by=viewer).pk)) == "succeeded"
    assert runner.run(str(actions.request(kind=kind(both_steps), organization=organization).pk)) == "succeeded"


def test_a_cancellation_is_audited_exactly_once(kind):
    person = factories.user()
    operation = asked(kind(both_steps))
    actions.cancel(operation, person)
    entry = AuditEntry.objects.get(action="operation.cancel")
    assert (entry.actor, entry.organization, entry.detail) == (
        person, operation.organization, {"operation": str(operation.pk)},
    )  # fmt: skip
    with pytest.raises(NotCancellable):
        actions.cancel(operation, person)
    assert AuditEntry.objects.filter(action="operation.cancel").count() == 1
