"""How often the watcher does its work, and how long it waits."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Intervals:
    """Seconds. Without overload, an outage is shown within probe + 2 × probe_timeout + probe_retry + write."""

    sync: float = 2.0  # between renewals of the lease and reads of the change log
    lease: float = 10.0  # without a renewal, until other watchers take the clusters
    no_access: float = 60.0  # before a credential that could not be read is tried again
    write: float = 0.2  # between writes of changes; a change to a worse verdict is written immediately
    probe: float = 10.0  # between probes of a cluster
    probe_timeout: float = 5.0
    probe_retry: float = 2.0  # before a cluster that did not answer is probed once more
    reconnect: float = 3.0  # before an unreachable cluster is retried
    full_read: float = 5.0  # how long the lists of a slow cluster keep a slot from other clusters
    batch_delay: float = 0.1  # changes that come together are evaluated together
    recheck_interval: float = 3.0  # for unhealthy services: some verdicts change with time alone
    mark_observed: float = 60.0  # between updates of `observed_at` for continuously watched services
    heartbeat: float = 10.0
    cleanup: float = 600.0  # between deletions of old heartbeats, and comparisons with all stored verdicts


DEFAULT = Intervals()
