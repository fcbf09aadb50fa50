"""Files are applied through the API, to a cluster in memory."""

from __future__ import annotations

import json
from uuid import uuid4

import jsonschema_rs
import pytest
import yaml

from anywhere.accounts.models import AuditEntry
from anywhere.clusters.models import Cluster
from anywhere.helm.errors import InvalidChart
from anywhere.kubernetes.errors import Invalid
from anywhere.lib.inheritance import Occasion
from anywhere.operations.models import Operation
from anywhere.operations.run import Run
from anywhere.operations.task_queues import OPERATIONS
from catalog.models import Version
from services.core.actions import service_requests
from services.core.actions.succession import inherit
from services.core.models import Revision, Service, Stack
from services.policies.actions.overrides import request_override
from services.policies.models import Policy
from services.sets.selectors import installed
from tests.services.cluster_shares.host_and_guest import both  # noqa: F401
from tests.services.core.operations.conftest import Killed, World, cell, due, render, work, world  # noqa: F401
from tests.services.core.operations.stack_package import pair  # noqa: F401
from tests.services.sets.repository import DB, SET, WEB, document, git, service
from tests.support import factories

__all__ = ["git"]

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
PRUNE_ALL = {"prune": True, "allow_empty": True}
NIGHTLY = "{kind: schedule, action: scale, cron: 0 3 * * *, replicas: 3}"


def subjects(kind: str) -> list[str]:
    return list(Operation.objects.filter(kind=kind).order_by("created_at").values_list("subject_name", flat=True))


def test_services_are_installed_in_order_and_the_same_files_change_nothing(git):
    assert git.send(WEB, DB, dry_run=True)["differs"] and not Service.objects.exists()
    assert git.apply(WEB, DB) == {"db": "install", "web": "install"}
    assert service("db").operation.finished_at <= service("web").created_at
    assert service("web").values == {"bindings": {"database": "db-binding"}}
    shown = git.client.get(f"/api/v1/services/{service('db').pk}/").json()
    assert shown["managed_by"] == {"name": "shop", "file": "a.yaml"}
    audited, text = AuditEntry.objects.count(), WEB + DB
    for variant in (
        text, text.replace("\n", "\r\n"), text.replace("\n", "\r"), text.rstrip(), f"\ufeff{WEB}\ufeff{DB}",
        f"---\n# nothing\n{WEB}...\n---\n{DB}values:\n---\n", f"{json.dumps(yaml.safe_load(WEB))}\n{DB}",
    ):  # fmt: skip
        plan = git.send(variant, prune=True)
        assert (plan.get("differs"), plan.get("operation")) == (False, None), plan
    assert (Revision.objects.count(), AuditEntry.objects.count()) == (2, audited)


def test_a_success_resumes_the_set_only_once_few_installs_are_queued(git):
    plan = git.send(*(document(f"db{number}") for number in range(OPERATIONS.per_organization + 1)))
    parent = Operation.objects.get(pk=plan["operation"]["id"])
    work(parent)
    first, second = Operation.objects.filter(parent=parent)[:2]
    assert (work(first), work(parent)) == ("succeeded", "not_owner")
    assert (work(second), work(parent)) == ("succeeded", "waiting")
    parent.refresh_from_db()
    assert [step["state"] for step in parent.steps].count("done") == 2


def test_what_leaves_the_file_leaves_the_service_and_secrets_show_nowhere(git):
    full = document(
        "db", "values: {note: a, motto: {$env: A}, auth: {seed: {$env: A}}, env: [{name: X, value: {$env: A}}]}",
        "labels: {team: a}", f"policies: [{NIGHTLY}]", "deletionProtection: true", "hookSeconds: 9",
    )  # fmt: skip
    first, second = {"A": "first" * 8}, {"A": "second" * 8}
    git.apply(full, secrets=first)
    password = service("db").secrets["auth.password"]
    assert git.apply(full, secrets=first) == git.apply(git.export("db")) == {"db": "none"}
    plan = git.send(full, secrets=second)
    git.work()
    assert git.world.cell.applied[-1]["env"] == [{"name": "X", "value": second["A"]}]
    shown = str([plan, git.export("db"), service("db").values, *Operation.objects.values()])
    assert first["A"] not in shown and second["A"] not in shown
    assert git.apply(DB) == {"db": "change"}
    row = service("db")
    assert (row.values, row.secrets, row.labels) == ({}, {"auth.password": password}, {})
    assert (row.deletion_protection, row.hook_seconds, row.policies.count()) == (False, None, 0)


