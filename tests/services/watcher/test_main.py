"""Tests of the watcher against practice clusters with real Helm releases."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import connect
from anywhere.kubernetes.gateway import Ref
from anywhere.operations.models import ProcessHeartbeat
from practice import client
from services.core.live import connection
from services.core.models import ClusterLease, Service, Sighting
from services.watcher import writer
from tests.services.watcher.conftest import QUICK, Place, Running
from tests.support.charts import DEPLOYMENT, STATEFUL_SET, write_chart
from tests.support.waiting import wait_for

pytestmark = pytest.mark.ci

Until = Callable[..., Service]


def test_a_service_that_runs_is_healthy_and_its_pods_are_shown(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    here = place()
    service = here.install("shop", chart, replicas=2)
    watch()
    until(service, "healthy")
    assert "2 pods" in service.reason
    assert service.health_since is not None and service.observed_at is not None
    shown = wait_for(lambda: _workloads(service, pods=2))
    assert shown[0]["ready"] == shown[0]["desired"] == 2
    assert {pod["ready"] for pod in shown[0]["pods"]} == {True}
    here.row.refresh_from_db()
    assert here.row.reachable is True and here.row.checked_at is not None
    assert ProcessHeartbeat.objects.filter(kind="watcher").exists()
    assert Sighting.objects.filter(service=service, kind="health", reason="healthy").exists()


def _workloads(service: Service, pods: int) -> list[dict[str, Any]]:
    service.refresh_from_db()
    shown = service.objects_seen.get("workloads", [])
    return shown if shown and len(shown[0]["pods"]) == pods else []


def test_an_image_that_is_not_there_is_named(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    here = place()
    watch()
    service = here.install("shop", chart, image="docker.io/library/nginx:missing")
    until(service, "failed", "image.not_found")
    assert "docker.io/library/nginx:missing" in service.reason
    heard = wait_for(lambda: Sighting.objects.filter(service=service, kind="cluster", level="warning").first())
    assert heard.object.startswith("Pod shop-")


def test_a_crash_loop_is_seen_and_so_is_its_end(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    here = place(fail="crash_loop")
    service = here.install("shop", chart)
    watch()
    until(service, "failed", "container.exited")
    here.session.configure(fail=None)
    here.apply(service, chart, image="docker.io/library/nginx:1.28")
    until(service, "healthy")


def test_a_pod_that_is_killed_is_noticed_and_replaced(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    here = place()
    service = here.install("shop", chart)
    watch()
    until(service, "healthy")
    pod = here.session.pods("shop")[0]["metadata"]["name"]
    here.session.configure(ready_seconds=3600)  # the new pod waits until the test has seen it wait
    here.session.call("DELETE", f"/api/v1/namespaces/shop/pods/{pod}")
    until(service, "progressing")
    here.session.configure(ready_seconds=0)
    until(service, "healthy")
    assert pod not in json.dumps(service.objects_seen)


def test_too_little_memory_and_a_missing_storage_class_are_named(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until, tmp_path: Path
) -> None:
    here = place()
    watch()
    big = here.install("big", chart, memory="900Gi")
    stateful = write_chart(tmp_path / "charts", "store", {"set.yaml": STATEFUL_SET})
    lost = here.install("lost", stateful, storageClass="nowhere")
    until(big, "failed", "capacity.memory")
    assert "900 GiB" in big.reason
    until(lost, "failed", "storage.class_missing")
    assert "nowhere" in lost.reason


def test_a_workload_deleted_by_hand_is_reported_as_missing(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    here = place()
    service = here.install("shop", chart)
    watch()
    until(service, "healthy")
    here.session.call("DELETE", "/apis/apps/v1/namespaces/shop/deployments/shop")
    until(service, "failed", "objects.missing")


NAMED = "metadata: {name: shop}\n"
POD = "{spec: {restartPolicy: Never, containers: [{name: main, image: 'docker.io/library/nginx:1.28'}]}}"
PARTS = {
    "/api/v1/namespaces/shop/services": f"apiVersion: v1\nkind: Service\n{NAMED}spec: {{ports: [{{port: 80}}]}}",
    "/apis/batch/v1/namespaces/shop/cronjobs": f"apiVersion: batch/v1\nkind: CronJob\n{NAMED}"
    f"spec: {{schedule: '0 0 1 1 *', jobTemplate: {{spec: {{template: {POD}}}}}}}",
}


@pytest.mark.parametrize("path", PARTS)
def test_another_object_deleted_by_hand_is_reported_until_it_is_back(
    place: Callable[..., Place], watch: Callable[..., Running], until: Until, tmp_path: Path, path: str
) -> None:
    elsewhere = "apiVersion: v1\nkind: Service\nmetadata: {name: far, namespace: default}\nspec: {ports: [{port: 80}]}"
    chart = write_chart(
        tmp_path / "charts", "web", {"main.yaml": DEPLOYMENT, "part.yaml": PARTS[path], "far.yaml": elsewhere}
    )
    here = place()
    service = here.install("shop", chart)
    watch()
    until(service, "healthy")
    here.session.call("DELETE", f"{path}/shop")
    until(service, "degraded", "objects.missing")
    here.apply(service, chart)
    until(service, "healthy")


def test_fewer_replicas_than_the_release_asks_for_are_unhealthy(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    def scale(replicas: int) -> None:
        with connect(access_of(here.row)) as gateways:
            gateways.kubernetes.patch(Ref.named("Deployment", "shop", "shop"), {"spec": {"replicas": replicas}})

    here = place()
    service = here.install("shop", chart, replicas=2)
    watch()
    until(service, "healthy")
    scale(1)
    until(service, "degraded", "workload.scaled_down")
    scale(0)
    until(service, "failed", "workload.scaled_down")
    here.apply(service, chart, replicas=0)
    until(service, "suspended")


def test_an_unreachable_cluster_is_reported_and_does_not_delay_others(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    here, there = place(), place()
    mine, other = here.install("mine", chart), there.install("other", chart)
    watch()
    until(mine, "healthy")
    until(other, "healthy")
    before = mine.objects_seen
    here.session.configure(fail="unreachable")
    until(mine, "unknown", "cluster.unreachable")
    here.row.refresh_from_db()
    assert here.row.reachable is False and here.row.unreachable_code == "cluster.unreachable"
    assert mine.objects_seen == before, "the last known facts are kept"
    there.apply(other, chart, image="docker.io/library/nginx:missing")
    until(other, "degraded", "image.not_found")
    here.session.configure(fail=None)
    until(mine, "healthy")
    wait_for(lambda: _reachable(here))


def _reachable(here: Place) -> bool:
    here.row.refresh_from_db()
    return here.row.reachable is True and here.row.unreachable_code == ""


def test_a_server_that_hangs_is_unreachable_and_the_one_beside_it_is_not(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    hanging, good = place(), place()
    stuck, well = hanging.install("stuck", chart), good.install("well", chart)
    hanging.session.configure(hang=True)
    watch(replace(QUICK, probe_timeout=3.0))
    until(well, "healthy")
    until(stuck, "unknown", "cluster.unreachable")


def test_interrupted_watches_and_expired_resource_versions_lose_nothing(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    here = place(watch_cut_seconds=0.3)
    service = here.install("shop", chart)
    watch()
    until(service, "healthy")
    for tag in ("missing", "1.28", "missing", "1.27"):
        here.apply(service, chart, image=f"docker.io/library/nginx:{tag}")
        if tag == "missing":
            until(service, "degraded", "image.not_found")
        else:
            until(service, "healthy")


def test_a_new_service_in_a_new_namespace_is_taken_up_while_it_runs(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    here = place()
    first = here.install("first", chart)
    watch()
    until(first, "healthy")
    second = here.install("second", chart)
    until(second, "healthy")


def test_only_changes_are_written(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    here = place()
    service = here.service("shop")
    running = watch()
    here.apply(service, chart)
    Service.objects.filter(pk=service.pk).update(applied_generation=1)
    until(service, "healthy")
    running.stop()
    seen = Service.objects.filter(pk=service.pk).values("observed_at", "health_since").get()
    again = watch()
    wait_for(lambda: again.watcher and again.watcher.watches and next(iter(again.watcher.watches.values())).evaluated)
    time.sleep(1)
    again.stop()
    now = Service.objects.filter(pk=service.pk).values("health_since").get()
    assert now["health_since"] == seen["health_since"]
    assert Sighting.objects.filter(service=service, kind="health", reason="healthy").count() == 1


def test_a_write_during_which_the_watcher_stops_is_not_repeated(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until, monkeypatch: Any
) -> None:
    write = writer.write_held

    def slow(*arguments: Any) -> Any:
        written = write(*arguments)
        if arguments[1] is writer.write_health:
            time.sleep(1.5)
        return written

    monkeypatch.setattr(writer, "write_held", slow)
    service = place().install("shop", chart)
    running = watch()
    until(service, "healthy")
    running.stop()
    assert Sighting.objects.filter(service=service, kind="health", reason="healthy").count() == 1


def test_two_watchers_share_the_clusters_and_one_takes_over_from_the_other(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    places = [place(), place()]
    services = [here.install("shop", chart) for here in places]
    first = watch(replace(QUICK, lease=3600))
    for service in services:
        until(service, "healthy")
    second = watch(first.intervals)
    wait_for(lambda: all(one.watcher and len(one.watcher.watches) == 1 for one in (first, second)))
    assert ClusterLease.objects.values("holder").distinct().count() == 2
    first.stop()
    for here, service in zip(places, services, strict=True):
        here.session.call("DELETE", "/apis/apps/v1/namespaces/shop/deployments/shop")
        until(service, "failed", "objects.missing")
        assert Sighting.objects.filter(service=service, kind="health", reason="healthy").count() == 1


def test_a_verdict_that_an_earlier_version_overwrote_is_corrected(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    service = place().install("shop", chart)
    watch(replace(QUICK, cleanup=0.3))
    until(service, "healthy")
    Service.objects.update(verdict="unknown")
    until(service, "healthy")


def test_a_deleted_release_is_reported_as_missing(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    here = place()
    service = here.install("shop", chart)
    watch()
    until(service, "healthy")
    here.session.call("DELETE", "/api/v1/namespaces/shop/secrets/sh.helm.release.v1.shop.v1")
    until(service, "failed", "release.missing")


def test_a_rejected_credential_is_reported_as_unauthorized(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    here = place()
    service = here.install("shop", chart)
    credential = here.row.credentials.get()
    credential.secret = {"token": "revoked"}
    credential.save()
    watch()
    until(service, "unknown", "cluster.unauthorized")
    assert service.reason and "revoked" not in service.reason


def test_a_cluster_restricted_to_a_namespace_is_watched_there(
    place: Callable[..., Place], chart: Path, watch: Callable[..., Running], until: Until
) -> None:
    here = place()
    type(here.row).objects.filter(pk=here.row.pk).update(access_mode="namespace", namespace="shop")
    service = here.install("shop", chart)
    watch()
    until(service, "healthy")
    here.apply(service, chart, image="docker.io/library/nginx:missing")
    until(service, "degraded", "image.not_found")
    calls = client.requests(here.session.home, here.session.id)["clients"]["anywhere-watcher"]["calls"]
    assert calls


MERGE = "application/merge-patch+json"
ADDRESSED = {
    "deployment.yaml": DEPLOYMENT,
    "service.yaml": """\
