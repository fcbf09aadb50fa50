"""Tasks reach their queues, an organization holds only its share of the threads, and a stuck queue is reported."""

from __future__ import annotations

import time
from contextlib import ExitStack
from datetime import timedelta
from functools import partial
from uuid import uuid4

import pytest
from django.db.models.functions import Now

from anywhere.operations import actions, broker, pubsub, registry, runner, shares, sweeper, task_queues
from anywhere.operations.models import Operation
from anywhere.operations.task_queues import CONTROL, NOTICES, OUTBOUND, QUEUES, REPOSITORIES
from anywhere.web import health
from anywhere.web.celery import app
from tests.support import factories


def lengths() -> dict[str, int]:
    return {name: length for name in QUEUES if (length := pubsub.client().llen(name))}


def test_the_tables_name_existing_tasks_and_kinds():
    app.loader.import_default_modules()
    assert set(task_queues.OF_TASK) <= set(app.tasks)
    assert set(task_queues.OF_KIND) <= set(registry.kinds())


def test_a_worker_without_options_serves_every_queue_and_that_of_earlier_versions():
    assert set(app.amqp.queues.consume_from) == {*QUEUES, "celery"}


@pytest.mark.usefixtures("empty_queues")
def test_tasks_and_operations_reach_their_queues(db):
    app.send_task("operations.sweep")
    app.send_task("alerts.send_notices", ["a channel"])
    app.send_task(task_queues.BACKLOG_TASK)
    organization = factories.organization()
    operations = [factories.operation(organization, kind=kind) for kind in ("plan", "restart", "refresh_repository")]
    for operation in operations:
        actions.enqueue(operation.pk)
    assert lengths() == dict.fromkeys(QUEUES, 1)
    assert broker.queued_ids() == {str(operation.pk) for operation in operations}


def test_work_over_the_limit_is_sent_again_once_and_in_order():
    own, sent = uuid4(), []
    with ExitStack() as running:
        assert running.enter_context(shares.thread_of(REPOSITORIES, own))
        with shares.thread_of(REPOSITORIES, own):
            for subject in "abac":
                with shares.thread_of(REPOSITORIES, own, subject, partial(sent.append, subject)) as is_allowed:
                    assert not is_allowed
            assert running.enter_context(shares.thread_of(REPOSITORIES, uuid4()))
            assert running.enter_context(shares.thread_of(OUTBOUND, own))
            assert sent == []
        assert sent == ["a"]
    assert sent == ["a", "b", "c"]


@pytest.mark.usefixtures("empty_queues")
def test_an_operation_over_the_limit_stays_queued_and_is_sent_again(db):
    operation = factories.operation(factories.organization(), kind="refresh_repository", state="queued")
    own = operation.organization_id
    with shares.thread_of(REPOSITORIES, own), shares.thread_of(REPOSITORIES, own):
        assert (runner.run(str(operation.pk)), lengths()) == ("queued", {})
    assert (Operation.objects.get().attempt, broker.queued_ids()) == (0, {str(operation.pk)})


@pytest.mark.usefixtures("empty_queues")
def test_the_sweeper_takes_turns_among_organizations(db):
    busy, other = factories.organization(), factories.organization()
    first, *_, last = [factories.operation(one, state="queued") for one in (busy, busy, busy, other)]
    for age, operation in enumerate(Operation.objects.order_by("-created_at"), 1):
        Operation.objects.filter(pk=operation.pk).update(created_at=Now() - timedelta(minutes=age))
    sweeper.sweep(limit=2)
    assert broker.queued_ids() == {str(first.pk), str(last.pk)}


@pytest.mark.usefixtures("empty_queues")
def test_a_queue_whose_oldest_message_waits_too_long_is_stuck(db):
    admin = factories.client(factories.user(is_staff=True))

    def findings():
        return [one["title"] for one in admin.get("/api/v1/status/").json()["findings"] if one["about"] == "queue"]

    app.send_task("operations.sweep")
    assert (broker.stuck_queues(), findings(), health.run_checks()["queues"].ok) == ([], [], True)
    assert broker.stuck_queues(time.time() + CONTROL.stuck_after_seconds + 1) == [CONTROL]
    app.send_task("alerts.send_heartbeat", headers={task_queues.SENT_AT: time.time() - 600})
    app.send_task("alerts.send_heartbeat")
    assert [NOTICES.title in title for title in findings()] == [True]
    assert not health.run_checks()["queues"].ok
