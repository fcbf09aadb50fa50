"""Tests of refreshing a cluster, renewing its token and removing it."""

from __future__ import annotations

import copy
from datetime import timedelta
from typing import Any
from uuid import uuid4

import pytest
from django.utils import timezone

from anywhere.clusters import actions, tasks
from anywhere.clusters.errors import ClusterHasServices, ClusterNotReady
from anywhere.clusters.models import Cluster, Credential
from anywhere.clusters.operations.periodic import finish_interrupted_registrations
from anywhere.clusters.operations.remove import REMOVED
from anywhere.kubernetes.errors import Unauthorized, Unreachable
from anywhere.operations import backlog
from anywhere.operations.models import Operation, OperationEvent
from services.core.models import Service
from tests.anywhere.clusters.kubeconfigs import text
from tests.support import factories
from tests.support.fakes import FakeCluster
from tests.support.periodic import refresh_due_inventories, renew_due_credentials
from tests.support.row_locks import request_at_each_fence

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


def a_service(cluster: Cluster) -> Service:
    package = factories.package()
    return Service.objects.create(
        organization=cluster.organization, cluster=cluster, package=package, name="orders", namespace="shop",
        version=package.latest,
    )  # fmt: skip


def test_a_refresh_reads_what_has_changed(registered, alice, carry_out, fake):
    fake.put({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "fresh"}})
    assert carry_out(actions.request_refresh(registered, alice)).state == "succeeded"
    registered.refresh_from_db()
    assert "fresh" in [one["name"] for one in registered.inventory["namespaces"]]


def test_the_dns_domain_is_that_of_coredns_else_of_the_issuer_and_is_not_forgotten(registered, alice, carry_out, fake):
    def refreshed() -> str:
        carry_out(actions.request_refresh(registered, alice))
        return Cluster.objects.get().inventory["dns_domain"]

    assert refreshed() == ""
    fake.issuer = "https://kubernetes.default.svc.issued.test"
    assert refreshed() == "issued.test"
    fake.issuer = ""
    assert refreshed() == "issued.test"
    fake.issuer, meta = "https://kubernetes.default.svc.cluster.local", {"name": "coredns", "namespace": "kube-system"}
    fake.put({"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": {"Corefile": "kubernetes k8s.test"}})
    assert refreshed() == "k8s.test"


def test_a_gateway_is_found_before_the_kinds_of_the_cluster_are_read_again(registered, alice, carry_out, fake):
    api = "gateway.networking.k8s.io/v1"
    fake.put({"apiVersion": api, "kind": "Gateway", "metadata": {"name": "web", "namespace": "infra"}})
    carry_out(actions.request_refresh(registered, alice))
    registered.refresh_from_db()
    assert [one["name"] for one in registered.inventory["gateways"]] == ["infra/web"]


def test_a_silent_cluster_keeps_its_last_known_facts(registered, alice, carry_out, fake):
    before = (registered.inventory, registered.inventory_at)
    fake.reachable = False
    operation = carry_out(actions.request_refresh(registered, alice))
    assert (operation.state, operation.error["code"]) == ("failed", "cluster.unreachable")
    registered.refresh_from_db()
    assert (registered.inventory, registered.inventory_at) == before


def test_a_cluster_without_a_credential_cannot_be_refreshed(fake, acme, alice):
    actions.request_register(acme, alice, name="prod", kubeconfig=text())
    with pytest.raises(ClusterNotReady):
        actions.request_refresh(Cluster.objects.get(), alice)


def test_a_token_is_renewed_once_when_it_is_due(registered, fake):
    before = Credential.objects.get()
    assert renew_due_credentials() == 0
    assert renew_due_credentials(before.renew_at + timedelta(seconds=1)) == 1
    after = Credential.objects.get()
    assert after.secret != before.secret
    assert after.renew_at > before.renew_at
    assert renew_due_credentials(before.renew_at + timedelta(seconds=1)) == 0


def test_a_failed_renewal_keeps_the_token_and_is_retried(registered, fake):
    before = Credential.objects.get()
    moment = before.renew_at + timedelta(seconds=1)
    fake.fail("token_request", Unauthorized("Unauthorized"))
    assert renew_due_credentials(moment) == 0
    assert Credential.objects.get().secret == before.secret
    assert renew_due_credentials(moment + timedelta(minutes=11)) == 1


def test_inventories_are_read_when_due_and_only_then(registered, fake):
    assert refresh_due_inventories() == 0
    moment = registered.inventory_due_at + timedelta(seconds=1)
    assert refresh_due_inventories(moment) == 1
    assert refresh_due_inventories(moment) == 0


