"""Measures volume usage without Prometheus, by running `df` in a container that mounts the volume."""

from __future__ import annotations

import re
import time
from collections.abc import Iterator, Sequence

from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Objects
from anywhere.kubernetes.objects import mappings_at, name_of, namespace_of, text_at, value_at
from anywhere.lib.log_context import ContextPool

SECONDS = 4.0  # for all volumes together
MAX_CONNECTIONS = 6
_ROW = re.compile(r" (?P<size>\d{1,18}) +\d+ +(?P<available>-?\d{1,18}) +\d+% +/")
Fill = tuple[float, float]  # bytes used or reserved, and the size of the file system


def measure(kubernetes: KubernetesGateway, pods: Objects, claims: Sequence[str]) -> dict[str, Fill]:
    """Return the usage of each claim; claims that no running container reports in time are left out."""
    ends = time.monotonic() + SECONDS
    with ContextPool(MAX_CONNECTIONS) as pool:
        found = pool.map(lambda claim: _fill(kubernetes, pods, claim, ends), claims)
        return {claim: fill for claim, fill in zip(claims, found, strict=True) if fill}


def _fill(kubernetes: KubernetesGateway, pods: Objects, claim: str, ends: float) -> Fill | None:
    for pod, container, path in _mounts(pods, claim):
        if (seconds := ends - time.monotonic()) <= 0:
            break
        command = ["df", "-Pk", f"/{path.lstrip('/')}"]
        try:
            ran = kubernetes.run(namespace_of(pod), name_of(pod), command, container=container, seconds=seconds)
        except GatewayError:
            continue  # the image of another container may have df
        if row := _ROW.search(ran.output):
            size = float(row["size"]) * 1024
            return size - max(0.0, float(row["available"]) * 1024), size
    return None


def _mounts(pods: Objects, claim: str) -> Iterator[tuple[Object, str, str]]:
    """Yield (pod, container, path) for each mount of the claim in a running container."""
    for pod in pods:
        volumes, statuses = mappings_at(pod, "spec", "volumes"), mappings_at(pod, "status", "containerStatuses")
        names = {text_at(one, "name") for one in volumes if text_at(one, "persistentVolumeClaim", "claimName") == claim}
        running = {text_at(one, "name") for one in statuses if value_at(one, "state", "running") is not None}
        for container in mappings_at(pod, "spec", "containers"):
            for mount in mappings_at(container, "volumeMounts"):
                if text_at(container, "name") in running and text_at(mount, "name") in names:
                    yield pod, text_at(container, "name"), text_at(mount, "mountPath")
