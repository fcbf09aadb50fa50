"""Whatever people, policies and edits have done, one apply makes the clusters match the files."""

from __future__ import annotations

from typing import Any

import pytest

from anywhere.clusters.models import Cluster
from anywhere.kubernetes.errors import Invalid
from anywhere.operations.models import Operation
from services.core import tasks
from services.core.actions import service_requests
from services.core.models import Service
from services.rollouts.actions.update_choices import choose_updates
from services.standbys.errors import FormerPrimary
from tests.services.core.operations.conftest import World, work, world  # noqa: F401
from tests.services.moves.two_clusters import cell, west  # noqa: F401
from tests.services.sets.simulation import SET, Fleet, History, amounts, domain, host_of
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
HOST = "shop.example.org"


@pytest.fixture
def fleet(world: World, west: Any, settings: Any, monkeypatch: pytest.MonkeyPatch) -> Fleet:  # noqa: F811
    settings.OPERATION_HEARTBEAT_SECONDS = 60  # its thread does not see the test's transaction
    monkeypatch.setattr("anywhere.operations.lease.check_cancelled", lambda heartbeats: None)
    return Fleet(world)


def follow_refusals(history: History) -> None:
    """Do what the two documented refusals ask for, and only where they are due."""
    fleet = history.fleet
    for name in sorted(history.moved & set(history.files)):
        if (service := history.service(history.files[name])) and history.files[name]["cluster"] != "west":
            assert "west" in fleet.send([SET, {**history.files[name], "bindings": {}}], dry_run=True)["detail"]
        history.files[name]["cluster"] = "west"
    for document in history.files.values():  # a binding does not cross clusters
        source = history.files.get((document.get("bindings") or {}).get("database", "").rpartition("/")[2])
        if source and source["cluster"] != document["cluster"]:
            document["bindings"] = {}
    history.moved.clear()
    holders = {
        name for host, name in fleet.routes() if name not in history.files or host_of(history.files[name]) != host
    }
    for service in Service.objects.filter(name__in=holders, state="present", suspension="suspended"):
        if f"{service.name}, which is suspended" in fleet.send(history.documents(), dry_run=True, prune=True).get(
            "detail", ""
        ):
            assert fleet.ask(service, "resume/")


def converge(history: History) -> None:
    """Apply the files once, and check everything."""
    fleet, files = history.fleet, history.files
    follow_refusals(history)
    present = Service.objects.filter(state="present")
    before = {one.pk: amounts(fleet.released(one)) for one in present if one.is_installed and one.applied_generation}
    others = list(present.filter(pk__in=history.others).order_by("pk").values_list("pk", "generation", "suspension"))
    suspended = set(present.filter(name__in=files).exclude(suspension="").values_list("pk", flat=True))
    print("apply", [(line["name"], line["action"]) for line in fleet.apply(history.documents(), prune=True)])

    diff = fleet.send(history.documents(), prune=True, dry_run=True)
    assert diff.get("differs") is False, diff
    own = list(present.exclude(pk__in=history.others).exclude(name="anchor"))
    assert sorted((one.name, one.cluster.name) for one in own) == sorted(
        (name, files[name]["cluster"]) for name in files
    )
    assert others == list(
        present.filter(pk__in=history.others).order_by("pk").values_list("pk", "generation", "suspension")
    )
    assert {one.pk for one in own if one.suspension} == suspended - history.others
    history.assert_unchanged_by(*map(fleet.export, own))
    running = [one for one in own if not one.suspension]
    for service in running:
        document, released = files[service.name], fleet.released(service)
        assert released.get("note") == document["values"].get("note")
        least = zip(amounts(document["values"]), before.get(service.pk, (1, 1, 0)), strict=True)
        assert amounts(released) == tuple(map(max, least))
        assert not released["follow"] and service.labels == document.get("labels", {})
        kinds = sorted(one["kind"] for one in document.get("policies", []))
        assert sorted(service.policies.values_list("kind", flat=True)) == kinds
    stopped = {one.name for one in own if one.suspension}
    wanted = sorted((host_of(files[one.name]), one.name) for one in running if host_of(files[one.name]))
    assert [route for route in fleet.routes() if route[1] not in stopped] == wanted


