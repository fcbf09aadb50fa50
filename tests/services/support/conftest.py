"""A customer whose service runs on a cluster in memory, and the provider that manages it."""

from __future__ import annotations

from typing import Any

import pytest

from anywhere.operations.models import Operation
from catalog.models import Package, Provider, Version
from services.core.models import ManagementGrant
from tests.services.core.operations.conftest import World, cell, work, world  # noqa: F401
from tests.support import factories


class Managed:
    """`db` is managed by the provider `vendor`, for which `engineer` works."""

    offer = "/api/v1/providers/vendor/packages/store/management/"

    def __init__(self, place: World) -> None:
        self.world, self.engineer = place, factories.user("engineer@example.com")
        self.vendor = factories.organization("vendor", owner=self.engineer)
        Provider.objects.update(organization=self.vendor, slug="vendor", name="Vendor")
        Package.objects.update(listing="public")
        self.customer, self.provider = factories.client(place.owner), factories.client(self.engineer)
        self.db = place.installed("db")
        self.settings = f"/api/v1/services/{self.db.pk}/management/"
        assert self.provider.post(self.offer, {}).status_code == 200
        self.allow()
        self.path = f"/api/v1/providers/vendor/managed/{ManagementGrant.objects.get().pk}/"

    def allow(self, **limits: Any) -> None:
        response = self.customer.post(self.settings, limits)
        assert response.status_code == 200, response.content

    def request(self, action: str, **fields: Any) -> dict[str, Any]:
        return self.provider.post(f"{self.path}actions/", {"action": action, "reason": "It is slow.", **fields}).json()

    def act(self, action: str, **fields: Any) -> str:
        """Return the state in which the action's operation ends, or the code of its refusal."""
        response = self.request(action, **fields)
        return response.get("code") or work(Operation.objects.get(pk=response["operation"]))

    def publish(self, number: str, **fields: Any) -> None:
        version = Version.objects.get(pk=self.world.version.pk)
        version.pk, version.version, version.position = None, number, Version.objects.count() + 1
        vars(version).update(fields)
        version.save(force_insert=True)


@pytest.fixture
def managed(db: None, world: World, settings: Any, monkeypatch: pytest.MonkeyPatch) -> Managed:  # noqa: F811
    settings.OPERATION_HEARTBEAT_SECONDS = 60  # its thread does not see the test's transaction
    monkeypatch.setattr("anywhere.operations.lease.check_cancelled", lambda heartbeats: None)
    return Managed(world)
