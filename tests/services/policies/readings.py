"""A cluster that only answers what policies read, with figures that a test sets."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.clusters.models import Cluster, Credential

CONNECTOR = f"{__name__}.connect"
GIB = 2**30


@dataclass
class Readings:
    """`cpu` is the percentage that the pod shop-0 uses; `fills` are (used, size) by (namespace, claim)."""

    cpu: int | None = None
    unmeasured: tuple[str, ...] = ()  # further pods
    fills: dict[tuple[str, str], tuple[float, float]] = field(default_factory=dict)
    autoscalers: list[dict[str, Any]] = field(default_factory=list)

    def list(self, resource: str, namespace: str, **_: Any) -> Any:
        """Return autoscalers, the pod, or its metrics."""
        pod = {"metadata": {"name": "shop-0"}}
        if "autoscalers" in resource:
            return self.autoscalers
        if resource.startswith("metrics"):
            return [] if self.cpu is None else [pod | {"containers": [{"usage": {"cpu": f"{self.cpu}m"}}]}]
        spec = {"containers": [{"name": "main", "resources": {"requests": {"cpu": "100m"}}}]}
        return [{"metadata": {"name": name}, "spec": spec} for name in ("shop-0", *self.unmeasured)]

    def ask_service(self, namespace: str, service: str, path: str, query: Mapping[str, str], **_: Any) -> Any:
        """Return the sizes of the volumes, or their free space, as Prometheus does."""
        is_free = "available" in query["query"]
        rows = [
            {
                "metric": {"namespace": place, "persistentvolumeclaim": claim},
                "values": [[0, str(size - used * is_free)]],
            }
            for (place, claim), (used, size) in self.fills.items()
        ]
        return json.loads(json.dumps({"data": {"result": rows}}))


BY_SERVER: dict[str, Readings] = {}


def attach(cluster: Cluster) -> Readings:
    """Give a cluster a credential, a Prometheus and new readings."""
    cluster.prometheus = {"namespace": "monitoring", "service": "prometheus", "port": 9090}
    cluster.save()
    credential = Credential(cluster=cluster, purpose="portal", kind="token")
    credential.secret = {"token": "t"}
    credential.save(force_insert=True)
    BY_SERVER[cluster.server] = Readings()
    return BY_SERVER[cluster.server]


@contextmanager
def connect(access: Any, **_: Any) -> Iterator[Gateways]:
    """Yield the readings in place of the gateways."""
    yield Gateways(BY_SERVER[access.server], None)


def seen(name: str, kind: str = "StatefulSet", size: str = "8Gi") -> dict[str, Any]:
    """Return what the watcher records of a service with one workload and one claim."""
    claims = [{"name": f"data-{name}-0", "size": size, "storage_class": "standard"}]
    return {"workloads": [{"kind": kind, "name": name, "pods": []}], "claims": claims, "others": []}
