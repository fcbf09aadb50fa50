"""A cluster's facts and mirrors reach new services, and existing ones only on request."""

from __future__ import annotations

import pytest

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.clusters.models import Cluster
from anywhere.clusters.selectors import facts_of
from anywhere.kubernetes import kinds
from anywhere.operations.models import Operation
from tests.support.in_process_command import InProcessCommand

pytestmark = [pytest.mark.release("environments"), pytest.mark.django_db(transaction=True)]


def pods_of(service):
    with open_cluster(access_of(service.cluster)) as gateways:
        return list(filter(None, map(kinds.pod_spec, gateways.helm.manifest(service.name, service.namespace))))


def registries(service):
    return {container["image"].partition("/")[0] for pod in pods_of(service) for container in pod["containers"]}


def test_new_services_take_the_settings_and_existing_ones_when_asked(shop, capsys, tmp_path):
    anywhere, old = InProcessCommand(shop.owner, capsys, tmp_path), shop.service("db", "db")
    before, cluster = pods_of(old), shop.cluster.name
    refused = [("image_mirror", "https://a.test"), ("image_mirror", "hub"), ("pypi_mirror", "http://a:b@c")]
    for field, text in (*refused, ("dns_domain", "svc.cluster.local")):
        assert shop.call("patch", f"clusters/{shop.cluster.pk}/", {field: text}, 400)["fields"].keys() == {field}
    assert "has no image mirror" in anywhere(f"catalog downloads postgresql --cluster {cluster}")
    anywhere(f"clusters change {cluster} --image-mirror mirror.test/ --dns-domain k8s.test")
    assert "Image mirror: mirror.test\n" in anywhere(f"clusters show {cluster}")

    shop.install("postgresql", "new", "new", {})
    anywhere("services retry db")
    assert shop.work() == []
    new = shop.service("new", "new")
    assert (registries(new), new.binding["endpoints"][0]["host"]) == ({"mirror.test"}, "new.new.svc.k8s.test")
    assert new.binding["facts"]["host"] == "new.new.svc.k8s.test" and pods_of(old) == before

    shop.call("post", f"services/{new.pk}/change/", {"values": {}})  # its guard of the domain sees no change
    assert shop.call("get", f"services/{old.pk}/values/")["has_outdated_cluster_settings"]
    planned = shop.call("post", f"services/{old.pk}/plan/", {"use_cluster_settings": True})
    assert shop.work() == [] and registries(new) == {"mirror.test"}
    plan = Operation.objects.get(pk=planned["id"]).result
    assert [(one["path"], one["after"]) for one in plan["values"]] == [("global.imageRegistry", "mirror.test")]
    assert "mirror.test/library/postgres" in str(plan["changes"])

    anywhere("services change db --use-cluster-settings")
    assert shop.work() == [] and registries(old) == {"mirror.test"}
    shown = shop.call("get", f"services/{old.pk}/values/")
    assert shown["cluster_values"] == {"global": {"imageRegistry": "mirror.test"}}
    assert not shown["has_outdated_cluster_settings"]
    anywhere("services rollback db 1")
    assert shop.work() == [] and pods_of(old) == before

    listed = anywhere(f"catalog downloads postgresql --cluster {cluster}").splitlines()
    image = before[0]["containers"][0]["image"]
    assert f"image {image} {image.replace('docker.io', 'mirror.test')}" in listed and "Warning" not in listed[0]
    assert any(line.startswith("pypi patroni==") and " sha256:" in line for line in listed)

    anywhere(f"clusters refresh {cluster} --no-wait")
    assert shop.work() == []
    Cluster.objects.update(inventory={**Cluster.objects.get().inventory, "ip_family": "IPv6"})
    shop.install("webapp", "v6", "v6", {"image": {"repository": "a/b", "tag": "1"}, "sleep": {"enabled": True}})
    (failure,) = shop.work()
    assert "IPv6" in failure and not shop.service("v6", "v6").was_ever_applied


@pytest.mark.parametrize(
    ("seen", "has_level"),
    [
        ({"nodes": [{}]}, False),
        ({"nodes": None}, True),  # the credential may not list them
        ({"nodes": []}, True),  # they start on demand
        ({"nodes": None, "openshift": True}, False),
    ],
)
def test_pods_get_an_selinux_level_where_no_node_tells_that_they_need_none(seen, has_level):
    assert ("selinux" in facts_of(Cluster(inventory={"selinux": False, **seen}))) == has_level
