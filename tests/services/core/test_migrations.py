"""Migrating an earlier version's tables preserves what its users had requested."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any
from uuid import uuid4

import pytest
from django.db import connection
from django.db.migrations.executor import MigrationExecutor

from services.core.models import Revision, Service
from tests.support import factories

pytestmark = [pytest.mark.release("upgrades"), pytest.mark.django_db(transaction=True)]


def test_a_service_that_was_scaled_before_keeps_its_size():
    service = factories.service(factories.organization(), values={"replicas": 3, "zone": "b"})
    service.version.definition = {"scaling": [{"component": "node", "path": "replicas"}]}
    service.version.save()
    plain = factories.service(service.organization, version=service.version, values={"replicas": 2})
    facts = {"service": service, "version": service.version}
    Revision.objects.create(number=2, kind="scale", values={"replicas": 3}, **facts)
    Revision.objects.create(number=3, kind="change", values={"replicas": 3, "zone": "b"}, **facts)
    newest = MigrationExecutor(connection).loader.graph.leaf_nodes()
    try:
        MigrationExecutor(connection).migrate([("services", "0004_row_changes")])
    finally:
        MigrationExecutor(connection).migrate(newest)
    assert Service.objects.get(pk=service.pk).scaled == ["replicas"]
    assert Service.objects.get(pk=plain.pk).scaled == []
    assert list(service.revisions.order_by("number").values_list("scaled", flat=True)) == [
        [],
        ["replicas"],
        ["replicas"],
    ]


BEFORE, AFTER = [("services", "0005_scaled")], [("services", "0006_releases_and_volumes")]


@pytest.fixture
def migrate_back() -> Iterator[Callable[[], Any]]:
    """Return a function that migrates to the earlier portal and returns its models; this is undone afterwards."""
    executor = MigrationExecutor(connection)
    newest = executor.loader.graph.leaf_nodes()
    yield lambda: executor.migrate(BEFORE).apps
    MigrationExecutor(connection).migrate(newest)


def test_what_has_a_release_is_marked_and_kept_volumes_are_listed(migrate_back: Callable[[], Any]) -> None:
    organization, package = factories.organization(), factories.package()
    cluster = factories.cluster(organization)
    begun, found_again = uuid4(), [{"name": "data-again-0", "size": "1Gi", "storage_class": None}]
    factories.operation(organization, subject_type="service", subject_id=begun, memory={"checked": True})
    deleted = factories.operation(organization, result={"data_deleted": True}, memory={"claims": found_again})
    service = migrate_back().get_model("services", "Service")  # from here on, the factories lack their columns

    def make(name: str, **fields: Any) -> Any:
        of = {"organization_id": organization.pk, "cluster_id": cluster.pk, "package_id": package.pk}
        return service.objects.create(name=name, namespace="shop", version_id=package.latest.pk, **of, **fields).pk

    kept = [{"name": "data-gone-0", "size": "1Gi", "storage_class": None}]
    rows = {
        make("runs", applied_generation=1): "unmarked",
        make("begun", id=begun): "unmarked",
        make("refused"): "none",
        make("gone", state="uninstalled", reason="Uninstalled", applied_generation=1, data_kept=kept): "none",
        make("left", state="uninstalled", reason="Its cluster was removed", applied_generation=1): "unmarked",
    }
    gone = {"state": "uninstalled", "reason": "Uninstalled", "applied_generation": 1}
    rows |= {
        make("again", data_kept=found_again, **gone): "none",
        make("again", operation_id=deleted.pk, **gone): "none",
    }
    new = MigrationExecutor(connection).migrate(AFTER).apps
    found = new.get_model("services", "Service").objects.values_list("pk", "release")
    volumes = new.get_model("services", "Volume").objects.values_list("name", "size", "service__name")
    assert (dict(found), list(volumes)) == (rows, [("data-gone-0", "1Gi", "gone")])
