"""A service on three clusters is changed one after the other, whatever fails, is killed or is edited meanwhile."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from datetime import timedelta
from typing import Any

import pytest
from django.db.models import F
from django.utils import timezone

from anywhere.clusters.models import Cluster, Credential
from anywhere.operations import actions as operations
from anywhere.operations.models import ACTIVE, Operation
from anywhere.operations.run import Run
from catalog.publishing.actions import publish_archive
from services.core.models import Revision, Service
from services.multicluster import rules, selectors
from services.multicluster.models import StagedChange
from services.policies.operations import sweep
from tests.catalog.archives import chart
from tests.services.core.operations import conftest as core
from tests.services.core.operations.conftest import Cell, Killed, World, cell, due, work, world  # noqa: F401
from tests.support import factories, fakes

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
NEW = {"values": {"note": "new"}}
SEEN = {"workloads": [], "claims": []}


class Fleet:
    """The service `web` on the clusters a, b and c. The test plays the watcher and the workers."""

    def __init__(self, world: World) -> None:  # noqa: F811
        self.world, self.client = world, factories.client(world.owner)
        self.cells = {"a": world.cell}
        self.is_sick: Callable[[Service], bool] = lambda _: False
        Cluster.objects.update(name="a")
        self.address = f"/api/v1/services/{world.installed('web').pk}/copies/"
        self.observe()
        for name in "bc":
            self.cluster(name)
            assert self.end(self.post("", cluster=name)).state == "succeeded"

    def cluster(self, name: str) -> None:
        facts = {"inventory": core.inventory(), "inventory_at": timezone.now()}
        row = factories.cluster(self.world.organization, name, server=f"https://{name}.example:6443", **facts)
        credential = Credential(cluster=row, purpose="portal", kind="token")
        credential.secret = {"token": "t"}
        credential.save(force_insert=True)
        self.cells[name] = fakes.FAKES.clusters[row.server] = Cell()

    def on(self, cluster: str) -> Service:
        return Service.objects.get(name="web", cluster__name=cluster)

    def post(self, verb: str, status: int = 202, **body: Any) -> Any:
        answer = self.client.post(self.address + verb, body, format="json")
        assert answer.status_code == status, answer.json()
        return Operation.objects.get(pk=answer.json()["id"]) if status == 202 else answer.json()

    def observe(self) -> None:
        """Write each copy's health, after a minute in which nothing else happened."""
        Revision.objects.update(created_at=F("created_at") - timedelta(minutes=1))
        Service.objects.update(created_at=F("created_at") - timedelta(minutes=1))
        for copy in Service.objects.select_related("cluster"):
            verdict = "failed" if self.is_sick(copy) else "healthy"
            Service.objects.filter(pk=copy.pk).update(verdict=verdict, observed_at=timezone.now(), objects_seen=SEEN)

    def end(self, operation: Operation, until: Callable[[], Any] = lambda: False) -> Operation:
        """Run all operations until none is left, or until the condition holds."""
        for _ in range(150):
            active = Operation.objects.filter(state__in=ACTIVE).order_by("-created_at").first()
            if active is None or until():
                return Operation.objects.get(pk=operation.pk)
            due(active)
            with suppress(Killed):
                work(active)
            self.observe()
        raise AssertionError(Operation.objects.get(pk=operation.pk).steps)

    def notes(self) -> list[list[str | None]]:
        """Return what each cluster was given after its install."""
        return [[values.get("note") for values in one.applied[1:]] for one in self.cells.values()]

    def listed(self) -> Any:
        return self.client.get(self.address).json()


@pytest.fixture
def fleet(world: World) -> Fleet:  # noqa: F811
    return Fleet(world)


def is_broken_on(cluster: str) -> Callable[[Service], bool]:
    return lambda copy: copy.cluster.name == cluster and "note" in copy.values


