"""The alerts of managed services reach their provider, whose updates reach the customers."""

from datetime import timedelta

import pytest
from django.utils import timezone

from anywhere.accounts.models import AuditEntry
from anywhere.alerts.models import Alert, Evaluation, NoticeEntry
from anywhere.alerts.operations.evaluate import evaluate
from anywhere.clusters.models import Cluster
from anywhere.lib.inheritance import Occasion
from services.core.actions.grants import hand_over
from services.core.models import Service
from services.core.rules.providers.causes import customer_side_note
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
INCIDENTS = "/api/v1/providers/vendor/incidents/"


class OnCall:
    """A provider with a channel, and a clock."""

    def __init__(self):
        engineer = factories.user()
        self.vendor, self.client = factories.organization("vendor", owner=engineer), factories.client(engineer)
        self.package = factories.package("store", factories.provider(self.vendor, "vendor"))
        self.channel, self.now = factories.channel(self.vendor), timezone.now()

    def service(self, is_managed=True, **of_cluster):
        customer = factories.organization(owner=factories.user())
        cluster = factories.cluster(customer, **of_cluster)
        service = factories.service(customer, package=self.package, cluster=cluster, verdict="healthy")
        if is_managed:
            factories.grant(service)
        return service

    def observe(self, service, verdict="failed", code="container.exited"):
        facts = {"verdict": verdict, "health_code": code, "health_since": self.now, "reason": "only for the customer"}
        Service.objects.filter(pk=service.pk).update(**facts)

    def wait(self, evaluations=2, seconds=30):
        for _ in range(evaluations):
            self.now += timedelta(seconds=seconds)
            running = {"evaluated_at": self.now - timedelta(seconds=10), "resumed_at": self.now - timedelta(hours=1)}
            Evaluation.objects.update_or_create(pk=1, defaults=running)
            Service.objects.update(observed_at=self.now)
            assert evaluate(self.now)

    def heard(self, code="management.incident"):
        entries = NoticeEntry.objects.filter(notice__channel=self.channel, alert__code=code)
        return list(entries.order_by("created_at").values_list("event", flat=True))

    def incidents(self):
        return self.client.get(f"{INCIDENTS}?open=true").json()["results"]

    def say(self, kind, text=""):
        response = self.client.post(f"{INCIDENTS}{self.incidents()[0]['id']}/updates/", {"kind": kind, "text": text})
        return response.json().get("state") or response.json()["code"]


def customer_of(service):
    return factories.client(service.organization.memberships.get().user)


def grant_of(service):
    return customer_of(service).get(f"/api/v1/services/{service.pk}/management/").json()["grant"]


@pytest.fixture
def on_call():
    return OnCall()


def test_failures_of_one_version_and_cause_are_one_message_an_evaluation_after_the_customers(on_call):
    for service in (on_call.service(), on_call.service(), on_call.service(False), on_call.service(is_practice=True)):
        on_call.observe(service)
    on_call.wait(1)
    assert (Alert.objects.filter(state="open", source="health").count(), on_call.heard()) == (4, [])
    on_call.wait(1, seconds=10)
    assert on_call.heard() == ["opened"]
    (incident,) = on_call.incidents()
    assert (incident["failing_services"], incident["customers"], incident["severity"]) == (2, 2, "critical")
    assert len(on_call.client.get(f"{INCIDENTS}{incident['id']}/services/").json()["results"]) == 2
    assert "only for the customer" not in str(list(on_call.vendor.alerts.values()))


def test_another_cause_and_a_later_failure_are_messages_of_their_own(on_call):
    on_call.observe(on_call.service())
    on_call.observe(on_call.service(), code="container.out_of_memory")
    on_call.wait()
    on_call.wait(1, seconds=20 * 60)
    on_call.observe(on_call.service())
    on_call.wait()
    assert on_call.heard() == ["opened"] * 3


def test_the_customer_follows_an_incident_to_its_end_and_another_sees_nothing(on_call):
    broken, other = on_call.service(), on_call.service()
    on_call.observe(broken)
    on_call.wait()
    assert [on_call.say("acknowledged"), on_call.say("update", "We restart it.")] == ["acknowledged"] * 2
    assert on_call.vendor.alerts.get(code="management.incident").acknowledged_at
    assert on_call.say("resolved") == "incident.not_over"
    on_call.observe(broken, "healthy", "")
    on_call.wait(4)
    assert (on_call.heard(), on_call.incidents()[0]["state"]) == (["opened", "resolved"], "recovered")
    assert (on_call.say("resolved", "A setting was wrong."), on_call.incidents()) == ("resolved", [])
    (seen,) = grant_of(broken)["incidents"]
    assert [update["text"] for update in seen["updates"]] == ["A setting was wrong.", "We restart it.", ""]
    assert (seen["state"], grant_of(other)["incidents"]) == ("resolved", [])