def test_the_tasks_of_beat_renew_and_read_through_the_backlog(registered, fake):
    now = timezone.now()
    Credential.objects.update(renew_at=now)
    Cluster.objects.update(inventory_due_at=now)
    tasks.renew_due_credentials()
    tasks.refresh_due_inventories()
    backlog.run_due()
    assert Credential.objects.get().renewed_at > now
    assert Cluster.objects.get().inventory_at > now


def test_a_cluster_that_fails_does_not_stop_the_others(registered, acme, alice, fake, carry_out):
    from tests.support.fakes import FAKES

    other = FAKES.cluster("https://10.1.1.1:6443")
    source = text(None, {"server": "https://10.1.1.1:6443"})
    carry_out(actions.request_register(acme, alice, name="other", kubeconfig=source))
    other.fail("version", Unreachable("away"))
    Cluster.objects.update(inventory_due_at=timezone.now() - timedelta(hours=1))
    assert refresh_due_inventories() == 1


def test_an_unreachable_cluster_is_skipped_by_the_inventory_refresh(registered, fake):
    Cluster.objects.update(reachable=False)
    assert refresh_due_inventories(registered.inventory_due_at + timedelta(seconds=1)) == 0


def test_an_uploaded_credential_is_deleted_after_its_operation_ended(fake, acme, alice):
    operation = actions.request_register(acme, alice, name="prod", kubeconfig=text())
    later = timezone.now() + timedelta(minutes=6)
    assert finish_interrupted_registrations(later) == 0
    Operation.objects.filter(pk=operation.pk).update(state="failed")
    assert finish_interrupted_registrations(timezone.now()) == 0
    assert finish_interrupted_registrations(later) == 1
    assert (Credential.objects.count(), Cluster.objects.get().state) == (0, "failed")


def test_removing_deletes_our_account_and_uninstalls_nothing(registered, alice, carry_out, fake):
    fake.put(
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "app", "namespace": "shop"}, "spec": {}}
    )
    operation = carry_out(actions.request_remove(registered, alice))
    assert (operation.state, operation.result) == ("succeeded", {"left": []})
    left = {name: fake.objects[key] for key in fake.objects if key[1] == "ClusterRole" for name in [key[3]]}
    owned_by = [one["metadata"]["ownerReferences"][0]["kind"] for one in left.values()]
    assert owned_by == ["ClusterRole"], "the cluster deletes what our role owns: the permissions of Prometheus"
    assert ("apps/v1", "Deployment", "shop", "app") in fake.objects
    assert (Cluster.objects.get().state, Credential.objects.count()) == ("removed", 0)


def account_object(fake: FakeCluster, kind: str) -> dict[str, Any]:
    name = Credential.objects.get().service_account
    return next(obj for key, obj in fake.objects.items() if (key[1], key[3]) == (kind, name))


def as_an_earlier_version_left_it(fake: FakeCluster) -> None:
    account_object(fake, "ServiceAccount")["metadata"].pop("annotations", None)
    Credential.objects.update(account_uid="")


SHAPES = pytest.mark.parametrize(("namespace", "kind"), [("", "ClusterRole"), ("shop", "ServiceAccount")])


@SHAPES
@pytest.mark.parametrize("how", ["created again", "taken over", "created again without labels, earlier version"])
def test_an_object_of_our_accounts_name_that_is_not_ours_is_left_alone(
    fake, acme, alice, carry_out, namespace, kind, how
):
    carry_out(actions.request_register(acme, alice, name="prod", kubeconfig=text(), namespace=namespace))
    found = account_object(fake, kind)
    if how == "taken over":
        account_object(fake, "ServiceAccount")["metadata"]["annotations"] = {"anywhere/registration": str(uuid4())}
    else:
        found["metadata"]["uid"] = "of-somebody-else"
    if "earlier" in how:
        found["metadata"]["labels"] = {}
        as_an_earlier_version_left_it(fake)
    before = copy.deepcopy(fake.objects)
    operation = carry_out(actions.request_remove(Cluster.objects.get(), alice))
    assert fake.objects == before
    assert (operation.state, Cluster.objects.get().state) == ("succeeded", "removed")
    (message,) = operation.result["left"]
    assert found["metadata"]["name"] in message and "kubectl" not in message
    assert OperationEvent.objects.filter(operation=operation, level="warning", message=message).exists()


