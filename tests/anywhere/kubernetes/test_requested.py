"""Tests of the resources that a release's pods and volumes request."""

import pytest

from anywhere.kubernetes import health_inputs
from anywhere.kubernetes.release_health import objects_seen


def pod(name="web", phase="Running", node="n1", cpu="500m"):
    ready = {"type": "Ready", "status": "True"}
    containers = [{"name": "web", "resources": {"requests": {"cpu": cpu, "memory": "1Gi"}}}, {"name": "log"}]
    spec = {"containers": containers} | ({"nodeName": node} if node else {})
    return health_inputs.pod(
        {"kind": "Pod", "metadata": {"name": name}, "spec": spec, "status": {"phase": phase, "conditions": [ready]}}
    )


def claim(size):
    return {
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": "data"},
        "spec": {"resources": {"requests": {"storage": size}}},
        "status": {"phase": "Bound"},
    }


@pytest.mark.parametrize(
    ("pods", "claims", "expected"),
    [
        ([], [], (0, 0, 0)),
        ([pod("a"), pod("b", cpu="1")], [claim("8Gi")], (1.5, 2 * 2**30, 8 * 2**30)),
        ([pod(phase="Succeeded"), pod("b", phase="Pending", node="")], [], (0, 0, 0)),
        ([{"kind": "Pod", "metadata": {"name": "bare"}, "spec": {"nodeName": "n1"}}], [], (0, 0, 0)),
    ],
)
def test_requested_cpu_memory_and_storage_are_summed(pods, claims, expected):
    seen = objects_seen([], pods, claims)["requested"]
    assert (seen["cpu"], seen["memory"], seen["storage"]) == expected
