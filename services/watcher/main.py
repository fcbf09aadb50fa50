"""The watcher's main loop: starts and stops cluster watches and writes their updates."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any, TypeVar
from uuid import UUID

from django.db import Error as DatabaseError
from django.db import connections

from anywhere.lib.errors import AppError
from services.watcher import records, writer
from services.watcher.cluster import ClusterWatch
from services.watcher.health_updates import HealthUpdate
from services.watcher.intervals import DEFAULT, Intervals
from services.watcher.object_cache import Manifest
from services.watcher.records import WatchTarget
from services.watcher.release_cache import ReleaseCache
from services.watcher.writer import Reachability, ServiceEvent

logger = logging.getLogger(__name__)
T = TypeVar("T")

BATCH = 500
REACHABILITY_SECONDS = 20.0  # an unchanged reachability is written this often


class Watcher:
    """Watches every registered cluster. Database work runs on one thread of its own, never on the loop."""

    def __init__(self, release_cache: ReleaseCache | None = None, intervals: Intervals = DEFAULT) -> None:
        self.intervals = intervals
        self.release_cache = release_cache or ReleaseCache()
        self.database = ThreadPoolExecutor(max_workers=1, thread_name_prefix="database")
        self.watches: dict[UUID, ClusterWatch] = {}
        self.tasks: dict[UUID, asyncio.Task[None]] = {}
        self.stamps: dict[UUID, str] = {}
        self._services = ""
        self._updates: dict[UUID, HealthUpdate] = {}
        self._urgent = asyncio.Event()
        self._cache_entries: dict[UUID, tuple[Manifest, str]] = {}
        self._events: list[ServiceEvent] = []
        self._reachability: dict[UUID, Reachability] = {}
        self._last_reachability: dict[UUID, Reachability] = {}
        self._marked_at = self._heartbeat_at = self._cleanup_at = 0.0

    async def _db(self, call: Callable[..., T], *args: Any) -> T:
        return await asyncio.get_running_loop().run_in_executor(self.database, call, *args)

    # updates of clusters

    def on_health(self, update: HealthUpdate, manifest: Manifest | None, digest: str) -> None:
        """Queue a change of a service's health, merging it with any pending update."""
        waiting = self._updates.get(update.service)
        if waiting is not None:
            update.verdict_changed = update.verdict_changed or waiting.verdict_changed
            if update.objects is None:
                update.objects = waiting.objects
        self._updates[update.service] = update
        if update.is_urgent:
            self._urgent.set()
        if manifest is not None:
            self._cache_entries[update.service] = (manifest, digest)

    def on_event(self, event: ServiceEvent) -> None:
        """Queue an event about a service."""
        self._events.append(event)

    def on_reachability(self, reachability: Reachability) -> None:
        """Queue a cluster's reachability; an unchanged state is written only periodically."""
        new, last = reachability, self._last_reachability.get(reachability.cluster)
        is_same = last is not None and (last.reachable, last.code) == (new.reachable, new.code)
        if is_same and last is not None and (new.at - last.at).total_seconds() < REACHABILITY_SECONDS:
            return
        self._last_reachability[new.cluster] = self._reachability[new.cluster] = new

    # run

    async def run(self) -> None:
        """Watch until cancelled."""
        try:
            async with asyncio.TaskGroup() as tasks:
                tasks.create_task(self._keep_syncing())
                tasks.create_task(self._keep_writing())
        finally:
            for task in self.tasks.values():
                task.cancel()
            await asyncio.gather(*self.tasks.values(), return_exceptions=True)
            await self._write()
            await self._db(connections.close_all)
            self.database.shutdown(wait=True)

    async def _keep_syncing(self) -> None:
        while True:
            try:
                await self.sync()
            except DatabaseError as error:
                logger.warning("watcher.database_away", extra={"error": type(error).__name__})
            await asyncio.sleep(self.intervals.sync)

    async def sync(self) -> None:
        """Start and stop watches, so that exactly the clusters and services in the database are watched."""
        targets = {target.id: target for target in await self._db(records.targets)}
        for gone in (set(self.tasks) | set(self.watches)) - set(targets):
            await self._stop(gone)
        new = [t for t in targets.values() if self.stamps.get(t.id) != t.stamp or not self._is_running(t.id)]
        for target in new:
            await self._prepare(target)
        for id_, watch in self.watches.items():
            if id_ in targets:
                watch.zones = targets[id_].zones
        stamp = await self._db(records.stamp_of_services)
        if stamp != self._services or new:
            await self._assign_services()
            self._services = stamp
        for id_, watch in self.watches.items():
            if id_ not in self.tasks:
                self.tasks[id_] = asyncio.create_task(watch.run(), name=f"cluster {id_}")
                self.tasks[id_].add_done_callback(_log_crash)

    def _is_running(self, cluster: UUID) -> bool:
        return cluster in self.tasks and not self.tasks[cluster].done()

    async def _prepare(self, target: WatchTarget) -> None:
        await self._stop(target.id)
        access = await self._db(records.access_for, target.id)
        self.stamps[target.id] = target.stamp
        if isinstance(access, AppError):
            logger.warning("watcher.no_access", extra={"cluster": str(target.id), "code": access.code})
            self.tasks[target.id] = asyncio.create_task(asyncio.sleep(60))
            return
        seen = (target.reachable, target.reachable_since)
        watch = ClusterWatch(target.id, access, self, namespace=target.namespace, seen=seen, intervals=self.intervals)
        self.watches[target.id] = watch

    async def _stop(self, cluster: UUID) -> None:
        task = self.tasks.pop(cluster, None)
        self.watches.pop(cluster, None)
        self.stamps.pop(cluster, None)
        self._last_reachability.pop(cluster, None)
        if task is not None:
            task.cancel()
            await asyncio.gather(task, return_exceptions=True)

    async def _assign_services(self) -> None:
        found = await self._db(records.services_by_cluster, list(self.watches))
        for cluster, rows in found.items():
            watch = self.watches.get(cluster)
            if watch is None:
                continue
            added = [wanted.id for wanted, _ in rows if wanted.id not in watch.shown]
            watch.set_services({wanted.id: (wanted, shown) for wanted, shown in rows})
            if added:
                known = await self._db(self.release_cache.load, added)
                watch.restore(known)

    # writing

    async def _keep_writing(self) -> None:
        while True:
            with suppress(TimeoutError):
                async with asyncio.timeout(self.intervals.write):
                    await self._urgent.wait()
            self._urgent.clear()
            try:
                await self._write()
                await self._do_periodic_work()
            except DatabaseError as error:
                logger.warning("watcher.not_written", extra={"error": type(error).__name__})
                await asyncio.sleep(self.intervals.sync)

    async def _write(self) -> None:
        """Write the queued updates; any that could not be written stay queued."""
        if self._reachability:
            written = list(self._reachability.values())
            await self._db(writer.write, written, writer.write_reachability)
            self._reachability = {id_: one for id_, one in self._reachability.items() if one not in written}
        while self._updates:
            batch = list(self._updates.values())[:BATCH]
            await self._db(writer.write, batch, writer.write_health)
            for update in batch:
                if self._updates.get(update.service) is update:
                    del self._updates[update.service]
            await self._db(self._cache_manifests, batch)
        while self._events:
            events = self._events[:BATCH]
            await self._db(writer.write, events, writer.write_events)
            del self._events[: len(events)]

    def _cache_manifests(self, updates: list[HealthUpdate]) -> None:
        """Cache the manifests from which the written updates were computed."""
        cached = [one.service for one in updates if one.service in self._cache_entries]
        self.release_cache.store({service: self._cache_entries.pop(service) for service in cached})

    async def _do_periodic_work(self) -> None:
        now = asyncio.get_running_loop().time()
        if now - self._heartbeat_at > self.intervals.heartbeat:
            self._heartbeat_at = now
            await self._db(writer.write_heartbeat)
        if now - self._marked_at > self.intervals.mark_observed:
            self._marked_at = now
            well = [id_ for id_, watch in self.watches.items() if watch.reachable and watch.is_synced]
            await self._db(writer.mark_observed, well, datetime.now(UTC))
        if now - self._cleanup_at > self.intervals.cleanup:
            self._cleanup_at = now
            await self._db(writer.delete_old_heartbeats)


def _log_crash(task: asyncio.Task[None]) -> None:
    if not task.cancelled() and task.exception() is not None:
        logger.error("watcher.cluster_crashed", exc_info=task.exception())
