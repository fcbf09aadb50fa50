"""The findings that only a change has: what it interrupts or loses, and whether the nodes have room for it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from anywhere.clusters.gateways import Gateways
from anywhere.clusters.rules.findings import Finding
from anywhere.kubernetes.gateway import Object
from services.core.models import Service
from services.core.operations.checks import carry_check, fresh_inventory
from services.core.operations.release.desired_release import DesiredRelease
from services.core.operations.release.uninstall_scope import applied_objects
from services.core.rules.apply import carry, changes
from services.core.rules.checks import preflight, preflight_findings
from services.core.selectors import effective_values


def findings(
    service: Service,
    wanted: DesiredRelease,
    gateways: Gateways,
    objects: Sequence[Object],
    before: Sequence[Object] | None = None,
) -> list[Finding]:
    """Return the findings for changing to `objects`. `before` are the applied objects, if they were read already."""
    checks = (_of_disruptions, _of_switchover)
    return [finding for check in checks for finding in check(service, wanted, gateways, objects, before)]


def _of_switchover(
    service: Service,
    wanted: DesiredRelease,
    gateways: Gateways,
    objects: Sequence[Object],
    before: Sequence[Object] | None,
) -> list[Finding]:
    """Return what the service loses if the change moves its leader."""
    definition = wanted.version.definition
    if "switchover" not in definition.get("carry", {}):
        return []
    present = effective_values.last_working_values(service)
    if not any(carry.can_switch_over(definition, values) for values in (present, wanted.merged)):
        return []
    if not carry.moves_leader(definition, present, wanted.merged):
        applied = applied_objects(gateways, service.name, service.namespace) if before is None else before
        if not changes.stops_pods(applied, objects, service.namespace):
            return []
    losses = carry_check.switchover_losses(gateways.kubernetes, service, definition)
    return [preflight_findings.switchover_loss(text) for text in losses]


def _of_disruptions(
    service: Service,
    wanted: DesiredRelease,
    gateways: Gateways,
    objects: Sequence[Object],
    before: Sequence[Object] | None,
) -> list[Finding]:
    """Return the disruptions and the lack of capacity; without `before`, the latter only for a disruption.

    A lack of capacity refuses only a disruption with `needsRoom`. Other changes can wait for an autoscaler's node.
    """
    disruptions = effective_values.disruptions(service, wanted.version, wanted.merged)
    if before is None:
        if not disruptions:
            return []
        before = applied_objects(gateways, service.name, service.namespace)
    cluster, rule = service.cluster, partial(preflight.added_capacity, before, objects)
    lacking = fresh_inventory.assess(cluster, gateways.kubernetes, preflight.Facts(cluster.inventory), rule)
    if not any(one.get("needsRoom") for one in disruptions):
        lacking = [replace(finding, level="warning") for finding in lacking]
    return [*lacking, *(preflight_findings.disruption(one["text"]) for one in disruptions)]