def test_upkeep_comes_and_goes_with_the_package_and_a_file_lists_only_what_differs(git):
    git.apply(DB)
    newer = Version.objects.get(pk=git.world.version.pk)
    newer.pk, newer.version = uuid4(), "1.1.0"
    repair = {"name": "repair", "title": "Repair", "summary": "Mends.", "upkeep": {"schedule": "0 3 * * 7"}}
    newer.definition["procedures"] = [repair]
    newer.save(force_insert=True)
    git.apply(plain := document("db", "version: 1.1.0"))
    default = Policy.objects.get(kind="upkeep").spec
    assert git.apply(plain) == {"db": "none"} and "upkeep" not in git.export("db")
    for field, value in (("cron", "0 1 * * 6"), ("enabled", False)):
        listed = f"{plain}policies: [{{kind: upkeep, procedure: repair, {field}: {json.dumps(value)}}}]"
        assert git.apply(listed) == {"db": "change"}
        assert Policy.objects.get().spec == default | {field: value}
        assert git.apply(listed) == git.apply(git.export("db")) == {"db": "none"}
    assert git.apply(plain) == {"db": "change"} and Policy.objects.get().spec == default
    git.apply(document("other", "version: 1.0.0"))
    for name in ("new", "other"):  # turned off with the install, and with the update
        assert git.send(text := listed.replace("name: db", f"name: {name}"), dry_run=True)["differs"]
        git.apply(text)
        assert service(name).policies.get().spec["enabled"] is False
    for name in ("db", "other"):
        assert work(service_requests.request_rollback(service(name), git.world.owner, 1)) == "succeeded"
    assert (service("db").policies.count(), service("other").policies.count()) == (0, 1)


REFUSED = [
    (document("x", "values: {a: [1}"), 6, "Did not find"),
    (document("x", "values:", "\ta: 1"), 7, "not with tabs"),
    (document("x", "name: y"), 6, "appears twice"),
    (document("x") + DB.removeprefix("---\n"), 6, "--- between"),
    (document("x", "valeus: {}"), 6, "Did you mean values?"),
    (document("x", "version: 1.10"), 6, "in quotes"),
    (document("x", "version: 9.0.0"), 6, "1.0.0"),
    (document("x", "plan: huge"), 6, "small"),
    (document("x", "cluster: mars"), 6, "mars"),
    (document("X_"), 4, "name"),
    (document("x", package="nothing"), 5, "nothing"),
    (document("x", kind="Deployment"), 3, "Service"),
    (document("x", kind="Stack"), 3, "needs the kind Service"),
    ("- a\n", 1, "is a map"),
    (SET.replace("name: shop", "name: other"), 1, "set.yaml:1 has another Set"),
    (DB + DB, 9, "a.yaml:4 already describes this"),
    (DB + document("x", "values:", "  note: a", "  replicas: 99"), 13, "values.replicas"),
    (document("x", "values:", "  auth: {password: hunter22}"), 7, "must not be in a file"),
    (document("x", "values: {url: 'postgres://a:hunter22@b/c'}"), 6, "must not be in a file"),
    (document("x", "values: {a: {$env: UNSET}}"), 6, "UNSET is empty or not set"),
    (document("x", "values: {auth: {seed: {$secret: true}}}"), 6, "no stored secret"),
    (WEB, 6, "no service db"),
    (WEB + document("db", "namespace: a") + document("db", "namespace: b"), 6, "a/db, b/db"),
    (WEB + document("db", "after: [web]"), 2, "web → db → web"),
    (document("x", "policies:", "- kind: schedule", "  action: suspend", "  cron: never"), 9, "cron"),
    (document("x", "policies:", "- kind: disk", "  limit: much"), 8, "100Gi"),
    (document("x", "policies:", f"- {NIGHTLY}", f"- {NIGHTLY}"), 8, "Scale"),
    (document("x", "version: 1.0.0", "policies: [{kind: updates, level: patch}]"), 6, "chooses the version"),
    (document("x", f"values: {{a: &a {'a' * 9999}, b: [{'*a,' * 999}]}}"), 2, "2 MB"),
]