@pytest.mark.release("commands")
@pytest.mark.parametrize("seed", range(6))
def test_one_apply_converges_after_any_history(fleet: Fleet, seed: int) -> None:
    history = History(fleet, seed)
    converge(history)
    for event in history.random.sample(History.EVENTS, len(History.EVENTS)):
        history.happen(event)
        if history.random.random() < 0.25:
            converge(history)
    converge(history)
    for document in history.files.values():  # what has waited for a resumption arrives without another apply
        if (service := history.service(document)) and service.suspension:
            assert fleet.ask(service, "resume/")
            assert fleet.released(service).get("note") == document["values"].get("note")
    assert len(history.happened) > len(History.EVENTS) / 2, history.happened


def present() -> list[str]:
    return sorted(f"{one.cluster.name}/{one.namespace}" for one in Service.objects.filter(state="present"))


def test_folders_with_one_name_prune_and_supersede_only_their_own_place(fleet: Fleet) -> None:
    east, far = [SET, fleet.document("web")], [SET, fleet.document("web", cluster="west")]
    assert all(fleet.send(files)["operation"] for files in (east, far))
    fleet.work()
    assert set(Operation.objects.values_list("state", flat=True)) == {"succeeded"}
    for marks in (None, {"name": "shop", "file": "a.yaml", "is_created": True}):  # the second is an earlier portal's
        if marks:
            Service.objects.update(managed_by=marks)
        own, other = fleet.apply(far, prune=True)
        assert (own["action"], other["action"], other["cluster"], len(other["notes"])) == (
            "none",
            "keep",
            fleet.home,
            1,
        )
    fleet.apply([SET, fleet.document("api")], prune=True)
    assert present() == sorted([f"{fleet.home}/api", "west/web"])
    fleet.apply([{**SET, "cluster": "west"}], prune=True, allow_empty=True)
    assert present() == [f"{fleet.home}/api"]


@pytest.mark.parametrize("how", ["move", "promotion"])
def test_the_folder_of_the_former_cluster_does_not_prune_a_successor(fleet: Fleet, how: str) -> None:
    east, far = [{**SET, "cluster": fleet.home}, fleet.document("web")], {**SET, "cluster": "west"}
    fleet.apply([*east, fleet.document("db")])
    db = Service.objects.get(name="db")
    if how == "move":
        assert fleet.ask(db, "move/", {"cluster": "west", "services": [db.pk]})
    else:
        assert fleet.ask(fleet.add_standby(db), "standbys/promote/")
    assert [line["action"] for line in fleet.apply(east, prune=True)] == ["none", "keep"]
    fleet.apply([far, fleet.document("db", cluster="west")], prune=True)
    assert "west/db" in present()
    fleet.apply([far], prune=True, allow_empty=True)
    assert "west/db" not in present()


def test_a_service_that_two_folders_describe_does_not_make_them_one_set(fleet: Fleet) -> None:
    for stage in ("production", "staging"):
        shared = fleet.document("monitoring", namespace="monitoring")
        fleet.apply([{**SET, "namespace": stage}, fleet.document("web"), shared], prune=True)
    assert len(present()) == 3


def test_a_set_that_spans_clusters_prunes_its_last_service_on_one(fleet: Fleet) -> None:
    fleet.apply([SET, fleet.document("a"), fleet.document("b", cluster="west")])
    fleet.apply([SET, fleet.document("a")], prune=True)
    assert present() == [f"{fleet.home}/a"]


