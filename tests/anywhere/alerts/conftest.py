"""An organization whose alerts are evaluated on a clock that the test controls."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

import pytest
from django.utils import timezone

from anywhere.accounts.models import Organization
from anywhere.alerts.models import Evaluation, NoticeEntry
from anywhere.alerts.operations.evaluate import evaluate
from tests.support import factories


@dataclass
class World:
    """An organization and its simulated time; the portal has been running for a while."""

    organization: Organization
    now: datetime = field(default_factory=timezone.now)

    def wait(self, **time: float) -> None:
        """Advance the clock and evaluate every 10 seconds, after a minute every 50; observations stay fresh."""
        begun, until = self.now, self.now + timedelta(**time)
        while self.now < until:
            self.now += timedelta(seconds=10 if self.now - begun < timedelta(minutes=1) else 50)
            self.organization.services.exclude(observed_at=None).update(observed_at=self.now)
            assert evaluate(self.now)

    def see(self, service: Any, verdict: str, reason: str = "", code: str = "") -> None:
        """Write a verdict as the watcher does."""
        fields = {"verdict": verdict, "reason": reason, "health_code": code, "health_since": self.now}
        type(service).objects.filter(pk=service.pk).update(observed_at=self.now, **fields)

    def told(self) -> list[tuple[str, str]]:
        """Return (event, title) of every entry in the outbox, in order."""
        rows = NoticeEntry.objects.filter(alert__organization=self.organization).order_by("created_at", "alert__title")
        return list(rows.values_list("event", "alert__title"))


@pytest.fixture
def world(db: None, empty_queues: None) -> World:
    """Return an organization with a channel."""
    one = World(factories.organization())
    Evaluation.objects.create(pk=1, evaluated_at=one.now, resumed_at=one.now - timedelta(hours=1))
    factories.channel(one.organization)
    return one
