"""What runs is what was approved, and the rule follows data and passwords to other clusters."""

from __future__ import annotations

from importlib import import_module
from uuid import uuid4

import pytest
from django.apps import apps
from django.db.models import F

from anywhere.clusters.models import Cluster
from anywhere.operations.models import Operation
from services.approvals import errors
from services.backups import actions as backups
from services.backups.models import PendingRestore
from services.builds.models import PushTrigger
from services.consoles.access import get_service_for_console
from services.core.models import Service
from services.core.selectors import previews
from services.standbys.models import Standby
from tests.services.approvals.routes import NIGHTLY, NOTE
from tests.services.core.operations.conftest import render
from tests.services.core.operations.disruptions import PAUSE, declare_disruption
from tests.services.moves.two_clusters import end
from tests.support import factories, fakes

pytestmark = pytest.mark.ci

HOOKS = {"export": "dump", "import": "fetch-and-run $HOST"}
SET = "apiVersion: anywhere/v1\nkind: Set\nname: shop\ncluster: {cluster}\nnamespace: {name}\n---\n"
DOCUMENT = "apiVersion: anywhere/v1\nkind: Service\nname: {name}\npackage: store\nvalues: {values}\n"


def files(name, values, cluster):
    return {"files": [{"name": "a.yaml", "text": (SET + DOCUMENT).format(name=name, values=values, cluster=cluster)}]}


def path(service, rest=""):
    return f"services/{service.pk}/{rest}"


def edit(company, service, values):
    assert company.bob.patch(f"/api/v1/{path(service)}", {"values": values}).status_code == 202
    end(Operation.objects.latest("created_at"))
    company.observe()


def send(company, how, source, cluster):
    """Return the request that takes a service's data or secrets to a cluster."""
    if how == "restore":
        company.back_up(source)
        return company.ask(path(source, "volume-backups/restore/"), {"name": "twin", "cluster": str(cluster.pk)})
    if how == "standbys":
        company.archive()
    return company.ask(path(source, f"{how}/"), {"cluster": cluster.name})


def twin_on_staging(company, how):
    assert company.approve(send(company, how, company.db, company.staging)) == "approved"
    Operation.objects.update(state="succeeded")
    Service.objects.update(applied_generation=F("generation"))
    company.observe()
    return company.staging.services.get()


def without_volumes(request):
    secret, workload = render(request)
    del workload["spec"]["volumeClaimTemplates"]
    return [secret, workload]


def shown(company, request):
    return str(company.olga.get(request).json()["plan"])


CHANGES = {
    "image": lambda company, tool: edit(company, tool, {"image": "store:1.1"}),
    "secret": lambda company, tool: edit(company, tool, {"auth": {"password": "another-password"}}),
    "hook": lambda company, tool: backups.save_hooks(tool, HOOKS),
    "policy": lambda company, tool: factories.policy(tool, spec=NIGHTLY),
    "polling": lambda company, tool: PushTrigger.objects.create(service=tool, poll=True),
}


@pytest.mark.parametrize(
    ("how", "change"), [*(("move", name) for name in CHANGES), ("copies", "secret"), ("restore", "hook")]
)
def test_a_change_of_the_source_outdates_the_request(company, how, change):
    tool = company.on_staging("tool")
    request = send(company, how, tool, company.production)
    CHANGES[change](company, tool)
    assert company.approve(request) == "approval.outdated"
    assert not company.production.services.exclude(name="db").exists()


@pytest.mark.parametrize("how", ["move", "copies", "standbys"])
def test_another_cluster_under_the_same_name_outdates_the_request(company, how):
    request = send(company, how, company.db, company.staging)
    assert "staging does not require approval" in shown(company, request)
    company.forget_inventories()
    assert company.bob.patch(f"/api/v1/clusters/{company.staging.pk}/", {"name": "former"}).status_code == 200
    Cluster.objects.filter(pk=company.add_cluster("own").pk).update(name="staging")
    assert company.approve(request) == "approval.outdated"


def test_the_plan_of_a_move_shows_what_would_run_and_no_secret(company):
    tool = company.on_staging("tool", values={"image": "store:1.7", "auth": {"password": "{{ hunter2-hunter2 }}"}})
    backups.save_hooks(tool, HOOKS)
    plan = shown(company, send(company, "move", tool, company.production))
    assert [text for text in ("store:1.7", "fetch-and-run", "has a template", "hunter2") if text in plan] == [
        "store:1.7", "fetch-and-run", "has a template",
    ]  # fmt: skip


def test_a_service_on_its_way_to_the_cluster_is_guarded_already(company):
    tool = company.on_staging("tool")
    assert company.approve(send(company, "move", tool, company.production)) == "approved"
    company.ask(path(tool), NOTE, "patch")
    company.ask(path(tool, "policies/"), {"kind": "schedule", "spec": NIGHTLY})
    company.ask(f"{company.org}apply/", files("tool", "{note: new}", "staging"))


def test_a_move_to_the_cluster_fails_if_a_push_or_a_policy_changes_its_service(company):
    for cell in fakes.FAKES.clusters.values():
        cell.render = without_volumes
    tool = company.on_staging("tool")
    company.approve(send(company, "move", tool, company.production))
    company.world.change(tool, values={"image": "store:1.1"})
    move = end(Operation.objects.get(kind="move"))
    assert (move.state, "changed" in move.error["detail"]) == ("failed", True), move.error
    assert not company.production.services.filter(name="tool").exists()


