"""What a provider sees of the installs of its packages, and what it does not."""

from __future__ import annotations

import csv
import io
from datetime import timedelta

import pytest
from django.utils import timezone

from services.core.models import Revision
from services.core.rules.providers.causes import title_of
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
TEAM = "/api/v1/providers/team/"


@pytest.fixture
def web():
    acme = factories.organization("acme", owner=factories.user("owner@example.com"))
    return factories.package("web", factories.provider(acme, "team"))


@pytest.fixture
def provider(web):
    return factories.client(web.provider.organization.memberships.get().user)


@pytest.fixture
def install(web):
    beta = factories.organization("beta")
    beta.name = '=HYPERLINK("https://beta.example")'
    beta.save()
    cluster = factories.cluster(beta, "secret-cluster", inventory={"platform": "EKS"})
    facts = {"verdict": "failed", "health_code": "image.not_found", "reason": "secret-registry/x is not there"}
    values = {"auth": "secret-value"}
    return factories.service(beta, "secret-name", package=web, cluster=cluster, values=values, **facts)


def test_an_install_of_another_organization_is_seen_without_anything_of_its_own(provider, install):
    for address in ("installs/", "installs/export/", "adoption/", "packages/"):
        assert "secret" not in provider.get(TEAM + address).content.decode()
    row = provider.get(f"{TEAM}installs/").json()["results"][0]
    assert (row["organization"], row["package"], row["version"], row["cloud"]) == ("beta", "web", "1.0.0", "EKS")
    assert (row["verdict"], row["cause"]) == ("failed", title_of("image.not_found"))


def test_installs_of_a_withdrawn_version_are_listed_as_affected(provider, install, web):
    assert provider.get(f"{TEAM}installs/", {"affected": "true"}).json()["results"] == []
    web.versions.update(state="withdrawn", state_reason="Insecure.")
    affected = provider.get(f"{TEAM}installs/", {"affected": "true", "package": "web"}).json()["results"]
    assert [row["organization"] for row in affected] == ["beta"]


def test_text_stays_text_in_spreadsheets(provider, install):
    install.version.version = "-1+cmd"  # not a publishable version, but the export must not rely on that
    install.version.save()
    rows = list(csv.DictReader(io.StringIO(provider.get(f"{TEAM}installs/export/").content.decode())))
    assert [(row["organization"], row["version"]) for row in rows] == [("beta", "'-1+cmd")]


def test_versions_over_time(provider, install, web):
    now = timezone.now()
    newer = web.versions.create(version="2.0.0", digest="2" * 64, position=2)
    web.latest = newer
    web.save()
    Revision.objects.filter(service=install).update(created_at=now - timedelta(weeks=3, days=1))
    Revision.objects.create(service=install, number=2, version=newer, kind="change")
    Revision.objects.filter(number=2).update(created_at=now - timedelta(days=3))
    gone = factories.service(install.organization, package=web, version=newer, state="uninstalled")
    Revision.objects.filter(service=gone).update(created_at=now - timedelta(weeks=2, days=1))
    of = {"subject_type": "service", "subject_id": gone.pk, "finished_at": now - timedelta(days=10)}
    factories.operation(install.organization, "uninstall", **of)
    found = provider.get(f"{TEAM}adoption/").json()["results"][0]
    assert (found["newest"], found["on_newest"], found["installs"]) == ("2.0.0", 1, 1)
    last = [week["versions"] for week in found["weeks"]][-5:]
    assert last == [{}, {"1.0.0": 1}, {"1.0.0": 1, "2.0.0": 1}, {"1.0.0": 1}, {"2.0.0": 1}]


def test_a_service_counts_once_a_week_and_adoption_takes_few_queries(
    provider, install, web, django_assert_max_num_queries
):
    now = timezone.now()
    Revision.objects.filter(service=install).update(created_at=now - timedelta(days=90))
    for number in range(2, 10):
        Revision.objects.create(service=install, number=number, version=web.latest, kind="change")
        Revision.objects.filter(number=number).update(created_at=now - timedelta(days=40 - 4 * number))
    gone = factories.service(install.organization, package=web, state="uninstalled")
    Revision.objects.filter(service=gone).update(created_at=now - timedelta(days=90))
    of = {"subject_type": "service", "subject_id": gone.pk, "finished_at": now - timedelta(days=80)}
    factories.operation(install.organization, "uninstall", **of)
    (found,) = provider.get(f"{TEAM}adoption/").json()["results"]
    assert [week["versions"] for week in found["weeks"]] == [{"1.0.0": 1}] * 12
    for number in range(10):
        factories.package(f"more-{number}", web.provider)
    with django_assert_max_num_queries(12):
        assert len(provider.get(f"{TEAM}adoption/").json()["results"]) == 11


def test_packages_come_in_pages_by_name(provider, install, web):
    for number in range(60):
        factories.package(f"more-{number:02}", web.provider)
    first = provider.get(f"{TEAM}packages/").json()
    assert (len(first["results"]), first["results"][0]["package"]["name"]) == (50, "more-00")
    second = provider.get(first["next"]).json()
    assert (len(second["results"]), second["next"]) == (11, None)
    last = second["results"][-1]
    assert (last["package"]["name"], last["installs"], last["versions"][0]["health"]["failed"]) == ("web", 1, 1)
    assert len(provider.get(f"{TEAM}packages/", {"limit": 200}).json()["results"]) == 61
