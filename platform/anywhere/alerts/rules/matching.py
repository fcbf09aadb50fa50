"""Matches alerts against the filters of mutes and channels. An empty filter matches everything."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any
from uuid import UUID


@dataclass(frozen=True)
class AlertFilter:
    """The criteria that an alert is matched against; ids are strings."""

    severities: Collection[str] = ()
    clusters: Collection[str] = ()
    services: Collection[str] = ()
    packages: Collection[str] = ()
    labels: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Route:
    """The attributes of one cause that a filter matches against."""

    severity: str
    package: str
    labels: Mapping[str, str]
    cluster_id: UUID | None = None
    service_id: UUID | None = None


def is_routed(wanted: AlertFilter, alert: Any) -> bool:
    """Return whether an alert, or one of the causes that it covers, passes every filter."""
    if not alert.routes:
        return matches(wanted, alert)
    return any(matches(wanted, Route(**route, cluster_id=alert.cluster_id)) for route in alert.routes)


def matches(wanted: AlertFilter, alert: Any) -> bool:
    """Return whether an alert or a route passes every filter."""
    return (
        _fits(wanted.severities, alert.severity)
        and _fits(wanted.clusters, str(alert.cluster_id))
        and _fits(wanted.services, str(alert.service_id))
        and _fits(wanted.packages, alert.package)
        and all(alert.labels.get(name) == value for name, value in wanted.labels.items())
    )


def _fits(wanted: Collection[str], value: str) -> bool:
    return not wanted or value in wanted
