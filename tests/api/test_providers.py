"""Every endpoint × a managing provider, a former one, a stranger and nobody: none reads what the customer keeps."""

from __future__ import annotations

import pytest
from django.db import transaction
from django.utils import timezone

from anywhere.clusters.models import Cluster
from anywhere.operations.errors import cancelled_document
from catalog.models import Provider
from services.core.models import ManagementGrant, Service
from services.support.models import SupportRequest
from tests.api.cases import CASES, OWN
from tests.api.routes import address
from tests.api.scopes import SCOPES, cases_of
from tests.support import factories

pytestmark = pytest.mark.ci
PLANTED = {f"planted-{what}" for what in ("value", "password", "error", "cluster", "neighbour", "label", "summary")}
PLANTED |= {"owner@example.com", "192.0.2.10"}
MANAGED = "managed-orders"
OF_THE_GRANT = {case for case in CASES if "<uuid:grant>" in case[0]}
OF_THE_CUSTOMER = {
    case for case in cases_of(*SCOPES, OWN) if not case[0].startswith(("providers/", "rollouts/", "catalog/"))
}


@pytest.fixture
def engineer(world):
    """Return the owner of another organization, which has become the provider and manages the world's service."""
    engineer, owner = factories.user(), world.people["owner"]
    provider = Provider.objects.get(slug=world.names["provider"])
    provider.organization = factories.organization("vendor", owner=engineer)
    provider.save()
    provider.trusted_jobs.update(created_by=engineer)
    ManagementGrant.objects.all().delete()
    SupportRequest.objects.update(ended_at=timezone.now())
    service = Service.objects.get(pk=world.names["service"])
    service.name, service.values, service.labels = MANAGED, {"note": "planted-value"}, {"team": "planted-label"}
    service.secrets, service.requested_by = {"auth.password": "planted-password"}, owner
    service.operation = factories.operation(
        service.organization,
        "change",
        state="failed",
        summary="planted-summary",
        subject_type="service",
        subject_id=service.pk,
        requested_by=owner,
        finished_at=timezone.now(),
        error=cancelled_document("planted-error", "planted-value is not allowed", "", code="chart.refused"),
    )
    service.save()
    service.revisions.update(values=service.values, requested_by=owner)
    Cluster.objects.filter(pk=service.cluster_id).update(name="planted-cluster")
    factories.service(service.organization, "planted-neighbour", package=service.package, cluster=service.cluster)
    world.names["grant"] = str(factories.grant(service, granted_by=owner).pk)
    return engineer


def sweep(world, person):
    """Return the cases that admit the person, and for each planted text the cases whose response has it."""
    client, responses, leaks = factories.client(person), {}, {}
    for path, method in CASES:
        body = {"action": "retry", "reason": "It failed."} if path.endswith("<uuid:grant>/actions/") else {}
        with transaction.atomic():
            response = getattr(client, method)(address(path, world.names), body, headers={"Accept": "application/json"})
            responses[path, method], content = response, getattr(response, "content", b"").decode("latin-1")
            transaction.set_rollback(True)
        for text in (*PLANTED, MANAGED):
            if text in content:
                leaks.setdefault(text, []).append((path, method))
    assert [case for case, response in responses.items() if response.status_code == 500] == []
    return {case for case, response in responses.items() if response.status_code not in (401, 403, 404)}, leaks


def test_the_customer_reads_what_is_planted(world, engineer):
    assert sweep(world, world.people["owner"])[1].keys() >= PLANTED - {"planted-password"}


def test_a_managing_provider_learns_the_name_of_its_service_and_uses_no_route_of_the_customer(world, engineer):
    cases, leaks = sweep(world, engineer)
    assert leaks.pop(MANAGED) and leaks == {}
    assert (cases & OF_THE_CUSTOMER, OF_THE_GRANT - cases) == (set(), set())


def test_a_former_provider_keeps_only_its_statements(world, engineer):
    factories.client(world.people["owner"]).delete(f"/api/v1/services/{world.names['service']}/management/")
    cases, leaks = sweep(world, engineer)
    assert [path for path, _ in leaks.pop(MANAGED, ()) if "statement" not in path] == []
    assert (leaks, cases & (OF_THE_CUSTOMER | OF_THE_GRANT)) == ({}, set())


@pytest.mark.parametrize("caller", ["stranger", "nobody"])
def test_others_read_nothing(world, engineer, caller):
    cases, leaks = sweep(world, world.people.get(caller))
    assert (leaks, cases & cases_of(*SCOPES, OWN)) == ({}, set())
