"""Tests of the URL of a cluster's log store."""

from __future__ import annotations

import pytest

from anywhere.clusters.rules.log_link import HAS_LOGIN, NO_ADDRESS, PLACEHOLDER_IN_HOST
from tests.support import factories

GOOD = "https://grafana.example.org/explore?q=%7Bnamespace%3D%22{namespace}%22%7D&from={from_ms}&to={to_ms}"


@pytest.fixture
def place(db):
    person = factories.user()
    cluster = factories.cluster(factories.organization(owner=person), name="home")
    return factories.client(person), f"/api/v1/clusters/{cluster.pk}/"


def test_the_log_link_is_set_and_removed_without_changing_the_name(place):
    client, address = place
    assert client.get(address).json()["log_link"] == ""
    for link in (GOOD, ""):
        found = client.patch(address, {"log_link": link})
        assert (found.status_code, found.json()["log_link"], found.json()["name"]) == (200, link, "home")
    assert client.patch(address, {"name": "other"}).json()["name"] == "other"
    assert list(client.patch(address, {}).json()["fields"]) == ["name"]


@pytest.mark.parametrize(
    ("link", "says"),
    [
        ("javascript:alert(1)", NO_ADDRESS),
        ("//logs.example.org/{pod}", NO_ADDRESS),
        ("https://[::1/{pod}", NO_ADDRESS),
        ("https://logs.example.org/a b", NO_ADDRESS),
        ("https://me:word@logs.example.org/", HAS_LOGIN),
        ("https://{service}.example.org/", PLACEHOLDER_IN_HOST),
        ("https://logs.example.org/?p={pood}", "{pood}"),
    ],
)
def test_an_address_that_cannot_work_is_refused_with_the_reason(place, link, says):
    client, address = place
    answer = client.patch(address, {"log_link": link})
    assert answer.status_code == 400
    assert says in answer.json()["fields"]["log_link"][0]
