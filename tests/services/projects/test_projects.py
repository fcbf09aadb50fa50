"""Projects, the graph of an environment, and the offer of a project."""

from __future__ import annotations

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from services.projects.models import Environment
from tests.support import factories

pytestmark = pytest.mark.django_db


class Team:
    def __init__(self):
        person = factories.user()
        self.organization = factories.organization("acme", owner=person)
        self.client, self.cluster = factories.client(person), factories.cluster(self.organization, "east")
        self.package = factories.package("thing")
        self.package.latest.definition = {"binding": {"secret": "{fullname}-binding"}}
        self.package.latest.save()

    def add(self, namespace, name, *bound, **fields):
        values = {"bindings": dict(zip("abc", bound, strict=False))}
        place = {"cluster": self.cluster, "namespace": namespace, "package": self.package}
        return factories.service(self.organization, name, values=values, **place, **fields)

    def post(self, path="", **body):
        return self.client.post(f"/api/v1/{path or 'organizations/acme/projects/'}", {"cluster": "east", **body})

    def get(self, path):
        return self.client.get(f"/api/v1/{path}").json()


@pytest.fixture
def team():
    return Team()


def test_bound_services_are_offered_a_project_which_draws_them(team):
    team.add("alone", "alone")
    team.add("files", "files")
    db = team.add("db", "db", "files-binding.files")
    cache = team.add("web", "cache", verdict="degraded")
    team.add("web", "web", "db-binding-etl.db", "cache-binding", verdict="healthy")
    (offer,) = team.get("organizations/acme/projects/suggestions/")["results"]
    assert (offer["name"], offer["namespace"], sorted(offer["services"])) == (
        "web",
        "web",
        ["cache", "db", "files", "web"],
    )

    (environment,) = team.post(name="web", namespace="web").json()["environments"]
    assert (environment["name"], environment["verdict"], environment["service_count"]) == ("production", "degraded", 2)
    services = {one["name"]: one for one in team.get(f"environments/{environment['id']}/")["services"]}
    assert [name for name, one in services.items() if one["is_outside"]] == ["db", "files"]
    assert sorted(services["web"]["bound_to"]) == sorted([str(db.pk), str(cache.pk)])
    assert team.get("organizations/acme/projects/suggestions/")["results"] == []

    limited = factories.machine_client(team.organization, "read", namespace="web")
    seen = limited.get(f"/api/v1/environments/{environment['id']}/").json()["services"]
    assert [(one["name"], one["bound_to"]) for one in seen] == [("cache", []), ("web", [str(cache.pk)])]


def test_a_failed_database_in_another_namespace_counts_for_the_environment(team):
    team.add("db", "db", verdict="failed", binding={"secret": "db-binding"})
    team.add("shop", "web", "db-binding.db", verdict="healthy")
    team.add("blog", "web", verdict="healthy")
    shop, blog = (team.post(name=name).json()["environments"][0] for name in ("shop", "blog"))
    assert (shop["verdict"], shop["service_count"], blog["verdict"]) == ("failed", 1, "healthy")
    assert team.get(f"environments/{shop['id']}/")["verdict"] == "failed"


def test_names_and_places_are_taken_once_and_deleting_changes_no_service(team):
    project = f"projects/{team.post(name='shop').json()['id']}/"
    service = team.add("shop", "web")
    assert team.post(f"{project}environments/", name="staging").json()["namespace"] == "shop-staging"
    refused = [
        team.post(name="shop"), team.post(name="other", namespace="shop"), team.post(name="Shop!"),
        team.post(f"{project}environments/", name="staging", namespace="free"),
        team.post(name="a", namespace="kube-system"),
    ]  # fmt: skip
    assert [(one.status_code, *one.json()["fields"]) for one in refused] == [
        (409, "name"), (409, "namespace"), (400, "name"), (409, "name"), (400, "namespace"),
    ]  # fmt: skip
    assert team.client.delete(f"/api/v1/{project}").status_code == 204
    service.refresh_from_db()
    assert (service.state, Environment.objects.count()) == ("present", 0)


def test_a_project_of_200_services_needs_no_more_queries_than_one_of_two(team):
    environment = team.post(name="shop").json()["environments"][0]["id"]

    def queries(first, last):
        for number in range(first, last):
            team.add(f"db-{number}", f"db-{number}")
            team.add("shop", f"web-{number}", f"db-{number}-binding.db-{number}")
        with CaptureQueriesContext(connection) as captured:
            assert len(team.get(f"environments/{environment}/")["services"]) == 2 * last
            assert team.get("organizations/acme/projects/")["results"][0]["environments"][0]["service_count"] == last
        return len(captured)

    assert queries(0, 1) == queries(1, 100)
