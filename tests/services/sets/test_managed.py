"""The key `managed` of a set's files grants and ends the provider's management."""

from __future__ import annotations

import pytest
import yaml

from anywhere.clusters.models import Cluster
from anywhere.helm.errors import InvalidChart
from anywhere.operations.models import Operation
from services.core.models import ManagementGrant, ManagementOffer, Revision, Service
from tests.services.core.operations.conftest import cell, world
from tests.services.core.operations.stack_package import pair
from tests.services.sets.repository import DB, document, git, service
from tests.support import factories

__all__ = ["cell", "git", "pair", "world"]

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
MANAGED, UNMANAGED = document("db", "managed: true"), document("db", "managed: false")


@pytest.fixture(autouse=True)
def offer(world):
    return ManagementOffer.objects.create(package=world.version.package)


def managed_names() -> list[str]:
    return [grant.service.name for grant in ManagementGrant.objects.filter(ended_at=None)]


def approve(git, held) -> str:
    address = f"/api/v1/organizations/{git.world.organization.slug}/approvals/{held['approval']['id']}/approve/"
    return factories.client(git.world.owner).post(address, {}).content.decode()


def test_the_key_grants_and_ends_and_without_it_nothing_changes(git):
    git.apply(DB)
    (line,) = git.send(MANAGED, dry_run=True)["results"]
    assert (line["changes"], managed_names()) == ([{"path": "managed", "before": False, "after": True}], [])
    assert (git.apply(MANAGED), managed_names()) == ({"db": "change"}, ["db"])
    exported = yaml.safe_load(git.export("db"))
    assert exported["managed"] is True and "version" not in exported
    for same in (MANAGED, DB, git.export("db")):
        assert (git.apply(same), managed_names()) == ({"db": "none"}, ["db"])
    assert (git.apply(UNMANAGED), managed_names()) == ({"db": "change"}, [])
    assert "managed" not in yaml.safe_load(git.export("db")) and Revision.objects.count() == 1


def test_only_a_new_grant_needs_an_offer(git, offer):
    git.apply(MANAGED)
    offer.delete()
    assert git.apply(MANAGED) == {"db": "none"}
    refused = git.send(document("other", "managed: true"))
    assert (refused["code"], list(refused["fields"])) == ("management.not_offered", ["a.yaml:6"])
    assert list(git.send(document("other", "managed: 'false'"))["fields"]) == ["a.yaml:6"]
    assert Service.objects.count() == 1


def test_management_ends_although_a_change_in_the_same_document_fails(git, cell):
    def refuse(request):
        raise InvalidChart("It does not render.")

    git.apply(MANAGED)
    cell.render = refuse
    git.apply(UNMANAGED + "values: {replicas: 2}", ends="failed")
    assert managed_names() == []


def test_each_member_of_a_stack_has_its_own(git, pair):
    git.apply(document("duo", "members: {first: {managed: true}}", kind="Stack", package="pair"))
    assert managed_names() == ["duo-first"]
    assert yaml.safe_load(git.export("duo-first"))["members"] == {"first": {"managed": True}}
    git.apply(
        document("duo", "members: {first: {managed: false}, second: {managed: true}}", kind="Stack", package="pair")
    )
    assert managed_names() == ["duo-second"]


def test_a_grant_needs_an_approval_that_shows_it(git):
    git.apply(DB)
    Cluster.objects.update(needs_approval=True)
    git.client = factories.machine_client(git.world.organization, "deploy")
    held = git.send(MANAGED)
    assert (held["code"], managed_names()) == ("approval.required", [])
    assert "beside your data" in approve(git, held)
    git.work()
    assert managed_names() == ["db"]

    approve(git, git.send(MANAGED + "labels: {team: a}"))
    git.client.delete(f"/api/v1/services/{service('db').pk}/management/")
    git.work()
    assert (Operation.objects.get(state="failed").error["code"], managed_names()) == ("set.outdated", [])


def test_a_copy_of_the_environment_gets_no_grant(git):
    git.apply(MANAGED)
    production = factories.environment(service("db"))
    git.client.post(f"/api/v1/environments/{production.pk}/copy/", {"name": "staging"}, format="json")
    git.work()
    assert Service.objects.filter(name="db").count() == 2
    assert ManagementGrant.objects.get().service.namespace == "shop"
