"""If-Match on what has no generation: a stale ETag changes nothing."""

from __future__ import annotations

import pytest

from tests.support import factories


@pytest.fixture(params=["cluster", "organization"])
def place(request, db):
    person = factories.user()
    organization = factories.organization(owner=person)
    cluster = factories.cluster(organization, name="home")
    address = {"cluster": f"clusters/{cluster.pk}", "organization": f"organizations/{organization.slug}"}[request.param]
    return factories.client(person), f"/api/v1/{address}/"


def test_the_second_of_two_edits_from_one_state_is_refused(place):
    client, address = place
    seen = {"If-Match": client.get(address)["ETag"]}
    assert client.patch(address, {"name": "first"}, headers=seen).status_code == 200
    second = client.patch(address, {"name": "second"}, headers=seen)
    assert (second.status_code, second.json()["code"]) == (412, "request.changed_meanwhile")
    assert client.get(address).json()["name"] == "first"


@pytest.mark.parametrize(("tag", "status"), [("*", 200), ("no tag", 412), ('"other"', 412)])
def test_tags_that_are_not_of_the_address(place, tag, status):
    client, address = place
    assert client.patch(address, {"name": "new"}, headers={"If-Match": tag}).status_code == status


def test_a_stranger_learns_nothing(place):
    _, address = place
    answer = factories.client(factories.user()).patch(address, {"name": "new"}, headers={"If-Match": '"other"'})
    assert answer.status_code == 404


def test_a_method_that_the_address_lacks_stays_405(place):
    client, address = place
    assert client.put(address, {}, headers={"If-Match": '"other"'}).status_code == 405
