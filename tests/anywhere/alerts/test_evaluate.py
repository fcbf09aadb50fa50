"""Observations of services, clusters and the portal become alerts and notices."""

from __future__ import annotations

from datetime import UTC, timedelta

import pytest
from django.db import connection

from anywhere.alerts import observations, portal, tasks
from anywhere.alerts.models import Alert, Channel, Notice, NoticeEntry
from anywhere.alerts.operations import outbox
from anywhere.clusters.models import Credential
from anywhere.clusters.rules import inventory
from anywhere.operations import process_heartbeats
from anywhere.operations.models import Operation
from services.core.models import Service
from tests.support import factories, receivers

pytestmark = pytest.mark.ci


def sent_codes() -> list[tuple[str, str]]:
    """Return (event, alert code) of every notice in the outbox, in order."""
    return list(NoticeEntry.objects.order_by("created_at", "alert__title").values_list("event", "alert__code"))


def test_a_failure_sends_one_opened_and_one_resolved_notice(world):
    cache = factories.service(world.organization, "cache")
    world.see(cache, "failed", "Container valkey stops with exit code 1.", "container.exited")
    world.wait(minutes=10)
    assert world.told() == [("opened", "cache has failed")]
    alert = Alert.objects.get()
    assert (alert.state, alert.severity, alert.service_id, alert.cluster_id) == (
        "open", "critical", cache.pk, cache.cluster_id
    )  # fmt: skip
    assert "logs" in alert.next
    world.see(cache, "progressing")
    world.wait(minutes=5)
    assert len(world.told()) == 1
    world.see(cache, "healthy")
    world.wait(minutes=10)
    assert world.told() == [("opened", "cache has failed"), ("resolved", "cache has failed")]


def test_an_unreachable_cluster_suppresses_the_alerts_of_its_services(world):
    cluster = factories.cluster(world.organization, "production")
    services = [factories.service(world.organization, f"s{i:02}", cluster=cluster) for i in range(30)]
    for service in services:
        world.see(service, "failed")
    type(cluster).objects.filter(pk=cluster.pk).update(reachable=False, reachable_since=world.now)
    world.wait(minutes=5)
    assert sent_codes() == [("opened", "cluster.unreachable")]
    alert = Alert.objects.get(state="open")
    assert (alert.affected_count, len(alert.affected), alert.affected[0]["name"]) == (30, 20, "s00")
    type(cluster).objects.filter(pk=cluster.pk).update(reachable=True, reachable_since=world.now)
    world.wait(minutes=2)
    for service in services[1:]:
        world.see(service, "healthy")
    world.wait(minutes=10)
    assert sent_codes()[:2] == [("opened", "cluster.unreachable"), ("resolved", "cluster.unreachable")]
    assert [event for event, _ in sent_codes()[2:]] == ["opened"]
    assert Alert.objects.get(state="open").service_id == services[0].pk


def test_a_node_that_is_off_gives_one_alert(world):
    cluster = factories.cluster(world.organization, "production")
    seen = {"workloads": [{"pods": [{"node": "worker-2"}]}]}
    for name in ("one", "two"):
        service = factories.service(world.organization, name, cluster=cluster, objects_seen=seen)
        world.see(service, "degraded", code="pod.node_lost")
    nodes = [{"name": "worker-1", "ready": True}, {"name": "worker-2", "ready": False}]
    for _ in range(4):
        type(cluster).objects.filter(pk=cluster.pk).update(inventory={"nodes": nodes}, inventory_at=world.now)
        world.wait(seconds=30)
    assert sent_codes() == [("opened", "cluster.node_away")]
    assert "worker-2" in Alert.objects.get(state="open").title
    assert Alert.objects.get(state="open").affected_count == 2


