"""Simulated container logs: a few startup lines, then a steady trickle; the same on every request."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Mapping
from dataclasses import dataclass
from functools import lru_cache

from anywhere.lib.times import second_prefix
from practice import builds, images, restic
from practice.clock import seconds
from practice.cluster import SimulatedCluster
from practice.controllers.containers import will_crash
from practice.kinds import Obj
from practice.status import bad_request

KEPT_LINES, KEPT_SECONDS = 5000, 60  # a node keeps only the last lines, but at least a minute's worth
POLL_SECONDS = 0.1
PART = 2000  # lines written at once
_GAP = 20_000_000  # nanoseconds between the first lines
_SECOND = 10**9


@dataclass(frozen=True)
class ContainerLog:
    """All that one run of a container prints: `first` at its start, then `rate` lines a second until it ends."""

    image: str
    first: tuple[str, ...]
    began: int  # nanoseconds since 1970
    ended: int | None
    rate: float
    has_own_times: bool = True  # the program prints the time on each line

    def count(self, now: int) -> int:
        """Return how many lines there are by now."""
        until = now if self.ended is None else self.ended
        return len(self.first) + max(0, int((until - self.began - _SECOND) / _SECOND * self.rate))

    def moment(self, number: int) -> int:
        """Return when a line was printed."""
        later = number - len(self.first)
        if later < 0:
            return self.began + number * _GAP
        return self.began + _SECOND + int((later + 1) * _SECOND / self.rate)

    def at(self, moment: int) -> int:
        """Return the number of the first line printed at or after `moment`."""
        number = len(self.first) + max(0, int((moment - self.began - _SECOND) / _SECOND * self.rate) - 1)
        number = 0 if number == len(self.first) else number
        while (self.rate or number < len(self.first)) and self.moment(number) < moment:
            number += 1
        return number

    def text(self, begin: int, end: int, with_times: bool) -> bytes:
        """Return the lines from `begin` up to, but not including, `end`."""
        shown = []
        for number in range(begin, end):
            whole, rest = divmod(self.moment(number), _SECOND)
            later = number - len(self.first)
            line = self.first[number] if later < 0 else images.later_line(self.image, later)
            stamp = f"{_stamp(whole)}.{rest:09d}Z " if with_times else ""
            shown.append(f"{stamp}{_stamp(whole)}Z {line}\n" if self.has_own_times else f"{stamp}{line}\n")
        return "".join(shown).encode()


@lru_cache(maxsize=64)
def _stamp(whole: int) -> str:
    return second_prefix(whole)


def container_log(cluster: SimulatedCluster, pod: Obj, query: Mapping[str, str]) -> ContainerLog:
    """Return the log of the container that the query selects; raise 400 when it never ran."""
    name, meta = query.get("container", ""), pod["metadata"]
    everyone = [*pod["spec"]["containers"], *(pod["spec"].get("initContainers") or [])]
    if not name and len(pod["spec"]["containers"]) > 1:
        names = " ".join(c["name"] for c in pod["spec"]["containers"])
        raise bad_request(f"a container name must be specified for pod {meta['name']}, choose one of: [{names}]")
    one = next((c for c in everyone if c["name"] == (name or everyone[0]["name"])), None)
    if one is None:
        raise bad_request(f"container {name} is not valid for pod {meta['name']}")
    status = pod.get("status") or {}
    rows = [*(status.get("containerStatuses") or []), *(status.get("initContainerStatuses") or [])]
    row: Obj = next((r for r in rows if r["name"] == one["name"]), {})
    state, last = row.get("state") or {}, (row.get("lastState") or {}).get("terminated")
    run = last if query.get("previous") == "true" else state.get("running") or state.get("terminated") or last
    if not run:
        raise _nothing(one["name"], meta["name"], state, query.get("previous") == "true")
    ended = run.get("finishedAt")
    fails = bool(run.get("exitCode")) if ended else will_crash(cluster, pod) and not row.get("ready")
    is_short = fails or pod["spec"].get("restartPolicy") != "Always" or one not in pod["spec"]["containers"]
    printed = restic.output(pod, run) or builds.output(pod, one["name"], run)
    began, until = int(seconds(run.get("startedAt"))) * _SECOND, int(seconds(ended)) * _SECOND if ended else None
    if not is_short and one is not next(c for c in everyone if c["image"] == one["image"]):
        return ContainerLog(one["image"], (), began, until, 0.0)  # a sidecar on the server's image is not the server
    return ContainerLog(
        one["image"], printed or images.log_lines(one["image"], fails, bool(ended) and is_short), began, until,
        0.0 if is_short else cluster.settings.log_rate, not printed,
    )  # fmt: skip


def _nothing(container: str, pod: str, state: Obj, is_previous: bool) -> Exception:
    if is_previous:
        return bad_request(f'previous terminated container "{container}" in pod "{pod}" not found')
    why = (state.get("waiting") or {}).get("reason", "ContainerCreating")
    messages = {"ErrImagePull": "image can't be pulled", "ImagePullBackOff": "trying and failing to pull image"}
    return bad_request(f'container "{container}" in pod "{pod}" is waiting to start: {messages.get(why, why)}')


def _begin(log: ContainerLog, query: Mapping[str, str], now: int) -> int:
    """Return the number of the first requested line that is still retained."""
    count = log.count(now)
    begin = max(0, count - max(KEPT_LINES, int(log.rate * KEPT_SECONDS)))
    if (tail := query.get("tailLines", "")).isdigit():
        begin = max(begin, count - int(tail))
    since = int(seconds(query.get("sinceTime"))) * _SECOND
    if (age := query.get("sinceSeconds", "")).isdigit():
        since = now - int(age) * _SECOND
    return max(begin, min(log.at(since), count)) if since > log.began else begin


async def stream(cluster: SimulatedCluster, namespace: str, pod: Obj, query: Mapping[str, str]) -> AsyncIterator[bytes]:
    """Yield the requested lines; with `follow`, continue until the container ends."""
    log, name = container_log(cluster, pod, query), pod["metadata"]["name"]
    with_times, left = query.get("timestamps") == "true", query.get("limitBytes", "")
    bytes_left = int(left) if left.isdigit() else None
    number = _begin(log, query, time.time_ns())
    while True:
        is_over = query.get("follow") != "true" or log.ended is not None
        until = log.count(time.time_ns())
        while number < until:
            part = log.text(number, min(until, number + PART), with_times)[:bytes_left]
            number += PART
            bytes_left = None if bytes_left is None else bytes_left - len(part)
            yield part
            if bytes_left == 0:
                return
        number = until
        if is_over:
            return
        await asyncio.sleep(POLL_SECONDS)
        entry = cluster.store.get("pods", namespace, name)
        if entry is None or entry.terminating:
            return
        log = _refreshed(cluster, entry.obj(), query, log)


def _refreshed(cluster: SimulatedCluster, pod: Obj, query: Mapping[str, str], log: ContainerLog) -> ContainerLog:
    """Return the current state of the same container run; the terminated run if the container has restarted."""
    now = container_log(cluster, pod, query)
    return now if now.began == log.began else container_log(cluster, pod, {**query, "previous": "true"})
