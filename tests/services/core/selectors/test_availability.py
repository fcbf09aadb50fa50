"""Availability, from what the watcher writes and retention leaves."""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest
from django.utils import timezone

from services.core.models import Service, Sighting
from services.core.operations import retention
from services.core.rules.observing.availability import Availability, measure
from services.core.selectors.availability import availability
from services.watcher import writer
from services.watcher.health_updates import HealthUpdate
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
NOW, DAY = timezone.now(), 24 * 60


def ago(minutes: float) -> datetime:
    return NOW - timedelta(minutes=minutes)


@pytest.mark.parametrize(
    ("changes", "observed", "down"),
    [
        ({}, 0, 0),
        ({100: "healthy", 40: "failed", 30: "degraded"}, 100, 10),
        ({100: "healthy", 60: "unknown", 50: "suspended", 20: "progressing", 10: "healthy"}, 50, 0),
        ({100: "healthy", 60: "serving", 50: "not_serving", 45: "healthy"}, 100, 5),
        ({100: "not_serving", 90: "healthy", 50: "suspended", 20: "not_serving", 10: "healthy"}, 50, 0),
        ({100: "not_serving", 90: "failed", 80: "not_serving", 70: "healthy"}, 90, 20),
        ({500: "failed", 190: "healthy"}, 200, 10),
    ],
)
def test_only_time_that_was_seen_up_or_down_counts(changes, observed, down):
    measured = measure([(ago(minutes), state) for minutes, state in changes.items()], ago(200), NOW)
    assert measured == Availability(observed * 60, down * 60)


def test_pauses_count_once_and_only_where_the_service_was_seen_up():
    changes = [(ago(100), "healthy"), (ago(50), "failed"), (ago(40), "unknown"), (ago(20), "healthy")]
    pauses = [(ago(60), ago(45)), (ago(65), ago(55)), (ago(30), ago(18))]
    assert measure(changes, ago(200), NOW, pauses) == Availability(80 * 60, (15 + 10 + 2) * 60)


@pytest.mark.parametrize(("observed", "down", "percent"), [(0, 0, None), (9, 0, 100), (10**6, 1, 99.99), (9, 9, 0)])
def test_downtime_is_never_rounded_away(observed, down, percent):
    assert Availability(observed, down).percent == percent


@pytest.fixture
def service() -> Service:
    return factories.service(factories.organization())


def watch(service: Service, verdict: str, start: int, end: int, ready: int = 1) -> None:
    """Write what the watcher does for a service that has this verdict between two times, in minutes ago."""
    workloads = [{"kind": "StatefulSet", "ready": ready, "desired": 2}, {"kind": "Job", "ready": 1, "desired": 1}]
    writer.write_health(
        [HealthUpdate(service.pk, verdict, "", "", ago(start), ago(start), True, {"workloads": workloads})]
    )
    for minutes in range(start, end - 1, -1):
        writer.mark_observed([service.cluster_id], ago(minutes))


def minutes_of(service: Service) -> tuple[float, float]:
    measured = availability(Service.objects.get(pk=service.pk), NOW)
    return measured.observed_seconds / 60, measured.down_seconds / 60


def test_a_restart_is_downtime_and_a_rolling_update_is_not(service):
    watch(service, "healthy", 20, 15)
    watch(service, "progressing", 15, 10)
    watch(service, "progressing", 10, 8, ready=0)
    watch(service, "healthy", 8, 0)
    assert minutes_of(service) == (20, 2)


@pytest.mark.parametrize("serving", ["healthy", "degraded"])
def test_a_first_start_is_not_downtime(service, serving):
    watch(service, "progressing", 30, 28)
    watch(service, "progressing", 28, 25, ready=0)
    watch(service, "failed", 25, 20)
    assert minutes_of(service) == (0, 0)
    watch(service, serving, 20, 5)
    watch(service, "failed", 5, 4)
    watch(service, "healthy", 4, 0)
    assert minutes_of(service) == (20, 1)
    Service.objects.update(created_at=ago(40 * DAY))
    assert minutes_of(service) == (30, 9)


def test_time_without_a_watcher_is_not_observed(service):
    watch(service, "healthy", 100, 95)
    assert minutes_of(service) == (5, 0)
    watch(service, "failed", 60, 58)
    for minutes in (3, 0):
        writer.mark_observed([service.cluster_id], ago(minutes))
    assert minutes_of(service) == (10, 5)


def test_retention_keeps_the_state_that_the_kept_history_begins_with(service, settings):
    settings.KEEP_EVENTS_DAYS = 90
    for days, verdict in ((200, "failed"), (100, "healthy"), (1, "failed")):
        Sighting.objects.create(service=service, kind="health", reason=verdict, at=ago(days * DAY))
    Service.objects.update(observed_at=NOW)
    assert retention.delete_old_history(NOW)["events"] == 1
    assert minutes_of(service) == (30 * DAY, DAY)
    Service.objects.update(state="uninstalled")
    assert retention.delete_old_history(NOW)["events"] == 1


def test_the_api_shows_it_for_a_service_whose_sightings_are_gone():
    owner, since = factories.user(), ago(100 * DAY)
    organization = factories.organization(owner=owner)
    service = factories.service(organization, verdict="healthy", health_since=since, observed_at=ago(DAY))
    shown = factories.client(owner).get(f"/api/v1/services/{service.pk}/").json()["availability"]
    assert shown == {
        "days": 30,
        "percent": 100,
        "observed_seconds": pytest.approx(29 * DAY * 60, 0.01),
        "down_seconds": 0,
    }


def test_an_outage_counts_before_the_next_observation_is_saved(service):
    watch(service, "healthy", 10, 2)
    watch(service, "failed", 1, 1)
    Service.objects.update(observed_at=timezone.now() - timedelta(seconds=50))
    service.refresh_from_db()
    now = service.observed_at + timedelta(seconds=50)
    assert availability(service, now).down_seconds == round((now - ago(1)).total_seconds())


def test_an_outage_lasts_until_the_service_is_seen_up():
    states = {100: "healthy", 80: "failed", 75: "unknown", 70: "not_serving", 60: "healthy", 10: "failed"}
    pauses = [(ago(82), ago(80)), (ago(40), ago(39))]
    measured = measure([(ago(minutes), state) for minutes, state in states.items()], ago(200), NOW, pauses)
    assert (measured.outages, measured.recoveries) == (3, ((2 + 5 + 10) * 60, 60))
