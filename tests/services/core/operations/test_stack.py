"""A stack is one operation with a service per member, even when steps are killed, stopped or fail."""

from __future__ import annotations

import threading
from collections.abc import Callable
from typing import Any

import pytest
from django.db import connection, transaction
from django.utils import timezone
from rest_framework.test import APIClient

from anywhere.accounts.models import AuditEntry
from anywhere.clusters.rules import grants
from anywhere.kubernetes.errors import Forbidden, Invalid
from anywhere.operations import actions as operations
from anywhere.operations.models import FINAL, Operation
from catalog.models import Package, Version
from services.core import errors, tasks
from services.core.actions import service_requests, stack_requests
from services.core.actions.preconditions import require_stack_unchanged
from services.core.models import Service, Stack
from services.core.operations.checks import preflight
from services.core.rules.checks import preflight_findings
from services.core.rules.stacks import progress_message
from services.core.selectors import bindings, service_lists, stack_details
from tests.services.core.operations.conftest import (  # fmt: skip
    Killed,
    World,
    due,
    inventory,
    time_out,
    work,
    work_until_killed,
)
from tests.services.core.operations.stack_package import pair
from tests.support.row_locks import wait_until_blocking
from tests.support.waiting import PATIENCE

__all__ = ["pair"]

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


def install(world: World, version: Version, name: str = "x", **options: Any) -> tuple[Stack, Operation]:
    wanted = stack_requests.StackChoice(
        version, options.pop("plan", None), name, name, options.pop("values", {}), **options
    )
    return stack_requests.request_install(world.organization, world.owner, cluster=world.cluster, wanted=wanted)


def work_all(operation: Operation, turns: int = 60) -> Operation:
    """Return the operation once it has ended; one worker at a time runs the due operations."""
    for _ in range(turns):
        operation.refresh_from_db()
        if operation.state in FINAL:
            return operation
        for each in Operation.objects.exclude(state__in=FINAL).order_by("created_at"):
            if work(each) == "not_owner":
                due(each)
    raise AssertionError(f"{operation.state}: {operation.steps}")


def service_of(stack: Stack, member: str) -> Service:
    return Service.objects.get(stack=stack, member=member)


def states(operation: Operation) -> list[tuple[str, str]]:
    return [(step["name"], step["state"]) for step in operation.steps]


def releases(world: World) -> dict[str, list[str]]:
    return {name: [r.status for r in kept] for (_, name), kept in world.cell.releases.items() if kept}


ALL_DEPLOYED = {"x-first": ["deployed"], "x-second": ["deployed"], "x-app": ["deployed"]}


def test_a_stack_is_installed_as_one_operation_each_member_a_service_bound_to_those_before_it(world, pair):
    row, operation = install(world, pair)
    assert set(Service.objects.filter(stack=row).values_list("state", flat=True)) == {"planned"}
    assert not service_lists.services(world.organization, state=["all"]).exists(), "nothing is shown before it fits"
    ended = work_all(operation)
    assert (ended.state, ended.error, ended.attempt) == ("succeeded", None, 1)
    assert states(ended) == [("preflight", "done"), ("first", "done"), ("second", "done"), ("app", "done")]
    children = {str(c.pk): c.subject_name for c in Operation.objects.filter(parent=ended)}
    assert [children[step["operation"]] for step in ended.steps[1:]] == ["x-first", "x-second", "x-app"]
    assert releases(world) == ALL_DEPLOYED
    applied = dict(zip(["first", "second", "app"], world.cell.applied, strict=True))
    assert applied["app"]["bindings"] == {"first": "x-first-binding", "second": "x-second-binding"}
    assert applied["second"]["replicas"] == 2, "the stack's own values lie over the plan"
    app = service_of(row, "app")
    assert (app.namespace, app.state, app.applied_generation) == ("x", "present", 1)
    assert [s.name for s in bindings.bound_to(app)] == ["x-first", "x-second"]
    assert [s.name for s in bindings.bound_by(service_of(row, "first"))] == ["x-app"]
    assert {e.action for e in AuditEntry.objects.all()} >= {"stack.install", "service.install"}


def test_a_plan_of_the_stack_is_the_plan_its_file_says_of_each_member(world, pair):
    row, operation = install(world, pair, plan="large")
    assert {s.member: s.plan for s in row.services.all()} == {"app": "small", "first": "large", "second": "large"}
    assert work_all(operation).state == "succeeded"
    assert [values["replicas"] for values in world.cell.applied] == [3, 2, 1]


