"""A provider requests ordinary operations, as far as its customer allows."""

from datetime import timedelta

import pytest
from django.utils import timezone

from anywhere.accounts.models import AuditEntry, Role
from anywhere.clusters.models import Cluster
from anywhere.operations.models import Operation
from catalog.models import Version
from services.backups.actions import request_backup, set_storage
from services.backups.models import BackupSchedule
from services.core.actions import service_requests
from services.core.models import ManagementGrant, Service
from services.rollouts.rules.windows import DAYS
from tests.services.backups.jobs import STORAGE
from tests.services.core.operations.conftest import work
from tests.support import factories

pytestmark = pytest.mark.ci
REFUSED, BEYOND, CLOSED = "management.refused", "management.beyond_limits", "management.outside_window"


def version() -> str:
    return Service.objects.get().version.version


def observe_volume() -> None:
    Service.objects.update(objects_seen={"workloads": [], "claims": [{"name": "data-db-0", "size": "1Gi"}]})


def test_an_action_and_its_reason_are_in_the_customers_timeline_and_audit_trail(managed):
    assert managed.act("retry") == "succeeded"
    entries = managed.customer.get(f"/api/v1/services/{managed.db.pk}/timeline/").json()["entries"]
    expected = ("Apply again, by Vendor: It is slow.", "engineer@example.com")
    assert expected in [(entry["title"], entry["by"]) for entry in entries]
    trail = AuditEntry.objects.filter(organization=managed.world.organization, actor=managed.engineer)
    assert trail.get(action="service.provider_action").detail["reason"] == "It is slow."
    for _ in range(2):
        (action,) = managed.provider.get(managed.path).json()["actions"]
    assert [action] == managed.customer.get(managed.settings).json()["grant"]["actions"]
    assert trail.filter(action="service.provider_view").count() == 1
    assert set(managed.request("restart", reason=" ")["fields"]) == {"reason"}
    assert set(managed.request("scale", plan="small")["fields"]) == {"replicas", "plan"}


def test_it_resizes_only_within_the_limits(managed):
    observe_volume()
    assert [managed.act("scale", replicas=2), managed.act("expand_volume", gib=2)] == [BEYOND, BEYOND]
    assert managed.act("change_plan", plan="small") == REFUSED
    managed.allow(max_replicas=3, max_volume_gib=4, plans=["small"])
    assert [managed.act("scale", replicas=4), managed.act("expand_volume", gib=5)] == [BEYOND, BEYOND]
    assert (Service.objects.get().values, Operation.objects.count()) == ({}, 1)
    assert [managed.act("scale", replicas=3), managed.act("change_plan", plan="small")] == ["succeeded"] * 2
    assert managed.world.cell.applied[-1]["replicas"] == 3
    assert managed.request("expand_volume", gib=4)["state"] == "queued"
    assert Service.objects.get().values == {"replicas": 3, "size": "4Gi"}


def test_it_scales_in_only_to_the_minimum(managed):
    scaling = [{"component": "node", "title": "Nodes", "path": "replicas", "minimum": 1}]
    Version.objects.update(definition=managed.world.version.definition | {"scaling": scaling})
    work(managed.world.change(managed.db, values={"replicas": 3}))
    assert managed.act("scale", replicas=2) == BEYOND
    managed.allow(min_replicas=2)
    assert [managed.act("scale", replicas=1), managed.act("scale", replicas=2)] == [BEYOND, "succeeded"]


def test_an_update_goes_to_a_listed_version_and_can_be_taken_back_once(managed):
    managed.publish("1.1.0")
    managed.publish("1.2.0", state="checked")
    assert managed.act("update", version="1.2.0") == REFUSED
    assert (managed.act("update"), version()) == ("succeeded", "1.1.0")
    assert (managed.act("rollback"), version()) == ("succeeded", "1.0.0")
    assert managed.act("rollback") == REFUSED
    managed.publish("1.3.0", values=managed.world.version.values | {"size": "100Gi"})
    assert (managed.act("update"), version()) == (BEYOND, "1.0.0")


def test_a_rollback_takes_back_a_customers_change_only_if_that_failed(managed):
    work(managed.world.change(managed.db, values={"note": "works"}))
    assert managed.act("rollback") == REFUSED
    failed = managed.world.change(managed.db, values={"note": "fails"})
    Operation.objects.filter(pk=failed.pk).update(state="failed")
    assert (managed.act("rollback"), managed.world.cell.applied[-1]["note"]) == ("succeeded", "works")


