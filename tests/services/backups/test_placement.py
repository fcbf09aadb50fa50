"""Jobs run where the service's pods may, and pull from its mirror."""

import pytest
from django.utils import timezone

from anywhere.lib import pod_resources
from services.backups import selectors
from services.backups.operations import sync
from services.backups.rules import jobs, placement
from tests.services.backups.jobs import cell, problems, run, service

pytestmark = pytest.mark.ci

__all__ = ["cell", "service"]
with_database = pytest.mark.django_db(transaction=True)
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def test_a_volume_is_filled_where_the_new_pods_may_run_and_apart_from_the_others():
    old = {"securityContext": {}, "nodeSelector": {"pool": "old"}, "tolerations": [{"key": "old"}]}
    stored = jobs.Mount(image="i", labels={}, claim={}, pod=old)
    own = {"labelSelector": {"matchExpressions": [{"key": "app", "operator": "In", "values": ["db"]}]}}
    other, nodes = {"labelSelector": {"matchLabels": {"app": "batch"}}}, {REQUIRED: {"nodeSelectorTerms": []}}
    spec = {
        "containers": [{"volumeMounts": [{"name": "data"}]}],
        "nodeSelector": {"zone": "b"},
        "affinity": {"nodeAffinity": nodes, "podAntiAffinity": {REQUIRED: [own, other]}, "podAffinity": {}},
        "topologySpreadConstraints": [{"maxSkew": 1, "labelSelector": {"matchLabels": {"app": "db"}}}],
    }
    template = {"metadata": {"labels": {"app": "db"}}, "spec": spec}
    claims = [{"metadata": {"name": "data"}}]
    manifest = [{"metadata": {"name": "db"}, "spec": {"template": template, "volumeClaimTemplates": claims}}]

    pod = jobs.as_mounted_by(stored, "data-db-0", manifest, {})["pod"]
    group = {"labelSelector": {"matchLabels": {placement.GROUP: jobs.group_of("data-db-11")}}}
    assert (pod["nodeSelector"], "tolerations" in pod) == ({"zone": "b"}, False)
    assert (pod["affinity"]["nodeAffinity"], pod["affinity"]["podAntiAffinity"][REQUIRED]) == (nodes, [group, other])
    assert pod["topologySpreadConstraints"] == [{"maxSkew": 1, **group}]
    assert jobs.as_mounted_by(stored, "unknown", manifest, {})["pod"].keys() == {"securityContext", "tolerations"}


def test_a_volume_is_filled_on_a_node_with_room_for_its_pod():
    server = {
        "volumeMounts": [{"name": "data"}, {"name": "log"}],
        "resources": {"limits": {"memory": "8Gi", "a.b/gpu": 1}},
    }
    spec = {"containers": [server, {"resources": {"requests": {"cpu": "1500m", "memory": "64Mi"}}}]}
    claims = [{"metadata": {"name": name}} for name in ("data", "log")]
    manifest = [{"metadata": {"name": "db"}, "spec": {"template": {"spec": spec}, "volumeClaimTemplates": claims}}]
    rooms = jobs.rooms(["data-db-0", "data-db-1", "log-db-0", "log-db-1", "unknown"], manifest)
    assert list(rooms) == ["data-db-0", "data-db-1"]
    mount = jobs.Mount(image="i", labels={}, claim={}, pod={"securityContext": {}})
    pod = jobs.restore_pod("job", mount, "data-db-0", "latest", rooms["data-db-0"])
    assert pod_resources.requests(pod) == pod_resources.requests(spec)


@with_database
def test_a_restore_requests_what_the_service_does(world, service):
    def with_requests(request):
        objects = render(request)
        objects[1]["spec"]["template"]["spec"]["containers"][0] |= {
            "resources": {"requests": {"memory": "2Gi"}},
            "volumeMounts": [{"name": "data", "mountPath": "/data"}],
        }
        return objects

    render, world.cell.render = world.cell.render, with_requests
    assert run(world, service).state == run(world, service, "restore/", {"name": "then"}).state == "succeeded"
    assert pod_resources.requests(world.cell.jobs[-1])["memory"] == 2 * 2**30


@with_database
def test_every_job_pulls_from_the_mirror_of_the_service_that_it_works_for(world, service, monkeypatch):
    monkeypatch.setattr(selectors, "mirror_of", lambda one: f"mirror.example.org/{one.name}/")
    world.cell.jobs.clear()
    assert run(world, service).state == run(world, service, "restore/", {"name": "then"}).state == "succeeded"
    scheduled = world.cell.of("CronJob")[0]["spec"]["jobTemplate"]["spec"]["template"]["spec"]
    images = [pod["containers"][0]["image"] for pod in (scheduled, world.cell.jobs[0], world.cell.jobs[-1])]
    assert images == [f"mirror.example.org/{name}/restic/restic:0.18.1" for name in ("db", "db", "then")]


@with_database
def test_a_volume_for_one_pod_only_fails_at_once_and_names_the_way_out(world, service):
    for claim in world.cell.of("PersistentVolumeClaim"):
        claim["spec"]["accessModes"] = ["ReadWriteOncePod"]
    sync.look_after(service.pk, timezone.now())
    assert ([jobs.EXCLUSIVE in one for one in problems()], world.cell.of("CronJob")) == ([True], [])
    assert jobs.EXCLUSIVE in run(world, service).error["detail"]