def test_a_renamed_service_gets_the_domain_only_once_it_is_ready_also_with_approval(fleet: Fleet) -> None:
    fleet.apply([SET, fleet.document("old", values=domain(HOST))])
    renamed = [SET, fleet.document("new", values=domain(HOST))]
    fleet.cells[fleet.home].fail("install_or_upgrade", Invalid("No."))
    failed = fleet.send(renamed, prune=True)
    fleet.work()
    assert [step["state"] for step in Operation.objects.get(pk=failed["operation"]["id"]).steps] == [
        "failed",
        *["skipped"] * 3,
    ]
    assert fleet.routes() == [(HOST, "old")]

    owner = fleet.client
    Cluster.objects.update(needs_approval=True)
    fleet.client = factories.machine_client(fleet.world.organization, "deploy")
    held = fleet.send(renamed, prune=True)["approval"]["id"]
    owner.post(f"/api/v1/organizations/{fleet.world.organization.slug}/approvals/{held}/approve/", {})
    fleet.work()
    assert (fleet.routes(), present()) == ([(HOST, "new")], [f"{fleet.home}/new"])


def test_the_change_of_a_suspended_service_waits_for_its_resumption(fleet: Fleet) -> None:
    def files(**values: Any) -> list[Any]:
        return [SET, fleet.document("report", values=values), fleet.document("web", values={"note": values["note"]})]

    fleet.apply(files(note="1"))
    report, web = Service.objects.order_by("name")
    assert fleet.ask(report, "suspend/")
    fleet.apply(files(note="2", size="9Gi"))
    line = fleet.apply(files(note="2", size="2Gi"))[0]  # the volume has not grown yet
    assert (line["action"], len(line["notes"])) == ("change", 1)
    assert (fleet.released(report)["note"], fleet.released(web)["note"]) == ("1", "2")
    resume = service_requests.request_resume(report, fleet.world.owner)
    tasks.finish_late()
    assert work(resume) == "succeeded"
    tasks.finish_late()
    assert work(Operation.objects.get(state="queued")) == "succeeded"
    assert (fleet.released(report)["note"], fleet.released(report)["size"]) == ("2", "2Gi")


def test_an_export_pins_no_version_that_a_publisher_rolls_out_and_a_policy_replaces_that_choice(fleet: Fleet) -> None:
    fleet.apply([SET, fleet.document("db")])
    choose_updates(Service.objects.get(), fleet.world.owner, automatic=True, window=None)
    assert "version:" not in fleet.export(Service.objects.get())
    fleet.apply([SET, fleet.document("db", policies=[{"kind": "updates", "level": "patch"}])])
    assert not hasattr(Service.objects.get(), "update_choice")


def test_no_file_from_before_a_promotion_undoes_it(fleet: Fleet) -> None:
    before = [SET, fleet.document("db", deletionProtection=True)]
    fleet.apply(before)
    standby = fleet.add_standby(Service.objects.get())
    export = fleet.export(standby)
    assert fleet.ask(standby, "standbys/promote/")
    fleet.apply([SET, export], prune=True)
    assert (len(present()), fleet.released(standby)["follow"]) == (2, False)
    assert fleet.send(before, prune=True)["code"] == FormerPrimary.code


def test_variables_arrive_as_typed(fleet: Fleet) -> None:
    env = "{A: 1.10, B: no, C: 007, D: 1e3, N: 1, PORT: 80, DEBUG: true, BIG: 12345678901234567891, Q: '1'}"
    text = (
        f"{{apiVersion: anywhere/v1, kind: Service, name: db, package: store, cluster: west, values: {{env: {env}}}}}\n"
    )
    fleet.apply([SET, text])
    assert fleet.released(Service.objects.get())["env"] == {
        "A": "1.10", "B": "no", "C": "007", "D": "1e3", "N": 1, "PORT": 80, "DEBUG": True,
        "BIG": "12345678901234567891", "Q": "1",
    }  # fmt: skip
    assert not fleet.send([SET, fleet.export(Service.objects.get())], dry_run=True)["differs"]
