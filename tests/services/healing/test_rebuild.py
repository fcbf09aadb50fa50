"""A member's volume is replaced only while the others are ready and the package's check passes."""

from __future__ import annotations

import pytest

from anywhere.accounts.models import Role
from anywhere.operations import runner
from anywhere.operations.models import Operation
from catalog.models import Version
from services.core.models import Service
from services.healing import actions, errors, live
from services.healing.operations import rebuild
from services.healing.rules import members
from services.policies.models import Policy
from tests.services.healing.conftest import STORE
from tests.support import factories
from tests.support.waiting import wait_for

pytestmark = pytest.mark.ci

CLAIM = "/api/v1/namespaces/default/persistentvolumeclaims/data-store-"
CHECK = {"title": "Check on {pod}", "pods": "staying", "command": ["sh", "-c", "true"]}
AFTER = CHECK | {"title": "Fill {pod}", "pods": "joining"}
NODES = [{"component": "store", "title": "Store", "workload": "store"}]


def signs():
    return live.read(Service.objects.get()).signs


def claims(shop) -> list[str]:
    found = (shop.practice.get(f"{CLAIM}{number}")["metadata"] for number in range(2))
    return [one.get("deletionTimestamp", one["uid"]) for one in found]


def ended(operation: Operation) -> Operation:
    runner.run(str(operation.pk))
    return Operation.objects.get(pk=operation.pk)


@pytest.fixture
def before(shop) -> list[str]:
    """Return the claims of a store of two, whose second member has lost its disk."""
    declared = {"nodes": NODES, "rebuild": [{"component": "store", "check": [CHECK], "after": [AFTER]}]}
    Version.objects.update(definition=shop.service.version.definition | declared)
    shop.edit(STORE, {"spec": {"replicas": 2}})
    wait_for(lambda: shop.practice.get(STORE)["status"].get("readyReplicas") == 2)
    shop.practice.configure(fail="lost_disk")
    wait_for(signs)
    return claims(shop)


def test_a_managing_provider_rebuilds_the_member(shop, before):
    grant, engineer = factories.grant(shop.service), factories.user()
    grant.provider.organization.memberships.create(user=engineer, role=Role.OPERATOR)
    path = f"/api/v1/providers/{grant.provider.slug}/managed/{grant.pk}/actions/"
    action = factories.client(engineer).post(path, {"action": "rebuild", "reason": "Its disk is lost."}).json()
    assert ended(Operation.objects.get(pk=action["operation"])).state == "succeeded"
    assert [claim in before for claim in claims(shop)] == [True, False]


def test_the_policy_suggests_by_default_and_rebuilds_when_it_acts(shop, before):
    shop.fall_sick()
    assert shop.after(minutes=2) == [] and signs()[0].text in shop.policy.note
    Policy.objects.update(spec=shop.policy.spec | {"lost_member": "act"})
    assert shop.after(minutes=2) == ["Rebuild store-1"]
    assert [one in before for one in claims(shop)] == [True, False] and signs() == []
    done = [step["title"] for step in Operation.objects.get(kind="heal").steps if step["state"] == "done"]
    assert (done[1], done[-2]) == ("Check on store-0", "Fill store-1")


def test_a_failed_check_keeps_the_volume(shop, before):
    shop.practice.configure(fail="command")
    assert ended(actions.request_repair(shop.service, None, signs())).error["code"] == "command.failed"
    assert claims(shop) == before


def test_the_volume_is_kept_when_another_member_is_missing_since_the_request(shop, before):
    Version.objects.update(definition={"nodes": NODES, "rebuild": [{"component": "store", "check": []}]})
    operation = actions.request_repair(shop.service, None, signs())
    shop.edit(STORE, {"spec": {"replicas": 3}})  # it waits for the second
    assert ended(operation).error["code"] == "healing.not_rebuilt"
    assert claims(shop) == before


def test_an_attempt_after_the_deletion_does_not_delete_the_new_volume(shop, before):
    found = signs()
    assert ended(actions.request_repair(shop.service, None, found)).state == "succeeded"
    new = claims(shop)
    assert ended(actions.request_repair(shop.service, None, found)).state == "succeeded"
    assert claims(shop) == new


def test_a_claim_that_stays_is_named(shop, before, monkeypatch):
    monkeypatch.setattr(rebuild, "RELEASE_SECONDS", 0)
    shop.edit(f"{CLAIM}1", [{"op": "add", "path": "/metadata/finalizers/-", "value": "example.org/hold"}])
    assert ended(actions.request_repair(shop.service, None, signs())).error["code"] == "healing.claim_held"


def test_without_a_declaration_the_refusal_points_to_a_backup(shop, before):
    Version.objects.update(definition={})
    with pytest.raises(errors.NothingToRepair, match=members.NO_COPIES):
        actions.request_repair(shop.service, None, signs())


def test_a_suspended_rebuild_goes_on_where_it_waited(shop, before, suspensions):
    test_the_policy_suggests_by_default_and_rebuilds_when_it_acts(shop, before)
    begun = Operation.objects.get(kind="heal").events.filter(step="repair", data__state="running")
    assert (suspensions, begun.count()) == (["m0-join", "settle"], 1)
