"""A change pulls its new images before the only server stops."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

import pytest

from anywhere.kubernetes.errors import Forbidden
from anywhere.kubernetes.gateway import Object
from services.core.operations import failures
from tests.services.core.operations.conftest import Killed, finish, render, work_until_killed
from tests.support import fakes

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
NEW = {"image": "store:1.1"}


def waiting(reason: str, message: str = "") -> Object:
    return {
        "phase": "Pending",
        "containerStatuses": [{"name": "image-0", "state": {"waiting": {"reason": reason, "message": message}}}],
    }


def ended(reason: str, code: int) -> Object:
    state = {"terminated": {"reason": reason, "exitCode": code}}
    return {"phase": "Failed" if code else "Succeeded", "containerStatuses": [{"name": "image-0", "state": state}]}


ONE_OF_TWO = waiting("ErrImagePull", "not found")
ONE_OF_TWO["containerStatuses"][:0] = ended("StartError", 128)["containerStatuses"]


@dataclass
class Node:
    """Runs the server's pod, and gives the pod of each Job this status; an exception refuses the Job."""

    status: Any = field(default_factory=lambda: ended("Completed", 0))
    pods: list[Object] = field(default_factory=list)


@pytest.fixture
def node(monkeypatch: pytest.MonkeyPatch) -> Node:
    node, create, list_ = Node(), fakes.FakeKubernetes.create, fakes.FakeKubernetes.list

    def created(self: fakes.FakeKubernetes, obj: Object, **options: Any) -> Object:
        if obj["kind"] == "Job":
            if isinstance(node.status, BaseException):
                raise node.status
            node.pods.append(obj["spec"]["template"]["spec"])
        return create(self, obj, **options)

    def listed(self: fakes.FakeKubernetes, resource: str, namespace: str = "", **options: Any) -> list[Object]:
        if not resource.endswith("pods"):
            return list_(self, resource, namespace, **options)
        if "job-name" in options.get("label_selector", ""):
            return [{"metadata": {"name": "pull"}, "spec": node.pods[-1], "status": node.status}]
        owners = [
            {"uid": one["metadata"]["uid"]} for one in self.cluster.objects.values() if one["kind"] == "StatefulSet"
        ]
        ready = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
        metadata = {"name": "db-0", "uid": "server", "ownerReferences": owners}
        return [{"kind": "Pod", "metadata": metadata, "spec": {"nodeName": "n1"}, "status": ready}]

    monkeypatch.setattr(fakes.FakeKubernetes, "create", created)
    monkeypatch.setattr(fakes.FakeKubernetes, "list", listed)
    return node


def jobs_left(world) -> list[Object]:
    return [one for one in world.cell.objects.values() if one["kind"] == "Job"]


@pytest.mark.parametrize("status", [ended("Completed", 0), ended("StartError", 128)])
def test_the_image_is_pulled_on_the_node_of_the_server(world, node, status):
    node.status = status
    operation = finish(world.change(world.installed(), values=NEW))
    assert operation.state == "succeeded" and not jobs_left(world)
    assert [step["name"] for step in operation.steps][1:4] == ["namespace", "pull", "apply"]
    assert [(pod["nodeName"], pod["containers"][0]["image"]) for pod in node.pods] == [("n1", NEW["image"])]


@pytest.mark.parametrize(
    ("status", "code"),
    [
        (waiting("ErrImagePull", "store:1.1: not found"), "image.not_found"),
        (ONE_OF_TWO, "image.not_found"),
        (waiting("ImagePullBackOff", "429 Too Many Requests"), "image.rate_limited"),
        (waiting("ContainerCreating"), "image.pull_too_slow"),
    ],
)
def test_nothing_is_applied_without_the_image(world, node, status, code):
    node.status, service = status, world.installed()
    error = finish(world.change(service, values=NEW)).error
    assert (error["code"], error["kept"]) == (code, failures.KEEPS_RUNNING)
    assert len(world.cell.applied) == 1 and not jobs_left(world)


@pytest.mark.parametrize("status", [Forbidden("exceeded quota"), {"phase": "Failed", "reason": "OutOfpods"}])
def test_a_job_that_cannot_run_does_not_prevent_the_change(world, node, status):
    node.status = status
    operation = finish(world.change(world.installed(), values=NEW))
    assert operation.state == "succeeded" and operation.events.filter(level="warning", step="pull").exists()


@pytest.mark.parametrize(("before", "after"), [({}, {"replicas": 2}), ({"replicas": 3}, {"replicas": 3, **NEW})])
def test_there_is_no_pull_without_a_new_image_or_with_other_servers(world, node, before, after):
    assert finish(world.change(world.installed(values=before), values=after)).state == "succeeded" and not node.pods


def test_there_is_no_pull_with_a_login_that_the_change_has_yet_to_write(world, node):
    def with_login(request):
        objects = render(request)
        objects[1]["spec"]["template"]["spec"]["imagePullSecrets"] = [{"name": "login"}]
        return [*objects, {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "login"}}]

    service, world.cell.render = world.installed(), with_login
    assert finish(world.change(service, values=NEW)).state == "succeeded" and not node.pods
    assert finish(world.change(service, values={"image": "store:1.2"})).state == "succeeded"
    assert node.pods[0]["imagePullSecrets"] == [{"name": "login"}]


def test_the_next_worker_repeats_the_pull(world, node):
    node.status, operation = Killed(), world.change(world.installed(), values=NEW)
    work_until_killed(operation)
    node.status = waiting("ErrImagePull", "not found")
    assert finish(operation).error["code"] == "image.not_found"