def test_values_are_given_by_member_and_their_secrets_are_kept_apart(world, pair):
    row, operation = install(world, pair, values={"first": {"auth": {"password": "geheim"}, "size": "2Gi"}})
    first = service_of(row, "first")
    assert (first.values, first.secrets) == ({"size": "2Gi"}, {"auth.password": "geheim"})
    ended = work_all(operation)
    told = str(list(ended.events.values_list("message", "data"))) + str(ended.steps)
    assert "geheim" not in told
    assert world.cell.applied[0]["auth"]["password"] == "geheim"


def test_a_member_is_left_out_with_the_bindings_to_it(world, pair):
    row, operation = install(world, pair, without=["second"])
    assert work_all(operation).state == "succeeded"
    assert sorted(releases(world)) == ["x-app", "x-first"]
    assert service_of(row, "app").values["bindings"] == {"first": "x-first-binding"}


@pytest.mark.parametrize(
    ("options", "error", "field"),
    [
        ({"name": "X"}, errors.InvalidServiceName, "name"),
        ({"name": "a" * 47}, errors.InvalidServiceName, "name"),
        ({"plan": "huge"}, errors.UnknownPlan, None),
        ({"without": ["first"]}, errors.InvalidStack, "without"),
        ({"without": ["nobody"]}, errors.InvalidStack, "without"),
        ({"values": {"nobody": {}}}, errors.InvalidStack, "values.nobody"),
        ({"values": {"first": 7}}, errors.InvalidStack, "values.first"),
        ({"values": {"first": {"replicas": 9}}}, errors.InvalidValues, "values.first.replicas"),
    ],
)
def test_choices_that_do_not_fit_are_refused_before_anything_is_written(world, pair, options, error, field):
    with pytest.raises(error) as refused:
        install(world, pair, **options)
    assert field is None or field in refused.value.fields
    assert refused.value.detail.endswith(".")
    assert (Stack.objects.count(), Service.objects.count(), Operation.objects.count()) == (0, 0, 0)


def test_a_package_that_is_gone_is_named(world, pair):
    Package.objects.filter(name="app").update(name="renamed")
    with pytest.raises(errors.InvalidStack, match=r"\bapp\b"):
        install(world, pair)
    assert Stack.objects.count() == 0


def test_the_longest_stack_name_leaves_room_for_the_member_suffix(world, pair):
    row, _ = install(world, pair, "a" * 46)
    assert max(len(s.name) for s in row.services.all()) == 53


def test_taken_names_are_refused(world, pair):
    install(world, pair)
    with pytest.raises(errors.ServiceNameTaken) as refused:
        install(world, pair)
    assert refused.value.detail == errors.stack_name_taken("x", "x", world.cluster.name).detail
    service_requests.request_install(
        world.organization, world.owner, cluster=world.cluster, version=world.version, name="z-first", namespace="z"
    )
    with pytest.raises(errors.ServiceNameTaken) as refused:
        install(world, pair, "z")
    assert refused.value.detail == errors.service_name_taken("z-first", "z", world.cluster.name).detail
    assert Stack.objects.count() == 1


# The whole stack fits, or nothing is created


