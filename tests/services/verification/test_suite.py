"""The conformance suite in memory: what passes, what fails, what is published, and that nothing is left."""

from __future__ import annotations

import json
from itertools import cycle

import pytest
from django.utils import timezone

from anywhere.accounts.models import Membership, Role
from anywhere.clusters.models import Cluster
from anywhere.operations import actions as operations
from anywhere.operations.models import ACTIVE, Operation
from catalog.models import Package, Provider
from services.alerting.models import ActiveRule, RuleRound
from services.core.models import Service
from services.verification import errors
from services.verification.operations import disturbances
from services.verification.rules import volumes
from tests.services.core.operations import conftest as store
from tests.services.core.operations.conftest import Killed, let_pass, world
from tests.services.verification.ledgers import (
    EVERYTHING,
    SUITE,
    _short_waits,
    cell,
    follow_requests,
    having,
    publish,
    request,
    run_suite,
    shown,
    storage,
)
from tests.support import factories

__all__ = ["_short_waits", "cell", "storage", "world"]
pytestmark = [pytest.mark.release("commands"), pytest.mark.django_db(transaction=True)]
UNCONDITIONAL = ["install", "pod", "all", "full", "group"]


def monitor(world):
    Cluster.objects.update(prometheus={"namespace": "monitoring", "service": "prometheus", "port": 9090})
    RuleRound.objects.create(cluster=world.cluster, began_at=timezone.now(), evaluated_at=timezone.now())


def evaluate_rules(world, parent):
    follow_requests(world, parent)
    ActiveRule.objects.all().delete()
    if any(disturbances.MISSING_TAG in str(pod["spec"]) for pod in world.cell.of("Pod")):
        ActiveRule.objects.create(service=Service.objects.get(state="present"), rule="Down", since=timezone.now())


def test_a_sound_package_passes_every_check_and_its_card_says_so(world, storage):
    publish(world, "0.9.0", **EVERYTHING)
    publish(world, **EVERYTHING, volumeBackups=[{"note": "Functions are not backed up."}])
    monitor(world)
    parent, checks = run_suite(world, evaluate_rules, lose_node=True)
    assert (parent.state, having(checks, "passed")) == ("succeeded", list(checks)), parent.result["report"]
    assert all(check["acknowledged"] and check["lost"] == 0 for check in checks.values())
    assert (checks["pod"]["pause_seconds"], world.cell.killed[:4]) == (5.1, ["1", "0", "1", "2"])
    (avoiding,) = (job["affinity"] for job in world.cell.jobs if "NotIn" in str(job.get("affinity")))
    assert "['n1']" in str(avoiding) and not world.cell.is_off()
    (card,) = factories.client(world.owner).get("/api/v1/catalog/packages/?q=ring").json()["results"]
    assert card["conformance"]["promises"] == ["High availability", "Backup and restore", "Password rotation"]
    assert card["conformance"]["caveats"] == ["Functions are not backed up."]
    assert shown(world, "ring/?version=0.9.0") is None
    publish(world, "1.1.0")
    assert shown(world) is None


def test_what_cannot_be_checked_says_why_and_promises_nothing(world):
    publish(world, monitoring=EVERYTHING["monitoring"])
    del world.cell.objects["v1", "Node", "", "n1"]
    world.cell.flaws = {"slow"}
    parent, checks = run_suite(world, lose_node=True)
    assert (parent.state, having(checks, "passed")) == ("succeeded", [*UNCONDITIONAL, "out", "grow"])
    reasons = [checks[name]["detail"] for name in ("backup", "restore", "node", "in", "alert", "upgrade")]
    assert reasons == [
        errors.NO_STORAGE, errors.NO_BACKUP, errors.ONE_NODE, "Data would be lost.", errors.NO_MONITORING,
        errors.NO_PREVIOUS,
    ]  # fmt: skip
    assert shown(world)["promises"] == [] and "120 s" in shown(world)["caveats"][0]


