"""The loop that runs the reconcilers of one cluster."""

from __future__ import annotations

import asyncio
import contextlib
import logging
import time

from practice import events
from practice.cluster import SimulatedCluster
from practice.controllers import (
    daemonset,
    deployment,
    garbage,
    job,
    namespace,
    network,
    pod,
    replicaset,
    scaling,
    statefulset,
    volumes,
)
from practice.controllers.interests import Interests
from practice.status import ApiError
from practice.store import Entry, StoreChange

logger = logging.getLogger(__name__)
SLICE_SECONDS = 0.01
SWEEP_SECONDS = 60.0
RECONCILERS = {
    "deployments.apps": deployment.reconcile,
    "replicasets.apps": replicaset.reconcile,
    "statefulsets.apps": statefulset.reconcile,
    "daemonsets.apps": daemonset.reconcile,
    "jobs.batch": job.reconcile,
    "cronjobs.batch": job.reconcile_cron,
    "pods": pod.reconcile,
    "persistentvolumeclaims": volumes.reconcile_claim,
    "persistentvolumes": volumes.reconcile_volume,
    "services": network.reconcile_service,
    "ingresses.networking.k8s.io": network.reconcile_ingress,
    "namespaces": namespace.reconcile,
    "resourcequotas": namespace.reconcile_quota,
    "poddisruptionbudgets.policy": scaling.reconcile_budget,
    "horizontalpodautoscalers.autoscaling": scaling.reconcile_autoscaler,
    "customresourcedefinitions.apiextensions.k8s.io": namespace.reconcile_definition,
}
MOMENTS = ("bound", "stopping", "started", "attempt", "crash", "retry")
UNBLOCKING = {"pods", "persistentvolumeclaims", "nodes", "storageclasses.storage.k8s.io"}


class Manager:
    """Runs the reconcilers of one cluster, one key at a time."""

    def __init__(self, cluster: SimulatedCluster) -> None:
        self.cluster = cluster
        self._state = cluster.controllers
        self._gone: list[Entry] = []
        self._task: asyncio.Task[None] | None = None
        self._interests = Interests(cluster.store)
        cluster.store.listeners.append(self._follow)

    def start(self) -> None:
        """Queue every object and start the reconcile loop."""
        self.resync()
        self._task = asyncio.get_running_loop().create_task(self._run())

    def stop(self) -> None:
        """Stop the controllers."""
        if self._task:
            self._task.cancel()
        self._state.cancel_timers()

    def resync(self) -> None:
        """Queue every object that has a reconciler."""
        for key in RECONCILERS:
            for entry in self.cluster.store.each(key):
                self._state.mark((key, entry.namespace, entry.name))

    def _follow(self, change: StoreChange) -> None:
        if self._state.quiet:
            return
        entry = change.entry
        if entry.key in RECONCILERS or entry.terminating:
            self._state.mark((entry.key, entry.namespace, entry.name))
        for uid in entry.owners:
            owner = self.cluster.store.by_uid(uid)
            if owner and (owner.key in RECONCILERS or owner.terminating):
                self._state.mark((owner.key, owner.namespace, owner.name))
        if change.type == "DELETED":
            self._gone.append(entry)
            for what in MOMENTS:
                self._state.forget(entry.uid, what)
        for key in self._interests.of(change):
            self._state.mark(key)
        if entry.key in UNBLOCKING and (entry.key != "pods" or change.type == "DELETED"):
            self._state.dirty.update(dict.fromkeys(self._state.waiting))

    async def _run(self) -> None:
        swept = time.monotonic()
        while True:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(SWEEP_SECONDS):
                    await self._state.wake.wait()
            self._state.wake.clear()
            if time.monotonic() - swept > SWEEP_SECONDS:
                swept = time.monotonic()
                events.sweep(self.cluster)
            began = time.perf_counter()
            while self._state.dirty or self._gone:
                self._one()
                if time.perf_counter() - began > SLICE_SECONDS:
                    await asyncio.sleep(0)
                    began = time.perf_counter()

    def _one(self) -> None:
        if self._gone:
            garbage.collect(self.cluster, self._gone.pop(0))
            return
        key = next(iter(self._state.dirty))
        del self._state.dirty[key]
        self._state.waiting.discard(key)
        entry = self.cluster.store.get(*key)
        if entry is None:
            return
        try:
            if entry.terminating and garbage.finish(self.cluster, entry):
                return
            if entry.key in RECONCILERS:
                RECONCILERS[entry.key](self.cluster, entry)
        except ApiError as refusal:
            logger.info("practice.reconcile_refused", extra={"key": key, "reason": refusal.message})
            self._state.requeue(entry, 1.0)
        except Exception:
            logger.exception("practice.reconcile_failed", extra={"key": key})
            self._state.requeue(entry, 5.0)