def with_requests(world: World, cores: str) -> None:
    """Make each pod request this many of the cluster's eight cores."""
    room, ready = {"cpu": "8", "memory": "32Gi", "pods": "100"}, {"type": "Ready", "status": "True"}
    status = {"allocatable": room, "conditions": [ready]}
    world.cell.put({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"}, "status": status})
    default = {"name": "standard", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}
    world.cell.put({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": default})
    plain = world.cell.render

    def render(request):
        objects = plain(request)
        objects[1]["spec"]["template"]["spec"]["containers"][0]["resources"] = {"requests": {"cpu": cores}}
        return objects

    world.cell.render = render


def test_members_that_fit_individually_but_not_together_are_not_installed(world, pair):
    with_requests(world, "3")
    row, operation = install(world, pair)
    ended = work_all(operation)
    assert (ended.state, ended.error["code"]) == ("failed", "preflight.no_room")
    assert states(ended) == [("preflight", "failed")] + [(m, "pending") for m in ("first", "second", "app")]
    assert (world.cell.releases.get(("x", "x-first"), []), Operation.objects.filter(parent=ended).count()) == ([], 0)
    assert ("v1", "Namespace", "", "x") not in world.cell.objects
    assert not service_lists.services(world.organization, state=["all"]).exists()
    with_requests(world, "1")
    assert work_all(stack_requests.request_retry(row, world.owner)).state == "succeeded"
    assert releases(world) == ALL_DEPLOYED


def test_preflight_covers_all_members_together(world, pair):
    with_requests(world, "3")
    wanted = stack_requests.StackChoice(pair, "small", "x", "x", {})
    ask = {"wanted": wanted, "clusters": [world.cluster]}
    answer = work_all(stack_requests.request_preflight(world.organization, world.owner, **ask)).result["clusters"][0]
    assert (answer["verdict"], [f["code"] for f in answer["findings"]]) == ("no", ["preflight.no_room"])
    assert (answer["requests"]["cpu"], answer["requests"]["pods"]) == (12.0, 4)
    with_requests(world, "1")
    answer = work_all(stack_requests.request_preflight(world.organization, world.owner, **ask)).result["clusters"][0]
    assert (answer["verdict"], answer["findings"]) == ("fits", [])


def test_what_is_worth_reporting_of_a_member_is_reported_with_its_name(world, pair):
    wanted = stack_requests.StackChoice(pair, "small", "x", "x", {"first": {"replica": 2}})
    ask = {"wanted": wanted, "clusters": [world.cluster]}
    answer = work_all(stack_requests.request_preflight(world.organization, world.owner, **ask)).result["clusters"][0]
    (finding,) = answer["findings"]
    assert finding["code"] == "preflight.values_unknown" and ": " in finding["title"]


def test_a_secret_that_no_member_makes_has_to_be_there(world, pair):
    plain = world.cell.render
    mounted = [{"name": str(n), "secret": {"secretName": n}} for n in ("x-first-binding", "events-binding")]

    def render(request):
        objects = plain(request)
        if request.release == "x-app":
            next(o for o in objects if o["kind"] == "StatefulSet")["spec"]["template"]["spec"]["volumes"] = mounted
        return objects

    world.cell.render = render
    Version.objects.filter(pk__in=Version.objects.filter(package__name="app")).update(
        values={"bindings": {"first": "", "events": "events-binding"}}
    )
    _, operation = install(world, pair)
    ended = work_all(operation)
    assert ended.error["code"] == "preflight.binding_missing" and "events-binding" in ended.error["title"]
    assert releases(world) == {}


def test_a_finding_says_which_members_it_is_about(world, pair):
    world.cluster.inventory = {**inventory(), "storage_classes": []}
    world.cluster.save()
    plain = world.cell.render
    world.cell.render = lambda request: plain(request)[: 1 if request.release == "x-app" else 2]
    _, operation = install(world, pair)
    assert work_all(operation).error["title"].startswith("First store, Second store: ")


def test_a_stack_waits_for_the_permissions_that_its_members_lack(world, pair, monkeypatch):
    lacking = grants.MissingPermissions(
        namespaced=[{"apiGroups": ["x.io"], "resources": ["gadgets"], "verbs": ["create"]}]
    )
    manifest = grants.manifest("x", "portal", "anywhere", lacking, "")
    missing = preflight_findings.with_manifest(preflight_findings.permissions_missing("create gadgets"), manifest)
    find, lack = preflight.findings_for_stack, ("create", "gadgets")
    world.cell.forbidden.add(lack)
    monkeypatch.setattr(
        preflight,
        "findings_for_stack",
        lambda *given: [missing, missing] if lack in world.cell.forbidden else find(*given),
    )
    _, operation = install(world, pair)
    assert work(operation) == "waiting"
    due(operation)
    assert work(operation) == "waiting"
    operation.refresh_from_db()
    assert operation.steps[0]["manifest"] == manifest
    world.cell.forbidden.clear()
    assert work_all(operation).state == "succeeded"


def test_a_release_somebody_else_made_is_found_before_anything_is_made(world, pair):
    world.cell.begin("x-app", "by hand")
    world.cell.releases["x", "x-app"] = world.cell.releases.pop(("x-app", "x-app"))
    _, operation = install(world, pair)
    ended = work_all(operation)
    assert ended.error["code"] == "preflight.name_taken" and ended.error["title"].startswith("App: ")
    assert sorted(releases(world)) == ["x-app"]


# Killed, stopped, failed


def test_a_worker_killed_at_any_call_leaves_every_member_deployed_once(world, pair):
    _, measured = install(world, pair, "m")
    work_all(measured)
    for number in range(1, len(world.cell.calls) + 1, 5):
        name = f"k{number}"
        row, operation = install(world, pair, name)
        world.cell.plan(number, die)
        assert work_all_though_killed(operation).state == "succeeded"
        for service in row.services.all():
            statuses = [r.status for r in world.cell.releases[name, service.name]]
            assert statuses == ["deployed"], (number, service.name)
        assert Operation.objects.filter(parent=operation).count() == 3, "no member is installed twice"


def die() -> None:
    raise Killed


def work_all_though_killed(operation: Operation) -> Operation:
    try:
        return work_all(operation)
    except Killed:
        for each in Operation.objects.exclude(state__in=FINAL):
            due(each)
        return work_all(operation)


@pytest.mark.parametrize("between", ["start_operation", "set_step_operation", "step"])
def test_a_worker_killed_between_two_members_resumes_where_it_stopped(world, pair, between, monkeypatch):
    from anywhere.operations.run import Run

    calls = {"left": 2}

    def dying(original: Callable[..., Any]) -> Callable[..., Any]:
        def call(*args: Any, **kwargs: Any) -> Any:
            if getattr(args[0], "operation", None) is not None and args[0].operation.kind != "install_stack":
                return original(*args, **kwargs)
            calls["left"] -= 1
            result = original(*args, **kwargs)
            if calls["left"] == 0:
                raise Killed
            return result

        return call

    where: Any = service_requests if between == "start_operation" else Run
    monkeypatch.setattr(where, between, dying(getattr(where, between)))
    row, operation = install(world, pair)
    assert work_all_though_killed(operation).state == "succeeded"
    assert releases(world) == ALL_DEPLOYED
    assert Operation.objects.filter(parent=operation, state="succeeded").count() == 3


def until_member(operation: Operation, member: str) -> Operation:
    """Return the member's operation, requested but not started."""
    for _ in range(40):
        child = Operation.objects.filter(parent=operation, subject_name=f"x-{member}").first()
        if child is not None:
            return child
        for each in Operation.objects.exclude(state__in=FINAL).order_by("created_at"):
            work(each)
    raise AssertionError("it was not begun")


def test_a_cancel_ends_the_current_member_and_reports_what_is_left(world, pair):
    row, operation = install(world, pair)
    child = until_member(operation, "second")
    operations.cancel(operation)
    ended = work_all(operation)
    child.refresh_from_db()
    assert (ended.state, child.state) == ("cancelled", "cancelled")
    assert ended.error["kept"] == progress_message(["x-first"], [], ["x-second", "x-app"], "installed")
    assert states(ended) == [("preflight", "done"), ("first", "done"), ("second", "cancelled"), ("app", "skipped")]
    assert work_all(stack_requests.request_retry(row, world.owner)).state == "succeeded"
    assert releases(world) == ALL_DEPLOYED


def test_a_cancel_in_the_middle_of_a_member_lets_it_finish(world, pair):
    row, operation = install(world, pair)
    child = until_member(operation, "first")
    world.cell.plan(6, lambda: operations.cancel(operation))
    assert work(child) == "succeeded", "its worker is not asked before the stack's operation is taken up"
    ended = work_all(operation)
    assert (ended.state, Operation.objects.filter(parent=operation).count()) == ("cancelled", 1)
    assert progress_message(["x-first"], [], [], "installed") in ended.error["detail"]
    assert stack_requests.Stack.objects.get(pk=row.pk).state == "present"


def test_a_failed_member_fails_the_stack_with_its_cause_and_the_others_stay(world, pair):
    row, operation = install(world, pair)
    until_member(operation, "second")
    world.cell.fail("install_or_upgrade", Invalid("spec.replicas: Invalid value"))
    ended = work_all(operation)
    assert ended.state == "failed"
    child = Operation.objects.get(parent=operation, subject_name="x-second")
    assert (ended.error["code"], ended.error["detail"]) == (child.error["code"], child.error["detail"])
    assert ended.error["title"] == f"x-second: {child.error['title']}"
    assert ended.error["kept"] == progress_message(["x-first"], ["x-second"], ["x-app"], "installed")
    assert [w["action"] for w in ended.error["next"]] == ["change", "retry", "uninstall"]
    assert states(ended)[1:] == [("first", "done"), ("second", "failed"), ("app", "pending")]
    before = list(world.cell.applied)
    again = work_all(stack_requests.request_retry(row, world.owner))
    assert (again.state, again.error) == ("succeeded", None)
    assert [bool(s["detail"]) for s in again.steps] == [True, True, False, False], "two say why nothing was done"
    assert len(world.cell.applied) == len(before) + 2, "the first one is left alone"
    assert [c.kind for c in Operation.objects.filter(parent=again).order_by("created_at")] == ["retry", "install"]


def test_a_retry_waits_for_an_operation_already_running_on_a_member(world, pair):
    row, operation = install(world, pair)
    until_member(operation, "second")
    world.cell.fail("install_or_upgrade", Forbidden("no"))
    work_all(operation)
    own = service_requests.request_retry(service_of(row, "second"), world.owner)
    again = stack_requests.request_retry(row, world.owner)
    assert work(again) == "waiting"
    assert work_all(again).state == "succeeded"
    own.refresh_from_db()
    assert own.state == "succeeded"
    assert str(own.pk) in [step["operation"] for step in again.steps]


def test_a_change_that_supersedes_a_members_install_is_waited_for(world, pair):
    row, operation = install(world, pair)
    child = until_member(operation, "first")
    changed = service_requests.request_change(service_of(row, "first"), world.owner, {"values": {"replicas": 2}})
    assert work_all(operation).state == "succeeded"
    child.refresh_from_db()
    assert (child.state, Operation.objects.get(pk=changed.pk).state) == ("superseded", "succeeded")


def test_a_member_that_was_uninstalled_by_itself_is_left_out_of_a_retry(world, pair):
    row, operation = install(world, pair)
    until_member(operation, "app")
    world.cell.fail("install_or_upgrade", Forbidden("no"))
    work_all(operation)
    second = service_of(row, "second")
    work_all(service_requests.request_uninstall(second, world.owner, delete_data=False, confirm="", force=True))
    again = work_all(stack_requests.request_retry(row, world.owner))
    assert states(again) == [("preflight", "skipped"), ("first", "done"), ("second", "skipped"), ("app", "done")]


# Uninstall


def installed(world: World, pair: Version, name: str = "x") -> Stack:
    row, operation = install(world, pair, name)
    assert work_all(operation).state == "succeeded"
    return row


def uninstall(world: World, row: Stack, delete: bool = False, confirm: str = "") -> Operation:
    return stack_requests.request_uninstall(row, world.owner, delete_data=delete, confirm=confirm)


def test_a_stack_is_uninstalled_in_reverse_order(world, pair):
    row = installed(world, pair)
    ended = work_all(uninstall(world, row))
    assert states(ended) == [("app", "done"), ("second", "done"), ("first", "done")]
    assert (ended.state, ended.result["data_deleted"], releases(world)) == ("succeeded", False, {})
    row.refresh_from_db()
    assert (row.state, {s.state for s in row.services.all()}) == ("uninstalled", {"uninstalled"})
    gone = [what for verb, what in world.cell.calls if verb == "uninstall"]
    assert gone == ["x-app", "x-second", "x-first"]
    with pytest.raises(errors.ServiceUninstalled):
        uninstall(world, row)
    assert installed(world, pair).state == "present", "the name is free again"


def test_the_data_goes_only_after_the_stack_s_name_was_typed(world, pair):
    row = installed(world, pair)
    with pytest.raises(errors.ConfirmationMissing):
        uninstall(world, row, True, "x-first")
    ended = work_all(uninstall(world, row, True, "x"))
    assert ended.result == {"data_kept": [], "data_deleted": True}
    assert {s.secrets_blob for s in Service.objects.filter(stack=row)} == {None}


def test_a_new_stack_of_the_name_opens_the_kept_data_with_the_old_passwords(world, pair):
    row = installed(world, pair)
    first = service_of(row, "first")
    password = first.secrets["auth.password"]
    work_all(uninstall(world, row))
    Service.objects.filter(pk=first.pk).update(data_kept=[{"name": "data-x-first-0"}])
    assert service_of(installed(world, pair), "first").secrets["auth.password"] == password


def test_a_stack_that_never_fitted_leaves_nothing(world, pair):
    with_requests(world, "3")
    row, operation = install(world, pair)
    work_all(operation)
    ended = work_all(uninstall(world, row))
    assert (ended.state, Service.objects.filter(stack=row).count(), releases(world)) == ("succeeded", 0, {})


def test_an_uninstall_supersedes_a_running_install(world, pair):
    row, operation = install(world, pair)
    until_member(operation, "second")
    ended = work_all(uninstall(world, row))
    operation.refresh_from_db()
    assert (operation.state, ended.state, releases(world)) == ("superseded", "succeeded", {})


def test_the_generation_does_not_fall_when_an_uninstall_drops_members_that_were_never_installed(world, pair):
    row, _ = install(world, pair)
    client = APIClient()
    client.force_authenticate(world.owner)
    address = f"/api/v1/stacks/{row.pk}/"
    stale = client.get(address).headers["ETag"]
    Service.objects.filter(stack=row, member="first").update(state="present", generation=2)
    seen = client.get(address).json()["generation"]
    removal = uninstall(world, row)
    work(removal)
    assert [service.member for service in row.services.all()] == ["first"]
    listed = client.get(f"/api/v1/organizations/{world.organization.slug}/stacks/").json()["results"]
    assert (client.get(address).json()["generation"], listed[0]["generation"]) == (seen, seen)
    refused = client.post(f"{address}uninstall/", {}, format="json", headers={"If-Match": stale})
    assert (refused.status_code, refused.json()["generation"]) == (412, seen)
    taken = client.post(f"{address}uninstall/", {}, format="json", headers={"If-Match": f'"{seen}"'})
    assert (taken.status_code, taken.json()["generation"]) == (202, seen)


def test_a_worker_killed_at_any_call_of_an_uninstall_ends_with_nothing_left(world, pair):
    row = installed(world, pair, "m")
    before = len(world.cell.calls)
    work_all(uninstall(world, row))
    for number in range(1, len(world.cell.calls) - before + 1, 5):
        row = installed(world, pair, f"u{number}")
        operation = uninstall(world, row)
        world.cell.plan(number, die)
        assert work_all_though_killed(operation).state == "succeeded"
        assert releases(world) == {}


def test_uninstalling_a_member_that_others_are_bound_to_needs_confirmation(world, pair):
    row = installed(world, pair)
    first = service_of(row, "first")
    with pytest.raises(errors.ServiceInUse) as refused:
        service_requests.request_uninstall(first, world.owner, delete_data=False, confirm="")
    assert refused.value.detail == errors.service_in_use("x-first", ["x-app"]).detail
    assert [way["action"] for way in refused.value.next] == ["uninstall_others", "force"]
    assert work_all(
        service_requests.request_uninstall(first, world.owner, delete_data=False, confirm="", force=True)
    ).state == "succeeded"  # fmt: skip
    assert work_all(
        service_requests.request_uninstall(service_of(row, "app"), world.owner, delete_data=False, confirm="")
    ).state == "succeeded"  # fmt: skip
    row.refresh_from_db()
    assert row.state == "present"
    work_all(service_requests.request_uninstall(service_of(row, "second"), world.owner, delete_data=False, confirm=""))
    row.refresh_from_db()
    assert row.state == "uninstalled", "a stack ends with its last member"


def test_an_operation_of_a_dead_worker_is_taken_up_while_it_waits(world, pair):
    _, operation = install(world, pair)
    world.cell.plan(1, die)
    work_until_killed(operation)
    operation.refresh_from_db()
    assert work_all(operation).state == "succeeded"


def test_a_stack_moves_to_another_plan_and_keeps_what_was_scaled(world, pair):
    row, operation = install(world, pair)
    work_all(operation)
    work_all(service_requests.request_scale(service_of(row, "second"), world.owner, None, 4))
    world.cell.applied.clear()
    ended = work_all(stack_requests.request_change(row, world.owner, {"plan": "large"}))
    assert (ended.kind, ended.state, ended.error) == ("change_stack", "succeeded", None)
    assert {s.member: s.plan for s in row.services.all()} == {"app": "small", "first": "large", "second": "large"}
    assert [values["replicas"] for values in world.cell.applied] == [3, 4], "what does not change is not applied"
    assert Stack.objects.get(pk=row.pk).plan == "large"
    children = Operation.objects.filter(parent=ended).order_by("created_at")
    assert [(child.kind, child.changes[0]["after"]) for child in children] == [("change", "large")] * 2


def test_a_member_is_scaled_and_changed_through_its_stack_and_the_others_are_left_alone(world, pair):
    row, operation = install(world, pair)
    work_all(operation)
    world.cell.applied.clear()
    body = {"replicas": {"first": 3}, "values": {"first": {"image": "store:1.1"}}}
    assert work_all(stack_requests.request_change(row, world.owner, body)).state == "succeeded"
    assert [(values["replicas"], values["image"]) for values in world.cell.applied] == [(3, "store:1.1")]
    assert service_of(row, "first").scaled == ["replicas"]


def test_nothing_of_a_stack_is_changed_when_one_member_refuses(world, pair):
    row, operation = install(world, pair)
    work_all(operation)
    before = list(row.services.order_by("member").values_list("generation", "values"))
    with pytest.raises(errors.ChangeRefused) as refused:
        stack_requests.request_change(
            row, world.owner, {"values": {"first": {"size": "2Gi"}, "second": {"image": "store:2"}}}
        )
    assert refused.value.detail.startswith("x-second: image")
    with pytest.raises(errors.InvalidStack) as unknown:
        stack_requests.request_change(row, world.owner, {"replicas": {"third": 2}})
    assert list(unknown.value.fields) == ["third"]
    assert list(row.services.order_by("member").values_list("generation", "values")) == before


def test_a_change_of_a_stack_and_its_worker_never_wait_for_each_other(world, pair):
    row, operation = install(world, pair)
    holds, got = threading.Event(), []

    def change() -> None:
        """Lock the stack's rows in the order that requests use, while its worker creates the members."""
        try:
            with transaction.atomic(), connection.cursor() as cursor:
                Stack.objects.select_for_update().get(pk=row.pk)
                list(Service.objects.select_for_update().filter(stack=row))
                holds.set()
                wait_until_blocking()
                cursor.execute("SET LOCAL lock_timeout = '500ms'")
                got.append(Operation.objects.select_for_update().get(pk=operation.pk))
        finally:
            connection.close()

    asking = threading.Thread(target=change)

    def begin(verb: str, what: str) -> None:
        if verb == "template" and not holds.is_set():
            asking.start()
            assert holds.wait(PATIENCE)
        world.cell.calls.append((verb, what))

    world.cell.called = begin
    assert work(operation) == "waiting"
    asking.join()
    assert got == [operation]


def test_an_edit_of_a_member_commits_while_a_request_for_its_stack_waits(world, pair):
    row, _ = install(world, pair)
    member, outcome = row.services.first(), []

    def request() -> None:
        try:
            with require_stack_unchanged(row, f'"{stack_details.generation(row)}"'):
                outcome.append("done")
        except Exception as error:
            outcome.append(error)
        finally:
            connection.close()

    asking = threading.Thread(target=request)
    with transaction.atomic():
        locked = Service.objects.select_for_update().get(pk=member.pk)
        asking.start()
        wait_until_blocking()
        for _ in range(2):  # after a second update, the commit locks the stack to check the foreign key
            locked.save(update_fields=["labels"])
    asking.join(PATIENCE)
    assert outcome == ["done"]


def test_the_stack_resumes_when_a_member_becomes_healthy_late(world, pair):
    row, operation = install(world, pair)
    world.cell.becomes_ready = False
    for _ in range(20):
        for each in Operation.objects.exclude(state__in=FINAL).order_by("created_at"):
            if each.kind == "install":
                time_out(each)
            elif work(each) == "not_owner":
                due(each)
        operation.refresh_from_db()
        if operation.state in FINAL:
            break
    assert (operation.state, sorted(releases(world))) == ("failed", ["x-first"])
    tasks.finish_late()
    assert not Operation.objects.exclude(state__in=FINAL).exists(), "it does not work yet"

    world.cell.becomes_ready = True
    for obj in list(world.cell.objects.values()):
        world.cell.put(obj)
    now = timezone.now()
    Service.objects.filter(stack=row, member="first").update(verdict="healthy", health_since=now, observed_at=now)
    tasks.finish_late()
    work_all(Operation.objects.get(kind="finish"))
    tasks.finish_late()
    row.refresh_from_db()
    assert work_all(row.operation).state == "succeeded"
    assert releases(world) == ALL_DEPLOYED
    tasks.finish_late()
    assert not Operation.objects.exclude(state__in=FINAL).exists(), "it goes on once"