@pytest.mark.parametrize(("is_cordoned", "quiet_minutes"), [(True, 9), (False, 0)])
def test_a_cordoned_node_may_be_off_for_ten_minutes(world, is_cordoned, quiet_minutes):
    cluster = factories.cluster(world.organization, "production")
    ready = {"type": "Ready", "status": "Unknown", "lastTransitionTime": world.now.isoformat()}
    node = {"metadata": {"name": "a"}, "spec": {"unschedulable": is_cordoned}, "status": {"conditions": [ready]}}

    def wait(minutes: int) -> list[tuple[str, str]]:
        for _ in range(2 * minutes):
            seen = {"inventory": {"nodes": inventory.nodes([node], [])}, "inventory_at": world.now}
            type(cluster).objects.filter(pk=cluster.pk).update(**seen)
            world.wait(seconds=30)
        return sent_codes()

    assert wait(quiet_minutes) == []
    assert wait(3) == [("opened", "cluster.node_away")]


def test_a_running_operation_and_a_mute_suppress_notices(world):
    one, two = (factories.service(world.organization, name) for name in ("one", "two"))
    operation = factories.operation(world.organization, state="running", subject_type="service", subject_id=one.pk)
    Service.objects.filter(pk=one.pk).update(operation=operation)
    factories.mute(world.organization, service=two.pk, until=world.now + timedelta(minutes=20))
    world.see(one, "failed")
    world.see(two, "failed")
    world.wait(minutes=15)
    assert world.told() == []
    type(operation).objects.filter(pk=operation.pk).update(state="succeeded", finished_at=world.now)
    world.wait(minutes=2)
    assert world.told() == [("opened", "one has failed")]
    world.wait(minutes=10)
    assert world.told() == [("opened", "one has failed"), ("opened", "two has failed")]


def test_notices_wait_for_a_grace_period_after_startup(world):
    cache = factories.service(world.organization, "cache")
    world.now += timedelta(hours=1)
    world.see(cache, "failed")
    world.wait(seconds=110)
    assert world.told() == []
    world.wait(seconds=30)
    assert world.told() == [("opened", "cache has failed")]


def test_a_stale_health_verdict_does_not_resolve_an_alert(world):
    cache = factories.service(world.organization, "cache")
    world.see(cache, "failed")
    world.wait(minutes=1)
    Service.objects.filter(pk=cache.pk).update(verdict="healthy", observed_at=None)
    world.wait(minutes=10)
    assert world.told() == [("opened", "cache has failed")]
    world.see(cache, "healthy")
    world.wait(minutes=1)
    assert world.told()[1:] == [("resolved", "cache has failed")]


def test_reminders_end_when_somebody_acknowledges(world):
    cache = factories.service(world.organization, "cache")
    world.see(cache, "failed")
    world.wait(minutes=1)
    for hours in (3, 24):
        world.now += timedelta(hours=hours)
        world.see(cache, "failed")
        world.wait(minutes=3)
    assert [event for event, _ in world.told()] == ["opened", "reminder", "reminder"]
    Alert.objects.update(acknowledged_at=world.now)
    world.now += timedelta(hours=30)
    world.see(cache, "failed")
    world.wait(minutes=3)
    assert len(world.told()) == 3


def test_a_rise_in_severity_sends_a_notice(world):
    cache = factories.service(world.organization, "cache")
    Channel.objects.update(severities=["critical"])
    world.see(cache, "degraded")
    world.wait(minutes=1)
    assert world.told() == []
    world.see(cache, "failed")
    world.wait(minutes=1)
    assert world.told() == [("worse", "cache has failed")]
    world.see(cache, "degraded")
    world.wait(minutes=1)
    world.see(cache, "healthy")
    world.wait(minutes=1)
    assert [event for event, _ in world.told()] == ["worse", "resolved"]


def test_a_thousand_failures_at_once_are_one_message(world, django_assert_max_num_queries):
    package, cluster = factories.package(), factories.cluster(world.organization)
    facts = {"organization": world.organization, "package": package, "version": package.latest, "cluster": cluster}
    seen = {"verdict": "failed", "observed_at": world.now, "health_since": world.now}
    Service.objects.bulk_create(Service(name=f"s{i:04}", namespace="shop", **facts, **seen) for i in range(1000))
    world.wait(seconds=20)
    with django_assert_max_num_queries(64):
        world.wait(seconds=10)
    notice = Notice.objects.get()
    assert notice.entries.count() == 1000


