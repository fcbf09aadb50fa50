"""Watching one cluster: whether it can be reached, what changed, and what that means for the health of its services."""

from __future__ import annotations

import asyncio
import logging
import random
import time
from collections.abc import Mapping
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any, Protocol
from uuid import UUID

from anywhere.helm import storage
from anywhere.kubernetes import kinds
from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.errors import (
    BadResponse,
    Forbidden,
    GatewayError,
    NotFound,
    TlsFailed,
    Unauthorized,
    Unreachable,
)
from anywhere.kubernetes.health import UNKNOWN, Health
from anywhere.kubernetes.health.startup import is_startup_failure, may_still_start
from anywhere.kubernetes.health_inputs import Kept
from anywhere.kubernetes.objects import number_at, text_at
from anywhere.kubernetes.watch import ClusterStream
from anywhere.lib import log_context
from services.watcher.follow import LONGEST_FORBIDDEN_WAIT, Follower, list_all
from services.watcher.health_updates import HealthUpdate, ShownHealth, compare, evaluate, failed_install
from services.watcher.heartbeats import LEASES, NAMESPACE, Heartbeats
from services.watcher.intervals import DEFAULT, Intervals
from services.watcher.object_cache import Manifest, ObjectCache, Reference, WatchedService
from services.watcher.pacer import Pacer, is_overloaded
from services.watcher.questions import Questions
from services.watcher.restarts import restarts
from services.watcher.sources import SOURCES, ObjectSource, source_for
from services.watcher.writer import Reachability, ServiceEvent

logger = logging.getLogger(__name__)

FETCHES = 4
MAX_PROBES = 8  # that time out in a row before even an overloaded watcher reports a cluster as unreachable


class UpdateSink(Protocol):
    """Receives the updates of a cluster."""

    def on_health(self, update: HealthUpdate, manifest: Manifest | None, digest: str) -> None:
        """Handle a change of a service's health."""
        ...

    def on_event(self, event: ServiceEvent) -> None:
        """Handle an event about a service."""
        ...

    def on_reachability(self, reachability: Reachability) -> None:
        """Handle a report of the cluster's reachability."""
        ...


