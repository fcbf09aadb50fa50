"""Imports on a cluster in memory, whose jobs end at once with what their verb is set to print."""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from datetime import timedelta

import pytest
from django.utils import timezone

from anywhere.accounts.models import AuditEntry
from anywhere.kubernetes.objects import secret_entries
from anywhere.operations.models import Operation, OperationEvent
from catalog.models import Version
from practice.simulated import STDOUT, SimulatedResult
from services.imports import observations, rules, tasks
from services.imports.models import ServiceImport
from services.imports.operations import handlers
from tests.services.backups.jobs import post
from tests.services.backups.served import ServedCell, with_service
from tests.services.core.operations.conftest import Killed, work, work_until_killed
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
URI = "sql://shop:hun%2Fter2@db.example.com:5433/shop?sslmode=require"
DECLARED = {"schemes": ["sql"], "takesFiles": True, "command": "import", "texts": {"a/b.sh": "b"}, "lag": ["lag"]}
PRINTED = {
    "check": (0, ["note: It is small.", "follows: yes", "pause: 3"]),
    "finish": (0, ["cut-over: 1.5", "finished: yes"]),
}


@dataclass
class VerbCell(ServedCell):
    printed: dict = field(default_factory=lambda: dict(PRINTED))
    ran_verbs: list[str] = field(default_factory=list)
    variables: dict = field(default_factory=dict)

    def put(self, obj):
        if obj["kind"] == "Job":
            self.ran_verbs.append(obj["metadata"]["name"].split("-")[1])
            self.exit_code, self.output = self.printed.get(self.ran_verbs[-1], (0, []))
        stored = super().put(obj)
        if obj["kind"] == "Secret" and "IMPORT_ID" in secret_entries(obj):
            self.variables = secret_entries(obj)
        for pod in (pod for pod in self.of("Pod") if pod["metadata"]["name"].startswith("import-")):
            pod["metadata"]["labels"].pop("app", None)
        return stored


@pytest.fixture
def cell():
    return VerbCell(render=with_service)


@pytest.fixture
def service(world):
    Version.objects.filter(pk=world.version.pk).update(definition={**world.version.definition, "import": [DECLARED]})
    return world.installed()


def requested(world, service, verb="", **body):
    response = post(world, f"services/{service.pk}/import/{verb}", body)
    assert response.status_code == 202, response.content
    return Operation.objects.get(pk=response.json()["id"])


def run(world, service, verb="", **body):
    work(operation := requested(world, service, verb, **body))
    operation.refresh_from_db()
    return operation


def latest(world, service):
    return factories.client(world.owner).get(f"/api/v1/services/{service.pk}/import/").json()["latest"]


def uninstalling(world, service):
    return post(world, f"services/{service.pk}/uninstall/").json().get("code")


def test_a_source_is_checked_copied_and_replaced_and_its_password_is_gone(world, service):
    assert run(world, service, uri=URI, check_only=True).state == "succeeded"
    shown = latest(world, service)
    assert (shown["stage"], shown["source"]) == ("checked", "sql://shop@db.example.com:5433/shop")
    assert [(one["level"], one["title"]) for one in shown["findings"]] == [("note", "It is small.")]
    assert (run(world, service).state, world.cell.variables["FOLLOWS"]) == ("succeeded", "yes")
    assert (world.cell.variables["SOURCE_PASSWORD"], uninstalling(world, service)) == ("hun/ter2", "import.unfinished")
    assert "ter2" not in json.dumps(world.cell.jobs)

    assert run(world, service, "finish/").state == "succeeded"
    assert (world.cell.ran_verbs, world.cell.of("Job")) == (["check", "check", "copy", "finish"], [])
    assert (latest(world, service)["pause_seconds"], ServiceImport.objects.get().login) == (1.5, None)
    assert "ter2" not in str([*AuditEntry.objects.values(), *OperationEvent.objects.values()])
    assert uninstalling(world, service) is None


def test_the_schemas_to_leave_out_hold_until_the_list_or_the_source_changes(world, service):
    refused = post(world, f"services/{service.pk}/import/", {"uri": URI, "excluded_schemas": ["a"]})
    assert "cannot leave schemas out" in refused.content.decode()
    definition = {**world.version.definition, "import": [{**DECLARED, "excludesSchemas": True}]}
    Version.objects.filter(pk=world.version.pk).update(definition=definition)
    assert post(world, f"services/{service.pk}/import/", {"uri": URI, "excluded_schemas": ["a\nb"]}).status_code == 400

    def excluded(**body):
        run(world, service, check_only=True, **body)
        return world.cell.variables["EXCLUDED_SCHEMAS"], latest(world, service)["excluded_schemas"]

    assert excluded(uri=URI, excluded_schemas=["old", "a b"]) == excluded() == ("a b\nold", ["a b", "old"])
    assert excluded(uri=URI.replace("5433", "5432")) == ("", [])


