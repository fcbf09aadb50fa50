"""What sources tell about causes, and the registry of sources.

A source is a function that other apps register. It returns what it sees now; a cause it says nothing of is unknown, and
unknown changes nothing.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from uuid import UUID

from django.db import DatabaseError

logger = logging.getLogger(__name__)


@dataclass(frozen=True)
class Subject:
    """A cluster or a service."""

    id: UUID
    name: str


@dataclass(frozen=True)
class Observation:
    """One cause in an organization as it is seen now. `key` identifies the cause there.

    One that is well (`is_failing` False) needs only organization and key. `covered_by` are the keys of wider causes:
    while one of them fails, this one makes no alert of its own: its service is listed there, and that alert is routed
    by its severity, package and labels too. With `is_failing` None nothing is known but that. `page` is the path of
    the page about it, where that is not the one of its service or cluster; `link` is an http address outside of the
    portal.
    """

    organization: UUID
    key: str
    is_failing: bool | None = True
    since: datetime | None = None
    severity: str = "warning"
    source: str = "portal"
    code: str = ""
    title: str = ""
    detail: str = ""
    next: str = ""
    cluster: Subject | None = None
    service: Subject | None = None
    package: str = ""
    labels: Mapping[str, str] = field(default_factory=dict)
    page: str = ""
    link: str = ""
    covered_by: tuple[str, ...] = ()


Known = Collection[tuple[UUID, str]]
Source = Callable[[Known, datetime], Iterable[Observation]]
_sources: list[Source] = []


def source(function: Source) -> Source:
    """Register a source. It gets the (organization, key) of all alerts that are not resolved, and the time.

    It says of those that are its own whether they are well again.
    """
    _sources.append(function)
    return function


def collect(known: Known, now: datetime) -> list[Observation]:
    """Return what all sources see; of one that breaks nothing is known, and the others continue."""
    found: list[Observation] = []
    for one in _sources:
        try:
            found += list(one(known, now))
        except DatabaseError:  # then the transaction is over
            raise
        except Exception:
            logger.exception("alerts.source_failed", extra={"source": one.__name__})
    return found
