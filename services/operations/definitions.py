"""Brings the definitions in a chart's `crds/` up to date, which Helm installs once and then never touches.

They belong to all who use the kind: nothing is taken over, and an uninstall leaves them.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from anywhere.clusters.gateways import Gateways
from anywhere.clusters.models import Cluster
from anywhere.helm.gateway import ReleaseRequest
from anywhere.helm.render import check_chart, has_definitions
from anywhere.kubernetes.errors import Conflict, Forbidden, NotFound
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.operations.run import Run
from services.operations import failures
from services.operations.rendering import template
from services.operations.volume_expansion import HELM_FIELD_MANAGER
from services.rules import definitions as rules

MAX_USERS = 500


@dataclass(frozen=True)
class ChangedDefinition:
    """A definition as it is (None: not on the cluster), as the chart has it, and as it would be."""

    live: Object | None
    wanted: Object
    would_be: Object


def changed_definitions(cluster: Cluster, gateways: Gateways, request: ReleaseRequest) -> list[ChangedDefinition]:
    """Return the definitions that an upgrade changes. Raise Forbidden when the credential may not change them."""
    if not has_definitions(check_chart(request.chart)):
        return []
    plain = template(cluster, gateways, request, upgrade=True)
    whole = template(cluster, gateways, request, upgrade=True, crds=True)
    of_templates = {obj["metadata"]["name"] for obj in plain if obj.get("kind") == rules.KIND}
    found = []
    for wanted in whole:
        if wanted.get("kind") != rules.KIND or wanted["metadata"]["name"] in of_templates:
            continue
        live = gateways.kubernetes.find(Ref.of(wanted))
        if live is not None and rules.lost_versions(live, wanted):
            found.append(ChangedDefinition(live, wanted, wanted))
            continue
        would_be = gateways.kubernetes.apply(wanted, field_manager=HELM_FIELD_MANAGER, dry_run=True, force=True)
        if live is None or would_be.get("spec") != live.get("spec"):
            found.append(ChangedDefinition(live, wanted, would_be))
    return found


def refusals(changed: Sequence[ChangedDefinition]) -> list[str]:
    """Return why definitions cannot be changed: objects of other services could not be read any more."""
    return [
        rules.loss(one.wanted, lost)
        for one in changed
        if one.live is not None and (lost := rules.lost_versions(one.live, one.wanted))
    ]


def shared(gateways: Gateways, changed: Sequence[ChangedDefinition], namespace: str) -> list[str]:
    """Return, for each definition that others use, that it changes for them."""
    found = []
    for one in changed:
        if one.live is None:
            continue
        try:
            objects = gateways.kubernetes.list(rules.resource_of(one.live), maximum=MAX_USERS)
        except (Forbidden, NotFound):
            continue
        users = {obj["metadata"].get("namespace", "") for obj in objects} - {namespace, ""}
        if users:
            found.append(rules.others(one.wanted, users))
    return found


def update_definitions(run: Run, cluster: Cluster, gateways: Gateways, request: ReleaseRequest) -> None:
    """Apply what an upgrade changes; where the credential may not, the definitions stay and the log says so."""
    try:
        changed = changed_definitions(cluster, gateways, request)
        if refused := refusals(changed):
            raise failures.definition_would_lose_objects(" ".join(refused))
        for one in changed:
            gateways.kubernetes.apply(one.wanted, field_manager=HELM_FIELD_MANAGER, force=True)
            run.log(f"Brought {one.wanted['metadata']['name']} up to date.", step="apply")
    except (Forbidden, Conflict) as error:
        run.log(f"The definitions in crds/ stay as they are: {error.detail}", level="warning", step="apply")