def test_a_blocker_keeps_the_copy_from_starting(world, service):
    world.cell.printed["check"] = (1, ["blocker: It refuses hun/ter2."])
    error = run(world, service, uri=URI).error
    assert (error["code"], "ter2" in str([error, latest(world, service)])) == ("import.refused", False)
    assert (world.cell.ran_verbs, latest(world, service)["stage"]) == (["check"], "new")


@pytest.mark.parametrize(("cleaning", "stage", "alerts"), [(0, "checked", 0), (1, "copying", 1)])
def test_a_failed_copy_is_discarded_and_alerts_if_that_fails(world, service, cleaning, stage, alerts):
    world.cell.printed |= {"copy": (1, ["step: Copying", "The disk is full."]), "discard": (cleaning, ["No route."])}
    error = run(world, service, uri=URI).error
    assert (error["detail"], "No route." in error["kept"]) == ("The disk is full.", bool(cleaning))
    assert (latest(world, service)["stage"], world.cell.ran_verbs[-1]) == (stage, "discard")
    assert len(list(observations.stalled_imports([], timezone.now()))) == alerts


def test_a_failed_check_does_not_discard_what_an_earlier_copy_has_left(world, service):
    world.cell.printed |= {"copy": (1, ["The disk is full."]), "discard": (1, ["No route."])}
    run(world, service, uri=URI)
    world.cell.printed["check"] = (1, ["blocker: Wrong password."])
    assert run(world, service).error["kept"] == "The source and the service are unchanged."
    assert world.cell.ran_verbs == ["check", "copy", "discard", "check"]


@pytest.mark.parametrize(("reopening", "stage"), [([], "copied"), (["finished: yes"], "finished")])
def test_a_failed_finish_reopens_the_source_unless_it_had_cut_over(world, service, reopening, stage):
    world.cell.printed |= {"finish": (1, ["It broke."]), "reopen": (0, reopening)}
    run(world, service, uri=URI)
    assert (run(world, service, "finish/").state, latest(world, service)["stage"]) == ("failed", stage)


@pytest.mark.parametrize("verb", ["check", "copy"])
def test_a_job_does_not_run_again_after_its_worker_was_killed(world, service, monkeypatch, verb):
    def run_and_die(run, wanted, step, run_verb=handlers.run_verb):
        run_verb(run, wanted, step)
        if wanted == verb:
            raise Killed

    with monkeypatch.context() as patched:
        patched.setattr(handlers, "run_verb", run_and_die)
        work_until_killed(operation := requested(world, service, uri=URI))
    assert (work(operation), world.cell.ran_verbs) == ("succeeded", ["check", "copy"])
    assert (latest(world, service)["follows"], len(latest(world, service)["findings"])) == (True, 1)


def test_a_source_is_left_alone_only_once_cancelling_was_tried(world, service):
    world.cell.printed["cancel"] = (1, ["The source does not answer."])
    run(world, service, uri=URI)
    assert post(world, f"services/{service.pk}/import/cancel/", {"source_is_gone": True}).status_code == 409
    other = post(world, f"services/{service.pk}/import/", {"uri": URI.replace("db.", "other.")})
    assert (other.json()["code"], run(world, service, "cancel/").state) == ("import.unfinished", "failed")
    world.cell.printed["cancel"] = (0, [])
    assert run(world, service, "cancel/", source_is_gone=True).state == "succeeded"
    assert ("SOURCE_HOST" in world.cell.variables, uninstalling(world, service)) == (False, None)


def test_the_lag_is_measured_and_a_lasting_problem_alerts(world, service):
    run(world, service, uri=URI)
    for printed, lag, alerts in (("2048", 2048, 0), ("It applies no changes.", None, 1)):
        world.cell.answers["lag"] = SimulatedResult(output=[(STDOUT, printed)])
        tasks.measure_import(str(ServiceImport.objects.get().pk))
        later = list(observations.stalled_imports([], timezone.now() + timedelta(minutes=3)))
        assert (latest(world, service)["lag_bytes"], len(later)) == (lag, alerts)


@pytest.mark.parametrize(
    "uri",
    ["sql://a:hun/ter2@db/x", "sql://a:12#ter2@db/x", "sql://a:12?ter2@db/x", "sql://a:[ter2@db", "ter2", "sql:///ter2",
     "sql://ter2@db",
     "http://a:ter2@db", "sql://a:ter2@one,two/x", "sql://a:ter2@%2Fvar%2Frun/x", "sql://a:ter2%00@db/x"],
)  # fmt: skip
def test_a_uri_that_cannot_be_used_is_refused_without_being_quoted(uri):
    with pytest.raises(ValueError, match="URI") as refused:
        rules.source_of(uri, ["sql"])
    assert "ter2" not in str(refused.value)


def test_a_uri_is_read_as_people_paste_it():
    login = rules.source_of(' "sql://a:p@ss@[::1]/my%20db"\r\n', ["sql"])
    assert (login["password"], rules.address(login)) == ("p@ss", "sql://a@[::1]/my db")
