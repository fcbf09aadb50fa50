"""Users, the logins of bindings and rotations, where they meet files, rollbacks and failures."""

from __future__ import annotations

from copy import deepcopy
from datetime import timedelta

import pytest
from django.utils import timezone

from anywhere.accounts.models import Role
from anywhere.kubernetes.gateway import Ref
from anywhere.operations.models import Operation, OperationEvent
from practice.simulated import STDERR, STDOUT, SimulatedResult
from services.core.actions.service_choices import Choice
from services.core.models import Service
from services.logins import actions, guards
from services.policies.models import Policy
from services.policies.operations import sweep
from tests.services.core.operations.conftest import Killed
from tests.services.logins.conftest import with_pod
from tests.services.sets.repository import DB, WEB, document, service
from tests.support import factories, fakes

pytestmark = pytest.mark.ci


def restarts(team, name):
    """Give a service a ready pod when its template is patched."""
    cell, called = team.world.cell, team.world.cell.called

    def then(verb, what):
        called(verb, what)
        if verb == "patch":
            with_pod(team, name)

    cell.called = then


def test_a_new_binding_gets_a_user_that_no_file_has_and_that_goes_with_it(team):
    own_database = document("db", "values: {databases: [{name: web, app: web}]}")
    team.git.apply(own_database, WEB)
    db = service("db")
    assert team.applied("web")[-1]["bindings"] == {"database": "db-binding-app-web"}
    assert (db.values["logins"], team.users(db)) == (
        {"app-web": {"app": "shop/web", "database": "web"}},
        {"app": [], "app-web": ["web"]},
    )
    assert (team.git.send(own_database, WEB, dry_run=True)["differs"], "app-web" in team.git.export("db")) == (
        False,
    ) * 2
    assert team.post(db, "users/delete", name="app-web") == "access.not_possible"
    actions.remove_unused_logins()
    assert service("db").generation == db.generation

    team.git.apply(own_database, document("web"))
    actions.remove_unused_logins()
    team.git.work()
    assert (team.users(db), list(team.passwords(team.applied("db")[-1]))) == ({"app": []}, ["seed"])


def test_a_binding_from_before_keeps_the_main_user(team):
    del team.world.version.definition["ownLogins"]
    team.world.version.save()
    team.git.apply(DB, WEB)
    team.world.version.definition["ownLogins"] = True
    team.world.version.save()
    team.git.apply(DB, document("web", "bindings: {database: db}", "values: {replicas: 2}"))
    assert (team.applied("web")[-1]["bindings"], team.users(service("db"))) == (
        {"database": "db-binding"},
        {"app": ["web"]},
    )


def test_a_rotation_restarts_the_app_while_both_passwords_work_also_if_a_worker_is_killed(team):
    def kill():
        raise Killed

    team.git.apply(DB, WEB)
    db, before = service("db"), len(team.applied("db"))
    restarts(team, "web")
    team.world.cell.plan(12, kill)
    rotation = team.post(db, "users/rotate", name="app-web")
    assert rotation.state == "succeeded", rotation.error
    children = Operation.objects.filter(parent=rotation).order_by("created_at").values_list("subject_name", flat=True)
    assert list(children) == ["db", "db", "web", "db"]
    phases = [
        (one["logins"]["app-web"].get("slot"), one["logins"]["app-web"].get("other"), sorted(team.passwords(one))[:-1])
        for one in team.applied("db")[before:]
    ]
    both = ["app-web.a", "app-web.b"]
    assert phases[-3:] == [(None, "opening", both), ("b", "closing", both), ("b", None, both)]
    told = str([*OperationEvent.objects.values(), *Operation.objects.values("changes", "summary", "result")])
    assert team.passwords(team.applied("db")[-1])["app-web.b"] not in told


def test_an_app_that_does_not_restart_keeps_the_former_password_alive_except_after_a_leak(team):
    team.git.apply(DB, WEB)
    db = service("db")
    Service.objects.filter(name="web").update(generation=99)
    assert team.post(db, "users/rotate", name="app-web").error["kept"].startswith("The old password may still work")
    assert db.values["logins"]["app-web"]["other"] == "closing"
    leaked = team.passwords(team.applied("db")[-1])
    assert team.post(db, "users/rotate", everything=True).state == "succeeded"
    now = team.passwords(team.applied("db")[-1])
    assert ({"app.a", "auth.admin"} <= now.keys(), set(now.values()) & set(leaked.values())) == (True, set())


def test_a_file_does_not_delete_a_user_that_an_app_is_bound_by(team):
    app = document("web", "values: {bindings: {database: db-binding-bi}}")
    team.git.apply(document("db", "values: {users: [{name: bi}]}"), app)
    assert team.users(service("db")) == {"app": [], "bi": ["web"]}
    assert "web is bound by the user bi" in str(team.git.send(DB, app))


