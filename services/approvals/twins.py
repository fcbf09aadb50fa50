"""What a second person sees when a service's data, passwords or settings go to another cluster."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from anywhere.clusters.models import Cluster
from services.approvals import plans
from services.core import extensions
from services.core.models import Service
from services.core.selectors.guarding import guard_of

Describers = Iterable[Callable[[Service], list[str]]]
UNGUARDED = (
    "{cluster} does not require approval: whoever installs charts there can read this service's data and passwords"
)


def note_promotion(source: Service, standby: Service) -> None:
    """Add a step for the settings that a standby takes over, unless a second person has approved them before."""
    if plans.is_recording() and not guard_of(source) and (lines := _describe(source, extensions.CARRIED_SETTINGS)):
        plans.note_service(standby.cluster, standby, f"Inherit the settings of {source.name}", lines)


def note_transfer(source: Service, target: Cluster, summary: str, carried: Describers = ()) -> None:
    """Add a step for what goes to another cluster; `carried` describes the settings that go along.

    The step names all that one person could change or replace before the approval, so that this outdates the request.
    """
    if not plans.is_recording() or target.pk == source.cluster_id:
        return
    details = [f"from: {_place(source.cluster)}", f"to: {_place(target)}"]
    if (guard := guard_of(source)) is None:  # nobody has reviewed it; the generation also covers masked values
        details += [f"generation: {source.generation}", *_describe(source, carried)]
    elif not target.needs_approval:
        details.append(UNGUARDED.format(cluster=target.name))
    plans.note_service(guard or target, source, summary, details)


def _describe(service: Service, describers: Describers) -> list[str]:
    return [line for describe in describers for line in describe(service)]


def _place(cluster: Cluster) -> str:
    return f"{cluster.name} at {cluster.server} (id {cluster.pk})"
