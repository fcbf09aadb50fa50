"""There is never a second sample, and its removal takes only what is its own. The browser's tests run a whole one."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from anywhere.accounts.models import Role
from anywhere.cli.catalog.customer_services import provider_address
from anywhere.cli.lib.config import Config
from anywhere.clusters import practice
from anywhere.clusters.models import Cluster
from anywhere.operations.errors import CheckAgain
from anywhere.operations.models import Operation
from anywhere.operations.run import Run
from catalog.models import Package, Provider
from services.backups import selectors as backups
from services.backups.errors import NoStorage
from services.projects.models import Project
from services.samples import provider, selectors
from tests.services.core.operations.conftest import Killed, World, cell, due, render, work, world  # noqa: F401
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]


class Newcomer:
    """The owner of an empty organization."""

    def __init__(self) -> None:
        self.user = factories.user()
        self.organization = factories.organization(owner=self.user)
        self.client, self.path = factories.client(self.user), f"/api/v1/organizations/{self.organization}/sample/"

    def ask(self, method: str = "post") -> Operation:
        return Operation.objects.get(pk=getattr(self.client, method)(self.path).json()["id"])

    def furnished(self) -> tuple[Cluster, Project]:
        cluster = factories.cluster(self.organization, is_practice=True, is_sample=True, has_simulated_storage=True)
        project = self.organization.projects.create(name="sample", is_sample=True)
        project.environments.create(name="production", cluster=cluster, namespace="sample")
        return cluster, project

    def published(self) -> Package:
        own = factories.provider(self.organization, Provider.sample_slug(self.organization.pk))
        return factories.package(selectors.PACKAGE, own, listing="organization")

    def remove(self) -> None:
        operation = self.ask("delete")
        assert self.ask("delete") == operation
        assert [work(Operation.objects.get(parent=operation)), work(operation)] == ["succeeded"] * 2


@pytest.fixture
def newcomer(settings: Any) -> Newcomer:
    settings.PRACTICE_ENABLED = True
    return Newcomer()


def test_a_second_click_and_a_killed_worker_make_no_second_cluster_or_project(newcomer, monkeypatch):
    def killed(*_):
        raise Killed

    def work_until_killed(method: str) -> None:
        with monkeypatch.context() as patch, pytest.raises(Killed):
            patch.setattr(Run, method, killed)
            work(operation)
        due(operation)

    newcomer.organization.projects.create(name="sample")
    operation = newcomer.ask()
    work_until_killed("set_step_operation")
    assert (newcomer.ask(), work(operation), Cluster.objects.get().is_sample) == (operation, "waiting", True)
    Cluster.objects.update(state="registered")
    Operation.objects.filter(parent=operation).update(state="succeeded")
    due(operation)
    assert work(operation) == "failed", "this catalogue lacks the packages"
    assert newcomer.client.get(newcomer.path).json()["operation"]["id"] == str(operation.pk)
    work(newcomer.ask())
    assert Cluster.objects.count() == 1
    assert dict(Project.objects.values_list("name", "is_sample")) == {"sample": False, "sample-2": True}


def test_pods_start_as_usual_again_after_a_cancellation(newcomer, monkeypatch):
    def wait(*_):
        raise CheckAgain(1)

    simulator = {"ready_seconds": 3}
    monkeypatch.setattr(practice, "read", lambda _: dict(simulator))
    monkeypatch.setattr(practice, "configure", lambda _, wanted: simulator.update(wanted))
    monkeypatch.setattr(provider, "request_package", wait)
    newcomer.furnished()
    operation = newcomer.ask()
    work(operation)
    assert simulator["ready_seconds"] < 1
    assert newcomer.client.post(f"/api/v1/operations/{operation.pk}/cancel/").status_code < 300
    due(operation)
    assert (work(operation), simulator) == ("cancelled", {"ready_seconds": 3})


def test_the_command_line_chooses_its_provider_only_when_there_is_no_other(newcomer):
    def pages(path):
        return newcomer.client.get(f"/api/v1/{path}").json()["results"]

    client = SimpleNamespace(config=Config(), pages=pages)
    own = newcomer.published().provider
    assert provider_address(client, "") == f"providers/{own.slug}/"
    factories.provider(newcomer.organization, "sample-0123abcd")
    assert provider_address(client, "") == "providers/sample-0123abcd/"


def test_a_removal_before_anything_is_made_stops_the_furnishing(newcomer):
    assert newcomer.client.delete(newcomer.path).status_code == 404
    furnishing = newcomer.ask()
    assert work(newcomer.ask("delete")) == "succeeded"
    furnishing.refresh_from_db()
    assert (furnishing.state, Cluster.objects.count()) == ("superseded", 0)


def test_a_removal_leaves_nothing(newcomer):
    cluster, _ = newcomer.furnished()
    service = factories.service(newcomer.organization, cluster=cluster, namespace="sample")
    service.backup_repositories.create(volume="data")
    newcomer.remove()
    assert set(newcomer.client.get(newcomer.path).json().values()) == {None}
    assert not service.backup_repositories.exists()


@pytest.mark.django_db(transaction=True)  # the heartbeat has its own connection
def test_a_removal_takes_the_provider_with_its_grant_and_incident(newcomer):
    (cluster, _), package = newcomer.furnished(), newcomer.published()
    grant = factories.grant(factories.service(newcomer.organization, cluster=cluster, package=package))
    factories.incident(package)
    assert newcomer.client.get(newcomer.path).json()["grant"]["id"] == str(grant.pk)
    newcomer.remove()
    assert not newcomer.organization.providers.exists()
    assert not newcomer.organization.grants.exists()


@pytest.mark.django_db(transaction=True)  # the heartbeat has its own connection
def test_its_package_stays_while_it_is_installed_elsewhere(newcomer):
    _, package = newcomer.furnished(), newcomer.published()
    real = factories.service(newcomer.organization, package=package)
    newcomer.remove()
    assert list(selectors.package_of(newcomer.organization).services.all()) == [real]


@pytest.mark.django_db(transaction=True)  # the heartbeat has its own connection
def test_its_provider_stays_with_a_package_that_somebody_has_published(newcomer):
    _, package = newcomer.furnished(), newcomer.published()
    factories.package("queue", package.provider)
    newcomer.remove()
    assert [one.name for one in selectors.provider_of(newcomer.organization).packages.all()] == ["queue"]


def test_only_an_owner_gets_a_provider_and_an_offer(newcomer):
    organization, member = newcomer.organization, factories.user()
    organization.memberships.create(user=member, role=Role.MEMBER)
    assert (provider.request_package(organization, member), organization.providers.count()) == (None, 0)
    package = newcomer.published()
    assert provider.offer(organization, member) == ""
    assert provider.offer(organization, newcomer.user) == package.reference


def test_another_project_on_its_cluster_refuses_the_removal(newcomer):
    cluster, _ = newcomer.furnished()
    factories.environment(factories.service(newcomer.organization, cluster=cluster))
    assert newcomer.client.delete(newcomer.path).json()["code"] == "sample.in_use"


def test_a_copy_on_another_cluster_stays_as_an_ordinary_project(newcomer):
    _, project = newcomer.furnished()
    project.environments.create(name="staging", cluster=factories.cluster(newcomer.organization), namespace="staging")
    newcomer.remove()
    project.refresh_from_db()
    assert (project.is_sample, [one.name for one in project.environments.all()]) == (False, ["staging"])


def test_the_rule_of_its_cluster_holds_both_requests(newcomer):
    newcomer.furnished()
    Cluster.objects.update(needs_approval=True)
    for send in (newcomer.client.post, newcomer.client.delete):
        assert "approval" in send(newcomer.path).json()
    assert not Operation.objects.exists()


def test_only_its_cluster_has_the_simulated_storage(newcomer):
    cluster, _ = newcomer.furnished()
    assert backups.storage_of(factories.service(newcomer.organization, cluster=cluster)).bucket == "simulated"
    with pytest.raises(NoStorage):
        backups.storage_of(factories.service(newcomer.organization))
