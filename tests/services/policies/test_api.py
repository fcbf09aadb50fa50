"""The REST API of policies."""

from __future__ import annotations

import pytest

from anywhere.accounts.models import AuditEntry
from services.policies.models import Policy
from tests.support import factories

SPEC = {"action": "scale", "cron": "0 8 * * 1-5", "time_zone": "Europe/Berlin", "replicas": 3}
SUMMARY = "Scale servers to 3 at 08:00 on Monday through Friday (Europe/Berlin)"


@pytest.fixture
def client(world):
    return factories.client(world.owner)


@pytest.fixture
def add(client, shop):
    def post(path: str = "", kind: str = "schedule", **spec):
        body = {"kind": kind, "spec": SPEC | spec}
        return client.post(f"/api/v1/services/{shop.pk}/policies/{path}", body, format="json")

    return post


def test_a_policy_is_added_changed_and_removed(client, shop, add):
    added = add().json()
    assert (added["summary"], len(added["next_runs"]), added["spec"]["component"]) == (SUMMARY, 3, "server")
    address = f"/api/v1/policies/{added['id']}/"
    assert client.patch(address, {"spec": SPEC | {"replicas": 4}}, format="json").json()["spec"]["replicas"] == 4
    assert [one["id"] for one in client.get(f"/api/v1/services/{shop.pk}/policies/").json()["policies"]] == [
        added["id"]
    ]
    assert client.delete(address).status_code == 204
    assert not Policy.objects.exists()
    assert AuditEntry.objects.filter(action__endswith="_policy", subject_id=shop.pk).count() == 3


def test_a_preview_saves_nothing(add):
    assert add("preview/").json()["summary"] == SUMMARY
    assert not Policy.objects.exists()


@pytest.mark.parametrize(
    ("field", "given"),
    [("cron", "* * * * *"), ("time_zone", "Mars"), ("replicas", 10), ("replicas", None), ("component", "x"), ("y", 1)],
)
def test_a_wrong_field_is_named(add, field, given):
    response = add(**{field: given})
    assert (response.status_code, list(response.json()["fields"])) == (400, [f"spec.{field}"])


def test_an_unknown_kind_and_a_contradiction_are_refused(add):
    assert list(add(kind="magic").json()["fields"]) == ["kind"]
    assert add().status_code == 201
    assert add(replicas=2).json()["code"] == "policy.conflict"


def test_the_service_shows_what_was_done_and_chosen(world, client, shop):
    world.schedule(shop, "scale", "0 8 * * *", replicas=3)
    world.run(hours=9)
    shown = client.get(f"/api/v1/services/{shop.pk}/policies/").json()
    assert shown["overrides"] == [{"path": "replicas", "kind": "schedule", "value": 3, "own": 1}]
    assert [one["outcome"] for one in shown["actions"]] == ["succeeded"]
    assert shown["policies"][0]["last_action"] == shown["actions"][0]


def test_the_pause_of_an_organization_shows_on_its_clusters_and_services(world, client, shop):
    client.post(f"/api/v1/organizations/{world.organization.slug}/automation/", {"paused": True}, format="json")
    switch = client.get(f"/api/v1/clusters/{world.cluster.pk}/automation/").json()
    assert (switch["paused"], switch["pause"]["scope"], switch["pause"]["by"]) == (
        False,
        "organization",
        world.owner.email,
    )
    assert client.get(f"/api/v1/services/{shop.pk}/policies/").json()["pause"] == switch["pause"]
