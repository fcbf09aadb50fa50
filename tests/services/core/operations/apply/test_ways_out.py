"""A request for what a service does not offer with its present values is refused with the way to get it."""

from __future__ import annotations

import pytest

from services.core import errors
from services.core.actions import service_requests
from services.core.models import Service
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
CLUSTERED = {"path": "mode", "equals": "cluster"}
VALUES = {"mode": "single", "web": {"replicas": 1}}


def service_with(**definition: object) -> Service:
    service = factories.service(factories.organization(owner=factories.user()), "shop", values=VALUES)
    type(service.version).objects.filter(pk=service.version_id).update(definition=definition, values={})
    return Service.objects.get(pk=service.pk)


@pytest.mark.parametrize(
    ("scaling", "component", "way"),
    [
        ([], None, errors.change_command("shop", ["web.replicas=3"])),
        ([{"component": "web", "path": "n", "when": CLUSTERED}], None, errors.change_command("shop", ["mode=cluster"])),
        ([{"component": "web", "path": "n"}], "wbe", errors.unknown_component("wbe", ["web"]).detail),
    ],
)
def test_a_refusal_to_scale_names_the_way_out(scaling, component, way):
    service = service_with(scaling=scaling)
    with pytest.raises(errors.CannotScale) as refused:
        service_requests.request_scale(service, service.organization.memberships.get().user, component, 3)
    assert way in refused.value.detail


def test_a_procedure_that_is_switched_off_says_what_switches_it_on():
    service = service_with(procedures=[{"name": "rebalance", "title": "R", "summary": "", "showIf": CLUSTERED}])
    client = factories.client(service.organization.memberships.get().user)
    address = f"/api/v1/services/{service.pk}/procedures/"
    off = [{"name": "rebalance", "settings": ["mode=cluster"], "is_for_bound_store": False}]
    assert client.get(address).json() == {"results": [], "switched_off": off}
    refused = client.post(f"{address}rebalance/", {}, format="json").json()
    assert refused["code"] == "service.no_such_procedure"
    assert errors.change_command("shop", ["mode=cluster"]) in refused["detail"]


def test_a_procedure_for_a_bound_store_points_to_the_portals_backups():
    declared = {"name": "backup", "title": "B", "summary": "", "showIf": {"path": "backup.enabled", "equals": True}}
    service = service_with(procedures=[declared], backups={"enabled": "backup.enabled"})
    client = factories.client(service.organization.memberships.get().user)
    address = f"/api/v1/services/{service.pk}/procedures/"
    assert [row["is_for_bound_store"] for row in client.get(address).json()["switched_off"]] == [True]
    detail = client.post(f"{address}backup/", {}, format="json").json()["detail"]
    assert "anywhere backups list shop" in detail and "backup.enabled" not in detail
