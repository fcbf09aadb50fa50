"""The findings that only a change has: what it interrupts, and whether the nodes have room for what it adds."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from anywhere.clusters.gateways import Gateways
from anywhere.clusters.rules.findings import Finding
from anywhere.kubernetes.gateway import Object
from services.core.models import Service
from services.core.operations.checks import fresh_inventory
from services.core.operations.release.desired_release import DesiredRelease
from services.core.operations.release.uninstall_scope import applied_objects
from services.core.rules.checks import preflight, preflight_findings
from services.core.selectors import effective_values


def findings(
    service: Service,
    wanted: DesiredRelease,
    gateways: Gateways,
    objects: Sequence[Object],
    before: Sequence[Object] | None = None,
) -> list[Finding]:
    """Return the findings for changing to `objects`; without the applied ones, `before`, only those of a disruption.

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
