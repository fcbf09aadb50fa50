"""A gate through the API, on the real package. The tests stand in for workers, registry and Prometheus."""

from __future__ import annotations

from typing import Any

import pytest
from django.utils import timezone

from anywhere.accounts.models import AuditEntry, Organization
from services.core.actions.service_requests import request_change, request_rollback
from services.core.errors import ChangeRefused
from services.core.models import Service
from services.model_releases import selectors
from services.model_releases.operations.measurements import VersionMeter
from services.model_releases.rules.canary import ServedRequests
from services.multicluster.actions import request_copy
from services.multicluster.errors import CannotCopy
from services.policies.actions.policies import set_paused
from tests.services.model_releases.gated_service import SETTINGS, GatedService
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]


@pytest.fixture
def gate() -> GatedService:
    """Return a gate whose version 1 is live."""
    gated = GatedService()
    gated.release(1, 0.9)
    assert gated.history == [{"1": 0}, {"1": 100}]
    gated.history.clear()
    return gated


def test_a_version_goes_live_after_both_the_time_and_the_requests_of_its_canary(gate: GatedService) -> None:
    gate.release(2, 0.8)
    gate.serve(2, 100, minutes=9)
    gate.serve(2, 99, minutes=11)
    gate.run(minutes=11, unmeasured="No monitoring.")
    assert (gate.version(2).stage, gate.version(2).reason) == ("canary", "No monitoring.")
    gate.serve(2, 100, minutes=11)
    assert gate.history == [{"1": 100, "2": 0}, {"1": 90, "2": 10}, {"1": 0, "2": 100}, {"2": 100}]
    audited = AuditEntry.objects.filter(detail__digest=gate.version(2).digest)
    assert {(entry.detail.get("stage"), entry.actor) for entry in audited} >= {(None, gate.alice), ("live", None)}

    assert not gate.post("promote", 1)
    gate.run()
    assert gate.history[4:] == [{"2": 100, "1": 0}, {"2": 0, "1": 100}, {"1": 100}]


def test_worse_and_unapproved_versions_are_never_deployed(gate: GatedService) -> None:
    gate.register(2, 0.95)
    gate.register(3, 0.8)
    assert {gate.post("approve", 2), gate.post("promote", 2), gate.post("promote", 3)} == {"model.wrong_stage"}
    assert gate.post("approve", 3, digest="0" * 64) == "approval.other_content"
    gate.run()
    assert (gate.history, gate.alerts()) == ([], ["model.waiting"])


def test_an_approved_version_is_compared_with_one_that_went_live_meanwhile(gate: GatedService) -> None:
    gate.release(2, 0.7)
    gate.release(3, 0.8)
    gate.serve(2, 100, minutes=11)
    assert gate.version(3).reason == "rmse 0.8 is worse than the live 0.7."


def test_a_second_person_cannot_be_avoided(gate: GatedService) -> None:
    Organization.objects.update(needs_second_person=True)
    gate.edit(promotion={"signOff": False})
    gate.release(2, 0.8)
    assert gate.post("approve", 2) == "approval.signed_already"
    with pytest.raises(ChangeRefused, match="requires approval by another member"):
        gate.edit(pip={"image": {"repository": "mine"}})
    assert gate.version(2).stage == "waiting"
    gate.post("approve", 2, gate.bob)
    gate.run()
    assert gate.version(2).stage == "canary"


def test_edits_and_rollbacks_do_not_bypass_the_gate(gate: GatedService) -> None:
    gate.release(2, 0.8)
    gate.service.revisions.update(values=gate.service.values)
    gate.serve(2, 10, failures=10)
    assert (gate.history[2:], gate.alerts()) == ([{"1": 100, "2": 0}, {"1": 100}], ["model.not_promoted"])
    (live,) = gate.service.values["models"]
    for values in ({"models": [{**live, "uri": "s3://files/other/"}]}, {"promotion": None}):
        with pytest.raises(ChangeRefused, match="(?i)promotion rules"):
            gate.edit(**values)
    gate.edit(models=[{**live, "memory": "2Gi"}])
    request_rollback(gate.service, gate.bob, 1)
    request_change(gate.service, gate.bob, {"values": {"promotion": SETTINGS}})
    gate.service.refresh_from_db()
    assert gate.service.values["models"] == [{**live, "memory": "2Gi"}]


