"""The healing policy repairs what is safe, within its limits, and tells the rest once."""

from __future__ import annotations

from datetime import timedelta
from types import SimpleNamespace
from uuid import uuid4

import pytest

from anywhere.operations.models import Operation, State
from services.core.models import Revision, Service
from services.healing import actions, live
from services.healing.operations import examine
from services.healing.rules import drift
from services.policies.actions import policies
from services.policies.models import Action, Policy
from tests.services.healing.conftest import CONFIG, SECRET, STORE, WEB
from tests.support import factories
from tests.support.waiting import wait_for

pytestmark = pytest.mark.ci


def set_modes(shop, **modes: str) -> None:
    policies.change(shop.policy, shop.service.organization.memberships.get().user, shop.policy.spec | modes)
    shop.now += timedelta(seconds=30)


def told() -> list[tuple[str, str]]:
    return list(Action.objects.filter(operation=None).order_by("at").values_list("outcome", "reason"))


def test_by_default_a_deleted_object_is_restored_once_and_an_edit_is_told_once(shop):
    shop.practice.call("DELETE", CONFIG)
    shop.edit_container(image="web:2")
    assert shop.after(days=1) == ["Restore 1 object"]
    assert shop.after(minutes=1) == shop.after(days=1) == []
    assert shop.drift() == [reason for _, reason in told()] and len(told()) == 1

    shop.practice.call("DELETE", WEB)
    shop.fall_sick()
    assert shop.after(seconds=30) == []
    assert shop.after(seconds=31) == ["Restore 1 object"]
    shop.practice.call("DELETE", WEB)
    assert shop.after(minutes=15) == []
    assert shop.policy.note == "It recurred after its repair, so it is not repaired again. Deployment web was deleted."


def test_a_repair_does_not_wait_for_a_daily_check_that_is_near(shop):
    Policy.objects.update(next_at=shop.now + timedelta(minutes=10))
    shop.practice.call("DELETE", WEB)
    shop.fall_sick()
    assert (shop.after(seconds=30), shop.after(seconds=31)) == ([], ["Restore 1 object"])


def test_it_reverts_only_what_a_person_changed_and_nobody_kept(shop):
    shop.edit_container(image="web:2")
    shop.edit(CONFIG, {"data": {"mode": "slow"}}, "some-operator")
    shop.edit(SECRET, {"data": {"other": "eA=="}})
    kept = [one for one in live.read(shop.service).differences if one.kind == "Secret"]
    actions.set_state(shop.service, shop.service.organization.memberships.get().user, kept, "kept")
    set_modes(shop, changed_fields="act")
    assert shop.after() == ["Revert 1 change"]
    assert shop.after(minutes=1) == []
    assert shop.drift() == [shop.policy.note, "data.other of Secret web was added by kubectl-edit."]


def test_a_store_that_was_larger_is_not_restored_with_fewer_replicas(shop):
    shop.edit(STORE, {"spec": {"replicas": 2}})
    claim = "/api/v1/namespaces/default/persistentvolumeclaims/data-store-1"
    wait_for(lambda: shop.practice.call("GET", claim).code == 200)
    shop.practice.call("DELETE", STORE)
    assert shop.after(days=1) == []
    assert told() == [("suggested", f"StatefulSet store was deleted. {drift.OTHER_SIZE}")]


def test_a_volume_that_is_lost_after_the_decision_still_keeps_the_store_away(shop):
    claim = "/api/v1/namespaces/default/persistentvolumeclaims/data-store-0"
    wait_for(lambda: shop.practice.call("GET", claim).code == 200)
    shop.practice.call("DELETE", STORE)
    assert shop.after(works=False, days=1) == ["Restore 1 object"]
    shop.practice.call("DELETE", claim)
    shop.after()
    assert shop.practice.call("GET", STORE).code == 404


def test_an_object_of_an_unknown_kind_is_not_restored(shop, monkeypatch):
    monkeypatch.setattr(examine, "kinds", SimpleNamespace(find=lambda api_version, name: None))
    shop.practice.call("DELETE", CONFIG)
    assert shop.after(days=1) == []
    assert told() == [("suggested", f"ConfigMap web was deleted. {drift.UNKNOWN_KIND}")]


def test_the_release_of_another_owner_is_not_examined(shop):
    shop.service.pk = uuid4()
    assert live.read(shop.service).unchecked == [examine.NOT_APPLIED]


def test_a_store_whose_volume_is_gone_does_not_come_back_empty(shop):
    claim = "/api/v1/namespaces/default/persistentvolumeclaims/data-store-0"
    wait_for(lambda: shop.practice.call("GET", claim).code == 200)
    for path in (STORE, claim):
        shop.practice.call("DELETE", path)
    assert shop.after(days=1) == []
    assert told() == [("suggested", "StatefulSet store was deleted. Its volume is gone too: it would come back empty.")]


def test_nothing_is_repaired_in_an_outbreak_or_beyond_the_budget(shop):
    others = [factories.service(shop.service.organization, cluster=shop.service.cluster) for _ in range(2)]
    for service in (shop.service, *others):
        shop.fall_sick(service)
    shop.practice.call("DELETE", CONFIG)
    assert shop.after(minutes=2) == []
    assert "3 services became unhealthy together" in shop.policy.note

    Service.objects.filter(pk=others[0].pk).update(verdict="healthy")
    assert shop.after(minutes=2) == ["Restore 1 object"]
    shop.practice.call("DELETE", SECRET)
    assert shop.after(minutes=5) == ["Restore 1 object"]
    shop.practice.call("DELETE", WEB)
    assert shop.after(minutes=15) == []
    assert "2 repairs within an hour" in shop.policy.note
    assert shop.after(minutes=45) == ["Restore 1 object"]


def test_crashes_after_a_persons_change_are_rolled_back_if_the_playbook_acts(shop):
    service = shop.service
    facts = {"subject_type": "service", "subject_id": service.pk, "state": State.FAILED, "generation": 2}
    change = Operation.objects.create(organization=service.organization, kind="change", **facts)
    Revision.objects.create(
        service=service, number=2, version=service.version, kind="change", operation=change, status="failed"
    )
    shop.now = change.created_at + timedelta(seconds=5)
    shop.fall_sick()
    Service.objects.update(generation=2, health_code="container.exited", operation=change)
    assert shop.after(minutes=2) == []
    assert told() == [("suggested", "Its containers crash since the last change. Revision 1 worked.")]

    Service.objects.update(health_since=shop.now + timedelta(minutes=20))
    assert live.read(Service.objects.get()).signs == []
    Service.objects.update(health_since=change.created_at)
    set_modes(shop, crash_loop="act")
    assert shop.after(works=False) == ["Roll back to revision 1"]