class ClusterWatch:
    """Watches one cluster. It has its own tasks, connections and backoff, so a slow cluster blocks no other."""

    def __init__(
        self,
        cluster: UUID,
        access: ClusterAccess,
        updates: UpdateSink,
        pacer: Pacer,
        *,
        namespace: str = "",
        seen: tuple[bool | None, datetime | None] = (None, None),
        intervals: Intervals = DEFAULT,
    ) -> None:
        self.cluster = cluster
        self.access = access
        self.updates = updates
        self.pacer = pacer
        self.namespace = namespace
        self.zones: Mapping[str, str] = {}
        self.cache = ObjectCache()
        self.shown: dict[UUID, ShownHealth] = {}
        self.forbidden: set[str] = set()
        self.synced: set[str] = set()
        self.reachable = seen[0]
        self.intervals = intervals
        self.since = seen[1] or datetime.now(UTC)
        self.stream: ClusterStream | None = None
        self.changed = asyncio.Event()
        self._new_namespaces: set[str] = set()  # added while the watches run; still to be listed
        self._fetching: dict[UUID, asyncio.Task[None]] = {}
        self._slots = asyncio.Semaphore(FETCHES)
        self.evaluated = 0
        self.has_caught_up = False  # every service was evaluated at least once
        self.sources: list[ObjectSource] = []  # the sources followed on this connection
        self._followed_kinds: set[tuple[str, str]] = set()  # kinds of releases that were read on this connection
        self._nodes: Heartbeats | None = None  # followed on this connection once a service has roles
        self._questions: Questions | None = None

    # services to watch

    def set_services(self, services: Mapping[UUID, tuple[WatchedService, ShownHealth]]) -> None:
        """Set the services of this cluster, and drop the state of all other services."""
        new = self.cache.set_services([wanted for wanted, _ in services.values()])
        for service, (_, shown) in services.items():
            self.shown.setdefault(service, shown)
        for gone in set(self.shown) - set(services):
            del self.shown[gone]
        if self._questions:
            self._questions.keep_only(self.shown)
        self._new_namespaces |= new
        self.changed.set()

    def restore(self, known: Mapping[UUID, tuple[Manifest, str]]) -> None:
        """Restore cached manifests; the versions in the cluster decide whether they are still valid."""
        for service, (manifest, digest) in known.items():
            if service in self.shown and service not in self.cache.manifests:
                self.cache.set_manifest(service, manifest)
                self.shown[service].digest = digest
        self.changed.set()

    # run

    async def run(self) -> None:
        """Watch until cancelled."""
        log_context.begin(cluster=str(self.cluster))  # ends with the task
        while True:
            try:
                async with ClusterStream(self.access) as stream:
                    await self._probe(stream)
                    await self._watch(stream)
            except GatewayError as error:
                self._mark_unreachable(error)
            except ExceptionGroup as group:
                self._mark_unreachable(_first_error(group))
            await asyncio.sleep(self.intervals.reconnect * random.uniform(0.7, 1.3))

    async def _watch(self, stream: ClusterStream) -> None:
        self.stream = stream
        self.synced.clear()
        self.forbidden.clear()
        self._followed_kinds.clear()
        self.sources = list(SOURCES)
        self._nodes, self._questions = None, Questions(stream, self._evaluate_again)
        try:
            async with asyncio.TaskGroup() as tasks:
                tasks.create_task(self._keep_probing(stream))
                while not self.cache.services:  # until then no object matters, and ten connections are saved
                    self.changed.clear()
                    await self.changed.wait()
                async with self.pacer.full_read():
                    self._new_namespaces.clear()
                    for source in SOURCES:
                        tasks.create_task(Follower(stream, source, self, self.pacer, self.namespace).run())
                    listed = asyncio.Event()
                    tasks.create_task(self._keep_evaluating(tasks, stream, listed))
                    with suppress(TimeoutError):
                        async with asyncio.timeout(self.intervals.full_read):
                            await listed.wait()
        finally:
            self.stream = None
            for task in self._fetching.values():
                task.cancel()
            self._fetching.clear()
            self._questions.keep_only({})

    async def _probe(self, stream: ClusterStream) -> None:
        """Raise when the server does not answer, or does not accept the credential, at least twice in a row."""
        for attempt in range(1, MAX_PROBES + 1):
            try:
                with suppress(Forbidden):
                    await stream.get("/api", seconds=self.intervals.probe_timeout)
                break
            except GatewayError as error:
                is_excused = attempt == 1 or (isinstance(error.__cause__, TimeoutError) and await is_overloaded())
                if attempt == MAX_PROBES or not is_excused:
                    raise
                await asyncio.sleep(self.intervals.probe_retry)
        self._mark_reachable()

    async def _keep_probing(self, stream: ClusterStream) -> None:
        while True:
            await asyncio.sleep(self.intervals.probe * random.uniform(0.9, 1.1))
            await self._probe(stream)

    def _mark_reachable(self) -> None:
        now = datetime.now(UTC)
        if self.reachable is not True:
            self.reachable, self.since = True, now
            self.cache.dirty |= set(self.cache.services)
            self.changed.set()
        self.updates.on_reachability(Reachability(self.cluster, True, self.since, now))

    def _mark_unreachable(self, error: GatewayError) -> None:
        now = datetime.now(UTC)
        if self.reachable is not False:
            self.reachable, self.since = False, now
        self.updates.on_reachability(Reachability(self.cluster, False, self.since, now, error.code, error.detail))
        known = error if isinstance(error, Unauthorized | TlsFailed) else Unreachable(error.detail)
        since = f"{self.since:%H:%M} UTC on {self.since.day} {self.since:%B}"
        health = Health(UNKNOWN, known.code, f"{known.title}, since {since}. {known.detail}")
        for service, shown in self.shown.items():
            seen = failed_install(self.cache.services[service]) or health
            if (shown.verdict, shown.code) == (seen.verdict, seen.code):
                continue
            update = compare(service, shown, seen, None, now)
            if update is not None:
                self.updates.on_health(update, self.cache.manifests.get(service), shown.digest)

    # called by followers

    def is_relevant(self, kind: str, namespace: str) -> bool:
        """Return whether a namespace has a service; cluster-scoped objects are always relevant."""
        return not namespace or namespace in self.cache.namespaces

    def on_object(self, kind: str, obj: Kept) -> None:
        """Store an object."""
        meta = obj["metadata"]
        before = self.cache.objects.get((kind, meta.get("namespace", ""), meta["name"])) if kind == "Pod" else None
        service = self.cache.put(kind, obj)
        if service is None:
            return
        self.changed.set()
        if kind == "Event":
            if not self._is_usual_start(obj):
                self.updates.on_event(ServiceEvent(service, obj))
        elif kind == "Pod":
            for restart in restarts(before, obj):
                self.updates.on_event(ServiceEvent(service, restart, "restart"))

    def _is_usual_start(self, event: Kept) -> bool:
        """Return whether an event only reports that a pod has not started yet."""
        target = event["involvedObject"]
        pod = self.cache.objects.get(("Pod", event["metadata"].get("namespace", ""), target.get("name", "")))
        return pod is not None and is_startup_failure(event) and may_still_start(pod, datetime.now(UTC))

    def on_deleted(self, kind: str, namespace: str, name: str) -> None:
        """Remove an object."""
        if self.cache.remove((kind, namespace, name)) is not None:
            self.changed.set()

    def on_listed(self, kind: str, names: set[tuple[str, str]], namespace: str = "") -> None:
        """Remove objects that were not listed."""
        for key in [k for k in self.cache.objects if k[0] == kind and (not namespace or k[1] == namespace)]:
            if key[1:] not in names:
                self.on_deleted(*key)
        if not namespace or namespace == self.namespace:
            self.synced.add(kind)
            if kind not in self.cache.listed:
                self.cache.listed.add(kind)
                self.cache.dirty |= set(self.cache.services)
        self.forbidden.discard(kind)
        self.changed.set()

    def on_forbidden(self, kind: str) -> None:
        """Note that the credential may not list a kind."""
        self.forbidden.add(kind)
        self.synced.add(kind)
        self.changed.set()

    # evaluating

    @property
    def is_synced(self) -> bool:
        """Return whether everything has been read once on this connection."""
        return self.synced >= {source.kind for source in SOURCES}

    async def _follow_kind(self, stream: ClusterStream, api_version: str, kind: str) -> None:
        """Follow a kind that a release contains, if its objects have a status."""
        wait = self.intervals.reconnect
        while True:
            try:
                source = await source_for(stream, api_version, kind)
                break
            except Unauthorized:
                raise
            except GatewayError:  # the release may still be installing the CRD itself
                await asyncio.sleep(wait)
                wait = min(wait * 2, LONGEST_FORBIDDEN_WAIT)
        if source is not None and kind not in {one.kind for one in self.sources}:
            self.sources.append(source)
            await Follower(stream, source, self, self.pacer, self.namespace).run()

    async def _keep_evaluating(self, tasks: asyncio.TaskGroup, stream: ClusterStream, listed: asyncio.Event) -> None:
        rechecked = time.monotonic()
        while True:
            with suppress(TimeoutError):
                async with asyncio.timeout(self.intervals.recheck_interval if self._unhealthy() else None):
                    await self.changed.wait()
                await asyncio.sleep(self.intervals.batch_delay)
            if time.monotonic() - rechecked >= self.intervals.recheck_interval:  # even if changes never pause
                rechecked = time.monotonic()
                self.cache.dirty |= self._unhealthy()
                self.cache.drop_old_events(datetime.now(UTC))
            self.changed.clear()
            for api_version, kind in self.cache.manifest_kinds - self._followed_kinds:
                self._followed_kinds.add((api_version, kind))
                tasks.create_task(self._follow_kind(stream, api_version, kind))
            if self._nodes is None and not self.namespace and self._with_roles():
                self._nodes = Heartbeats(lambda: self._evaluate_again(*self._with_roles()))
                tasks.create_task(Follower(stream, LEASES, self._nodes, self.pacer, NAMESPACE).run())
            if self.is_synced:
                listed.set()
                if self._new_namespaces:
                    await self._list_new_namespaces()
                await self._evaluate_dirty()
                self.has_caught_up |= not self._fetching and not self.cache.dirty

    def _with_roles(self) -> list[UUID]:
        return [service.id for service in self.cache.services.values() if service.roles]

    def _evaluate_again(self, *services: UUID) -> None:
        self.cache.dirty.update(services)
        self.changed.set()

    def _unhealthy(self) -> set[UUID]:
        return {service for service, shown in self.shown.items() if shown.verdict not in ("healthy", "suspended")}

    async def _list_new_namespaces(self) -> None:
        """List the objects that existed in a namespace before it had a service."""
        assert self.stream is not None
        namespaces, self._new_namespaces = self._new_namespaces, set()
        for namespace in sorted(namespaces):
            for source in [one for one in self.sources if one.resource.namespaced]:
                try:
                    await list_all(self.stream, source, self, namespace)
                except Forbidden, NotFound:
                    continue

    async def _evaluate_dirty(self) -> None:
        dirty, self.cache.dirty = self.cache.dirty, set()
        now = datetime.now(UTC)
        forbidden = frozenset(self.forbidden)
        for count, service in enumerate(dirty):
            shown = self.shown.get(service)
            if shown is None or service not in self.cache.services:
                continue
            if self._needs_manifest(service):
                self._fetch(service)
                continue
            self.evaluated += 1
            update = evaluate(self.cache, service, shown, now, self.zones, forbidden, self._nodes)
            if update is not None:
                self.updates.on_health(update, self.cache.manifests.get(service), shown.digest)
            for event, kind in shown.writability.take_events(now) if shown.writability else ():
                self.updates.on_event(ServiceEvent(service, event, kind))
            if self._questions:
                self._questions.put(service, self.cache.services[service].namespace, shown.writability, shown.logs)
            if count % 50 == 49:
                await asyncio.sleep(0)

    # releases

    def _needs_manifest(self, service: UUID) -> bool:
        newest = self.cache.newest(service)
        if newest is None:
            return False
        known = self.cache.manifests.get(service)
        return known is None or (known.revision, known.resource_version) != (newest[0], newest[2])

    def _fetch(self, service: UUID) -> None:
        if service not in self._fetching:
            self._fetching[service] = asyncio.create_task(self._fetch_one(service))

    async def _fetch_one(self, service: UUID) -> None:
        wanted = self.cache.services[service]
        newest = self.cache.newest(service)
        try:
            if newest is None or self.stream is None:
                return
            async with self._slots:
                await self.pacer.wait()
                name = storage.secret_name(wanted.name, newest[0])
                secret = await self.stream.get(kinds.path("Secret", wanted.namespace, name))
            version = str((secret.get("metadata") or {}).get("resourceVersion") or "")
            references = _references(storage.manifest_of(storage.decode(secret)), wanted.namespace)
            self.cache.set_manifest(service, Manifest(newest[0], version, references))
        except GatewayError as error:
            logger.info("watcher.release_unread", extra={"service": str(service), "code": error.code})
            await asyncio.sleep(self.intervals.reconnect)
            self.cache.dirty.add(service)
        finally:
            self._fetching.pop(service, None)
            self.changed.set()


