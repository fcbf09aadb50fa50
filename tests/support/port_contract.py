"""Contract tests for pod port forwarding, run against the practice cluster and a real cluster."""

from __future__ import annotations

import asyncio
import time
from dataclasses import replace

import pytest

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.errors import Forbidden, GatewayError, NotFound
from anywhere.kubernetes.watch import ClusterStream
from tests.support.gateway_contract import running_pod
from tests.support.waiting import wait_for

PORT, CLOSED = 8080, 81
SERVER = ("sh", "-c", f"echo hello >/tmp/index.html; exec httpd -f -p {PORT} -h /tmp")
GROUP = "rbac.authorization.k8s.io"


class PortContract:
    """Base test class; a subclass provides the fixtures `access`, `gateways` and `namespace` (existing, empty)."""

    def test_a_server_in_a_pod_answers_through_its_port(
        self, access: ClusterAccess, gateways: Gateways, namespace: str
    ) -> None:
        pod = f"/api/v1/namespaces/{namespace}/pods/{running_pod(gateways, namespace, command=SERVER, port=PORT)}"
        answer = patient_get(access, pod)
        assert answer.startswith(b"HTTP/1.") and b" 200 OK\r\n" in answer and b"\r\n\r\n" in answer
        with pytest.raises(GatewayError) as caught:
            asyncio.run(get(access, pod, CLOSED))
        assert caught.value.code == "pod.port_closed", repr(caught.value)
        with pytest.raises(NotFound):
            asyncio.run(get(access, pod + "-gone", PORT))

    def test_port_forwarding_requires_permission_for_both_verbs(
        self, access: ClusterAccess, gateways: Gateways, namespace: str
    ) -> None:
        pod = f"/api/v1/namespaces/{namespace}/pods/{running_pod(gateways, namespace, command=SERVER, port=PORT)}"
        meta = {"name": "visitor", "namespace": namespace}
        gateways.kubernetes.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": meta})
        token = gateways.kubernetes.token_request(namespace, "visitor", 3600).token
        visitor = replace(access, token=token, client_certificate=None, client_key=None)
        role = {"apiVersion": f"{GROUP}/v1", "kind": "Role", "metadata": meta, "rules": []}
        gateways.kubernetes.create(role)
        gateways.kubernetes.create(
            {
                "apiVersion": f"{GROUP}/v1",
                "kind": "RoleBinding",
                "metadata": meta,
                "roleRef": {"apiGroup": GROUP, "kind": "Role", "name": "visitor"},
                "subjects": [{"kind": "ServiceAccount", **meta}],
            }  # fmt: skip
        )
        for verbs in ([], ["get"], ["create"]):
            rules = [{"apiGroups": [""], "resources": ["pods/portforward"], "verbs": verbs}] if verbs else []
            gateways.kubernetes.apply({**role, "rules": rules}, force=True)
            time.sleep(0.3)  # until the API server has picked up the role
            with pytest.raises(Forbidden):
                asyncio.run(get(visitor, pod, PORT))
        both = [{"apiGroups": [""], "resources": ["pods/portforward"], "verbs": ["get", "create"]}]
        gateways.kubernetes.apply({**role, "rules": both}, force=True)
        assert patient_get(visitor, pod).startswith(b"HTTP/1.")


def patient_get(access: ClusterAccess, pod: str) -> bytes:
    """Wait until the server listens, and return its response."""
    return wait_for(lambda: asyncio.run(get(access, pod, PORT)), "the server answers", despite=GatewayError)


async def get(access: ClusterAccess, pod: str, port: int) -> bytes:
    """Send an HTTP request through a forwarded port and return the whole response."""
    async with ClusterStream(access) as cluster, cluster.port(pod, port) as connection:
        await connection.write(b"GET /index.html HTTP/1.0\r\n\r\n")
        received = b""
        async with asyncio.timeout(30):
            while data := await connection.read():
                received += data
        return received
