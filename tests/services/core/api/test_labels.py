"""Tests of service labels: validation, filtering by label, and their presence on alerts."""

from __future__ import annotations

from datetime import timedelta

import pytest
from django.utils import timezone

from anywhere.accounts.models import AuditEntry
from services.alerting.selectors.health_observations import services as observed
from services.core.models import Service
from tests.support import factories

pytestmark = pytest.mark.django_db
SERVICES = "/api/v1/organizations/acme/services/"


@pytest.fixture
def alice():
    return factories.user("alice@example.com")


@pytest.fixture
def acme(alice):
    return factories.organization("acme", owner=alice)


@pytest.fixture
def client(alice):
    return factories.client(alice)


def label(client, service, labels):
    """Return the answer to a change of labels."""
    return client.patch(f"/api/v1/services/{service.pk}/labels/", {"labels": labels}, format="json")


def test_labels_are_set_and_removed_and_the_others_stay(client, acme):
    service = factories.service(acme, labels={"team": "payments", "old": "1"})
    answer = label(client, service, {"env": "prod", "old": None, "plain": ""})
    assert answer.json()["labels"] == {"env": "prod", "plain": "", "team": "payments"}
    assert Service.objects.get().labels == answer.json()["labels"]
    entry = AuditEntry.objects.get(action="service.label")
    assert entry.detail == {"labels": "env=prod, plain=, team=payments"}


def test_the_same_labels_again_are_no_change(client, acme):
    service = factories.service(acme, labels={"team": "payments"})
    assert label(client, service, {"team": "payments", "missing": None}).status_code == 200
    assert not AuditEntry.objects.filter(action="service.label").exists()


@pytest.mark.parametrize(
    ("labels", "words"),
    [
        ({"-team": "a"}, "A label's name"),
        ({"": "a"}, "A label's name"),
        ({"team": "two words"}, "value of team"),
        ({"team": "<b>"}, "value of team"),
        ({f"l{number}": "" for number in range(21)}, "at most 20"),
    ],
)
def test_invalid_labels_are_refused(client, acme, labels, words):
    answer = label(client, factories.service(acme), labels)
    assert (answer.status_code, answer.json()["code"]) == (400, "service.bad_labels")
    assert words in answer.json()["fields"]["labels"][0]
    assert Service.objects.get().labels == {}


def test_a_service_is_installed_with_labels(client, acme):
    factories.cluster(acme, name="main")
    body = {"package": factories.package("store").name, "name": "db", "cluster": "main"}
    assert client.post(SERVICES, {**body, "labels": {"team": "a b"}}, format="json").status_code == 400
    assert client.post(SERVICES, {**body, "labels": {"team": "payments"}}, format="json").status_code == 202
    assert Service.objects.get().labels == {"team": "payments"}


@pytest.mark.parametrize(
    ("query", "found"),
    [
        ("label=team=payments", ["pay", "pay-test"]),
        ("label=team", ["pay", "pay-test", "search"]),
        ("label=team=payments&label=env=prod", ["pay"]),
        ("label=team=payments&label=team=search", ["pay", "pay-test", "search"]),
        ("label=team=", []),
        ("label=team%3Dpay", []),
    ],
)
@pytest.mark.parametrize("address", ["", "summaries/"])
def test_services_are_found_by_labels(client, acme, query, found, address):
    for name, labels in {
        "pay": {"team": "payments", "env": "prod"},
        "pay-test": {"team": "payments", "env": "test"},
        "search": {"team": "search"},
        "other": {},
    }.items():
        factories.service(acme, name, labels=labels)
    answer = client.get(f"{SERVICES}{address}?{query}&sort=name").json()
    assert [service["name"] for service in answer["results"]] == found


def test_the_totals_name_each_label(client, acme):
    factories.service(acme, labels={"team": "payments"})
    factories.service(acme, labels={"team": "payments", "env": "prod"})
    factories.service(acme, labels={"team": "gone"}, state="uninstalled")
    assert client.get(f"{SERVICES}totals/").json()["labels"] == [
        {"name": "env", "value": "prod", "services": 1},
        {"name": "team", "value": "payments", "services": 2},
    ]


def test_an_alert_carries_the_labels_of_its_service(acme):
    now = timezone.now()
    service = factories.service(
        acme, labels={"team": "payments"}, verdict="failed", health_since=now - timedelta(minutes=5), observed_at=now
    )
    found = [one for one in observed(set(), now) if one.service and one.service.id == service.pk]
    assert [one.labels for one in found] == [{"team": "payments", "namespace": "default"}]
