"""The watcher's main loop: starts and stops cluster watches and writes their updates."""

from __future__ import annotations

import asyncio
import logging
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from itertools import islice
from typing import Any
from uuid import UUID, uuid4

from django.db import Error as DatabaseError
from django.db import close_old_connections, connections

from anywhere.lib.errors import AppError
from services.watcher import leases, records, writer
from services.watcher.change_feed import ChangeFeed
from services.watcher.cluster import ClusterWatch
from services.watcher.health_updates import HealthUpdate
from services.watcher.intervals import DEFAULT, Intervals
from services.watcher.object_cache import Manifest
from services.watcher.pacer import Pacer
from services.watcher.records import WatchTarget
from services.watcher.release_cache import ReleaseCache
from services.watcher.writer import Reachability, ServiceEvent

logger = logging.getLogger(__name__)

BATCH = 500
STEP = 20  # clusters that are claimed, read or marked as observed at a time
STUCK_SECONDS = 60.0  # without a completed sync, a watcher lets its lease expire
MAX_EVENTS = 20_000  # queued; further ones are dropped
START_SECONDS = 10.0  # how long starting watches may delay further ones
REACHABILITY_SECONDS = 20.0  # an unchanged reachability is written this often


class Watcher:
    """Watches its share of the clusters. Database work runs on threads, never on the loop."""

    def __init__(
        self, release_cache: ReleaseCache | None = None, intervals: Intervals = DEFAULT, name: str = ""
    ) -> None:
        self.name = name or uuid4().hex
        self.epochs: leases.Epochs = {}  # replaced, never changed: a write in progress keeps those it began with
        self.intervals = intervals
        self.release_cache = release_cache or ReleaseCache()
        self.database = ThreadPoolExecutor(max_workers=1, thread_name_prefix="database")
        self._renewals = ThreadPoolExecutor(max_workers=1, thread_name_prefix="lease")  # never behind a slow write
        self._has_lease = asyncio.Event()
        self._synced_at = self._renewed_at = self._claims_from = time.monotonic()
        self.watches: dict[UUID, ClusterWatch] = {}
        self.tasks: dict[UUID, asyncio.Task[None]] = {}
        self.stamps: dict[UUID, str] = {}
        self._feed = ChangeFeed()
        self._pacer = Pacer()
        self._stale: dict[UUID, None] = {}  # clusters to read again, in order
        self._are_clusters_registered = False
        self._started_at: dict[UUID, float] = {}
        self._marked_at: dict[UUID, float] = {}
        self._updates: dict[UUID, HealthUpdate] = {}
        self._urgent = asyncio.Event()
        self._writing = asyncio.Lock()
        self._cache_entries: dict[UUID, tuple[Manifest, str]] = {}
        self._events: list[ServiceEvent] = []
        self._reachability: dict[UUID, Reachability] = {}
        self._last_reachability: dict[UUID, Reachability] = {}
        self._heartbeat_at = self._reachability_at = self._cleanup_at = 0.0

    async def _db[T](self, call: Callable[..., T], *args: Any, thread: ThreadPoolExecutor | None = None) -> T:
        def connected() -> T:
            close_old_connections()
            return call(*args)

        return await asyncio.get_running_loop().run_in_executor(thread or self.database, connected)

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
        if len(self._events) < MAX_EVENTS:
            self._events.append(event)
            if len(self._events) == MAX_EVENTS:
                logger.warning("watcher.event_queue_full")

    def on_reachability(self, reachability: Reachability) -> None:
        """Queue a cluster's reachability; an unchanged state is written only periodically."""
        new, last = reachability, self._last_reachability.get(reachability.cluster)
        self._last_reachability[new.cluster] = new
        if last is None or (last.reachable, last.code) != (new.reachable, new.code):
            self._reachability[new.cluster] = new

    # run

    async def run(self) -> None:
        """Watch until cancelled."""
        try:
            async with asyncio.TaskGroup() as tasks:
                tasks.create_task(self._keep_renewing())
                tasks.create_task(self._keep_syncing())
                tasks.create_task(self._keep_writing())
        finally:
            for task in self.tasks.values():
                task.cancel()
            await asyncio.gather(*self.tasks.values(), return_exceptions=True)
            with suppress(DatabaseError):  # the next holder observes the same
                await self._write()
            with suppress(DatabaseError):  # the lease expires
                await self._db(leases.release, self.name, thread=self._renewals)
            for thread in (self.database, self._renewals):
                await self._db(connections.close_all, thread=thread)
                thread.shutdown(wait=True)

    async def _keep_renewing(self) -> None:
        while True:
            if not self._has_lease.is_set() or time.monotonic() - self._synced_at < STUCK_SECONDS:
                try:
                    await self._renew()
                except DatabaseError as error:
                    logger.warning("watcher.lease_not_renewed", extra={"error": type(error).__name__})
            await asyncio.sleep(self.intervals.sync)

    async def _renew(self) -> None:
        await self._db(leases.renew, self.name, self.intervals.lease, thread=self._renewals)
        now = time.monotonic()
        if self._has_lease.is_set() and now - self._renewed_at > self.intervals.lease - self.intervals.sync:
            self._claims_from = now + 3 * self.intervals.sync  # after an outage the others need time to renew too
        self._renewed_at = now
        self._has_lease.set()

    async def _keep_syncing(self) -> None:
        await self._has_lease.wait()
        while True:
            try:
                while await self.sync():
                    with suppress(TimeoutError):  # a busy watcher claims slowly, which leaves clusters to others
                        await asyncio.wait_for(self._pacer.drain(), START_SECONDS)
            except DatabaseError as error:
                logger.warning("watcher.database_away", extra={"error": type(error).__name__})
            await asyncio.sleep(self.intervals.sync)

    async def sync(self) -> bool:
        """Update the watches of some new or changed clusters; return whether more may wait."""
        await self._read_changes()
        may_claim = self._claims_from <= time.monotonic() < self._renewed_at + self.intervals.lease
        epochs = await self._db(leases.balance, self.name, self.intervals.lease, STEP if may_claim else 0)
        lost = [cluster for cluster, epoch in self.epochs.items() if epochs.get(cluster) != epoch]
        await asyncio.gather(*map(self._stop, lost))
        if epochs != self.epochs:
            logger.info("watcher.share_changed", extra={"clusters": len(epochs), "before": len(self.epochs)})
        self.epochs = epochs
        idle = [cluster for cluster in epochs if not self._is_running(cluster)]
        self._stale = {cluster: None for cluster in (*self._stale, *idle) if cluster in epochs}
        batch = list(islice(self._stale, STEP))
        if batch:
            await self._refresh(batch)
        for cluster in batch:
            del self._stale[cluster]
        self._synced_at = time.monotonic()
        return len(batch) == STEP

    async def _read_changes(self) -> None:
        changed = await self._db(self._feed.read)
        self._stale |= dict.fromkeys(self.epochs if changed is None else changed)
        if changed is None or changed or not self._are_clusters_registered:
            self._are_clusters_registered = False  # stays so if the database fails
            await self._db(leases.register_clusters)
            self._are_clusters_registered = True

    async def _refresh(self, clusters: list[UUID]) -> None:
        for target in await self._db(records.targets, clusters):
            if self.stamps.get(target.id) != target.stamp or not self._is_running(target.id):
                await self._prepare(target)
            if target.id in self.watches:
                self.watches[target.id].zones = target.zones
        watched = [cluster for cluster in clusters if cluster in self.watches]
        await self._assign_services(watched)
        for cluster in watched:
            if cluster not in self.tasks:
                self._started_at[cluster] = time.monotonic()
                self.tasks[cluster] = asyncio.create_task(self.watches[cluster].run(), name=f"cluster {cluster}")
                self.tasks[cluster].add_done_callback(_log_crash)

    def _is_running(self, cluster: UUID) -> bool:
        return cluster in self.tasks and not self.tasks[cluster].done()

    async def _prepare(self, target: WatchTarget) -> None:
        await self._stop(target.id)
        access = await self._db(records.access_for, target.id)
        self.stamps[target.id] = target.stamp
        if isinstance(access, AppError):
            logger.warning("watcher.no_access", extra={"cluster": str(target.id), "code": access.code})
            self.tasks[target.id] = asyncio.create_task(asyncio.sleep(self.intervals.no_access))
            return
        seen = (target.reachable, target.reachable_since)
        watch = ClusterWatch(
            target.id, access, self, self._pacer, namespace=target.namespace, seen=seen, intervals=self.intervals
        )
        self.watches[target.id] = watch

    async def _stop(self, cluster: UUID) -> None:
        """Stop a watch and drop its unwritten health: the next watch starts from what the database has."""
        task, watch = self.tasks.pop(cluster, None), self.watches.pop(cluster, None)
        if task is not None:
            task.cancel()
            await asyncio.gather(task, return_exceptions=True)
        for by_cluster in (self.stamps, self._reachability, self._last_reachability, self._started_at, self._marked_at):
            by_cluster.pop(cluster, None)
        for service in watch.shown if watch else ():
            self._updates.pop(service, None)
            self._cache_entries.pop(service, None)

    async def _assign_services(self, clusters: list[UUID]) -> None:
        found = await self._db(records.services_by_cluster, clusters)
        added: list[UUID] = []
        for cluster, rows in found.items():
            watch = self.watches[cluster]
            added += [wanted.id for wanted, _ in rows if wanted.id not in watch.shown]
            watch.set_services({wanted.id: (wanted, shown) for wanted, shown in rows})
            for wanted, stored in rows:
                # During an upgrade, the watcher of a version without leases may have overwritten a verdict.
                if stored.verdict != watch.shown[wanted.id].verdict and wanted.id not in self._updates:
                    watch.shown[wanted.id] = stored
                    watch.cache.dirty.add(wanted.id)
        if added:
            known = await self._db(self.release_cache.load, added)
            for cluster, rows in found.items():
                self.watches[cluster].restore({wanted.id: known[wanted.id] for wanted, _ in rows if wanted.id in known})

    # writing

    async def _keep_writing(self) -> None:
        while True:
            with suppress(TimeoutError):
                async with asyncio.timeout(self.intervals.write):
                    await self._urgent.wait()
            self._urgent.clear()
            try:
                observed, epochs = self._due_for_marking(), self.epochs
                await self._write()  # first, so that no outdated verdict is marked as fresh
                await self._do_periodic_work()
                if observed:
                    await self._db(self._mark_observed, observed, epochs)
                    self._marked_at |= {cluster: time.monotonic() for cluster in observed if cluster in self.watches}
            except DatabaseError as error:
                logger.warning("watcher.not_written", extra={"error": type(error).__name__})
                await asyncio.sleep(self.intervals.sync)

    async def _write(self) -> None:
        """Write the queued updates; any that could not be written stay queued."""
        await asyncio.shield(self._write_queued())  # a stop does not undo a commit, so its rows must leave the queue

    async def _write_queued(self) -> None:
        async with self._writing:
            if self._reachability:
                sent = dict(self._reachability)
                await self._db(writer.write_held, [*sent.values()], writer.write_reachability, self.name, self.epochs)
                self._reachability = {id_: one for id_, one in self._reachability.items() if sent.get(id_) is not one}
            for _ in range(0, len(self._updates), BATCH):
                await self._write_health(list(islice(self._updates.values(), BATCH)))
            for _ in range(0, len(self._events), BATCH):
                events = self._events[:BATCH]
                await self._db(writer.write_held, events, writer.write_events, self.name, self.epochs)
                del self._events[: len(events)]

    async def _write_health(self, batch: list[HealthUpdate]) -> None:
        """Write updates, and cache the manifests from which the written ones were computed."""
        entries = {update.service: self._cache_entries.get(update.service) for update in batch}
        written = await self._db(writer.write_held, batch, writer.write_health, self.name, self.epochs)
        for update in batch:
            if self._updates.get(update.service) is update:
                del self._updates[update.service]
                self._cache_entries.pop(update.service, None)
        await self._db(self.release_cache.store, {id_: entry for id_ in written if (entry := entries[id_])})

    def _due_for_marking(self) -> list[UUID]:
        """Return some clusters whose services need a new `observed_at`; after a takeover it is about to be stale."""
        before = time.monotonic() - self.intervals.mark_observed
        tick = self.intervals.mark_observed / 12  # clusters that come due within one tick share a statement
        due = [cluster for cluster, at in self._marked_at.items() if at - at % tick <= before]
        for cluster in self._started_at.keys() - self._marked_at.keys():
            watch = self.watches.get(cluster)
            if watch and (watch.has_caught_up or self._started_at[cluster] < before):
                due.append(cluster)
        return [id_ for id_ in due if (watch := self.watches.get(id_)) and watch.reachable and watch.is_synced][:STEP]

    def _mark_observed(self, clusters: list[UUID], epochs: leases.Epochs) -> None:
        with leases.fence(self.name, epochs, clusters) as held:
            writer.mark_observed(list(held), datetime.now(UTC))

    async def _do_periodic_work(self) -> None:
        now = asyncio.get_running_loop().time()
        if now - self._heartbeat_at > self.intervals.heartbeat:
            self._heartbeat_at = now
            await self._db(writer.write_heartbeat)
        if now - self._reachability_at > REACHABILITY_SECONDS:
            self._reachability_at = now
            self._reachability |= self._last_reachability
        if now - self._cleanup_at > self.intervals.cleanup:
            self._cleanup_at = now
            self._stale |= dict.fromkeys(self._marked_at)
            await self._db(writer.delete_old_heartbeats)


def _log_crash(task: asyncio.Task[None]) -> None:
    if not task.cancelled() and task.exception() is not None:
        logger.error("watcher.cluster_crashed", exc_info=task.exception())