def test_a_canary_needs_monitoring_inherits_the_sizes_and_must_answer(gate: GatedService) -> None:
    gate.edit(models=[{**gate.service.values["models"][0], "replicas": 6}])
    gate.organization.clusters.update(is_practice=False)
    gate.release(2, 0.8)
    assert gate.history[-1] == {"1": 100, "2": 0} and "monitoring" in selectors.overview(gate.service)["problem"]
    assert gate.service.values["models"][1]["replicas"] == 6
    gate.organization.clusters.update(is_practice=True)
    gate.serve(2, 0, minutes=7)
    assert gate.version(2).reason == "It answered no request, and the live version 900."


def test_a_rollback_that_fails_is_repeated(gate: GatedService) -> None:
    gate.release(2, 0.8)
    gate.post("reject", 2)
    gate.run(broken="1")
    assert "not applied" in selectors.overview(gate.service)["problem"]
    gate.run(minutes=6)
    assert gate.history[-1] == {"1": 100}


@pytest.mark.parametrize("python", ["3.7", "3.14"])
def test_an_unsupported_python_fails_before_sign_off(gate: GatedService, python: str) -> None:
    gate.register(2, 0.8, python=python)
    assert gate.version(2).stage == "failed" and "3.13" in gate.version(2).reason


def test_a_version_that_cannot_start_gets_no_traffic_and_blocks_no_other(gate: GatedService) -> None:
    gate.release(2, 0.8, broken="2")
    assert gate.version(2).stage == "failed" and not any(weights.get("2") for weights in gate.history)
    gate.release(3, 0.8)
    assert gate.history[-1] == {"1": 90, "3": 10}


def test_a_pause_holds_a_promotion_but_not_the_rollback_of_a_crashing_canary(gate: GatedService) -> None:
    gate.release(2, 0.8)
    set_paused(gate.organization, None, gate.alice, True)
    gate.serve(2, 100, minutes=11)
    gate.service.sightings.create(kind="restart", at=timezone.now(), object="Pod/prices-version-2-a-b", message="OOM")
    gate.run(broken="2")
    assert (gate.version(2).stage, gate.history[-1]) == ("rolled_back", {"1": 100})


def test_the_live_version_can_be_stopped_only_while_it_fails(gate: GatedService) -> None:
    assert gate.post("reject", 1) == "model.wrong_stage"
    Service.objects.update(verdict="failed")
    assert not gate.post("reject", 1)
    gate.release(2, 0.95, broken="1")
    assert gate.history[-1] == {"2": 100}


def test_versions_from_before_the_gate_keep_their_names_and_weights() -> None:
    gate = GatedService()
    own = [{"version": name, "weight": weight, "claim": "models"} for name, weight in (("1", 75), ("blue", 25))]
    Service.objects.update(values={"promotion": SETTINGS, "models": own})
    gate.release(1, 0.9)
    assert gate.history[-1] == {"1": 68, "blue": 22, gate.version(1).name: 10}
    gate.post("reject", 1)
    gate.run()
    assert gate.service.values["models"] == own


def test_drift_starts_the_job_once_in_a_cooldown(gate: GatedService) -> None:
    assert "has no job train" in selectors.overview(gate.service)["retraining_note"]
    job = factories.service(gate.organization, "train", cluster=gate.service.cluster)
    job.version.definition = {"runs": {"cronJob": "{fullname}"}}
    job.version.save()
    gate.run()
    assert not gate.service.retrainings.exists()
    gate.run(drifting=["area"])
    assert gate.service.retrainings.get().reason == "The inputs of prices have drifted: area."
    assert "cooldown" in selectors.overview(gate.service)["retraining_note"]


def test_a_gated_service_is_not_copied_without_its_versions(gate: GatedService) -> None:
    with pytest.raises(CannotCopy, match="(?i)promotion rules"):
        request_copy(gate.service, gate.alice, factories.cluster(gate.organization))


def test_the_series_of_the_package_are_scoped_to_a_version_and_not_cut_off(gate: GatedService) -> None:
    class ManySeries:
        def ask_service(self, namespace: str, service: str, path: str, query: dict, **options: Any) -> Any:
            assert 'pod=~"prices-version-(1)-' in query["query"]
            return {"data": {"result": [{"metric": {}, "values": [[int(query["start"]), "1"]]}] * 720}}

    meter = VersionMeter(ManySeries(), gate.service, ["1"], timezone.now())
    assert meter.served(timezone.now()) == ServedRequests(720, 720, 720, False)
    assert len(meter.read("training")) == len(meter.read("current")) == 720