def test_copies_get_the_same_secrets_and_a_change_in_the_chosen_order_and_keep_their_own_values(fleet):
    assert len({one.applied[0]["auth"]["password"] for one in fleet.cells.values()}) == 1
    fleet.end(fleet.world.change(fleet.on("b"), values={"replicas": 2, "auth": {"password": "by-hand-on-b"}}))
    listed = fleet.listed()
    assert [[one["path"] for one in copy["differences"]] for copy in listed["results"]] == [
        [], ["replicas", "auth.password"], []
    ]  # fmt: skip
    assert "by-hand-on-b" not in str(listed)

    files = {
        "values.yaml": core.VALUES, "package.yaml": core.PACKAGE, "plans/small.yaml": "replicas: 1\n",
        "values.schema.json": core.SCHEMA.replace('"pattern"', '"x-form": {"generate": "seed"}, "pattern"'),
        "templates/set.yaml": core.TEMPLATE, "templates/deployment.yaml": "",
    }  # fmt: skip
    publish_archive(fleet.world.version.package.provider, chart(files, "store", core.CHART.replace("1.0.0", "1.1.0")))
    ended = fleet.end(fleet.post("change/", version="1.1.0", clusters=["c", "b"], **NEW))
    assert ended.state == "succeeded", ended.error
    assert [one.subject_id for one in ended.children.order_by("created_at")] == [fleet.on(name).pk for name in "cb"]
    assert [fleet.on(name).version.version for name in "abc"] == ["1.0.0", "1.1.0", "1.1.0"]
    assert fleet.on("b").values == {"replicas": 2, "note": "new"}
    assert fleet.on("b").secrets["auth.seed"] == fleet.on("c").secrets["auth.seed"]
    assert StagedChange.objects.get().request is None
    assert fleet.post("continue/", 409)["code"] == "copies.nothing_left"


@pytest.mark.parametrize("is_killed", [False, pytest.param(True, marks=pytest.mark.release("commands"))])
def test_an_unhealthy_copy_is_rolled_back_and_the_change_is_continued_and_undone(fleet, monkeypatch, is_killed):
    append, seen = Run._append, set()

    def append_and_die(run: Run, event: str, **fields: Any) -> None:
        append(run, event, **fields)
        what = (run.operation.pk, event, str(fields.get("step")), str(fields.get("data", {}).get("state")))
        if is_killed and run.operation.subject_type == "copies" and what not in seen:
            seen.add(what)
            raise Killed

    monkeypatch.setattr(Run, "_append", append_and_die)
    fleet.is_sick = is_broken_on("b")
    stopped = fleet.end(fleet.post("change/", **NEW))
    assert (stopped.state, stopped.error["code"]) == ("failed", "copies.unhealthy")
    assert fleet.notes() == [["new"], ["new", None], []] and fleet.on("c").generation == 1
    assert list(StagedChange.objects.get().applied) == [str(fleet.on("a").pk)]

    fleet.is_sick = lambda _: False
    assert fleet.end(fleet.post("continue/")).state == "succeeded"
    assert fleet.notes() == [["new"], ["new", None, "new"], ["new"]]
    assert fleet.end(fleet.post("undo/")).state == "succeeded"
    assert fleet.notes() == [["new", None], ["new", None, "new", None], ["new", None]]
    assert fleet.post("undo/", 409)["code"] == "copies.nothing_left"


def test_a_copy_does_not_get_the_defaults_for_new_services(fleet):
    factories.defaults_for_new(fleet.on("a"), note="new")
    fleet.cluster("d")
    assert fleet.end(fleet.post("", cluster="d")).state == "succeeded"
    assert fleet.cells["d"].applied == fleet.cells["a"].applied


def test_an_earlier_copy_that_turns_unhealthy_stops_the_next_stage(fleet):
    fleet.is_sick = lambda copy: is_broken_on("a")(copy) and "note" in fleet.on("b").values
    assert fleet.end(fleet.post("change/", **NEW)).error["code"] == "copies.unhealthy"
    assert fleet.notes() == [["new", None], ["new"], []]