def test_a_malformed_or_ambiguous_file_names_its_line_and_changes_nothing(git):
    for text, line, words in REFUSED:
        problem = git.send(text, document("fine"))
        assert problem.get("detail", "").startswith(f"a.yaml:{line}: ") and words in problem["detail"], (text, problem)
        assert "hunter22" not in str(problem)
    assert (Service.objects.count(), Operation.objects.count()) == (0, 0)


def test_pruning_keeps_data_and_touches_only_what_the_set_created(git):
    git.world.installed("own")
    git.apply(document("other"), header="", name="second")
    assert git.send(document("other", "namespace: other"))["code"] == "set.conflict"
    assert git.apply(DB, WEB, git.export("own"))["own"] == "adopt"
    assert git.apply() == {"db": "keep", "web": "keep", "own": "keep"}
    assert "db was removed from the files" in git.send(WEB, prune=True)["detail"]
    assert "--allow-empty" in git.send(prune=True)["detail"]
    assert "needs a set" in git.send(DB, header="", prune=True)["detail"]
    assert "no document" in git.send(header="", name="shop", prune=True)["detail"]
    assert git.apply(**PRUNE_ALL) == {"db": "prune", "web": "prune", "own": "release"}
    assert (subjects("uninstall"), service("own").managed_by, service("own").generation) == (["web", "db"], None, 1)
    assert not any(one.result["data_deleted"] for one in Operation.objects.filter(kind="uninstall"))
    assert git.apply(DB, document("other", "namespace: other"), take_over=True) == {"db": "install", "other": "adopt"}


@pytest.mark.usefixtures("pair")
@pytest.mark.parametrize("text", [DB, document("x", kind="Stack", package="pair")], ids=["service", "stack"])
def test_pruning_succeeds_if_an_uninstall_ends_just_after_its_subject_was_read(git, monkeypatch, text):
    def find_before_the_end(organization, target):
        if row := find(organization, target):
            type(row).objects.filter(pk=row.pk).update(state="uninstalled")
        return row

    git.apply(text)
    removal, find = git.send(**PRUNE_ALL)["operation"]["id"], installed.find
    monkeypatch.setattr(installed, "find", find_before_the_end)
    git.work()
    assert (Operation.objects.get(pk=removal).state, subjects("uninstall")) == ("succeeded", [])


def test_a_token_reaches_nothing_beyond_its_namespace(git):
    far = document("db", "namespace: far")
    git.apply(far)
    git.client = factories.machine_client(git.world.organization, "deploy", namespace="shop")
    by_value = document("x", "values: {bindings: {database: db-binding.far}}")
    refused = git.send(far, dry_run=True), git.send(**PRUNE_ALL), git.send(by_value), git.send(WEB)
    assert [problem.get("status") for problem in refused] == [403, 403, 403, 422]
    assert git.apply(document("near")) == {"near": "install"}
    assert git.client.get(f"/api/v1/operations/{git.operation.pk}/").status_code == 200


