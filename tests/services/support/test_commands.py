"""A provider and its customer use the command line for managed services, incidents and support."""

from __future__ import annotations

import pytest
from asgiref.sync import sync_to_async
from django.utils import timezone

from anywhere.clusters.models import Cluster
from anywhere.operations.models import ACTIVE, Operation
from catalog.models import Package, Provider
from catalog.rules.values import MASK
from services.approvals.selectors import waiting
from services.core.models import ManagementGrant, ProviderAction, Service
from services.support.actions.incidents import follow_alerts
from services.support.rules.consent import consent
from tests.services.core.operations.conftest import cell, finish, world
from tests.services.core.operations.stack_package import pair
from tests.support import factories
from tests.support.in_process_command import InProcessCommand
from tests.support.waiting import wait_for

__all__ = ["cell", "pair", "world"]

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
AWKWARD, AS_TEXT = "[bold]:smile: \x1b[2J done", "[bold]:smile: \ufffd[2J done"


@pytest.fixture
def log_rate() -> int:
    return 200


@pytest.fixture
def customer(world, capsys, tmp_path):
    world.organization.slug = "beta"
    world.organization.save()
    inventory = world.cluster.inventory  # operations read fewer of its fields than the list of clusters does
    inventory["observed_at"] = timezone.now().isoformat()
    inventory["nodes"][0]["unschedulable"] = False
    inventory["largest_pod"]["node"] = "n1"
    inventory["storage_classes"][0] |= {"provisioner": "example.com/disk", "binding": "Immediate"}
    world.cluster.save()
    return InProcessCommand(world.owner, capsys, tmp_path)


@pytest.fixture
def provider(world, capsys, tmp_path, settings, monkeypatch):
    settings.OPERATION_HEARTBEAT_SECONDS = 60  # its thread does not see the test's transaction
    monkeypatch.setattr("anywhere.operations.lease.check_cancelled", lambda heartbeats: None)
    monkeypatch.setattr("anywhere.cli.catalog.managed_actions.POLL_SECONDS", 0.01)
    person = factories.user("oncall@example.com")
    Provider.objects.update(organization=factories.organization("team", owner=person), slug="team", name="Team")
    Package.objects.update(listing="public")
    return InProcessCommand(person, capsys, tmp_path)


@pytest.fixture
def database(provider, customer):
    provider("providers managed offer store")
    customer("install team/store db --managed")
    run_operations()
    return Service.objects.get()


def run_operations():
    for operation in Operation.objects.filter(state__in=ACTIVE):
        finish(operation)


def test_a_managed_install_needs_an_offer_and_prints_the_consent(provider, customer):
    for option in ("", "--dry-run"):
        assert customer.json(f"install store db --managed {option}", 4)["error"]["code"] == "management.not_offered"
    assert not Operation.objects.exists()
    for target, code in (("nan", 2), ("99,5", 2), ("101", 4), ("huge=99", 4)):
        provider(f"providers managed offer store --target {target}", code)
    provider("providers managed offer store --target 99.5 --target small=99%")
    printed = customer("install store db --managed")
    assert all(line in printed for line in consent("Team")) and "small: 99 %" in printed
    assert "small: 99 %" in customer("catalog show store")
    provider("providers managed offer store --target 90")
    for printed in (customer("services management show db"), provider("providers managed show beta/db")):
        assert "99 % available" in printed
    customer("install store own")
    provider("providers managed withdraw store")
    assert not customer.json("providers managed terms store")["is_offered"]
    assert [row["name"] for row in provider.json("providers managed list")] == ["db"]
    assert ManagementGrant.objects.get().availability_targets == {"*": 99.5, "small": 99}


def test_of_a_stack_the_offered_members_are_managed(pair, provider, customer):
    customer("install pair duo --managed --dry-run", 4)
    provider("providers managed offer store")
    customer("install pair duo --managed")
    assert {grant.service.name for grant in ManagementGrant.objects.all()} == {"duo-first", "duo-second"}