def test_a_refusal_quotes_no_value(managed):
    work(managed.world.change(managed.db, values={"note": "only-ours"}))
    managed.publish("1.1.0", schema={"type": "object", "properties": {"note": {"enum": ["other"]}}})
    response = managed.request("update")
    assert (response["code"], "fields" in response, "note" in str(response)) == ("service.bad_values", False, False)


@pytest.mark.parametrize("is_of_updates", [False, True])
def test_outside_the_window_it_only_repairs(managed, is_of_updates):
    day = DAYS[(timezone.now() + timedelta(days=3)).weekday()]
    window = {"days": [day], "from": "02:00", "to": "03:00", "time_zone": "UTC"}
    path = f"/api/v1/services/{managed.db.pk}/updates/" if is_of_updates else managed.settings
    managed.customer.post(path, {"window": window} | ({"automatic": True} if is_of_updates else {}))
    managed.publish("1.1.0")
    assert [managed.act("retry"), managed.act("update")] == [CLOSED, CLOSED]
    Service.objects.update(verdict="failed")
    assert [managed.act("update"), managed.act("retry")] == [CLOSED, "succeeded"]


def test_it_runs_no_dangerous_procedure(managed):
    about = {"title": "Do", "summary": "Does.", "steps": []}
    declared = [{"name": "repair"}, {"name": "restore"}, {"name": "wipe", "danger": "Data is lost."}]
    Version.objects.update(
        definition=managed.world.version.definition | {"procedures": [about | row for row in declared]}
    )
    assert [managed.act("procedure", procedure=name) for name in ("restore", "wipe")] == [REFUSED, REFUSED]
    assert managed.request("procedure", procedure="repair")["state"] == "queued"


def test_it_backs_up_and_tests_a_restore_but_turns_no_backups_on(managed):
    observe_volume()
    set_storage(managed.world.organization, managed.world.owner, STORAGE, is_moved=False)
    BackupSchedule.objects.all().delete()
    BackupSchedule.objects.create(service=managed.db, enabled=False, cron="0 3 * * *", saved_at=timezone.now())
    assert [managed.act("back_up"), managed.act("test_restore")] == [REFUSED, REFUSED]
    BackupSchedule.objects.update(enabled=True)
    request_backup(managed.db, None)
    assert managed.act("back_up") == "operation.in_progress"
    Operation.objects.update(state="succeeded")
    assert Operation.objects.get(pk=managed.request("back_up")["operation"]).kind == "back_up"
    Operation.objects.update(state="succeeded")
    repository = managed.db.backup_repositories.create(volume="data")
    repository.backups.create(snapshot="a" * 64, taken_at=timezone.now(), bytes=1)
    assert Operation.objects.get(pk=managed.request("test_restore")["operation"]).kind == "drill"


def test_it_neither_supersedes_the_customer_nor_resumes_a_service(managed):
    change = managed.world.change(managed.db, values={"note": "ours"})
    assert (managed.act("retry"), work(change)) == (REFUSED, "succeeded")
    service_requests.request_suspend(managed.db, managed.world.owner)
    assert managed.act("retry") == "service.suspended"


def test_it_undoes_no_change_of_a_stack_that_has_yet_to_reach_the_service(managed):
    change = factories.operation(managed.world.organization, "change_stack", state="running")
    stack = factories.stack(managed.world.organization, cluster=managed.db.cluster, operation=change)
    Service.objects.filter(pk=managed.db.pk).update(stack=stack, member="third", values={"note": "required"})
    assert managed.act("rollback") == REFUSED


def test_during_a_move_it_only_repairs(managed):
    move = factories.operation(managed.world.organization, "move", state="running")
    move.input = {"services": [{"id": str(managed.db.pk)}], "cluster": str(managed.db.cluster_id)}
    move.save()
    assert managed.act("retry") == REFUSED
    Service.objects.update(verdict="failed")
    assert managed.act("retry") == "succeeded"


@pytest.mark.parametrize(
    "take_away",
    [
        lambda managed: managed.customer.delete(managed.settings),
        lambda managed: managed.vendor.memberships.all().delete(),
    ],
    ids=["the grant", "the role"],
)
def test_a_waiting_operation_ends_with(managed, take_away):
    operation = Operation.objects.get(pk=managed.request("retry")["operation"])
    take_away(managed)
    assert (work(operation), len(managed.world.cell.applied)) == ("cancelled", 1)
    assert managed.provider.get(managed.path).status_code == 404


def test_an_operator_of_the_provider_brings_no_new_code(managed):
    managed.publish("1.1.0")
    managed.vendor.memberships.update(role=Role.OPERATOR)
    assert [managed.act("update"), managed.act("retry")] == ["forbidden", "succeeded"]


