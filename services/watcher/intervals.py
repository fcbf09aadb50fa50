"""How often the watcher does its work, and how long it waits."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Intervals:
    """Seconds. An unreachable cluster is shown within probe + 2 × probe_timeout + probe_retry + write."""

    sync: float = 2.0  # between reads of which clusters and services there are
    write: float = 0.2  # between writes of what changed; a turn for the worse is written at once
    probe: float = 10.0  # between probes of a cluster
    probe_timeout: float = 5.0
    probe_retry: float = 2.0  # before a cluster that did not answer is probed once more
    reconnect: float = 3.0  # before an unreachable cluster is retried
    batch_delay: float = 0.1  # changes that come together are evaluated together
    recheck_interval: float = 3.0  # for services that are not well: time alone changes some verdicts
    mark_observed: float = 60.0  # between marks that services are watched without a gap
    heartbeat: float = 10.0
    cleanup: float = 600.0  # between deletions of old heartbeats


DEFAULT = Intervals()
