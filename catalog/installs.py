"""What the catalogue knows about the installs of its packages. The app that installs them registers as the source."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from typing import Any, Protocol
from uuid import UUID

from django.db.models import QuerySet

from anywhere.lib import optional_cache

MANY = 1_000  # above this many installs, the counts are cached
KEPT_SECONDS = 60
COUNT_SQL = "COALESCE((%s::jsonb ->> ({package})::text)::int, 0)"  # its parameter is `as_json(counts)`


class InstallSource(Protocol):
    """The installs of packages."""

    def packages(self, organizations: Iterable[Any] | None) -> QuerySet[Any, UUID]:
        """Return the ids of the packages that these organizations (None: any) have installed, now or earlier."""

    def counts(self) -> dict[UUID, int]:
        """Return the number of present installs of each package that has any."""


_source: InstallSource


def register(source: InstallSource) -> None:
    """Make `source` the answer to all questions about installs."""
    global _source
    _source = source


def packages(organizations: Iterable[Any] | None = None) -> QuerySet[Any, UUID]:
    """Return the ids of the packages that the organizations, by default any, have installed, now or earlier."""
    return _source.packages(organizations)


def counts() -> Mapping[UUID, int]:
    """Return the number of present installs per package; with many installs, the counts may be a minute old."""
    found: dict[UUID, int] | None = optional_cache.get("catalog.installs")
    if found is None:
        found = _source.counts()
        if sum(found.values()) > MANY:
            optional_cache.put("catalog.installs", found, KEPT_SECONDS)
    return found


def as_json(numbers: Mapping[UUID, int]) -> str:
    """Return counts as the parameter of COUNT_SQL."""
    return json.dumps({str(package): number for package, number in numbers.items()})