def test_a_cluster_that_does_not_answer_stops_a_change_and_not_the_undoing_of_the_others(fleet):
    def silence(name: str) -> None:
        Cluster.objects.update(reachable=True)
        Cluster.objects.filter(name=name).update(reachable=False)

    change = fleet.post("change/", **NEW)
    silence("c")
    assert fleet.end(change).error["code"] == "copies.unavailable"
    assert fleet.post("continue/", 409)["code"] == fleet.post("change/", 409, **NEW)["code"] == "copies.unavailable"
    silence("b")
    assert fleet.end(fleet.post("undo/")).error["code"] == "copies.unavailable"
    assert fleet.notes() == [["new", None], ["new"], []]
    silence("")
    assert fleet.end(fleet.post("undo/")).state == "succeeded"
    assert fleet.notes() == [["new", None], ["new", None], []]


def test_undo_leaves_out_a_copy_whose_uninstall_ends_just_after_it_was_read(fleet, monkeypatch):
    def read_before_the_end(change):
        copies = staged_copies(change)
        Service.objects.filter(cluster__name="c").update(state="uninstalled")
        return copies

    fleet.end(fleet.post("change/", **NEW))
    undo, staged_copies = fleet.post("undo/"), selectors.staged_copies
    monkeypatch.setattr(selectors, "staged_copies", read_before_the_end)
    assert (fleet.end(undo).state, fleet.notes()) == ("succeeded", [["new", None], ["new", None], ["new"]])


def test_policies_and_other_requests_wait_and_an_edit_by_hand_stops_the_change_and_stays(fleet):
    change = fleet.post("change/", watch_seconds=3600, **NEW)
    fleet.end(change, until=lambda: Operation.objects.get(pk=change.pk).steps[1]["state"] == "running")
    policy = factories.policy(fleet.on("a"))
    sweep.sweep(fleet.on("a").cluster_id, timezone.now())
    policy.refresh_from_db()
    assert policy.note == sweep.BUSY
    assert fleet.post("change/", 409, **NEW)["code"] == fleet.post("undo/", 409)["code"] == "operation.in_progress"
    fleet.world.change(fleet.on("a"), values={"note": "mine"})
    assert fleet.end(change).error["code"] == "copies.interrupted"
    assert fleet.notes() == [["new", "mine"], [], []]


def test_cancelling_stops_the_running_copy_and_undo_takes_its_change_back(fleet):
    change = fleet.post("change/", **NEW)
    work(change)
    operations.cancel(change)
    due(change)
    work(change)
    assert [one.state for one in (fleet.end(change), change.children.get())] == ["cancelled", "cancelled"]
    assert fleet.end(fleet.post("undo/")).state == "succeeded"
    assert [fleet.on(name).values for name in "abc"] == [{}, {}, {}]


def test_what_cannot_work_is_refused_before_anything_changes(fleet):
    fleet.cluster("d")
    assert fleet.post("", 409, cluster="b")["code"] == "service.name_taken"
    assert fleet.post("change/", 409, clusters=["d"], **NEW)["code"] == "copies.unavailable"
    fleet.end(fleet.world.change(fleet.on("c"), values={"image": "store:1.5"}))
    assert fleet.post("change/", 422, values={"image": "store:1.2"})["detail"].startswith("On c")

    fleet.world.installed("db")
    fleet.end(fleet.world.change(fleet.on("a"), values={"database": "db-binding.db"}))
    assert "db/db" in fleet.post("", 409, cluster="d")["detail"]
    Service.objects.update(objects_seen={"claims": [{"name": "data"}]})
    assert (
        fleet.post("", 409, cluster="d")["code"] == fleet.post("change/", 409, **NEW)["code"] == "copies.not_possible"
    )
    assert fleet.listed()["results"] == [] and not StagedChange.objects.exists()


@pytest.mark.parametrize(
    ("verdict", "lasted", "waited", "outcome"),
    [
        ("healthy", 59, 600, "watched"),
        ("healthy", 60, 60, "passed"),
        ("healthy", 5, 661, "failed"),
        ("degraded", 19, 100, "watched"),
        ("degraded", 20, 20, "failed"),
        ("unknown", 660, 660, "watched"),
        ("progressing", 661, 661, "failed"),
    ],
)
def test_a_stage_passes_only_by_staying_healthy(verdict, lasted, waited, outcome):
    assert rules.assess(verdict, *(timedelta(seconds=one) for one in (lasted, waited, 60))) == outcome
