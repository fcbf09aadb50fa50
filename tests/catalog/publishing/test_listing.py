"""Who finds a package: its provider's organization first, everybody after an approval."""

from __future__ import annotations

from importlib import import_module

import pytest
from django.apps import apps

from catalog import errors
from catalog.models import Package
from catalog.publishing.actions import publish_archive
from tests.catalog.archives import chart
from tests.support import factories

pytestmark = pytest.mark.django_db
PACKAGES = "/api/v1/catalog/packages/"


@pytest.fixture
def owner():
    return factories.user("owner@example.com")


@pytest.fixture
def acme(owner):
    return factories.organization("acme", owner=owner)


@pytest.fixture
def web(acme):
    return publish_archive(factories.provider(acme, "team"), chart()).package


@pytest.fixture
def stranger():
    person = factories.user("stranger@example.com")
    factories.organization("elsewhere", owner=person)
    return factories.client(person)


def found(client):
    return [row["name"] for row in client.get(PACKAGES).json()["results"]]


def test_a_new_package_is_found_by_its_own_organization_alone(web, owner, stranger):
    assert found(factories.client(owner)) == ["web"]
    assert found(stranger) == []
    assert stranger.get(PACKAGES, {"q": "wbe"}).json()["did_you_mean"] is None
    for address in ("web/", "web/icon/", "web/versions/1.0.0/form/"):
        assert stranger.get(PACKAGES + address).status_code == 404


def test_a_stranger_cannot_install_it(web, stranger):
    cluster = factories.cluster(factories.organization())
    body = {"package": "web", "name": "mine", "cluster": str(cluster.pk)}
    for address in ("services/", "preflight/"):
        given = body if address == "services/" else {"package": "web"}
        answer = stranger.post(f"/api/v1/organizations/elsewhere/{address}", given)
        assert (answer.status_code, web.name in answer.json()["detail"]) in ((404, True), (404, False))


def test_everybody_finds_it_after_an_administrator_approved(web, owner, stranger):
    administrator = factories.client(factories.user(is_staff=True))
    asked = factories.client(owner).post(f"{PACKAGES}web/share/")
    assert (asked.status_code, asked.json()["listing"]) == (200, "requested")
    assert found(stranger) == []
    assert stranger.post(f"{PACKAGES}web/approve/").status_code == 403
    waiting = administrator.get("/api/v1/catalog/requests/").json()["results"]
    assert [(row["name"], row["organization"]) for row in waiting] == [("web", "acme")]
    assert administrator.post(f"{PACKAGES}web/approve/").json()["listing"] == "public"
    assert found(stranger) == ["web"]
    assert administrator.get("/api/v1/catalog/requests/").json()["results"] == []


def test_an_administrator_who_publishes_needs_nobody_else(web, owner, stranger):
    owner.is_staff = True
    owner.save()
    assert factories.client(owner).post(f"{PACKAGES}web/share/").json()["listing"] == "public"
    assert found(stranger) == ["web"]


def test_an_organization_that_installed_a_package_still_sees_it_when_it_is_no_longer_public(web, owner):
    user = factories.user()
    service = factories.service(factories.organization(member=user), package=web)
    administrator = factories.client(factories.user(is_staff=True))
    assert administrator.post(f"{PACKAGES}web/decline/").json()["listing"] == "organization"
    assert factories.client(user).get(f"{PACKAGES}web/icon/").status_code == 200
    assert factories.client(user).get(f"/api/v1/services/{service.pk}/").status_code == 200


def test_the_migration_keeps_existing_packages_public(web, stranger):
    import_module("catalog.migrations.0004_listing").keep_listed(apps, None)
    assert Package.objects.get().listing == "public"
    assert found(stranger) == ["web"]


def test_a_missing_package_or_version_is_named(web, owner):
    client = factories.client(owner)
    cluster = factories.cluster(web.provider.organization)
    body = {"name": "shop", "cluster": str(cluster.pk)}
    missing = client.post("/api/v1/organizations/acme/services/", body | {"package": "wbe"})
    assert (missing.status_code, missing.json()["detail"]) == (404, errors.package_not_found("wbe").detail)
    old = client.post("/api/v1/organizations/acme/services/", body | {"package": "web", "version": "9.9.9"})
    assert (old.status_code, old.json()["detail"]) == (404, errors.version_not_found("web", "9.9.9", ["1.0.0"]).detail)


def test_the_error_for_an_unknown_provider_lists_the_users_providers():
    owner = factories.user("publisher@example.com")
    factories.provider(factories.organization("makers", owner=owner), "makers")
    answer = factories.client(owner).post("/api/v1/providers/makres/versions/", {}, format="json")
    assert (answer.status_code, "Yours are: makers" in answer.json()["detail"]) == (404, True)