def test_one_approval_covers_the_plan_and_a_diff_or_unchanged_files_need_none(git):
    Cluster.objects.update(needs_approval=True)
    owner, git.client = git.client, factories.machine_client(git.world.organization, "deploy")
    text, secrets = WEB + document("db", "values: {note: {$env: A}}"), {"A": "hunter22"}
    assert "approver cannot see" in git.send(text, secrets={"A": "{{ . }}"})["detail"]
    assert git.send(text, secrets=secrets, dry_run=True)["differs"]
    held = git.send(text, secrets=secrets)
    assert (held["code"], Operation.objects.count()) == ("approval.required", 0)
    address = f"/api/v1/organizations/{git.world.organization.slug}/approvals/{held['approval']['id']}/"
    shown = owner.post(f"{address}approve/", {}).content.decode()
    assert "Install shop/web" in shown and "hidden by the requester" in shown and "hunter22" not in shown
    git.work()
    assert git.apply(text, secrets=secrets) == {"db": "none", "web": "none"}
    assert git.send(**PRUNE_ALL)["code"] == "approval.required"

    changed = git.send(document("db", "values: {size: 2Gi}"))
    owner.post(address.replace(held["approval"]["id"], changed["approval"]["id"]) + "approve/", {})
    git.world.change(service("db"), values={"other": "approved meanwhile"})
    git.work()
    assert Operation.objects.get(kind="apply_set", state="failed").error["code"] == "set.outdated"
    assert service("db").values == {"other": "approved meanwhile"}


def test_a_file_neither_ends_protection_by_adoption_nor_undoes_a_move(git):
    git.world.installed("db")
    text = document("db", "namespace: db", f"cluster: {git.world.cluster.name}")
    Service.objects.update(deletion_protection=True)
    assert "Write true to keep" in git.send(text)["detail"]
    git.apply(text + "deletionProtection: false")
    source, west = service("db"), factories.cluster(git.world.organization, "west")
    inherit(source, factories.service(source.organization, "db", namespace="db", cluster=west), Occasion.MOVE)
    assert "a.yaml:7: cluster: db has moved to west" in git.send(text)["detail"]


def test_a_failure_stops_its_dependents_and_the_pruning_and_the_same_files_continue(git):
    def refusing(request):
        if request.release == "db":
            raise Invalid("No.")
        return render(request)

    git.apply(document("old"))
    git.world.cell.render, files = refusing, (DB, WEB, document("cache"))
    git.apply(*files, prune=True, ends="failed")
    assert [step["state"] for step in git.operation.steps] == ["failed", "done", "skipped", "skipped"]
    assert git.operation.error["title"].startswith("db: ")
    git.world.cell.render = render
    assert git.apply(*files, prune=True) == {"db": "retry", "cache": "none", "web": "install", "old": "prune"}


def test_a_policys_choice_is_no_difference_but_a_persons_is(git):
    text = document("db", f"policies: [{NIGHTLY}]")
    git.apply(text)
    request_override(service("db"), Policy.objects.get(), "replicas", {"replicas": 3}, "scale", "Scale")
    git.work()
    assert git.apply(text) == {"db": "none"}
    assert git.apply(text.replace("replicas: 3", "replicas: 4")) == {"db": "change"}
    assert (Policy.objects.get().spec["replicas"], service("db").values) == (4, {"replicas": 3})
    service_requests.request_scale(service("db"), git.world.owner, None, 5)
    git.work()
    [line] = git.send(text.replace("replicas: 3", "replicas: 4"))["results"]
    assert (line["action"], line["notes"]) == ("none", ["replicas stays at 5. Data would be lost."])


def test_newer_files_supersede_older_ones_and_a_killed_worker_repeats_nothing(git, monkeypatch):
    def killed(*_):
        raise Killed

    older = Operation.objects.get(pk=git.send(DB, WEB)["operation"]["id"])
    with monkeypatch.context() as patch, pytest.raises(Killed):
        patch.setattr(Run, "set_step_operation", killed)
        work(older)
    due(older)
    assert work(older) == "waiting"
    assert git.apply(DB) == {"db": "wait"}
    assert (subjects("install"), Operation.objects.get(pk=older.pk).state) == (["db"], "superseded")