@pytest.mark.parametrize(
    ("flaw", "failing", "code"),
    [
        ("mute", "install", "no_writes"),
        ("invents", "install", "never_written"),
        ("empty-export", "restore", "writes_lost"),
        ("keeps-password", "rotate", "not_rotated"),
        ("forgetful", "pod", "writes_lost"),
        ("ledger-dies", "pod", "ledger_lost"),
        ("single", "node", "no_writes"),
        ("torn-when-full", "full", "no_writes"),
        ("wants-privacy", "group", "no_writes"),
        ("blind", "alert", "no_alert"),
    ],
)
def test_a_flaw_fails_its_check(world, storage, flaw, failing, code):
    publish(world, **EVERYTHING)
    monitor(world)
    world.cell.flaws = {flaw}
    parent, checks = run_suite(world, lose_node=True)
    assert (parent.state, having(checks, "failed")) == ("failed", [failing]), parent.result["report"]
    assert f"[conformance.{code}]" in parent.result["report"] and not world.cell.is_off()
    assert checks["upgrade"]["detail"] == errors.AFTER_FAILURE
    assert checks[failing]["title"] in shown(world)["caveats"][0]
    assert world.cell.applied[0]["auth"]["password"] not in str(parent.result)


@pytest.mark.parametrize(("flaw", "why"), [("graceful", "It shut down cleanly."), ("immortal", "It kept running.")])
def test_a_server_that_has_not_crashed_is_no_pass(world, flaw, why):
    publish(world)
    world.cell.flaws = {flaw}
    _, checks = run_suite(world)
    found = {(checks[name]["outcome"], checks[name]["detail"]) for name in ("pod", "all")}
    assert found == {("not_checked", errors.not_killed("main", why))}


def test_a_folder_on_the_disk_of_a_node_is_not_filled(world):
    publish(world)
    world.cell.flaws = {"node-disk"}
    _, checks = run_suite(world)
    assert (checks["full"]["outcome"], checks["full"]["detail"]) == ("not_checked", volumes.SHARED)
    assert world.cell.volume_verbs == ["inspect", "share"]


def test_a_result_from_before_a_check_existed_still_shows(world):
    version = publish(world)
    run_suite(world)
    version.refresh_from_db()
    version.conformance["checks"] = [one for one in version.conformance["checks"] if one["name"] in ("install", "pod")]
    version.save()
    assert [one["title"] for one in shown(world)["checks"]] == ["Install", "Kill a pod"]


def test_a_package_fails_that_loses_its_data_when_it_grows(world):
    publish(world)
    world.cell.flaws = {"grows-empty"}
    _, checks = run_suite(world)
    assert having(checks, "failed") == ["grow"] and checks["grow"]["lost"] > 0


def test_the_previous_version_is_installed_without_the_values_that_are_new(world):
    def files(**tuning):
        schema = json.loads(store.SCHEMA)
        schema["properties"]["tuning"] = {"properties": {key: {} for key in tuning}, "additionalProperties": False}
        return {"values.schema.json": json.dumps(schema), "values.yaml": f"{store.VALUES}\ntuning: {tuning}\n"}

    publish(world, "0.9.0", files=files(old=1))
    publish(world, files=files(old=1, new=1), conformance=SUITE | {"values": {"tuning": {"old": 2, "new": 2}}})
    _, checks = run_suite(world)
    assert checks["upgrade"]["outcome"] == "passed"
    applied = [values["tuning"] for values in world.cell.applied]
    assert applied[0] == {"old": 2, "new": 2} and {"old": 2} in applied


@pytest.mark.parametrize(("declared", "seconds"), [({}, "10"), ({"silenceSeconds": 60}, "60")])
def test_a_package_says_how_long_its_writer_may_be_silent(world, declared, seconds):
    publish(world, conformance=SUITE | {"ledger": SUITE["ledger"] | declared})
    world.cell.flaws = {"mute"}
    run_suite(world)
    assert {"name": "SILENCE", "value": seconds} in world.cell.jobs[0]["containers"][0]["env"]


def test_a_growth_that_the_package_refuses_is_not_checked(world):
    publish(world, scaling=[], guards=[{"path": "replicas", "rule": "no-change", "reason": "Fixed.", "way": "Copy."}])
    _, checks = run_suite(world)
    assert (checks["grow"]["outcome"], checks["grow"]["detail"]) == ("not_checked", errors.GROWTH_REFUSED)