def test_acknowledging_its_alert_acknowledges_the_incident(on_call, django_capture_on_commit_callbacks):
    on_call.observe(service := on_call.service())
    on_call.wait()
    alert = on_call.vendor.alerts.get(code="management.incident")
    with django_capture_on_commit_callbacks(execute=True):
        on_call.client.post(f"/api/v1/alerts/{alert.pk}/acknowledge/", {"acknowledged": True})
    assert grant_of(service)["incidents"][0]["state"] == "acknowledged"


def test_a_resolved_warning_opens_again_when_the_service_fails(on_call):
    on_call.observe(service := on_call.service(), "degraded")
    on_call.wait()
    assert on_call.say("resolved") == "resolved"
    on_call.wait()
    on_call.observe(service)
    on_call.wait()
    assert (on_call.heard(), on_call.incidents()[0]["severity"]) == (["opened", "resolved", "opened"], "critical")


def test_a_relapse_right_after_the_resolution_reaches_the_provider(on_call):
    on_call.observe(service := on_call.service())
    on_call.wait()
    on_call.observe(service, "healthy", "")
    on_call.wait(1, seconds=10)
    assert (on_call.incidents()[0]["failing_services"], on_call.say("resolved")) == (0, "resolved")
    on_call.observe(service)
    on_call.wait(2, seconds=10)
    assert (on_call.heard(), on_call.incidents()[0]["state"]) == (["opened", "reminder"], "open")


@pytest.mark.parametrize(
    ("cause", "heard"), [("chart.bad_manifest", ["opened"]), ("capacity.memory", []), ("preflight.no_room", [])]
)
def test_a_failed_install_alerts_whoever_can_remove_its_cause(on_call, cause, heard):
    chosen, own = on_call.service(), on_call.service(False)
    Service.objects.update(operation=factories.operation(own.organization, state="failed", error={"code": cause}))
    for service in (chosen, own):
        on_call.observe(service, code="release.install_failed")
    on_call.wait()
    assert (on_call.heard(), Alert.objects.get(source="health").service_id) == (heard, chosen.pk)
    (listed,) = on_call.client.get("/api/v1/providers/vendor/managed/").json()["results"]
    assert listed["is_on_customer_side"] == bool(grant_of(chosen)["note"]) == (not heard)


def test_a_cause_in_the_customers_cluster_goes_to_the_customer_and_says_so(on_call):
    full, away = on_call.service(), on_call.service()
    on_call.observe(full, code="capacity.memory")
    Cluster.objects.filter(pk=away.cluster_id).update(reachable=False, reachable_since=on_call.now)
    on_call.wait(3)
    assert on_call.heard() == []
    for service in (full, away):
        assert service.organization.alerts.get(state="open").next.endswith(customer_side_note("Vendor"))
        assert grant_of(service)["note"] == customer_side_note("Vendor")
    listed = on_call.client.get("/api/v1/providers/vendor/managed/").json()["results"]
    assert [row["is_on_customer_side"] for row in listed] == [True, True]


def test_a_provider_that_stops_managing_is_off_call_and_the_customer_is_told(on_call):
    on_call.observe(service := on_call.service())
    on_call.wait()
    on_call.client.post(f"/api/v1/providers/vendor/managed/{service.grants.get().pk}/end/", {"reason": "Unpaid."})
    on_call.wait()
    assert on_call.heard() == ["opened", "resolved"]
    assert service.organization.alerts.get(code="management.ended", state="open").detail == "Unpaid."


def test_the_incidents_of_a_service_follow_it_to_its_successor(on_call):
    on_call.observe(service := on_call.service())
    on_call.wait()
    heir = factories.service(service.organization, package=service.package)
    hand_over(service, heir, Occasion.MOVE_INSTALL)
    on_call.say("update", "We have found the cause.")
    (incident,) = grant_of(heir)["incidents"]
    assert incident["updates"][0]["text"] == "We have found the cause."
    assert AuditEntry.objects.filter(action="service.grant_management", subject_id=heir.pk).exists()


def test_every_support_message_notifies_the_other_side(on_call):
    service = on_call.service(False)
    customer = customer_of(service)
    request = customer.post(f"/api/v1/services/{service.pk}/support/", {"text": "It stopped."}).json()["id"]
    on_call.wait()
    on_call.client.post(f"/api/v1/providers/vendor/support/{request}/messages/", {"text": "Since when?"})
    on_call.wait()
    assert service.organization.alerts.get(state="open").code == "support.answered"
    for text in ("Since noon.", "No, since ten."):
        customer.post(f"/api/v1/support/{request}/messages/", {"text": text})
        on_call.wait()
    assert on_call.heard("support.waiting") == ["opened", "resolved", "opened", "opened"]
    assert not service.organization.alerts.filter(state="open").exists()


def test_the_list_pages_through_all_services_worst_first(on_call):
    services = [on_call.service() for _ in range(3)]
    on_call.observe(services[1])
    first = on_call.client.get("/api/v1/providers/vendor/managed/?limit=2").json()
    names = [row["name"] for page in (first, on_call.client.get(first["next"]).json()) for row in page["results"]]
    assert (names[0], sorted(names)) == (services[1].name, sorted(service.name for service in services))
