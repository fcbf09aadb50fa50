"""What Patroni keeps in Kubernetes: the members' state on their pods, and the lock in a ConfigMap."""

import json
import os
import ssl
import time
from collections.abc import Callable
from http.client import HTTPException, HTTPSConnection
from pathlib import Path
from typing import Any

ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
SCOPE, RELEASE = os.environ["SCOPE"], os.environ["RELEASE"]
SCOPE_LABEL, ROLE_LABEL = "anywhere/patroni", "anywhere/role"
LABELS = {"app.kubernetes.io/instance": RELEASE, "app.kubernetes.io/component": "server"}
UNREACHABLE = (OSError, HTTPException)
Object = dict[str, Any]


def call(method: str, path: str, body: Object | None = None) -> Object:
    """Return the API server's answer for a path in this namespace; raise one of UNREACHABLE."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(ACCOUNT / "ca.crt")
    host, port = os.environ["KUBERNETES_SERVICE_HOST"], int(os.environ["KUBERNETES_SERVICE_PORT"])
    headers = {
        "Authorization": f"Bearer {(ACCOUNT / 'token').read_text()}",
        "Content-Type": "application/merge-patch+json",
    }
    connection = HTTPSConnection(host, port, timeout=5, context=context)
    try:
        url = f"/api/v1/namespaces/{(ACCOUNT / 'namespace').read_text()}/{path}"
        connection.request(method, url, body and json.dumps(body), headers)
        response = connection.getresponse()
        if response.status != 200:
            raise OSError(f"Kubernetes answered {method} {path} with status {response.status}")
        return dict(json.load(response))
    finally:
        connection.close()


def patch(path: str, **metadata: Object) -> None:
    """Set labels or annotations of an object; None removes one."""
    call("PATCH", path, {"metadata": metadata})


def state(key: str) -> dict[str, str]:
    """Return the annotations and the data of one of Patroni's ConfigMaps: leader, config, sync or failover."""
    config_map = call("GET", f"configmaps/{SCOPE}-{key}")
    return {**config_map["metadata"].get("annotations", {}), **config_map.get("data", {})}


def pods() -> dict[str, Object]:
    """Return the metadata of the servers' pods by name."""
    selector = ",".join(f"{key}={value}" for key, value in LABELS.items())
    items = call("GET", f"pods?labelSelector={selector}")["items"]
    return {pod["metadata"]["name"]: {"annotations": {}, **pod["metadata"]} for pod in items}


def members() -> dict[str, Object]:
    """Return what Patroni last said of each server that is not being deleted."""
    staying = {name: pod for name, pod in pods().items() if "deletionTimestamp" not in pod}
    return {name: json.loads(pod["annotations"].get("status", "{}")) for name, pod in staying.items()}


def streaming() -> list[str]:
    """Return the replicas that follow the primary."""
    return [name for name, member in members().items() if member.get("replication_state") == "streaming"]


def leader() -> str:
    """Return the server that holds the lock, or held it until it expired."""
    return state("leader").get("leader", "")


def ordinal(pod: str) -> int:
    """Return the number of a server."""
    return int(pod.rsplit("-", 1)[1])


def request_switchover(source: str | None, target: str | None) -> None:
    """Ask Patroni to move the primary. Without a source it promotes the target whatever that lacks."""
    patch(f"configmaps/{SCOPE}-failover", annotations={"leader": source, "member": target})


def switch_over(source: str, target: str | None, is_done: Callable[[], object], seconds: float) -> bool:
    """Return whether the primary moved in time. The request is repeated: Patroni drops it while no replica is fit."""

    def attempt() -> object:
        if not (done := is_done()) and leader() == source:
            request_switchover(source, target)
        return done

    return becomes_true(attempt, seconds)


def becomes_true(condition: Callable[[], object], seconds: float) -> bool:
    """Return whether the condition holds within the time."""
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(0.5)
    return True