def test_portal_alerts_go_to_the_organization_of_an_administrator(world):
    factories.organization("admins", owner=factories.user(is_staff=True))
    world.wait(minutes=2)
    assert list(Alert.objects.values_list("organization__slug", "code")) == [("admins", "portal.no_worker")]


def test_a_critical_alerts_resolution_bypasses_quiet_hours(world):
    """A service that recovers is degraded for a while, and its alert is a warning then."""
    hour = world.now.astimezone(UTC)
    night = {"from": f"{hour - timedelta(hours=1):%H:%M}", "to": f"{hour + timedelta(hours=5):%H:%M}"}
    Channel.objects.update(quiet_hours={**night, "time_zone": "UTC"})
    cache = factories.service(world.organization, "cache")
    for verdict in ("failed", "degraded", "healthy"):
        world.see(cache, verdict)
        world.wait(minutes=1)
    assert [event for event, _ in world.told()] == ["opened", "resolved"]
    assert not Notice.objects.filter(due_at__gt=world.now).exists()


def test_a_critical_alerts_resolution_bypasses_quiet_hours_after_a_held_reminder(world):
    hour = world.now.astimezone(UTC)
    night = {"from": f"{hour - timedelta(hours=1):%H:%M}", "to": f"{hour + timedelta(hours=5):%H:%M}"}
    Channel.objects.update(quiet_hours={**night, "time_zone": "UTC"})
    cache = factories.service(world.organization, "cache")
    world.see(cache, "failed")
    world.wait(minutes=1)
    assert outbox.claim(Channel.objects.get().pk, world.now)
    world.see(cache, "degraded")
    Alert.objects.update(remind_at=world.now + timedelta(minutes=8))
    world.wait(minutes=10)
    held = Notice.objects.filter(due_at__gt=world.now + timedelta(hours=1))
    assert held.count() == 1
    world.see(cache, "healthy")
    world.wait(minutes=1)
    assert [event for event, _ in world.told()] == ["opened", "reminder", "resolved"]
    assert held.count() == 0


def test_an_operation_that_waits_for_five_minutes_is_an_alert_until_it_leaves_the_queue(world):
    factories.organization("admins", owner=factories.user(is_staff=True))
    process_heartbeats.record("worker", "worker")
    factories.operation(world.organization, state="queued")
    alerts = Alert.objects.values_list("organization__slug", "code", "state")
    world.wait(minutes=4)
    assert list(alerts.all()) == []
    world.wait(minutes=3)
    assert list(alerts.all()) == [("admins", "portal.queue_waits", "open")]
    Operation.objects.update(state="succeeded")
    world.wait(minutes=1)
    assert list(alerts.all()) == [("admins", "portal.queue_waits", "resolved")]


def give_credential(world, kind: str, **times) -> None:
    """Create a cluster and the credential with which the portal reaches it."""
    credential = Credential(cluster=factories.cluster(world.organization), purpose="portal", kind=kind, **times)
    credential.secret = {}
    credential.save()


def open_alerts() -> list[tuple[str, str]]:
    """Return (code, severity) of the open alerts."""
    return list(Alert.objects.filter(state="open").values_list("code", "severity"))


def test_a_certificate_is_a_warning_in_its_last_week_and_critical_on_its_last_day(world):
    end = world.now + timedelta(days=7, minutes=5)
    give_credential(world, "client-certificate", expires_at=end, renewed_at=world.now)
    world.wait(minutes=3)
    assert open_alerts() == []
    world.wait(minutes=5)
    assert open_alerts() == [("cluster.credential_ends", "warning")]
    Credential.objects.update(expires_at=world.now + timedelta(days=1, minutes=5))
    world.wait(minutes=3)
    assert open_alerts() == [("cluster.credential_ends", "warning")]
    world.wait(minutes=5)
    assert open_alerts() == [("cluster.credential_ends", "critical")]


