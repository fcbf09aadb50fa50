"""Measures how far a standby is behind its source."""

from __future__ import annotations

from datetime import datetime

from anywhere.clusters.gateways import open_cluster
from anywhere.lib.errors import AppError
from services.core.models import Service
from services.standbys import errors, selectors
from services.standbys.models import Stage, Standby
from services.standbys.operations.servers import servers_of

BEHIND_SECONDS = 300


def measure(standby: Standby, now: datetime) -> None:
    """Save up to when the standby has every commit. That is also asked without the source, when it matters most."""
    source, service = standby.source, standby.service
    successor = selectors.takeover(source)
    position, problem = "unknown", errors.replaced(successor.service).detail if successor else _why_silent(source)
    try:
        if not problem:
            with servers_of(source, open_cluster) as servers:
                position = servers.position("position")
    except AppError as error:
        problem = f"{error.title}. {error.detail}"
    try:
        if not _why_silent(service):
            with servers_of(service, open_cluster) as servers:
                replay = servers.replay(position)
            latest = now if replay.has_reached and not problem else replay.last_commit_at
            standby.complete_until = max(filter(None, (latest, standby.complete_until)), default=None)
    except AppError as error:
        problem = f"{error.title}. {error.detail}"
    standby.measured_at, standby.problem = now, (_why_silent(service) or problem)[:600]
    is_resting = service.suspension or (source.suspension and not successor)
    is_behind = not is_resting and (standby.lag_seconds is None or standby.lag_seconds > BEHIND_SECONDS)
    Standby.objects.filter(pk=standby.pk, stage=Stage.FOLLOWING).update(
        measured_at=now, problem=standby.problem, complete_until=standby.complete_until,
        behind_since=(standby.behind_since or now) if is_behind else None,
    )  # fmt: skip


def _why_silent(service: Service) -> str:
    if not service.is_installed or service.suspension:
        return f"{errors.named(service)} is {'suspended' if service.suspension else 'uninstalled'}."
    return f"The cluster {service.cluster.name} does not answer." if service.cluster.reachable is False else ""
