"""Every endpoint × a managing provider, a former one, a stranger and nobody: none reads what the customer keeps."""

from __future__ import annotations

import socket
from base64 import b64encode

import pytest
from django.db import transaction
from django.utils import timezone

from anywhere.accounts.models import Allowance, Organization
from anywhere.clusters.models import Cluster, Credential
from anywhere.operations.errors import cancelled_document
from anywhere.signon.models import SignUpSettings
from catalog.models import Provider
from services.core.models import ManagementGrant, Service
from services.support.models import SupportRequest
from tests.api.cases import CASES, OWN
from tests.api.routes import address
from tests.api.scopes import SCOPES, cases_of
from tests.support import factories
from tests.support.fakes import FAKES

pytestmark = pytest.mark.ci
PLANTED = {f"planted-{what}" for what in ("value", "password", "error", "cluster", "neighbour", "label", "summary")}
PLANTED |= {"planted-reason", "owner@example.com", "192.0.2.10"}
MANAGED = "managed-orders"
OF_THE_GRANT = {case for case in CASES if "<uuid:grant>" in case[0]}
OF_THE_CUSTOMER = {
    case for case in cases_of(*SCOPES, OWN) if not case[0].startswith(("providers/", "rollouts/", "catalog/"))
}


@pytest.fixture
def binding(world, monkeypatch):
    """Put the service's password into its cluster in memory. What the portal reads without gateways is refused."""
    service = Service.objects.get(pk=world.names["service"])
    Service.objects.filter(pk=service.pk).update(binding={"secret": "orders-binding"})
    credential = Credential(cluster=service.cluster, purpose="portal", kind="token")
    metadata = {"name": "orders-binding", "namespace": service.namespace}
    data = {"password": b64encode(b"planted-password").decode()}
    monkeypatch.setattr(FAKES, "clusters", {})
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        server = f"https://127.0.0.1:{closed.getsockname()[1]}"
        credential.secret = {"server": server, "token": "token"}
        credential.save(force_insert=True)
        FAKES.cluster(server).put({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data})
        yield


@pytest.fixture
def engineer(world, binding):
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
    service.reason = "It was not installed: planted-reason"
    service.save()
    service.sightings.create(kind="health", reason="failed", message=service.reason, at=timezone.now())
    SignUpSettings.objects.create(is_catalog_public=True)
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
    assert sweep(world, world.people["owner"])[1].keys() >= PLANTED


def test_a_managing_provider_learns_the_name_of_its_service_and_uses_no_route_of_the_customer(world, engineer):
    cases, leaks = sweep(world, engineer)
    assert leaks.pop(MANAGED) and leaks == {}
    assert (cases & OF_THE_CUSTOMER, OF_THE_GRANT - cases) == (set(), set())


def test_a_former_provider_keeps_only_its_statements(world, engineer):
    factories.client(world.people["owner"]).delete(f"/api/v1/services/{world.names['service']}/management/")
    cases, leaks = sweep(world, engineer)
    assert [path for path, _ in leaks.pop(MANAGED, ()) if "statement" not in path] == []
    assert (leaks, cases & (OF_THE_CUSTOMER | OF_THE_GRANT)) == ({}, set())


def new_stranger():
    person = factories.user(allowance=Allowance.objects.create())
    Organization.objects.filter(pk=factories.organization(owner=person).pk).update(allowance=person.allowance)
    return person


@pytest.mark.parametrize("caller", [new_stranger, lambda: None], ids=["a new stranger", "nobody"])
def test_others_read_nothing(world, engineer, caller):
    cases, leaks = sweep(world, caller())
    assert (leaks, cases & cases_of(*SCOPES, OWN)) == ({}, set())
