"""Resolves a port of a service to a ready pod and that pod's own port."""

from __future__ import annotations

from dataclasses import dataclass

from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import NotFound
from anywhere.kubernetes.objects import text_at
from anywhere.kubernetes.service_ports import LABEL, port_name, ready_pods
from anywhere.kubernetes.watch import ClusterStream
from services.core import errors
from services.core.live.pods import OwnPods
from services.core.models import Service


@dataclass(frozen=True)
class PodAddress:
    """A port of a pod: what `ClusterStream.port` takes."""

    path: str
    port: int
    name: str = ""
    ip: str = ""


class PodPorts:
    """Finds the pods of one of the portal's services. Ownership is looked up once per pod owner."""

    def __init__(self, stream: ClusterStream, service: Service) -> None:
        self.stream = stream
        self.service = service
        self._members = OwnPods(service)

    async def find(self, name: str, port: int, ordinal: int | None = None) -> PodAddress:
        """Return the first ready pod behind a port of the Kubernetes Service `name`, the same one while it is ready.

        With an `ordinal`, only the pod with that ordinal is considered.
        Raise `service.no_ready_pod` when no ready pod belongs to this service.
        """
        namespace = self.service.namespace
        try:
            target = await self.stream.get(kinds.path("Service", namespace, name))
        except NotFound:
            raise errors.no_ready_pod(self.service.name, port) from None
        slices = await self.stream.get(kinds.path("EndpointSlice", namespace), {"labelSelector": f"{LABEL}={name}"})
        for pod_name, number in ready_pods(slices.get("items") or [], port_name(target, port)):
            if ordinal is not None and not pod_name.endswith(f"-{ordinal}"):
                continue
            path = kinds.path("Pod", namespace, pod_name)
            try:
                pod = await self.stream.get(path)
            except NotFound:
                continue
            await self._members.resolve_owners([pod])
            if self._members.has(pod):
                return PodAddress(path, number, pod_name, text_at(pod, "status", "podIP"))
        raise errors.no_ready_pod(self.service.name, port)