apiVersion: v1
kind: Service
metadata: {name: "{{ .Release.Name }}"}
spec:
  type: LoadBalancer
  selector: {app: "{{ .Release.Name }}"}
  ports: [{name: http, port: 80}]
""",
    "ingress.yaml": """\
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: "{{ .Release.Name }}"}
spec:
  rules:
    - host: "{{ .Values.image | trimPrefix \"docker.io/library/nginx:\" }}.test"
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
""",
}


def test_an_address_that_is_given_late_and_a_host_that_changes_are_shown(
    place: Callable[..., Place], watch: Callable[..., Running], until: Until, tmp_path: Path
) -> None:
    here = place(load_balancer=False)
    service = here.install("shop", write_chart(tmp_path / "charts", "web", ADDRESSED))
    watch()
    until(service, "progressing", "network.no_address_yet")
    wait_for(lambda: _outside(service) == [("1.29.test", 80)])
    here.session.configure(load_balancer=True)
    touched = {"metadata": {"annotations": {"looked-at": "again"}}}
    assert here.session.call("PATCH", "/api/v1/namespaces/shop/services/shop", touched, MERGE).code == 200
    addressed = wait_for(lambda: len(_outside(service)) == 2 and _outside(service))
    assert addressed[0][0].startswith("203.0.113.") and addressed[0][1] == 80
    until(service, "healthy")
    ingress = "/apis/networking.k8s.io/v1/namespaces/shop/ingresses/shop"
    rules = here.session.get(ingress)["spec"]["rules"]
    moved = {"spec": {"rules": [{**rules[0], "host": "moved.test"}]}}
    assert here.session.call("PATCH", ingress, moved, MERGE).code == 200
    wait_for(lambda: ("moved.test", 80) in _outside(service))
    assert ("1.29.test", 80) not in _outside(service)


def _outside(service: Service) -> list[tuple[str, int]]:
    service.refresh_from_db()
    points = connection.describe(service)["endpoints"]
    return [(point["host"], point["port"]) for point in points if point["scope"] == "outside"]