def test_neither_a_rollback_nor_an_edit_brings_a_rotated_password_back(team):
    db = team.world.installed("db")
    team.post(db, "users/rotate")
    rotated = team.applied("db")[-1]
    assert team.post(db, "rollback", revision=1).state == "succeeded"
    assert team.post(db, "change", values={"logins": {"app": {"slot": "a"}}}).state == "succeeded"
    assert team.applied("db")[-2:] == [rotated, rotated]
    assert team.post(db, "change", values={"auth": {"password": "it-would-be-ignored"}}) == "service.change_refused"


def test_a_rollback_to_before_a_binding_keeps_the_user_of_the_bound_service(team):
    team.git.apply(DB)
    team.git.apply(DB, WEB)
    db = service("db")
    before_binding, bound = team.applied("db")[0], team.applied("db")[-1]
    assert "app-web" not in before_binding.get("logins", {})
    assert team.post(db, "rollback", revision=1).state == "succeeded"
    assert team.users(db) == {"app": [], "app-web": ["web"]}
    assert team.passwords(team.applied("db")[-1]) == team.passwords(bound)


def test_a_user_that_is_created_again_has_another_password(team):
    db, seen = team.world.installed("db"), set()
    for _ in range(2):
        team.post(db, "users", name="bi", access="read")
        assert db.values["users"] == [{"name": "bi", "access": "read"}]
        assert team.post(db, "users", name="bi") == "access.invalid_name"
        seen.add(team.passwords(team.applied("db")[-1])["bi.a"])
        team.post(db, "users/delete", name="bi")
    assert (len(seen), db.values) == (2, {})
    assert team.post(db, "users/delete", name="app") == "access.not_possible"
    assert team.post(db, "connect/reveal", user="bi") == "service.unknown_user"


def test_a_database_is_deleted_only_without_users_and_after_its_name_and_a_word_on_the_backup(team):
    db, ran = team.world.installed("db", values={"databases": [{"name": "shop"}]}), []
    team.post(db, "users", name="shop", database="shop")
    asked = {"name": "shop", "confirm": "shop", "skip_backup": True}
    assert team.post(db, "delete-database", **asked) == "access.not_possible"
    team.post(db, "users/delete", name="shop")
    refused = [asked | {"confirm": ""}, asked | {"skip_backup": False}, asked | {"name": "app", "confirm": "app"}]
    assert all(isinstance(team.post(db, "delete-database", **body), str) for body in refused)
    with_pod(team)
    team.world.cell.commands = lambda namespace, pod, command: ran.append(command) or SimulatedResult(0, 0, [])
    assert (team.post(db, "delete-database", **asked).state, ran, db.values) == ("succeeded", [["drop", "shop"]], {})


def test_a_version_without_users_is_refused_until_they_are_deleted(team):
    db = team.world.installed("db", values={"users": [{"name": "bi"}]})
    earlier = deepcopy(db.version)
    del earlier.values["users"], earlier.definition["users"]
    choice = Choice(earlier, db.plan, {}, db.secrets)
    assert [refusal.way for refusal in guards.refusals(db, choice)] == ["Delete these users first."]
    team.post(db, "users/delete", name="bi")
    assert list(guards.refusals(db, choice)) == []


def test_a_package_names_the_value_of_its_main_database(team):
    team.world.version.definition["databases"] = {"main": "keyspace", "delete": ["drop"]}
    team.world.version.values["keyspace"] = "rows"
    team.world.version.save()
    db = team.world.installed("db", values={"keyspace": "orders"})
    listed = team.client.get(f"/api/v1/services/{db.pk}/users/").json()
    assert (listed["databases"], listed["results"][0]["database"]) == (["orders"], "orders")
    assert team.post(db, "delete-database", name="orders", confirm="orders", skip_backup=True) == "access.not_possible"


def test_a_schedule_rotates_only_the_users_of_bound_services(team):
    team.git.apply(document("db", "policies: [{kind: rotation, days: 30}]"), WEB)
    restarts(team, "web")
    for days, rotated in ((29, []), (31, ["app-web"])):
        Policy.objects.update(next_at=timezone.now())
        sweep.sweep(team.world.cluster.pk, timezone.now() + timedelta(days=days))
        team.git.work()
        assert [name for name, entry in service("db").values["logins"].items() if "rotatedAt" in entry] == rotated


def test_statements_are_shown_only_to_those_who_may_reveal_credentials(team):
    db = team.world.installed("db")
    with_pod(team)
    answers = {"sessions": (0, STDOUT, "7-1\tSELECT 'private'\tapp\n"), "cancel": (1, STDERR, "It has ended.\n")}

    def command(namespace, pod, words):
        code, stream, text = answers[words[0]]
        return SimulatedResult(code, 0, [(stream, text)])

    team.world.cell.commands = command
    operator = team.world.organization.memberships.create(user=factories.user(), role=Role.OPERATOR).user
    path = f"/api/v1/services/{db.pk}/reports/sessions/"
    seen = [factories.client(user).get(path).json()["rows"] for user in (team.world.owner, operator)]
    assert seen == [[{"id": "7-1", "cells": ["SELECT 'private'", "app"]}], [{"id": "7-1", "cells": ["", "app"]}]]
    assert factories.client(operator).post(f"{path}cancel/", {"id": "7-1"}).json()["detail"] == "It has ended."