def test_a_token_that_the_portal_renews_is_quiet_until_half_of_its_life_is_over(world):
    end = world.now + timedelta(minutes=20)
    give_credential(world, "token", expires_at=end, renewed_at=world.now, renew_at=world.now + timedelta(minutes=2))
    world.wait(minutes=8)
    assert sent_codes() == []
    world.wait(minutes=5)
    assert open_alerts() == [("cluster.credential_ends", "critical")]


def test_an_expiry_alert_resolves_when_the_credential_no_longer_expires(world):
    cluster = factories.cluster(world.organization, "production")
    credential = Credential(cluster=cluster, purpose="portal", kind="token", expires_at=world.now + timedelta(days=3))
    credential.secret = {"token": "t"}
    credential.save()
    world.wait(minutes=1)
    Credential.objects.update(expires_at=None)
    world.wait(minutes=2)
    assert [event for event, _ in world.told()] == ["opened", "resolved"]


def test_alerts_of_the_portal_end_where_nobody_administers_it_any_more(world):
    person = factories.user(is_staff=True)
    factories.organization("admins", owner=person)
    world.wait(minutes=2)
    type(person).objects.filter(pk=person.pk).update(is_staff=False)
    world.wait(minutes=2)
    assert Alert.objects.get().state == "resolved"


def test_a_source_that_breaks_silences_no_other(world, monkeypatch):
    def broken(known, now):
        raise KeyError("ready")

    monkeypatch.setattr(observations, "_sources", [broken, *observations._sources])
    world.see(factories.service(world.organization, "cache"), "failed")
    world.wait(minutes=1)
    assert world.told() == [("opened", "cache has failed")]


def test_errors_of_the_database_skip_one_source_or_organization_and_are_reported(world, monkeypatch):
    other, administrators = factories.organization(), factories.organization(owner=factories.user(is_staff=True))

    def dividing(known, now):
        connection.cursor().execute("SELECT 1 / 0")

    def unsavable(known, now):
        yield observations.Observation(other.pk, "test", labels={"text": "\0"})

    with monkeypatch.context() as broken:
        broken.setattr(observations, "_sources", [dividing, unsavable, *observations._sources])
        world.see(factories.service(world.organization, "cache"), "failed")
        world.wait(minutes=1)
    assert ("opened", "cache has failed") in world.told()
    alert = Alert.objects.filter(organization=administrators, code="portal.evaluation_fails", state="open")
    assert f"dividing, organization {other.pk}" in alert.get().detail
    world.wait(minutes=2)
    assert not alert.exists()


def test_the_heartbeat_stops_when_alerts_are_not_evaluated(world):
    for kind in portal.PROCESSES:
        process_heartbeats.record(kind, kind)
    assert portal.is_healthy(world.now)
    assert not portal.is_healthy(world.now + timedelta(minutes=3))


def test_the_heartbeat_address_is_called_only_while_the_portal_is_well(world, settings):
    with receivers.hook() as monitor:
        settings.ALLOW_LOOPBACK_CLUSTERS, settings.HEARTBEAT_URL = True, f"{monitor.url}/ping"
        tasks.send_heartbeat()
        assert monitor.requests == []
        for kind in portal.PROCESSES:
            process_heartbeats.record(kind, kind)
        tasks.send_heartbeat()
        assert [(one.method, one.path) for one in monitor.requests] == [("GET", "/ping")]


def test_a_node_that_the_portal_may_not_see_any_more_has_no_alert(world):
    cluster = factories.cluster(world.organization, "production")
    for nodes in ([{"name": "worker-1", "ready": False}], None):
        for _ in range(4):
            type(cluster).objects.update(inventory={"nodes": nodes}, inventory_at=world.now)
            world.wait(seconds=30)
        type(cluster).objects.update(access_mode="namespace", namespace="shop")
    assert [event for event, _ in world.told()] == ["opened", "resolved"]
