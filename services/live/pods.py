"""The pods of a service as they come and go, also those that jobs and operators made for it."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import aclosing
from datetime import UTC, datetime
from typing import Any

from asgiref.sync import sync_to_async
from django.db import close_old_connections

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways, open_cluster
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, GatewayError, Invalid, NotFound, TimedOut
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import kind_of, mappings_at, name_of, namespace_of, text_at
from anywhere.kubernetes.release_health.workload_pods import controller_of
from anywhere.kubernetes.watch import ClusterStream
from services.models import Service
from services.operations import ownership
from services.rules.logs.containers import Container, containers_of, in_order

PAGE = 500
WATCH_SECONDS, QUIET_SECONDS = 290, 150.0
MOST_OWNERS = 5  # above a pod, where an operator makes objects that make objects
_threads = ThreadPoolExecutor(max_workers=4, thread_name_prefix="pods")  # for questions whose pod it is


class ServicePods:
    """Follows the pods of one service."""

    def __init__(self, stream: ClusterStream, service: Service) -> None:
        self.stream = stream
        self.path = kinds.path("Pod", service.namespace)
        self.containers: dict[tuple[str, str], Container] = {}  # by place, the failing ones first
        self.changed = asyncio.Event()  # a new one after each change
        self._members = OwnPods(service)
        self._pods: dict[str, list[Container]] = {}
        self._version = ""

    async def read(self) -> None:
        """Return when all pods are known that are there."""
        found: dict[str, list[Container]] = {}
        query = {"limit": str(PAGE)}
        while True:
            page = await self.stream.get(self.path, query)
            pods = page.get("items") or []
            await self._members.resolve_owners(pods)
            found |= {name_of(pod): containers_of(pod, datetime.now(UTC)) for pod in pods if self._members.has(pod)}
            query["continue"] = text_at(page, "metadata", "continue")
            if not query["continue"]:
                break
        self._pods, self._version = found, text_at(page, "metadata", "resourceVersion")
        self._note()

    async def follow(self) -> None:
        """Take every change until cancelled; an error when the cluster cannot be reached any more."""
        while True:
            query = {"resourceVersion": self._version, "allowWatchBookmarks": "true"}
            query["timeoutSeconds"] = str(WATCH_SECONDS)
            try:
                events = self.stream.watch(self.path, query, quiet_seconds=QUIET_SECONDS)
                async with aclosing(events) as changes:  # type: ignore[type-var]
                    async for kind, pod in changes:
                        await self._take(kind, pod)
            except TimedOut:
                pass  # nothing changed for long
            except GatewayError as error:
                if error.code != "cluster.gone" and not isinstance(error, Invalid):
                    raise
                await self.read()
            await asyncio.sleep(0.1)

    async def _take(self, kind: str, pod: Object) -> None:
        self._version = text_at(pod, "metadata", "resourceVersion") or self._version
        if kind == "DELETED":
            self._pods.pop(name_of(pod), None)
        elif kind in ("ADDED", "MODIFIED"):
            await self._members.resolve_owners([pod])
            if not self._members.has(pod):
                return
            self._pods[name_of(pod)] = containers_of(pod, datetime.now(UTC))
        else:
            return
        self._note()

    def _note(self) -> None:
        found = in_order([one for containers in self._pods.values() for one in containers])
        self.containers = {one.place: one for one in found}
        self.changed.set()
        self.changed = asyncio.Event()


class OwnPods:
    """Which pods are a service's own: the release made them, or something that it made."""

    def __init__(self, service: Service) -> None:
        self.service = service
        self._known: dict[str, bool] = {}  # by the uid of the pod's owner, or its own

    def has(self, pod: Object) -> bool:
        """Return whether a pod that was learned is one of them."""
        return self._known.get(_owner_id(pod), False)

    async def resolve_owners(self, pods: Sequence[Object]) -> None:
        """Return when it is known whose the pods are. Only owners that are new take a question to the cluster."""
        new = {_owner_id(pod): pod for pod in pods if _owner_id(pod) not in self._known}
        if new:
            self._known |= await sync_to_async(self._check_owners, thread_sensitive=False, executor=_threads)(new)

    def _check_owners(self, pods: Mapping[str, Object]) -> dict[str, bool]:
        close_old_connections()
        try:
            with open_cluster(access_of(self.service.cluster)) as gateways:
                made = self._made(gateways)
                return {owner: self._is_own(gateways, pod, made) for owner, pod in pods.items()}
        finally:
            close_old_connections()

    def _made(self, gateways: Gateways) -> set[tuple[str, str]]:
        """Return (kind, name) of the objects that the release and its hooks made beside the service."""
        name, namespace = self.service.name, self.service.namespace
        try:
            if not ownership.check_owner(gateways.helm, self.service):
                return set()
            objects = [*gateways.helm.manifest(name, namespace), *gateways.helm.hooks(name, namespace)]
        except NotFound:  # it was uninstalled just now
            return set()
        return {(kind_of(obj), name_of(obj)) for obj in objects if namespace_of(obj) in ("", namespace)}

    def _is_own(self, gateways: Gateways, pod: Object, made: set[tuple[str, str]]) -> bool:
        obj: Object | None = {**pod, "kind": "Pod"}
        for _ in range(MOST_OWNERS):
            if obj is None:
                return False
            if (kind_of(obj), name_of(obj)) in made or controller_of(obj) in made:
                return True
            owner = _controller(obj)
            if not owner:
                return False
            try:
                ref = Ref(owner["apiVersion"], owner["kind"], owner["name"], self.service.namespace)
                obj = gateways.kubernetes.find(ref)
            except Forbidden:
                return False
        return False


def _controller(obj: Object) -> Mapping[str, Any]:
    owners = mappings_at(obj, "metadata", "ownerReferences")
    return next((one for one in owners if one.get("controller")), owners[0] if owners else {})


def _owner_id(pod: Object) -> str:
    return text_at(_controller(pod), "uid") or text_at(pod, "metadata", "uid")