def test_a_report_runs_in_a_pod_that_is_not_ready_while_its_container_runs(team):
    db = team.world.installed("db")
    with_pod(team)
    pod = fakes.FakeKubernetes(team.world.cell).get(Ref.named("Pod", "db-0", db.namespace))
    team.world.cell.commands = lambda namespace, pod, words: SimulatedResult(0, 0, [])
    for state, works in (("running", True), ("waiting", False)):
        status = {"phase": "Running", "containerStatuses": [{"name": "db", "state": {state: {}}}]}
        team.world.cell.put({**pod, "spec": {"containers": [{"name": "db"}]}, "status": status})
        assert (team.client.get(f"/api/v1/services/{db.pk}/reports/sessions/").status_code == 200) is works


def test_a_report_runs_in_the_container_that_it_names(team):
    db = team.world.installed("db")
    with_pod(team)
    pod = fakes.FakeKubernetes(team.world.cell).get(Ref.named("Pod", "db-0", db.namespace))
    team.world.cell.put({**pod, "spec": {"containers": [{"name": "tools"}]}})
    team.world.cell.commands = lambda namespace, pod, words: SimulatedResult(0, 0, [])
    for container, works in (("tools", True), ("absent", False)):
        for report in db.version.definition["reports"]:
            report["container"] = container
        db.version.save()
        assert (team.client.get(f"/api/v1/services/{db.pk}/reports/sessions/").status_code == 200) is works


@pytest.mark.parametrize(
    ("is_open", "has_tls", "is_clear_text"), [(True, False, True), (True, True, False), (False, False, False)]
)
def test_a_service_that_a_value_of_its_own_opens_is_named_too(team, is_open, has_tls, is_clear_text):
    db = team.world.installed("db")
    del db.version.definition["public"]
    db.version.definition["outside"] = {"enabled": "external.enabled", "tls": "tls.enabled"}
    db.version.save()
    db.values = {"external": {"enabled": is_open}, "tls": {"enabled": has_tls}}
    db.save()
    path = f"/api/v1/services/{db.pk}/public/"
    shown = team.client.get(path).json()
    assert (shown["is_offered"], shown["is_public"], shown["is_clear_text"]) == (False, is_open, is_clear_text)
    assert team.client.delete(path).json()["code"] == "public.not_possible"


def test_a_user_has_the_options_that_its_package_offers(team):
    version = team.world.version
    version.definition["users"] = {**version.definition["users"], "options": ["topics", "rate"]}
    fields = {"topics": {"type": "array", "items": {"pattern": "^[a-z*]+$"}}, "rate": {"type": "integer"}}
    version.schema["properties"]["users"] = {"type": "array", "items": {"properties": fields}}
    version.save()
    db = team.world.installed("db")
    for wrong in ({"rate": "1MB"}, {"topics": "a;b"}, {"access": "owner"}):
        assert team.post(db, "users", name="shop", options=wrong) == "access.invalid_option"
    team.post(db, "users", name="shop", access="read", options={"topics": "orders,cl*", "rate": "1024"})
    entry = {"name": "shop", "access": "read", "topics": ["orders", "cl*"], "rate": 1024}
    assert team.applied("db")[-1]["users"] == [entry]
    shown = team.client.get(f"/api/v1/services/{db.pk}/users/").json()["results"][1]
    assert (shown["access"], shown["options"]) == ("read", {"topics": "orders, cl*", "rate": "1024"})


@pytest.mark.parametrize(
    ("tls", "is_clear_text"),
    [({"enabled": True}, True), ({"enabled": True, "secret": "own"}, False), ({"required": True}, False)],
)
def test_tls_that_is_only_offered_leaves_a_value_of_its_own_in_clear_text(team, tls, is_clear_text):
    db = team.world.installed("db")
    db.version.definition["outside"] = {"enabled": "external.enabled", "tls": ["tls.enabled", "tls.secret"]}
    db.version.save()
    db.values = {"external": {"enabled": True}, "tls": tls}
    db.save()
    path = f"/api/v1/services/{db.pk}/public/"
    assert team.client.get(path).json()["is_clear_text"] == is_clear_text
    assert team.client.delete(path).json()["code"] == "public.not_possible"


def test_a_public_service_in_clear_text_is_named_and_a_missing_load_balancer_too(team):
    db = team.world.installed("db", values={"service": {"type": "NodePort"}})
    path = f"/api/v1/services/{db.pk}/public/"
    assert team.client.get(path).json()["is_clear_text"]
    assert team.post(db, "public", allowed=["db.example.org"]) == "public.invalid_address"
    waiting = team.post(db, "public", allowed=["203.0.113.7", "198.51.100.9/24"])
    shown = team.client.get(path).json()
    assert (shown["is_clear_text"], shown["allowed"], shown["uri"]) == (
        False,
        ["203.0.113.7/32", "198.51.100.0/24"],
        "",
    )
    Operation.objects.filter(parent=waiting).update(finished_at=timezone.now() - timedelta(minutes=6))
    team.git.work()
    assert Operation.objects.get(pk=waiting.pk).error["code"] == "public.no_address"
