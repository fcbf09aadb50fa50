"""A provider's package and the services that a rollout updates."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from django.utils import timezone

from anywhere.operations.models import Operation
from catalog.models import Version
from catalog.publishing import releases
from services.core.models import Service
from services.core.selectors.service_details import newest_version
from services.core.selectors.service_lists import COLUMNS, summaries
from services.rollouts.actions import steering
from services.rollouts.actions.update_choices import choose_updates
from services.rollouts.models import Rollout
from services.rollouts.operations.advance import advance
from tests.support import factories

WATCH = timedelta(minutes=10)
DEFINITION = {"title": "Shop", "summary": "A shop.", "category": "web"}


class World:
    """A published package, its services at one consumer, and a clock."""

    def __init__(self, number: int = 20, automatic: bool = True) -> None:
        self.now = timezone.now()
        self.publisher, self.consumer = factories.user(), factories.user()
        acme = factories.organization(owner=self.publisher)
        self.home = factories.organization(member=self.consumer)
        self.package = factories.package(owner=factories.provider(acme))
        Version.objects.update(definition=DEFINITION)
        self.new = self.publish("2.0.0")
        releases.order_versions(self.package)
        where = factories.cluster(self.home)
        self.services = [
            factories.service(
                self.home, package=self.package, cluster=where, version=self.package.versions.get(version="1.0.0"),
                verdict="healthy", health_since=self.now,
            )
            for _ in range(number)
        ]  # fmt: skip
        for service in self.services if automatic else []:
            choose_updates(service, self.consumer, automatic=True, window=None)

    def publish(self, version: str, **fields: Any) -> Version:
        facts = {"digest": "1" * 64, "position": 9, "definition": DEFINITION}
        return Version.objects.create(package=self.package, version=version, **(facts | fields))

    def start(self, *stages: int, max_failures: int = 3, broken_first: bool = False) -> Rollout:
        return steering.start(self.new, self.publisher, stages or (5, 25, 100), WATCH, max_failures, broken_first)

    def offered(self) -> int:
        rows = Service.objects.select_related("package__latest", "channel__version", "staged", "version")
        found = [newest_version(row) for row in rows.order_by("pk")]
        listed = summaries(list(Service.objects.order_by("pk").values(*COLUMNS)))
        assert [one["update"] and one["update"]["version"] for one in listed] == [v and v.version for v in found]
        return sum(version is not None for version in found)

    def turn(self, rollout: Rollout, end: Callable[[Operation], None], minutes: float = 1) -> Rollout:
        """Advance the rollout, finish the upgrades that have begun, and advance the clock."""
        advance(rollout.pk, self.now)
        for operation in Operation.objects.filter(kind__in=("change", "rollback"), state="queued"):
            end(operation)
            operation.finished_at = self.now
            operation.save()
        self.now += timedelta(minutes=minutes)
        rollout.refresh_from_db()
        return rollout


def succeed(operation: Operation) -> None:
    operation.state = "succeeded"


def fail(operation: Operation) -> None:
    operation.state = "succeeded" if operation.kind == "rollback" else "failed"
    operation.error = {"code": "image.not_found", "title": "The image secret-name was not found"}


def until_it_ends(world: World, rollout: Rollout, end: Callable[[Operation], None], turns: int = 200) -> Rollout:
    for _ in range(turns):
        if world.turn(rollout, end, 3).ended_at:
            break
    return rollout