@pytest.mark.usefixtures("pair")
def test_a_stack_is_installed_changed_exported_and_pruned(git):
    def stack(*lines):
        return document("x", *lines, kind="Stack", package="pair")

    text = stack(f"members: {{first: {{values: {{note: {{$env: A}}}}, policies: [{NIGHTLY}]}}}}")
    git.apply(text, secrets={"A": "hidden"})
    assert (service("x-first").secrets["note"], service("x-first").policies.count()) == ("hidden", 1)
    assert git.apply(text, secrets={"A": "hidden"}) == git.apply(git.export("x-app")) == {"x": "none"}
    assert "cannot be changed" in git.send(stack("without: [second]"))["detail"]
    assert "member of the stack x" in git.send(document("x-first"))["detail"]
    assert git.apply(stack()) == {"x": "change"}
    assert (subjects("change"), "note" in service("x-first").secrets) == (["x-first"], False)
    assert (git.apply(**PRUNE_ALL), Stack.objects.get().state) == ({"x": "prune"}, "uninstalled")


@pytest.mark.usefixtures("pair")
def test_a_member_keeps_a_plan_of_its_own_through_an_export(git):
    git.apply(document("x", kind="Stack", package="pair"))
    git.world.change(service("x-first"), plan="large")
    git.work()
    text = git.export("x-first")
    assert git.apply(text) == {"x": "none"}
    git.apply(text.replace("name: x\n", "name: copy\n"))
    assert [service(name).plan for name in ("x-first", "copy-first", "copy-second")] == ["large", "large", "small"]
    assert "members.first.plan" in git.send(text.replace("large", "huge"))["detail"]


@pytest.mark.usefixtures("pair")
def test_a_change_that_never_reached_a_member_can_be_taken_back(git):
    def stack(*lines):
        return document("x", *lines, kind="Stack", package="pair")

    def refuse(request):
        raise InvalidChart("It does not render.")

    git.apply(stack())
    git.world.cell.render = refuse
    git.apply(stack("members: {first: {values: {note: a}}, second: {values: {size: 9Gi}}}"), ends="failed")
    git.world.cell.render = render
    assert service("x-second").values["size"] == "9Gi"
    git.apply(stack())
    assert "size" not in service("x-second").values


def test_the_schema_for_editors_accepts_the_example_and_knows_bundled_values(client, settings):
    schema = client.get("/schemas/anywhere.json").json()
    example = (settings.ROOT / "docs/how-to/keep-services-in-git.md").read_text().split("```")[1].removeprefix("yaml")
    validator = jsonschema_rs.Draft7Validator(schema)
    assert [validator.is_valid(one) for one in yaml.safe_load_all(example)] == [True] * 3
    assert not validator.is_valid(yaml.safe_load(document("x", "policies: [{kind: schedule, action: dance}]")))
    assert "Sets DATABASE_URL" in json.dumps(schema)


@pytest.mark.django_db(transaction=True)
def test_the_documents_count_against_a_quota_together(both):  # noqa: F811
    both.connect(quota={"services": 1})
    package = both.world.version.package.reference
    files = [{"name": f"{name}.yaml", "text": document(name, package=package)} for name in "ab"]
    problem = both.guest.post(f"/api/v1/organizations/{both.lab.slug}/apply/", {"files": files}).json()
    assert (problem["code"], list(problem["fields"])) == ("share.no_services_left", ["b.yaml:2"])
    assert not Service.objects.exists()


def test_a_set_describes_an_environment(git):
    header = "apiVersion: anywhere/v1\nkind: Set\nname: shop\nproject: shop\nenvironment: staging\n"
    (line,) = git.send(DB, header=header, dry_run=True)["results"]
    assert line["action"] == "install" and "shop/staging" in line["notes"][0]
    assert not git.world.organization.projects.exists()
    git.apply(DB, header=header)
    environment = git.world.organization.projects.get().environments.get()
    assert (environment.reference, environment.namespace) == ("shop/staging", service("db").namespace)
    assert git.apply(DB, header=header) == {"db": "none"}
    assert list(git.send(DB, header=f"{header}namespace: shop\n")["fields"]) == ["set.yaml:6"]


def test_a_bare_name_keeps_its_meaning_for_what_the_set_has_installed(git):
    git.apply(DB)
    factories.package("store", factories.provider(slug="anywhere"))
    assert git.apply(DB) == {"db": "none"}
