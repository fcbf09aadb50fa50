"""The verdicts of health, best to worst, and what a health rule returns."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime

HEALTHY = "healthy"
SUSPENDED = "suspended"
PROGRESSING = "progressing"
DEGRADED = "degraded"
FAILED = "failed"
UNKNOWN = "unknown"
ORDER = (HEALTHY, SUSPENDED, PROGRESSING, DEGRADED, FAILED, UNKNOWN)  # best to worst
UNHEALTHY = (FAILED, DEGRADED)  # worst first


@dataclass(frozen=True)
class Cause:
    """The cause of a health problem.

    `title` names it in plain words, `detail` adds the cluster's message, `message` is the cluster's message alone.
    `whose`: yours, cluster, package or ours. `certain`: waiting will not resolve it. `next`: [{action, title, detail}].
    `container` is the container whose log is worth reading, `rank` the priority among several causes, lowest first.
    """

    code: str
    title: str
    detail: str
    whose: str
    kind: str
    name: str
    container: str = ""
    next: tuple[Mapping[str, str], ...] = ()
    certain: bool = False
    message: str = ""
    reason: str = ""
    namespace: str = ""
    rank: int = 50


@dataclass(frozen=True)
class Health:
    """A verdict with its reason, its start time if the object reports one, and a suggested fix."""

    verdict: str
    code: str = ""
    reason: str = ""
    since: datetime | None = None
    fix: Mapping[str, str] | None = None
    cause: Cause | None = field(default=None, compare=False)


def worst(healths: Iterable[Health]) -> Health:
    """Return the worst by the declared order, the first among equals; healthy for none."""
    return max(healths, key=lambda health: ORDER.index(health.verdict), default=Health(HEALTHY))
