"""A Maven repository in the cluster, whose pods do not reach Maven Central."""

from typing import Any

from kubernetes import client

from tests.cluster.charts.release import SLOW, eventually

JMX_CHARTS = ("cassandra", "kafka")


def serve(api: client.CoreV1Api, namespace: str, image: str, command: list[str] | None = None) -> str:
    """Start a repository that listens on port 8000; return its address when it is ready."""
    safe = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
    container = {
        "name": "mirror", "image": image, "command": command, "securityContext": safe,
        "resources": {"requests": {"cpu": "50m", "memory": "64Mi"}},
        "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 1},
    }  # fmt: skip
    pod = {
        "metadata": {"name": "maven", "labels": {"app": "maven"}},
        "spec": {
            "containers": [container], "automountServiceAccountToken": False, "terminationGracePeriodSeconds": 0,
            "securityContext": {"runAsNonRoot": True, "runAsUser": 185, "seccompProfile": {"type": "RuntimeDefault"}},
        },
    }  # fmt: skip
    api.create_namespaced_pod(namespace, pod)
    service = {"metadata": {"name": "maven"}, "spec": {"selector": {"app": "maven"}, "ports": [{"port": 8000}]}}
    api.create_namespaced_service(namespace, service)

    def is_ready() -> bool:
        return any(one.ready for one in api.read_namespaced_pod("maven", namespace).status.container_statuses or [])

    eventually(is_ready, "the Maven repository is ready", SLOW)
    return f"http://maven.{namespace}.svc.cluster.local:8000/maven2"


def jmx_metrics(api: client.CoreV1Api, namespace: str) -> dict[str, Any]:
    """Start a repository with the JMX exporter; return the values that switch on the metrics of Kafka or Cassandra."""
    return {"metrics": {"enabled": True, "download": {"repository": serve(api, namespace, "registry.test/maven:1")}}}