def test_on_a_cluster_that_needs_a_second_person_the_customer_approves(managed):
    def approval_of(action: str) -> str:
        held = managed.request(action)["approval"]["id"]
        return f"/api/v1/organizations/{managed.world.organization.slug}/approvals/{held}/"

    Cluster.objects.update(needs_approval=True)
    managed.publish("1.1.0")
    update = approval_of("update")
    assert (version(), managed.provider.get(update).status_code) == ("1.0.0", 404)
    assert "It is slow." in managed.customer.get(update).content.decode()
    assert len(managed.provider.get(managed.path).json()["awaiting_approval"]) == 1
    assert managed.customer.post(f"{update}approve/", {}).json()["state"] == "approved"
    assert (work(Service.objects.get().operation), version()) == ("succeeded", "1.1.0")
    rollback = approval_of("rollback")
    assert managed.customer.delete(managed.settings).status_code == 204
    assert managed.customer.post(f"{rollback}approve/", {}).json()["code"] == "approval.refused"


def test_an_install_is_managed_only_on_request_and_while_that_is_offered(managed):
    def install(kind: str, name: str, **fields) -> int:
        path = f"/api/v1/organizations/{managed.world.organization.slug}/{kind}/"
        return managed.customer.post(path, {"name": name, "cluster": managed.world.cluster.name, **fields}).status_code

    stack = factories.stack_package("pair", managed.db.package.provider).reference
    assert managed.customer.get(managed.offer.replace("store", "pair")).json()["packages"] == ["Store"]
    assert install("services", "own", package="vendor/store") == 202
    assert install("services", "chosen", package="vendor/store", managed=True) == 202
    assert install("stacks", "pair", stack=stack, managed=True) == 202
    assert managed.provider.delete(managed.offer).status_code == 204
    assert install("services", "late", package="vendor/store", managed=True) == 409
    assert install("stacks", "late", stack=stack, managed=True) == 409
    granted = ManagementGrant.objects.filter(ended_at=None).values_list("service__name", flat=True)
    assert sorted(granted) == ["chosen", "db", "pair-first", "pair-second"]
    assert not Service.objects.filter(name__startswith="late").exists()


def test_a_service_keeps_the_target_that_its_customer_accepted(managed):
    managed.provider.post(managed.offer, {"availability_targets": {"small": 99.9}})
    managed.customer.delete(managed.settings)
    managed.allow()
    managed.provider.post(managed.offer, {"availability_targets": {"small": 90}})
    assert ManagementGrant.objects.get(ended_at=None).availability_targets == {"small": 99.9}


def test_the_queued_update_of_a_former_provider_is_not_applied_with_the_customers_next_change(managed):
    managed.publish("1.1.0")
    managed.request("update")
    Cluster.objects.update(needs_approval=True)
    assert managed.customer.delete(managed.settings).status_code == 204
    assert (work(managed.world.change(managed.db, values={"note": "ours"})), version()) == ("succeeded", "1.0.0")
    assert len({values["auth"]["password"] for values in managed.world.cell.applied}) == 1


def test_the_retried_update_of_a_former_provider_is_dropped_if_it_never_passed_its_checks(managed):
    managed.publish("1.1.0")
    Operation.objects.filter(pk=managed.request("update")["operation"]).update(state="failed")
    assert managed.request("retry")["state"] == "queued"
    assert managed.customer.delete(managed.settings).status_code == 204
    assert version() == "1.0.0"


def test_a_prerelease_or_a_staged_version_is_installed_only_by_name(managed):
    managed.publish("1.1.0")
    managed.publish("1.2.0", is_staged=True)
    managed.publish("2.0.0-rc.1")
    assert (managed.act("update"), version()) == ("succeeded", "1.1.0")
    assert (managed.act("update", version="1.2.0"), version()) == ("succeeded", "1.2.0")
    Version.objects.filter(version="1.1.0").update(state="withdrawn")
    assert managed.act("rollback") == REFUSED


@pytest.mark.parametrize(("size", "result"), [("1Gi", "succeeded"), ("900Gi", BEYOND)])
def test_a_volume_that_an_update_adds_is_limited_too(managed, size, result):
    definition = managed.world.version.definition | {"volumes": [{"path": "more", "template": "more"}]}
    managed.publish("1.1.0", definition=definition, values=managed.world.version.values | {"more": size})
    assert managed.act("update") == result


def test_a_service_that_the_provider_has_given_up_waits_for_a_new_offer(managed):
    managed.provider.post(f"{managed.path}end/", {"reason": "Unpaid."})
    assert managed.customer.post(managed.settings, {}).json()["code"] == "management.not_offered"
    managed.provider.post(managed.offer, {})
    assert managed.customer.post(managed.settings, {}).status_code == 200