def test_the_customer_starts_limits_and_ends_management(provider, customer):
    customer("install store db")
    customer("services management start db", 4)
    provider("providers managed offer store")
    assert consent("Team")[0] in customer("services management show db")
    customer("services management limit db --max-replicas 3", 4)
    assert "Managed by" not in customer("services show db")
    assert consent("Team")[0] in customer("services management start db --max-replicas 3 --plans small")
    assert "Managed by     Team" in customer("services show db")
    customer("services management limit db --min-replicas 4", 4)
    customer("services management limit db --window sunday", 2)
    customer("services management limit db --max-volume-gib 8 --window 'sun 02:00-05:00 UTC'")
    for printed in (customer("services management show db"), provider("providers managed show beta/db")):
        assert all(text in printed for text in ("out to 3", "8 GiB", "plan to small", "sun 02:00-05:00 UTC"))
    limits = customer.json("services management limit db --max-replicas 0 --plans '' --window ''")["grant"]["limits"]
    assert limits == {"min_replicas": None, "max_replicas": None, "max_volume_gib": 8, "plans": [], "window": None}
    customer("services management end db")
    provider("providers managed show beta/db", 3)


def test_the_provider_acts_and_the_customer_reads_its_reasons(database, pair, provider, customer):
    provider.meanwhile = run_operations
    provider("providers managed restart beta/db", 2)
    refused = provider.json("providers managed scale beta/db 2 --reason Load", 4)
    assert refused["error"]["code"] == "management.beyond_limits"
    customer("services management limit db --max-replicas 3 --max-volume-gib 2")
    for command in (
        "retry beta/db",
        "update beta/db",
        "rollback beta/db",
        "update beta/db --version 1.1.0",
        "scale beta/db 2 --component node",
    ):
        assert provider.json(f"providers managed {command} --reason '{AWKWARD}' --wait")["state"] == "succeeded"
    customer("services management limit db --plans large")
    provider("providers managed change-plan beta/db large --reason Load --wait")
    Service.objects.update(objects_seen={"workloads": [], "claims": [{"name": "data-db-0", "size": "1Gi"}]})
    provider.meanwhile = lambda: None
    assert "queued" in provider("providers managed expand-volume beta/db 2 --volume data --reason Full")
    database.refresh_from_db()
    assert (database.version.version, database.plan, database.values["size"]) == ("1.1.0", "large", "2Gi")
    assert customer("services management show db").count(AS_TEXT) == 5


def test_actions_that_do_not_apply_are_refused(database, provider):
    for command in ("back-up beta/db", "test-restore beta/db", "rebuild beta/db --pod db-0", "run beta/db restore"):
        assert provider.json(f"providers managed {command} --reason Check", 4)["error"]["code"] == "management.refused"


def test_a_wait_ends_with_a_failure_a_timeout_or_the_end_of_the_grant(database, provider, customer):
    restart, running = (
        "providers managed restart beta/db --reason Stuck --wait",
        Operation.objects.filter(state__in=ACTIVE),
    )
    provider(f"{restart} --timeout 0", 5)
    error = {"code": "storage.full", "title": "Failed", "detail": "private"}
    provider.meanwhile = lambda: running.update(state="failed", error=error)
    printed = provider(restart, 1)
    assert "A volume is full" in printed and "private" not in printed
    provider.meanwhile = lambda: running.exists() and customer.api.delete(f"/api/v1/services/{database.pk}/management/")
    assert "no longer manage" in provider(restart, 1)


