"""Observations of alert causes, and the registry of the sources that report them.

A source is a function that another app registers. It returns its current observations. A cause that it does not report
is unknown, and an unknown cause changes no alert.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from uuid import UUID

from django.db import connection, transaction

logger = logging.getLogger(__name__)


@dataclass(frozen=True)
class Subject:
    """A cluster or a service."""

    id: UUID
    name: str


@dataclass(frozen=True)
class Observation:
    """The current state of one cause. `key` identifies the cause in its organization.

    A healthy observation (`is_failing` False) needs only organization and key. `covered_by` are the keys of wider
    causes, whose alert can replace this one's (rules/covering.py). While one fails, it lists this cause's service and
    is also routed by this cause's severity, package and labels. With `is_failing` None, only `covered_by` is known.
    `page` is the path of the page about the cause, if that is not the page of its service or cluster; `link` is an HTTP
    URL outside the portal. `note_if_covered` joins the advice of the alert that covers this cause.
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
    note_if_covered: str = ""


Known = Collection[tuple[UUID, str]]
Source = Callable[[Known, datetime], Iterable[Observation]]
_sources: list[Source] = []


def source(function: Source) -> Source:
    """Register a source. It is called with the (organization, key) of all unresolved alerts, and the time.

    The source must report which of its own unresolved alerts have recovered.
    """
    _sources.append(function)
    return function


def collect(known: Known, now: datetime, on_failure: Callable[[str], None] = lambda name: None) -> list[Observation]:
    """Return the observations of all sources; a source that raises, also in the database, is logged and skipped."""
    working = list(_sources)
    while working:
        found: list[Observation] = []
        one = working[0]
        try:
            with transaction.atomic():  # one savepoint for all, as failures are rare; the others then run again
                for one in working:
                    found += one(known, now)
        except Exception:
            if connection.needs_rollback:  # the connection is lost
                raise
            logger.exception("alerts.source_failed", extra={"source": one.__name__})
            on_failure(one.__name__)
            working.remove(one)
        else:
            return found
    return []
