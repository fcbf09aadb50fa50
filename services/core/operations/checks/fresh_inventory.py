"""Findings based on a cluster's inventory, which is read again when it may be stale."""

from __future__ import annotations

import logging
from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta

from django.utils import timezone

from anywhere.clusters.models import Cluster
from anywhere.clusters.operations import inventory
from anywhere.clusters.rules.findings import Finding
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import KubernetesGateway
from services.core.rules.checks.preflight import BY_INVENTORY, Facts

FRESH = timedelta(seconds=10)
logger = logging.getLogger(__name__)


def assess(
    cluster: Cluster, kubernetes: KubernetesGateway, facts: Facts, rule: Callable[[Facts], list[Finding]]
) -> list[Finding]:
    """Return the rule's findings; if any of them depends on a stale inventory, refresh it and run the rule again.

    For an error, every stored inventory is stale: a script creates a storage class and installs in the same second.
    """
    found = rule(facts)
    levels = {finding.level for finding in found if finding.code in BY_INVENTORY}
    is_fresh = cluster.inventory_at is not None and timezone.now() - cluster.inventory_at < FRESH
    if not levels or (is_fresh and "error" not in levels):
        return found
    try:
        document = inventory.read(kubernetes, cluster.namespace)
    except GatewayError as error:
        logger.warning("inventory.not_read", extra={"cluster": str(cluster.pk), "code": error.code})
        return found
    inventory.save(cluster, document)
    return rule(replace(facts, inventory=document))
