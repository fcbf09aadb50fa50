"""Slightly wrong queries, URLs and bodies are accepted if unambiguous, else rejected with the accepted forms."""

from __future__ import annotations

import pytest
import yaml
from rest_framework import serializers

from anywhere.lib.api.serializers import NOT_A_FLAG, NOT_TEXT, In
from anywhere.operations.models import OperationEvent
from tests.support import factories

pytestmark = pytest.mark.django_db
API = "/api/v1/"
ACME = f"{API}organizations/acme/"


@pytest.fixture
def client():
    alice = factories.user("alice@example.com")
    acme = factories.organization("acme", owner=alice)
    web = factories.package("web")
    home = factories.cluster(acme, "home")
    for name in ("a", "b", "c"):
        factories.service(acme, name, package=web, cluster=home)
    return factories.client(alice)


@pytest.mark.parametrize(
    ("path", "name", "allowed"),
    [
        ("services/?verdict=bad", "verdict", "degraded"),
        ("services/?state=gone", "state", "uninstalled"),
        ("services/?cluster=nowhere", "cluster", "home"),
        ("services/?package=nothing", "package", "nothing"),
        ("operations/?state=ended", "state", "succeeded"),
        ("operations/?kind=reinstall", "kind", "uninstall"),
        ("stacks/?state=gone", "state", "uninstalled"),
        ("stacks/?cluster=nowhere", "cluster", "home"),
        ("services/?colour=red", "colour", "verdict"),
        ("members/?q=bob", "q", "limit"),
    ],
)
def test_an_invalid_filter_is_refused_with_the_allowed_values(client, path, name, allowed):
    answer = client.get(ACME + path)
    assert answer.status_code == 400
    assert list(answer.json()["fields"]) == [name]
    assert allowed in answer.json()["detail"]


@pytest.mark.parametrize(
    "path",
    [
        "services/?cluster=home&package=web&verdict=unknown&state=present&limit=200",
        "services/?cluster=&verdict=&state=&q=",
        "services/?format=json",
        "operations/?service=a&state=active&limit=50",
        "stacks/?cluster=home&state=all",
    ],
)
def test_valid_query_parameters_are_accepted(client, path):
    assert client.get(ACME + path).status_code == 200


def test_a_cursor_is_accepted_as_a_value_or_a_url(client):
    first = client.get(f"{ACME}services/", {"limit": 1}).json()
    cursor = first["next"].partition("cursor=")[2].partition("&")[0]
    by_address = client.get(f"{ACME}services/", {"limit": 1, "cursor": first["next"]}).json()
    by_value = client.get(f"{ACME}services/?limit=1&cursor={cursor}").json()
    by_link = client.get(first["next"]).json()
    assert by_address["results"] == by_value["results"] == by_link["results"] != first["results"]
    assert client.get(f"{ACME}services/", {"cursor": "http://["}).status_code == 400


def test_a_page_says_how_many_rows_it_has_at_most(client):
    limits = {limit: client.get(f"{ACME}services/", {"limit": limit}).json()["limit"] for limit in (2, 999)}
    assert limits == {2: 2, 999: 200}


def test_an_address_without_its_last_slash_does_the_same(client):
    made = client.post(f"{API}organizations", {"name": "Blue"})
    assert (made.status_code, made.json()["slug"]) == (201, "blue")
    assert client.get(f"{API}organizations/blue").json() == client.get(f"{API}organizations/blue/").json()
    assert client.get(f"{API}nowhere").status_code == 404


@pytest.mark.django_db(transaction=True)
def test_invalid_paging_parameters_of_operation_events_are_refused(client):
    operation = factories.operation(factories.organization("other", owner=factories.user()))
    operation.organization_id = client.get(ACME).json()["id"]
    operation.save()
    address = f"{API}operations/{operation.pk}/events/"
    for after, status in (("²", 400), ("x", 400), ("9" * 30, 400), ("-1", 200), ("", 200)):
        for accept in ("application/json", "text/event-stream"):
            answer = client.get(address, {"after": after}, headers={"Accept": accept})
            assert (answer.status_code, after, accept) == (status, after, accept)
            answer.close()
            assert client.get(address, {"limit": "x"}, headers={"Accept": accept}).status_code == 400


def test_operation_events_are_paginated(client):
    operation = factories.operation(factories.organization("other", owner=factories.user()))
    operation.organization_id = client.get(ACME).json()["id"]
    operation.save()
    OperationEvent.objects.filter(operation=operation).delete()
    OperationEvent.objects.bulk_create(OperationEvent(operation=operation, seq=seq) for seq in (1, 2, 3))
    address = f"{API}operations/{operation.pk}/events/"
    for asked, seqs in (({"limit": 200}, [1, 2, 3]), ({"limit": 2}, [1, 2]), ({"limit": 2, "after": 2}, [3])):
        answer = client.get(address, asked, headers={"Accept": "application/json"})
        assert [event["seq"] for event in answer.json()["results"]] == seqs


@pytest.mark.parametrize(("body", "field"), [({"name": 5}, "name"), ({"name": "Blue", "slug": 5}, "slug")])
def test_a_number_is_refused_as_a_name(client, body, field):
    answer = client.post(f"{API}organizations/", body)
    assert (answer.status_code, answer.json()["fields"]) == (400, {field: [NOT_TEXT]})


def test_a_number_is_refused_as_a_boolean_or_label_except_by_released_flags():
    class Body(In):
        verified = serializers.BooleanField()
        force = serializers.BooleanField()
        labels = serializers.DictField(child=serializers.CharField())

    body = Body(data={"verified": 0, "force": 1, "labels": {"team": 0}})
    assert not body.is_valid() and body.errors == {"verified": [NOT_A_FLAG], "labels": [NOT_TEXT]}


def test_the_portal_serves_its_own_description(client):
    as_json = client.get(f"{API}openapi.json").json()
    as_yaml = yaml.load(client.get(f"{API}openapi.yaml").content, yaml.CSafeLoader)
    assert as_json == as_yaml
    events = as_json["paths"]["/api/v1/operations/{id}/events/"]["get"]
    assert set(events["responses"]["200"]["content"]) == {"application/json", "text/event-stream"}
