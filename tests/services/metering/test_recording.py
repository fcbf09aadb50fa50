"""Tests of recording usage while services change."""

from datetime import timedelta

import pytest
from django.utils import timezone

from anywhere.clusters.operations.remove import mark_removed
from anywhere.operations import backlog
from services.metering import tasks
from services.metering.actions.recording import delete_old_usage, record
from services.metering.models import UsageSpan
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
GIB = 2**30
REQUESTED = {"cpu": 0.5, "memory": GIB, "storage": 8 * GIB}


@pytest.fixture
def acme():
    return factories.organization("acme")


def spans():
    return list(UsageSpan.objects.order_by("start").values_list("plan", "cpu", "storage", "is_installed"))


def test_a_span_stays_open_until_something_changes(acme):
    db = factories.service(acme, "db", plan="small", objects_seen={"requested": REQUESTED})
    start = timezone.now()
    assert record(start) == 1
    assert record(start + timedelta(minutes=1)) == 0
    db.plan = "large"
    db.save()
    record(start + timedelta(minutes=2))
    assert spans() == [("small", 0.5, 8 * GIB, True), ("large", 0.5, 8 * GIB, True)]
    first, second = UsageSpan.objects.order_by("start")
    assert first.end == second.start == start + timedelta(minutes=2)
    assert second.end is None


def test_usage_is_deleted_when_it_is_older_than_what_is_kept(acme, settings):
    db = factories.service(acme, "db", plan="small", objects_seen={"requested": REQUESTED})
    start = timezone.now()
    record(start)
    db.plan = "large"
    db.save()
    record(start + timedelta(days=1))
    settings.KEEP_USAGE_DAYS = 0
    assert delete_old_usage(start + timedelta(days=12)) == 0
    settings.KEEP_USAGE_DAYS = 10
    assert delete_old_usage(start + timedelta(days=10)) == 0
    assert delete_old_usage(start + timedelta(days=12)) == 1
    assert [plan for plan, *_ in spans()] == ["large"], "what goes on is kept"


def test_nothing_is_recorded_of_what_was_never_installed(acme):
    factories.service(acme, applied_generation=0)
    factories.service(acme, state="planned")
    assert record(timezone.now()) == 0


def test_kept_data_counts_as_storage_until_it_is_deleted(acme):
    db = factories.service(acme, "db", plan="small", objects_seen={"requested": REQUESTED})
    now = timezone.now()
    record(now)
    db.state = "uninstalled"
    db.save()
    volume = factories.volume(acme, service=db, size="8Gi")
    record(now + timedelta(hours=1))
    assert spans()[-1] == ("", 0, 8 * GIB, False)
    volume.delete()
    record(now + timedelta(hours=2))
    assert not UsageSpan.objects.filter(end=None).exists()


def test_kept_data_of_a_removed_cluster_is_no_longer_metered(acme):
    volume = factories.volume(acme, size="8Gi")
    now = timezone.now()
    assert record(now) == 1
    mark_removed(volume.cluster)
    record(now + timedelta(hours=1))
    assert not UsageSpan.objects.filter(end=None).exists()


def test_a_service_seen_by_an_older_portal_counts_its_hours(acme):
    factories.service(acme, plan="small", objects_seen={"workloads": []})
    record(timezone.now())
    assert spans() == [("small", 0, 0, True)]


def test_shards_record_every_organization_and_leave_the_spans_of_others_open():
    for _ in range(6):
        factories.volume(factories.service(factories.organization()).organization)
    for _ in range(2):
        tasks.record()
        backlog.run_due()
    assert [span.end for span in UsageSpan.objects.all()] == [None] * 12


def test_a_scratch_service_of_verify_is_free_unless_it_is_kept(acme):
    kept = factories.service(acme, is_trial=True)
    factories.service(acme, is_trial=True, state="uninstalled")
    assert record(timezone.now() + timedelta(hours=3)) == 0
    assert record(timezone.now() + timedelta(days=2)) == 1
    assert list(acme.services.filter(is_trial=False)) == [kept]
