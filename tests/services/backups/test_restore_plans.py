"""A restored service gets nothing that only the original can have, and its plan says so."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from catalog.models import Version
from services.backups import errors
from services.backups.rules import copies, jobs
from services.core.models import Service
from tests.services.backups.jobs import cell, post, run, service
from tests.services.core.operations.conftest import World
from tests.support import factories
from tests.support.bundled import definition_of

pytestmark = pytest.mark.ci

__all__ = ["cell", "service"]
CHARTS = Path(__file__).parents[3] / "helm-charts"


def package(name: str) -> Any:
    return definition_of(name)


@pytest.mark.django_db(transaction=True)
def test_the_plan_names_what_is_left_out_and_values_can_be_given(world: World, service: Service) -> None:
    domain = {"host": "ingress.host", "enabled": "ingress.enabled"}
    losses = [{"name": "queue", "lostBy": [way], "text": f"Lost by {way}."} for way in ("restore", "move")]
    declared = service.version.definition | {"domain": domain, "carry": {"losses": losses}}
    Version.objects.filter(pk=service.version_id).update(definition=declared, schema={})
    ingress = {"enabled": True, "host": "notes.example.org"}
    service.revisions.update(values={"ingress": ingress, "storageClass": "gone", "service": {"nodePort": 30001}})
    seen = {"claims": [{"name": "data"}], "others": [{"kind": "CronJob", "name": "mail"}]}
    Service.objects.filter(pk=service.pk).update(objects_seen=seen)
    plan = post(world, f"services/{service.pk}/volume-backups/restore/plan/").json()
    assert [one["path"] for one in plan["replaced"]] == ["service.nodePort", "ingress.host", "storageClass"]
    assert plan["notes"] == ["Lost by restore.", errors.repeats_schedule("mail")]
    assert run(world, service, "restore/", {"name": "then"}).state == "succeeded"
    assert Service.objects.get(name="then").values == {"ingress": {"enabled": False}}
    given = {"ingress": {"enabled": True, "host": "then.example.org"}}
    run(world, service, "restore/", {"name": "shared", "values": given})
    assert Service.objects.get(name="shared").values == given


@pytest.mark.django_db(transaction=True)
def test_a_restored_service_does_not_get_the_defaults_for_new_ones(world: World, service: Service) -> None:
    factories.defaults_for_new(service, note="new")
    assert run(world, service, "restore/", {"name": "then"}).state == "succeeded"
    assert Service.objects.get(name="then").values == service.values


def test_a_storage_class_stays_unless_the_cluster_is_known_to_lack_it() -> None:
    values = {"a": {"storageClass": "gp3", "size": "1Gi"}, "storageClassName": "standard"}
    lacking = copies.storage_classes(values, ["standard"])
    assert copies.applied(values, lacking) == {"a": {"size": "1Gi"}, "storageClassName": "standard"}
    assert copies.storage_classes(values, []) == []


def test_a_notebook_server_does_not_back_up_into_the_folder_of_its_original() -> None:
    values = {"backup": {"enabled": True, "folder": "ada", "keep": 3}, "bindings": {"objectStore": "files-binding"}}
    kept = copies.applied(values, copies.of_backups(package("jupyter")["backups"], values))
    assert kept == {"backup": {"keep": 3}, "bindings": {"objectStore": "files-binding"}}


def test_a_registry_is_not_pulled_from_the_domain_that_it_leaves() -> None:
    values = {"pullFrom": "domain"}
    assert copies.applied(values, copies.declared(package("registry"), "1.1.0", values, is_standby=False)) == {}


def test_kafka_leaves_its_node_ports() -> None:
    values = {"external": {"enabled": True}, "replicas": 3}
    assert copies.applied(values, copies.declared(package("kafka"), "1.5.1", values, is_standby=False)) == {
        "replicas": 3
    }


@pytest.mark.parametrize(
    ("version", "is_standby", "held"), [("1.4.1", False, 1), ("1.4.1", True, 0), ("1.5.0", False, 0)]
)
def test_a_copy_by_an_older_postgresql_chart_runs_no_subscription(version: str, is_standby: bool, held: int) -> None:
    values = copies.applied({}, copies.declared(package("postgresql"), version, {}, is_standby=is_standby))
    assert values == ({"settings": {"extra": {"max_logical_replication_workers": 0}}} if held else {})


@pytest.mark.parametrize(
    ("asked", "annotations", "user"),
    [
        ({"runAsNonRoot": True}, {"openshift.io/sa.scc.uid-range": "1000700000/10000"}, None),
        ({"runAsUser": 999}, {}, 999),
        ({}, {}, 1000680000),
    ],
)
def test_a_volume_is_filled_by_the_user_of_the_new_pods(asked: Any, annotations: Any, user: int | None) -> None:
    stored = jobs.Mount(image="i", labels={}, claim={}, pod={"securityContext": {"runAsUser": 1000680000}})
    pod = {"spec": {"securityContext": asked, "containers": [{"volumeMounts": [{"name": "data"}]}]}}
    spec = {"template": pod, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
    manifest, namespace = [{"metadata": {"name": "db"}, "spec": spec}], {"metadata": {"annotations": annotations}}
    assert (
        jobs.as_mounted_by(stored, "data-db-0", manifest, namespace)["pod"]["securityContext"].get("runAsUser") == user
    )
