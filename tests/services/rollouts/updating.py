"""A service with an update policy, a clock that the test moves, and operations whose end the test decides."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from django.db.models import F
from django.utils import timezone

from anywhere.operations.models import Operation, State
from catalog.models import Version
from catalog.publishing import releases
from catalog.repositories import fetching
from services.core.models import Revision, Service
from services.policies.models import Policy
from services.policies.selectors import due
from services.rollouts import selectors
from services.rollouts.actions.update_choices import choose_updates
from services.rollouts.operations import advance, watch_updates
from tests.services.policies.world import DEFINITION, World

SERVER = {
    "upgrades": [
        {"path": "server", "from": "<19", "to": "<19", "how": "rolling"},
        {"path": "server", "from": ">=19", "to": ">=19", "how": "restart"},
    ],
    "guards": [{"path": "server", "rule": "no-downgrade", "reason": "It cannot read newer files."}],
}
BACKUP = {"name": "backup", "title": "Back up", "summary": "Saves it.", "showIf": {"path": "saves", "equals": True}}
VALUES = {"replicas": 1, "server": "18.5", "saves": False}


class Updating(World):
    """`errors` holds the code with which an operation fails, by a part of its summary."""

    def __init__(self) -> None:
        super().__init__(timezone.now(), {**DEFINITION, **SERVER, "procedures": [BACKUP]})
        self.package.versions.update(values=VALUES)
        self.package.refresh_from_db()
        self.errors: dict[str, str] = {}

    def publish(self, version: str, values: Mapping[str, Any] = {}, **fields: Any) -> Version:
        """Publish a version that differs from the first one in these values and fields."""
        definition = self.package.versions.get(version="1.0.0").definition
        facts = {"digest": "1" * 64, "definition": definition, "values": {**VALUES, **values}}
        row = Version.objects.create(package=self.package, version=version, **(facts | fields))
        releases.order_versions(self.package)
        return row

    def choose(self, service: Service, level: str = "patch", window: Mapping[str, Any] | None = None) -> None:
        """Choose a level now."""
        choose_updates(service, self.owner, automatic=True, window=window, level=level)
        Policy.objects.filter(service=service).update(saved_at=self.now, next_at=self.now)

    def sweep(self) -> None:
        """Do what the periodic tasks do."""
        for id in advance.unfinished():
            advance.advance(id, self.now)
        for id in watch_updates.unfinished():
            watch_updates.watch(id, self.now)
        super().sweep()

    def end_operations(self, state: str = State.SUCCEEDED) -> list[Operation]:
        """End the queued operations as a worker would, and return them."""
        queued = list(Operation.objects.filter(state=State.QUEUED).order_by("created_at"))
        for operation in queued:
            code = next((code for text, code in self.errors.items() if text in operation.summary), "")
            operation.state, operation.finished_at = State.FAILED if code else state, self.now
            operation.error = {"code": code, "title": "It failed"} if code else None
            operation.result = dict(operation.input)
            operation.save()
            self._apply(operation)
        return queued

    def _apply(self, operation: Operation) -> None:
        works = operation.state == State.SUCCEEDED
        if operation.kind == "fetch" and works:
            fetching.fetch(self.package, operation.input["version"])
        if operation.kind in ("change", "rollback", "scale"):
            service = Service.objects.get(pk=str(operation.subject_id))
            number = service.revisions.latest("number").number + 1
            Revision.objects.create(
                service=service, number=number, operation=operation, version=service.version,
                values=service.values, status="current" if works else "failed",
            )  # fmt: skip
            if works:
                Service.objects.filter(pk=service.pk).update(applied_generation=F("generation"))

    def next_evaluation(self) -> Any:
        """Return the next time at which something can be due."""
        is_busy = watch_updates.unfinished() or advance.unfinished() or due(self.now).exists()
        return self.now + timedelta(minutes=1) if is_busy else super().next_evaluation()

    def health(self, service: Service, verdict: str, code: str = "") -> None:
        """Let the watcher see this now."""
        Service.objects.filter(pk=service.pk).update(verdict=verdict, health_code=code, health_since=self.now)


def shown(service: Service) -> dict[str, Any]:
    """Return the service's updates as the API has them."""
    return selectors.updates(Service.objects.get(pk=service.pk))


def version_of(service: Service) -> str:
    """Return the version of the package that the service is meant to have."""
    return Service.objects.get(pk=service.pk).version.version
