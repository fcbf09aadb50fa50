"""Services with policies on a database, a clock that the test moves, and operations whose end the test decides."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import UTC, datetime, timedelta
from typing import Any

from django.db.models import F

from anywhere.operations.models import Operation, State
from catalog.rules.values import find
from services.core.models import Revision, Service, Suspension
from services.core.selectors.effective_values import APPLYING_KINDS, merged_values
from services.policies.actions import policies
from services.policies.api.serializers import read_spec
from services.policies.models import Policy
from services.policies.operations import sweep
from tests.support import factories

MONDAY = datetime(2026, 6, 1, tzinfo=UTC)
SERVERS = {"component": "server", "title": "Servers", "path": "replicas", "minimum": 1, "maximum": 9}
VOLUMES = [{"path": "size", "template": "data"}]
DEFINITION = {"title": "Shop", "summary": "A shop.", "category": "web", "scaling": [SERVERS], "volumes": VOLUMES}


class World:
    """An organization with one cluster and one package."""

    def __init__(self, now: datetime = MONDAY, definition: Mapping[str, Any] = DEFINITION) -> None:
        self.now = now
        self.owner = factories.user()
        self.organization = factories.organization(owner=self.owner)
        self.cluster = factories.cluster(self.organization)
        self.package = factories.package()
        self.package.versions.update(definition=definition, values={"replicas": 1, "size": "8Gi"})
        self.package.refresh_from_db()

    def service(self, name: str = "", **fields: Any) -> Service:
        """Return a new service that is healthy."""
        facts = {"package": self.package, "cluster": self.cluster, "verdict": "healthy"}
        return factories.service(self.organization, name, **(facts | fields))

    def add(self, service: Service, kind: str, **spec: Any) -> Policy:
        """Add a policy now."""
        return policies.add(service, self.owner, kind, read_spec(kind, spec), self.now)

    def schedule(self, service: Service, action: str, cron: str, **spec: Any) -> Policy:
        """Add a schedule now."""
        return self.add(service, "schedule", action=action, cron=cron, **spec)

    def by_person(self, request: Callable[..., Operation], service: Service, *arguments: Any) -> Operation:
        """Make a person's request now."""
        operation = request(service, self.owner, *arguments)
        Operation.objects.filter(pk=operation.pk).update(created_at=self.now)
        return operation

    def sweep(self) -> None:
        """Evaluate what is due now, as the periodic task does."""
        for _, cluster in sweep.due_clusters(self.now):
            while sweep.sweep(cluster, self.now):
                pass

    def end_operations(self, state: str = State.SUCCEEDED) -> list[Operation]:
        """End the queued operations as a worker would, and return them."""
        queued = list(Operation.objects.filter(state=State.QUEUED).order_by("subject_name"))
        for operation in queued:
            error = {"title": "There is no room"} if state == State.FAILED else None
            Operation.objects.filter(pk=operation.pk).update(state=state, error=error, created_at=self.now)
            if state == State.SUCCEEDED:
                self._apply(operation)
        return queued

    def _apply(self, operation: Operation) -> None:
        rows = Service.objects.filter(pk=str(operation.subject_id))
        rows.filter(suspension=Suspension.RESUMING).update(suspension=Suspension.NONE)
        if operation.kind in APPLYING_KINDS:
            rows.update(applied_generation=F("generation"))
            Revision.objects.filter(service__in=rows).update(values=rows.get().values, operation=operation)

    def run(self, state: str = State.SUCCEEDED, **length: float) -> list[str]:
        """Let time pass, and return the summaries of the operations that were requested; each ends in `state`."""
        end, summaries = self.now + timedelta(**length), []
        while True:
            self.sweep()
            summaries += [operation.summary for operation in self.end_operations(state)]
            if self.now >= end:
                return summaries
            self.now = min(end, self.next_evaluation())

    def next_evaluation(self) -> datetime:
        """Return the next time at which a sweep can find something due."""
        later = Policy.objects.filter(next_at__gt=self.now, stopped_at=None).order_by("next_at")
        return later.values_list("next_at", flat=True).first() or datetime.max.replace(tzinfo=UTC)


def value(service: Service, path: str = "replicas") -> Any:
    """Return a desired value of the service as it is now."""
    return find(merged_values(Service.objects.get(pk=service.pk)), path)
