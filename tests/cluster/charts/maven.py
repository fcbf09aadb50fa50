"""A Maven repository in the cluster, for pods that do not reach Maven Central."""

from typing import Any

from kubernetes import client

from tests.cluster.charts.release import SLOW, eventually
from tests.support.build_sources import MIRROR

CENTRAL = "https://repo1.maven.org/maven2"
JMX_CHARTS = ("cassandra", "kafka")
# A Maven repository that has the jars of an image.
JARS = """
import http.server

class Jars(http.server.SimpleHTTPRequestHandler):
    def translate_path(self, path):
        return "/opt/spark/jars/" + path.rsplit("/", 1)[1]

http.server.ThreadingHTTPServer(("", 8000), Jars).serve_forever()
"""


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


def serve_jars(api: client.CoreV1Api, namespace: str) -> str:
    """Return the address of a Maven repository with the jars of Spark's connectors."""
    image = "docker.io/apache/spark:4.1.4-connectors"
    return serve(api, namespace, image, ["python3", "-c", JARS]) if MIRROR else CENTRAL


def jmx_metrics(api: client.CoreV1Api, namespace: str) -> dict[str, Any]:
    """Return the values that switch on the metrics of Kafka or Cassandra, with a repository of the JMX exporter."""
    repository = serve(api, namespace, "registry.test/maven:1") if MIRROR else CENTRAL
    return {"metrics": {"enabled": True, "download": {"repository": repository}}}