@pytest.mark.parametrize(("decision", "code", "states"), [("approve", 0, ["succeeded"]), ("reject", 4, [])])
def test_a_wait_lasts_until_the_customer_decides(database, provider, customer, decision, code, states):
    customer("services management limit db --max-replicas 3")
    Cluster.objects.update(needs_approval=True)
    scale = "providers managed scale beta/db 2 --reason 'More  load'"
    assert provider.json(scale, 4)["error"]["code"] == "approval.required"
    patience = iter(range(1, 9))

    def decide_later():
        if not next(patience, None) and (held := waiting().first()):
            answer = customer.api.post(f"/api/v1/organizations/beta/approvals/{held.pk}/{decision}/", {})
            assert answer.status_code == 200, answer.content
        run_operations()

    provider.meanwhile = decide_later
    provider(f"{scale} --wait --timeout 60", code)
    assert not waiting().exists()
    assert [action.operation.state for action in ProviderAction.objects.all()] == states


def test_an_ambiguous_name_is_refused_and_an_id_ends_one_grant(database, provider):
    twin = factories.grant(factories.service(database.organization, "db", package=database.package))
    provider("providers managed end db --reason Unpaid", 2)
    assert str(twin.pk) in provider("providers managed end beta/db --reason Unpaid", 2)
    factories.provider(twin.provider.organization, "other")
    provider(f"providers managed end {twin.pk} --reason Unpaid", 2)
    provider(f"providers managed end {twin.pk} --reason Unpaid --provider team")
    assert ManagementGrant.objects.get(ended_at=None).service == database


def test_an_incident_from_its_alert_to_its_resolution(database, provider, customer):
    alert = factories.alert(database.organization, service_id=database.pk, code="storage.full", is_failing=True)
    follow_alerts(timezone.now())
    incident = provider("providers incidents list").splitlines()[1].split()[0]
    provider(f"providers incidents acknowledge {incident}")
    assert "acknowledged: A volume is full" in customer("services show db")
    provider(f"providers incidents update {incident} 'Expanding it.\r\n{AWKWARD}'")
    assert f"\n  Expanding it.\n  {AS_TEXT}\n" in customer("services management show db")
    assert "beta/db" in provider(f"providers incidents show {incident}")
    assert provider.json(f"providers incidents resolve {incident}", 4)["error"]["code"] == "incident.not_over"
    alert.delete()
    provider(f"providers incidents resolve {incident} Expanded.")
    assert provider.json("providers incidents list") == []
    assert [row["state"] for row in provider.json("providers incidents list --all")] == ["resolved"]


def test_the_provider_answers_a_support_request(provider, customer):
    customer("install store db")
    request = customer.json(f"support ask db '{AWKWARD}'")["id"]
    assert AS_TEXT in provider("providers support list") and AS_TEXT in provider(f"providers support show {request}")
    assert "store 1.0.0" in provider(f"providers support status {request}")
    assert provider.json(f"providers support logs {request}", 4)["error"]["code"] == "support.no_logs"
    provider(f"providers support write {request} 'Restart it.'")
    assert "oncall@example.com\n  Restart it." in customer("support show db")


@pytest.mark.django_db(transaction=True)
@pytest.mark.usefixtures("_database")
async def test_the_provider_reads_masked_logs_and_metrics(service, install, capsys, tmp_path):
    def read() -> None:
        service.secrets = {"auth.password": "healthz"}  # the containers of a practice cluster print it
        service.objects_seen = {"workloads": [{"kind": "Deployment", "name": "web", "pods": []}]}
        service.save()
        install()
        person = factories.user()
        factories.grant(service).provider.organization.memberships.create(user=person, role=30)
        command = InProcessCommand(person, capsys, tmp_path)
        logs = wait_for(lambda: MASK in (printed := command("providers managed logs acme/web")) and printed)
        assert "healthz" not in logs
        assert "Memory" in command("providers managed metrics acme/web")
        panels = command.json("providers managed metrics acme/web --panel cpu --range 6h")["panels"]
        assert [panel["id"] for panel in panels] == ["cpu"]
        assert "CPU" in command("providers managed metrics acme/web --panel cpu").splitlines()

    await sync_to_async(read)()
