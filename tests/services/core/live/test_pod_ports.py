"""Tests of choosing the pod behind a service's port."""

from __future__ import annotations

import re

import pytest

from anywhere.kubernetes.errors import NotFound
from services.core.errors import NoReadyPod, no_ready_pod
from services.core.live import pod_ports
from services.core.live.pod_ports import PodAddress, PodPorts
from services.core.models import Service

NAMESPACE = "/api/v1/namespaces/shop"
SERVICE = {"spec": {"ports": [{"name": "api", "port": 80}, {"name": "page", "port": 8080}]}}


def endpoint(pod: str, ready: bool | None = True, kind: str = "Pod") -> dict:
    return {"conditions": {"ready": ready}, "targetRef": {"kind": kind, "name": pod}}


def slice_of(*endpoints: dict, port: int = 3000) -> dict:
    return {"ports": [{"name": "api", "port": 1}, {"name": "page", "port": port}], "endpoints": list(endpoints)}


class Cluster:
    """Answers reads with the objects of a test."""

    def __init__(self, **objects: dict) -> None:
        self.objects = objects

    async def get(self, path: str, query: dict | None = None) -> dict:
        if path.endswith("/endpointslices"):
            assert query == {"labelSelector": "kubernetes.io/service-name=web"}
            return {"items": self.objects["slices"]}
        if path == f"{NAMESPACE}/services/web":
            return SERVICE
        if path == f"{NAMESPACE}/pods/gone":
            raise NotFound("It is not there.")
        return {"metadata": {"name": path.rsplit("/", 1)[1], "uid": path}}


@pytest.fixture
def find(monkeypatch):
    """Return a function that looks for the pod behind port 8080; pods whose name begins with "other" are not ours."""

    async def resolve_owners(members, pods):
        members._known |= {pod["metadata"]["uid"]: not pod["metadata"]["name"].startswith("other") for pod in pods}

    monkeypatch.setattr(pod_ports.OwnPods, "resolve_owners", resolve_owners)

    async def look(*slices: dict, name: str = "web", port: int = 8080) -> PodAddress:
        return await PodPorts(Cluster(slices=list(slices)), Service(name="web", namespace="shop")).find(name, port)

    return look


async def test_the_first_ready_pod_answers_on_its_own_port(find):
    slices = slice_of(endpoint("b"), endpoint("a", ready=False)), slice_of(endpoint("c", ready=None), port=4000)
    assert await find(*slices) == PodAddress(f"{NAMESPACE}/pods/b", 3000, name="b")


async def test_deleted_and_foreign_pods_are_skipped(find):
    slices = slice_of(endpoint("gone"), endpoint("other"), endpoint("web-0"))
    assert (await find(slices)).path == f"{NAMESPACE}/pods/web-0"
    with pytest.raises(NoReadyPod):
        await find(slice_of(endpoint("gone"), endpoint("other")))


async def test_without_a_ready_pod_or_such_a_port_there_is_none(find):
    with pytest.raises(NoReadyPod, match=re.escape(no_ready_pod("web", 8080).detail)):
        await find(slice_of(endpoint("a", ready=False), endpoint("node", kind="Node")))
    with pytest.raises(NoReadyPod):
        await find(slice_of(endpoint("a")), port=81)