def test_a_promotion_shows_the_settings_that_come_to_the_cluster_and_keeps_them_as_they_are(company):
    primary = company.on_staging("primary")
    company.archive()
    Standby.objects.create(service=company.db, source=primary)
    request = company.ask(path(company.db, "standbys/promote/"))
    factories.policy(primary, spec=NIGHTLY)
    assert company.approve(request) == "approval.outdated"
    request = company.ask(path(company.db, "standbys/promote/"))
    assert NIGHTLY["cron"] in shown(company, request) and company.approve(request) == "approved"
    company.ask(path(primary, "policies/"), {"kind": "schedule", "spec": NIGHTLY | {"cron": "0 4 * * *"}})


def test_a_moved_twin_stays_guarded_and_a_service_that_has_left_the_cluster_does_not(company):
    third = company.add_cluster("third")
    for cell in fakes.FAKES.clusters.values():
        cell.render = without_volumes
    tool = company.world.installed("tool")
    company.observe()
    company.approve(send(company, "copies", tool, company.staging))
    end(Operation.objects.latest("created_at"))
    company.observe()
    for source, target in ((company.staging.services.get(), third), (tool, company.staging)):
        assert company.approve(send(company, "move", source, target)) == "approved"
        move = end(Operation.objects.filter(kind="move").latest("created_at"))
        assert move.state == "succeeded", move.error
    company.ask(path(third.services.get()), NOTE, "patch")
    left = company.staging.services.get(state="present")
    assert company.bob.patch(f"/api/v1/{path(left)}", NOTE).status_code == 202


def test_the_second_person_reads_what_a_change_interrupts(company):
    declare_disruption(company.world)
    company.approve(company.ask(f"{company.org}apply/", files("shop", "{}", "production")))
    end(Operation.objects.get(kind="apply_set"))
    for values, is_told in (({"replicas": 3}, True), ({"note": "a"}, False)):
        by_file = company.ask(f"{company.org}apply/", files("shop", values, "production"))
        direct = company.ask(path(company.db), {"values": values}, "patch")
        assert [PAUSE in shown(company, request) for request in (by_file, direct)] == [is_told] * 2


def test_newer_files_of_a_set_outdate_the_request_for_older_ones(company):
    def apply(note, cluster="production"):
        return f"{company.org}apply/", files("shop", f"{{note: {note}}}", cluster)

    company.approve(company.ask(*apply("first")))
    end(Operation.objects.get(kind="apply_set"))
    older, newer = company.ask(*apply("second")), company.ask(*apply("third"))
    address, body = apply("first")
    company.bob.post(f"/api/v1/{address}", body | {"dry_run": True})
    assert [company.olga.get(one).json()["state"] for one in (older, newer)] == ["outdated", "waiting"]
    assert company.bob.post(f"/api/v1/{address}", body).json()["operation"] is None  # the commits are reverted
    assert company.approve(newer) == "approval.not_waiting"


@pytest.mark.parametrize("how", ["restore", "standbys", "copies"])
def test_a_twin_on_another_cluster_is_guarded_like_its_source(company, how):
    twin, bob = twin_on_staging(company, how), company.member.user
    limited = factories.machine_client(company.organization, "credentials", cluster_id=company.staging.pk)
    assert "on production" in shown(company, company.ask(path(twin, "connect/reveal/"), client=limited))
    pytest.raises(errors.ApprovalRequired, get_service_for_console, bob, twin.pk)
    company.ask(path(twin), {"values": {"image": "store:1.1"}}, "patch")
    assert previews.is_withheld(twin.cluster, bob, twin.version, {"note": "{{ .Values.auth }}"}, twin)
    bound = {"bindings": {"database": f"{twin.name}-binding.{twin.namespace}"}}
    company.ask(f"{company.org}services/", {"package": "store", "name": "app", "cluster": "staging", "values": bound})
    company.ask(f"{company.org}apply/", files("app", bound, "staging"))
    Cluster.objects.update(needs_approval=False)
    assert get_service_for_console(bob, twin.pk) == twin


def test_the_rule_follows_to_a_twin_of_a_twin(company):
    twin, third = twin_on_staging(company, "restore"), company.add_cluster("third")
    assert company.approve(send(company, "restore", twin, third)) == "approved"
    company.ask(path(third.services.get()), NOTE, "patch")


def test_the_original_of_a_copy_can_be_changed_but_its_password_is_that_of_production(company):
    tool, other = company.on_staging("tool"), company.on_staging("other")
    assert company.approve(send(company, "copies", tool, company.production)) == "approved"
    company.ask(path(tool, "connect/reveal/"))
    assert company.bob.patch(f"/api/v1/{path(tool)}", NOTE).status_code == 202
    assert get_service_for_console(company.member.user, other.pk) == other


@pytest.mark.parametrize("how", ["restore", "standbys", "copies"])
def test_twins_of_an_earlier_version_are_found(company, how):
    namesake, company.staging = company.on_staging("db"), company.add_cluster("third")
    twin = twin_on_staging(company, how)
    PendingRestore.objects.all().delete()
    Service.objects.filter(pk=twin.pk).update(family=uuid4(), origins=[])
    import_module("services.approvals.migrations.0004_existing_twins").record_twins(apps, None)
    family = Service.objects.filter(family=company.db.family)
    assert (family.count(), family.get(pk=twin.pk).origins) == (2, [str(company.production.pk)])
    assert not family.filter(pk=namesake.pk).exists()