@SHAPES
def test_the_account_of_an_earlier_version_is_deleted(fake, acme, alice, carry_out, namespace, kind):
    carry_out(actions.request_register(acme, alice, name="prod", kubeconfig=text(), namespace=namespace))
    as_an_earlier_version_left_it(fake)
    found = account_object(fake, kind)
    fake.forbidden.add(("get", "clusterroles"))  # the account may delete its role, but not read it
    assert carry_out(actions.request_remove(Cluster.objects.get(), alice)).result == {"left": []}
    assert found not in fake.objects.values()


@SHAPES
def test_an_account_that_a_new_credential_created_again_is_deleted(fake, acme, alice, carry_out, namespace, kind):
    carry_out(actions.request_register(acme, alice, name="prod", kubeconfig=text(), namespace=namespace))
    found = account_object(fake, kind)
    found["metadata"]["uid"] = "the-second"
    replaced = carry_out(actions.request_replace_credential(Cluster.objects.get(), alice, kubeconfig=text()))
    assert replaced.state == "succeeded"
    assert carry_out(actions.request_remove(Cluster.objects.get(), alice)).result == {"left": []}
    assert "the-second" not in [obj["metadata"]["uid"] for obj in fake.objects.values()]


def test_installed_services_block_removal(registered, alice):
    a_service(registered)
    with pytest.raises(ClusterHasServices) as refused:
        actions.request_remove(registered, alice)
    assert [one["name"] for one in refused.value.problem()["services"]] == ["orders"]
    registered.refresh_from_db()
    assert registered.state == "registered"


def test_removing_with_forget_marks_services_as_uninstalled(registered, alice, carry_out):
    service = a_service(registered)
    assert carry_out(actions.request_remove(registered, alice, forget=True)).state == "succeeded"
    service.refresh_from_db()
    assert (service.state, service.verdict) == ("uninstalled", "unknown")
    assert service.reason == REMOVED


def test_a_silent_cluster_is_removed_and_the_rest_is_reported(registered, alice, carry_out, fake):
    fake.reachable = False
    operation = carry_out(actions.request_remove(registered, alice))
    assert operation.state == "succeeded"
    assert "kubectl delete clusterrole anywhere-" in operation.result["left"][0]
    assert Cluster.objects.get().state == "removed"


def test_a_restricted_cluster_loses_only_our_account(fake, acme, alice, carry_out):
    carry_out(actions.request_register(acme, alice, name="prod", kubeconfig=text(), namespace="shop"))
    carry_out(actions.request_remove(Cluster.objects.get(), alice))
    assert [key for key in fake.objects if key[1] == "ServiceAccount"] == []
    assert ("v1", "Namespace", "", "shop") in fake.objects


def test_a_removed_clusters_name_is_free_again(registered, acme, alice, carry_out):
    carry_out(actions.request_remove(registered, alice))
    operation = actions.request_register(acme, alice, name="prod", kubeconfig=text())
    assert carry_out(operation).state == "succeeded"


def test_a_cancelled_removal_leaves_the_cluster_registered(registered, alice, carry_out, fake):
    from anywhere.operations import actions as operations

    operation = actions.request_remove(registered, alice)
    operations.cancel(operation)
    registered.refresh_from_db()
    assert registered.state == "removing"
    assert finish_interrupted_registrations(timezone.now() + timedelta(minutes=1)) == 1
    registered.refresh_from_db()
    assert registered.state == "registered"


def test_removing_while_registering_ends_the_registration_first(fake, acme, alice, carry_out):
    first = actions.request_register(acme, alice, name="prod", kubeconfig=text())
    cluster = Cluster.objects.get()
    removal = actions.request_remove(cluster, alice)
    first.refresh_from_db()
    assert first.state == "superseded"
    assert carry_out(removal).state == "succeeded"
    assert (Cluster.objects.get().state, Credential.objects.count()) == ("removed", 0)


def test_no_operation_on_a_cluster_deadlocks_with_a_request(acme, alice, carry_out, fake, monkeypatch):
    found = request_at_each_fence(monkeypatch, Cluster)
    assert carry_out(actions.request_register(acme, alice, name="prod", kubeconfig=text())).state == "succeeded"
    cluster = Cluster.objects.get()
    assert carry_out(actions.request_refresh(cluster, alice)).state == "succeeded"
    fake.reachable = False
    assert carry_out(actions.request_replace_credential(cluster, alice, kubeconfig=text())).state == "failed"
    assert carry_out(actions.request_remove(cluster, alice, forget=True)).state == "succeeded"
    assert set(found) == {(kind, True) for kind in ("register", "refresh", "replace_credential", "remove")}