@pytest.mark.parametrize(("flaws", "outcome"), [(set(), "passed"), ({"empty-export"}, "failed")])
def test_only_the_count_is_compared_where_backups_leave_the_ledger_out(world, storage, flaws, outcome):
    publish(world, conformance={**SUITE, "backedUp": False}, drill=[{"count": "count", "unit": "queues"}])
    world.cell.flaws = flaws
    _, checks = run_suite(world)
    assert (checks["restore"]["outcome"], shown(world)["caveats"][-1]) == (outcome, errors.DATA_LEFT_OUT)


@pytest.mark.parametrize(("asked", "why"), [(False, errors.NODE_NOT_REQUESTED), (True, errors.NODE_STAYED_ON)])
def test_a_node_that_stays_on_is_no_pass(world, asked, why):
    publish(world)
    _, checks = run_suite(world, lambda _, parent: let_pass(parent, 600 * asked), lose_node=asked)
    assert (checks["node"]["outcome"], checks["node"]["detail"]) == ("not_checked", why)


@pytest.mark.parametrize("check", ["backup", "rotate", "node"])
def test_a_cancelled_suite_leaves_and_publishes_nothing(world, storage, check):
    def cancel(_, parent):
        if any(step["name"].endswith(check) and step["state"] == "running" for step in parent.steps):
            operations.cancel(parent)

    publish(world, **EVERYTHING)
    parent, checks = run_suite(world, cancel, lose_node=True)
    assert (parent.state, parent.error["detail"], checks) == ("cancelled", errors.REMOVED, {})


def test_a_suite_whose_workers_are_killed_goes_on_and_kills_no_pod_twice(world):
    calls, deaths = cycle([3, 6, 9, 12, 15, 20]), []

    def die():
        if Operation.objects.filter(parent__isnull=False, state__in=ACTIVE).exists():  # only the suite's own worker
            return world.cell.plan(2, die)
        deaths.append(True)
        raise Killed

    def kill(world, parent):
        follow_requests(world, parent)
        world.cell.plan(next(calls), die)

    publish(world, role=EVERYTHING["role"], scaling=[])
    parent, checks = run_suite(world, kill, lose_node=True)
    assert (parent.state, having(checks, "passed")) == (
        "succeeded",
        ["install", "pod", "all", "node", "full", "group", "grow"],
    )
    assert sorted(world.cell.killed) == ["0", "0", "1", "1", "1", "2", "2"] and len(deaths) > 5


def test_only_an_owner_of_the_provider_publishes(world):
    publish(world)
    Membership.objects.filter(user=world.owner).update(role=Role.MEMBER)
    assert (
        request(world, publish=True).json()["detail"]
        == errors.not_the_provider(Package.objects.get(name="ring").reference).detail
    )
    Membership.objects.filter(user=world.owner).update(role=Role.VIEWER)
    assert request(world).status_code == 403
    Membership.objects.filter(user=world.owner).update(role=Role.OWNER)
    Package.objects.update(listing="public")
    for owner in (world.owner, factories.user()):  # their other organization, and a stranger's
        Provider.objects.update(organization=factories.organization(owner=owner))
        assert request(world, publish=True).json()["code"] == "verification.not_possible"
    assert request(world).status_code == 202


def test_a_run_publishes_nothing_unless_it_is_asked_to(world):
    publish(world)
    _, checks = run_suite(world, publish=False)
    assert checks == {}


def test_a_file_in_an_uploaded_chart_is_no_result(world):
    publish(world)
    parent, _ = run_suite(world)
    (result,) = parent.result["conformance"]
    other = factories.provider(world.organization)
    assert publish(world, provider=other, files={"conformance.json": str(result).replace("'", '"')}).conformance is None


@pytest.mark.parametrize(
    ("body", "field"),
    [
        ({"packages": []}, "packages"),
        ({"conformance": False, "publish": True}, "publish"),
        ({"conformance": False, "lose_node": True}, "lose_node"),
        ({"packages": ["ring", "store"], "version": "1.0.0"}, "version"),
    ],
)
def test_an_option_without_effect_is_refused(world, body, field):
    assert request(world, **body).json()["fields"].keys() == {field}


def test_a_package_without_a_ledger_is_refused(world):
    assert request(world, packages=["store"]).json()["detail"] == errors.no_suite("store", "1.0.0").detail
