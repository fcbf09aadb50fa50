"""Rounds of periodic work on clusters, at a time of the test's choice."""

from __future__ import annotations

from datetime import datetime

from django.utils import timezone

from anywhere.clusters.operations import periodic


def renew_due_credentials(now: datetime | None = None) -> int:
    """Return how many tokens were renewed."""
    now = now or timezone.now()
    return sum(periodic.renew_credential(cluster, now) for _, cluster in periodic.with_due_credential(now))


def refresh_due_inventories(now: datetime | None = None) -> int:
    """Return how many inventories were read."""
    now = now or timezone.now()
    return sum(periodic.refresh_inventory(cluster, now) for _, cluster in periodic.with_due_inventory(now))
