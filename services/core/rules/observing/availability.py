"""How long a service was up and down, from the changes of its state. Pure.

A state is a verdict, or what the watcher adds to `progressing`: whether a pod is ready. Time in any other state than
those of UP and DOWN is not counted. A pause is downtime that the watcher learned of afterwards, such as the time
until a lost node was noticed.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from itertools import dropwhile, groupby, pairwise

DAYS = 30
UPTIME = "uptime"  # the kind of the sightings that only availability reads
PAUSE = "pause"  # the kind of a pause's sighting; its `count` is the seconds
KINDS = ("health", UPTIME)
SERVING, NOT_SERVING, UNINSTALLED = "serving", "not_serving", "uninstalled"
UP, DOWN = ("healthy", "degraded", SERVING), ("failed", NOT_SERVING)
Span = tuple[datetime, datetime]


@dataclass(frozen=True)
class Availability:
    """The time that counts, and how much of it the service was down."""

    observed_seconds: int
    down_seconds: int
    days: int = DAYS
    outages: int = field(default=0, compare=False)
    recoveries: tuple[float, ...] = field(default=(), compare=False)  # the seconds of each outage that has ended

    @property
    def percent(self) -> float | None:
        """Return the share of the time that it was up, rounded down to two decimals; None without any time."""
        observed = self.observed_seconds
        return 10_000 * (observed - self.down_seconds) // observed / 100 if observed else None


def measure(
    changes: Sequence[tuple[datetime, str]],
    start: datetime,
    end: datetime,
    pauses: Sequence[Span] = (),
    *,
    is_new: bool = False,
) -> Availability:
    """Return the availability between two times; `changes` are (time, state), oldest first.

    Waiting for the first pod after an install, a suspension or an undone uninstall is not downtime. An outage lasts
    until the service is seen up again. With `is_new` the changes begin with the install, and nothing counts until the
    service is first healthy or degraded: parts of it come up, and may fail, before it has ever served.
    """
    if is_new:
        changes = list(dropwhile(lambda change: change[1] not in ("healthy", "degraded"), changes))
    periods = groupby(_counted(changes, start, end, disjoint(pauses)), key=lambda period: period[0])
    runs = [(is_down, sum(length.total_seconds() for _, length in group)) for is_down, group in periods]
    outages = [seconds for is_down, seconds in runs if is_down]
    recoveries = tuple(seconds for is_down, seconds in runs[:-1] if is_down)
    return Availability(round(sum(seconds for _, seconds in runs)), round(sum(outages)), DAYS, len(outages), recoveries)


def _counted(
    changes: Sequence[tuple[datetime, str]], start: datetime, end: datetime, pauses: Sequence[Span]
) -> Iterator[tuple[bool, timedelta]]:
    """Yield (is down, length) of the periods that count, in order."""
    is_starting = True
    for (changed_at, state), (replaced_at, _) in pairwise([*changes, (end, "")]):
        since, until = max(changed_at, start), min(replaced_at, end)
        is_starting = state in ("suspended", UNINSTALLED) or (is_starting and state not in (*UP, "failed"))
        if state in UP:
            for paused_at, resumed_at in pauses:
                first, last = max(paused_at, since), min(resumed_at, until)
                if first < last:
                    if since < first:
                        yield False, first - since
                    yield True, last - first
                    since = last
            if since < until or since == changed_at == end:  # a recovery counts from its first observation
                yield False, until - since
        elif state in DOWN and not is_starting and since < until:
            yield True, until - since


def disjoint(spans: Sequence[Span]) -> list[Span]:
    """Return the spans in order, with those that overlap joined."""
    found: list[Span] = []
    for since, until in sorted(spans):
        if found and since <= found[-1][1]:
            found[-1] = (found[-1][0], max(until, found[-1][1]))
        else:
            found.append((since, until))
    return found
