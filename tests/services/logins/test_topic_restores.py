"""The job that restores one topic, on a cluster in memory."""

from __future__ import annotations

import pytest

from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from services.backups.operations import job_runs
from tests.services.backups.jobs import post, run, service
from tests.services.backups.served import cell
from tests.services.core.operations.conftest import work
from tests.services.logins.conftest import with_topics
from tests.support.waiting import wait_for

__all__ = ["cell", "service"]
pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def restore(world, service):
    with_topics(service.version)
    world.cell.output = [f"snapshot {'c' * 64} 2026-01-03T03:00:00Z 30"]
    assert run(world, service).state == "succeeded"
    answer = post(world, f"services/{service.pk}/restore-topic/", {"name": "orders", "new_name": "again"})
    assert answer.status_code == 202, answer.content
    return Operation.objects.get(pk=answer.json()["id"])


def test_the_hook_gets_both_names(world, restore):
    assert work(restore) == "succeeded"
    assert world.cell.jobs[-1]["containers"][0]["command"][-1] == "import-topic orders again"


def test_cancelling_deletes_the_job(world, restore, monkeypatch):
    def cancel_while_it_runs(attempt, *_):
        assert len(world.cell.of("Job")) == 1
        operations.cancel(restore)
        wait_for(attempt.is_stop_requested, "the worker learns of it", 60)
        attempt.raise_if_cancelled()

    monkeypatch.setattr(job_runs, "finish", cancel_while_it_runs)
    assert (work(restore), world.cell.of("Job")) == ("cancelled", [])
    restore.refresh_from_db()
    assert "the topic again" in restore.error["detail"]
