"""The portal's side of a share. What Kubernetes enforces is in tests/cluster/path/test_sharing.py."""

from __future__ import annotations

import pytest

from anywhere.clusters.connection import access_of
from anywhere.clusters.models import Cluster, ClusterShare
from anywhere.operations import backlog
from anywhere.operations.models import Operation
from services.cluster_shares import tasks
from services.core.models import Service
from tests.services.cluster_shares.host_and_guest import THEIRS, both, ended
from tests.services.core.operations.conftest import World, cell, finish, work, world  # noqa: F401
from tests.support import factories
from tests.support.row_locks import request_at_each_fence

__all__ = ["both"]

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
NAMESPACE, QUOTA = ("v1", "Namespace", "", "lab"), ("v1", "ResourceQuota", "lab", "anywhere-share")


def test_nothing_is_offered_while_the_admission_policies_are_missing(both):
    operation = Operation.objects.get(pk=both.offer().json()["id"])
    work(operation)
    operation.refresh_from_db()
    assert "ValidatingAdmissionPolicy" in operation.steps[0]["manifest"]
    assert both.guest.get(f"{THEIRS}shares/").json()["results"] == []


def test_an_existing_namespace_is_neither_offered_nor_deleted(both):
    before = both.world.cell.put({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "lab"}})
    offer = ended(both.offer())
    assert offer.error["code"] == "share.foreign_namespace"
    assert ended(both.host.post(f"{both.ours}shares/{offer.subject_id}/end/", {})).state == "succeeded"
    assert both.world.cell.objects[NAMESPACE] == before


def test_invalid_terms_name_their_field(both):
    wrong = {"guest": "nobody", "namespace": "traefik", "packages": ["none"], "networks": ["10.0.0.1/8"], "domain": "A"}
    assert [list(both.offer(**{key: value}).json()["fields"]) for key, value in wrong.items()] == [[k] for k in wrong]
    assert list(both.offer(quota={"memory": "4"}).json()["fields"]) == ["quota.memory"]
    assert both.offer(domain="lab.example").status_code == 202
    assert list(both.offer(namespace="more", domain="www.lab.example").json()["fields"]) == ["domain"]


def test_a_guest_has_its_own_token_and_stays_within_the_terms(both, settings):
    share = both.connect(quota={"services": 1}, packages=["store"])
    own = factories.package("store", factories.provider(both.lab))
    assert both.install("a", own.reference)["code"] == "share.package_not_allowed"
    allowed = both.world.version.package.reference
    assert both.install("a", allowed)["kind"] == "install"
    assert both.install("b", allowed)["code"] == "share.no_services_left"
    assert both.guest.patch(THEIRS + share, {"packages": []}).json()["code"] == "share.other_side"
    assert both.host.post(f"{both.ours}{share}accept/", {}).json()["code"] == "share.other_side"
    assert both.guest.get(THEIRS + share).json()["operation"] is None
    del both.world.cell.objects[QUOTA]
    tasks.reapply_limits()
    backlog.run_due()
    assert QUOTA in both.world.cell.objects

    settings.TUNNEL_PROXY = "http://gate.invalid:8002"
    Cluster.objects.filter(host=None).update(through_agent=True)
    host, guest = (access_of(cluster) for cluster in Cluster.objects.order_by("created_at"))
    assert guest.via == host.via != "" and guest.token != host.token


def test_a_guest_can_return_and_loses_its_data_only_by_a_confirmed_end(both):
    share = both.connect()
    cluster = f"/api/v1/clusters/{ClusterShare.objects.get().registration_id}/"
    assert both.guest.post(f"{cluster}credential/", {"kubeconfig": "x"}).json()["code"] == "cluster.is_guest"
    assert ended(both.guest.delete(cluster)).state == "succeeded"
    assert ended(both.guest.post(f"{THEIRS}{share}accept/", {"name": "shared"})).state == "succeeded"
    both.install("a")
    assert both.host.delete(f"/api/v1/clusters/{both.world.cluster.pk}/").json()["code"] == "cluster.has_guests"
    assert both.guest.post(f"{THEIRS}{share}end/", {"confirm": "lab"}).json()["code"] == "share.conflict"
    both.lab.memberships.create(user=both.world.owner)
    both.lab.clusters.update(needs_approval=True)  # it does not bind the host
    assert "confirm" in both.host.post(f"{both.ours}{share}end/", {}).json()["code"]
    assert ended(both.host.post(f"{both.ours}{share}end/", {"confirm": "lab"})).state == "succeeded"
    assert NAMESPACE not in both.world.cell.objects and Service.objects.get().state == "uninstalled"
    assert both.guest.get(f"{THEIRS}clusters/").json()["results"] == []


def test_no_operation_on_a_share_deadlocks_with_a_request(both, monkeypatch):
    found = request_at_each_fence(monkeypatch, Cluster, ClusterShare)
    share = both.connect()
    assert ended(both.host.post(f"{both.ours}{share}end/", {"confirm": "lab"})).state == "succeeded"
    assert set(found) == {(kind, True) for kind in ("prepare_share", "accept_share", "end_share")}