def _first_error(group: ExceptionGroup) -> GatewayError:
    """Return the error that ended the tasks; an exception caused by a malformed object becomes BadResponse."""
    matching, rest = group.split(GatewayError)
    if rest is not None:
        odd, unknown = rest.split((TypeError, AttributeError, KeyError, ValueError, IndexError))
        if unknown is not None:
            raise unknown
        logger.error("watcher.odd_answer", exc_info=odd)
        return BadResponse("The portal cannot parse the cluster's response.")
    error: BaseException | None = matching
    while isinstance(error, BaseExceptionGroup):
        error = error.exceptions[0]
    assert isinstance(error, GatewayError)
    return error


def _references(objects: list[dict[str, Any]], namespace: str) -> tuple[Reference, ...]:
    found = []
    autoscaled = {text_at(obj, "spec", "scaleTargetRef", "name") for obj in objects}
    for obj in objects:
        meta = obj.get("metadata") or {}
        place = str(meta.get("namespace") or namespace)
        kind, name = str(obj.get("kind")), str(meta.get("name"))
        replicas = number_at(obj, "spec", "replicas") if kind in kinds.SCALABLE and name not in autoscaled else 0
        found.append(Reference(str(obj.get("apiVersion")), kind, place, name, replicas))
    return tuple(found)
