"""Preflight and plan return results, change nothing and show no secret."""

from __future__ import annotations

import random
from typing import Any

import pytest
import yaml
from django.utils import timezone

from anywhere.clusters.models import Cluster, Credential
from anywhere.helm.errors import InvalidChart
from anywhere.kubernetes.errors import Unreachable
from anywhere.operations import actions as operations
from services.core import errors
from services.core.actions import service_choices, service_requests
from services.core.operations.checks import plan as planning
from services.core.rules.checks import preflight_findings
from services.core.rules.checks.preflight_findings import permissions_missing
from tests.services.core.operations.conftest import Cell, World, finish, work
from tests.services.core.rules.checks.inputs import cron_job
from tests.support import factories, fakes

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
WRITES = {"apply", "create", "replace", "patch", "delete", "install_or_upgrade", "rollback", "uninstall", "mark_failed"}


def writes(cell: Cell, since: int = 0) -> list[str]:
    """Return the writing calls; an apply of a plan is a dry run, which changes no object."""
    return [verb for verb in cell.verbs()[since:] if verb in WRITES - {"apply"}]


def test_a_plan_says_what_would_change_and_touches_nothing(world):
    service = world.installed(values={"auth": {"password": "canary-4711"}})
    since, objects = len(world.cell.calls), dict(world.cell.objects)
    asked = service_requests.request_plan(
        service, world.owner, {"values": {"replicas": 3, "auth": {"password": "canary-4712"}}}
    )
    answer = finish(asked).result
    changes = {c["object"]["kind"]: c for c in answer["changes"]}
    assert changes["StatefulSet"]["action"] == "change"
    assert "+  replicas: 3" in changes["StatefulSet"]["diff"]
    assert "Secret" in changes
    assert "canary" not in str(answer)
    assert writes(world.cell, since) == []
    assert world.cell.objects == objects


def test_a_plan_leaves_out_what_the_chart_makes_anew_each_time(world, monkeypatch):
    render, sums = world.cell.render, iter(range(1000))

    def with_a_sum(request):
        objects = render(request)
        for obj in objects:
            obj["metadata"] = {**obj["metadata"], "annotations": {"checksum/config": str(next(sums))}}
        return objects

    monkeypatch.setattr(world.cell, "render", with_a_sum)
    service = world.installed()
    asked = {"values": {"replicas": 3}}
    monkeypatch.setattr(planning, "may_differ_each_time", lambda chart: False)
    noisy = finish(service_requests.request_plan(service, world.owner, asked)).result
    assert "checksum/config" in str(noisy["changes"]) and noisy["warnings"] == []
    monkeypatch.setattr(planning, "may_differ_each_time", lambda chart: True)
    quiet = finish(service_requests.request_plan(service, world.owner, asked)).result
    assert [(one["object"]["kind"], "replicas" in one["diff"]) for one in quiet["changes"]] == [("StatefulSet", True)]
    assert [one["code"] for one in quiet["warnings"]] == ["chart.values_remade"]


def test_a_plan_refuses_a_new_cron_job_with_an_invalid_schedule(world, monkeypatch):
    service, render = world.installed(), world.cell.render
    monkeypatch.setattr(world.cell, "render", lambda request: [*render(request), cron_job("0 25 * * *")])
    plan = finish(service_requests.request_plan(service, world.owner, {"values": {"replicas": 3}})).result
    (refusal,) = plan["refusals"]
    assert "CronJob report: Kubernetes does not accept 25 as the hour" in refusal["detail"]


def test_a_plan_against_a_guard_is_refused_without_asking_the_cluster(world):
    service = world.installed()
    since = len(world.cell.calls)
    answer = finish(service_requests.request_plan(service, world.owner, {"values": {"image": "store:2"}})).result
    assert [r["code"] for r in answer["refusals"]] == ["guard.same-major"]
    assert answer["changes"] == [] and answer["summary"]
    assert len(world.cell.calls) == since


def test_a_plan_that_the_chart_rejects_is_refused_with_the_charts_message(world, monkeypatch):
    service = world.installed()

    def refuse(request):
        raise InvalidChart("replicas needs an odd number")

    monkeypatch.setattr(world.cell, "render", refuse)
    answer = finish(service_requests.request_plan(service, world.owner, {"values": {"replicas": 2}})).result
    assert answer["changes"] == [] and answer["summary"]
    assert answer["refusals"] == [
        {"code": "chart.invalid", "detail": "replicas needs an odd number", "way": "", "path": ""}
    ]


def test_a_plan_leaves_the_number_of_pods_to_an_autoscaler(world: World) -> None:
    service = world.installed()
    target = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": service.name}
    meta, spec = {"name": "load", "namespace": service.namespace}, {"scaleTargetRef": target}
    world.cell.put({"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": meta, "spec": spec})
    ref = ("apps/v1", "StatefulSet", service.namespace, service.name)
    world.cell.objects[ref]["spec"]["replicas"] = 4
    answer = finish(service_requests.request_plan(service, world.owner, {"values": {"replicas": 2}})).result
    assert [c for c in answer["changes"] if c["object"]["kind"] == "StatefulSet"] == []


def test_a_plan_of_a_growing_volume_shows_only_its_size(world: World) -> None:
    service = world.installed()
    ref = ("apps/v1", "StatefulSet", service.namespace, service.name)
    (template,) = world.cell.objects[ref]["spec"]["volumeClaimTemplates"]
    template |= {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "status": {"phase": "Pending"}}
    template["spec"]["volumeMode"] = "Filesystem"
    answer = finish(service_requests.request_plan(service, world.owner, {"values": {"size": "2Gi"}})).result
    (change,) = [c for c in answer["changes"] if c["object"]["kind"] == "StatefulSet"]
    changed = [line.split() for line in change["diff"].splitlines() if line[0] in "+-"]
    assert changed == [["-", "storage:", "1Gi"], ["+", "storage:", "2Gi"]]


def test_the_plan_of_a_stack_is_that_of_its_members_together(world: World) -> None:
    parts = []
    for name, size in (("db", 2), ("cache", 3)):
        service = world.installed(name)
        choice = service_choices.choice_after_change(service, {"merge": True, "values": {"replicas": size}})
        parts.append({**service_requests.plan_input(service, choice), "member": name})
    answer = finish(operations.request(kind="plan", organization=world.organization, input={"parts": parts})).result
    assert [value["path"] for value in answer["values"]] == ["db.replicas", "cache.replicas"]
    assert [c["object"]["name"] for c in answer["changes"] if c["object"]["kind"] == "StatefulSet"] == ["db", "cache"]
    parts[1]["values"] = {**parts[1]["values"], "image": "store:2"}
    answer = finish(operations.request(kind="plan", organization=world.organization, input={"parts": parts})).result
    assert [refusal["detail"].split(":")[0] for refusal in answer["refusals"]] == ["cache"]


def test_a_plan_of_nothing_changes_nothing(world):
    service = world.installed()
    answer = finish(service_requests.request_plan(service, world.owner, {})).result
    assert [c for c in answer["changes"] if c["object"]["kind"] == "StatefulSet"] == []


def test_preflight_answers_for_every_cluster_also_when_one_is_away(world, monkeypatch):
    away = factories.cluster(world.organization, name="away", server="https://192.0.2.99:6443")
    credential = Credential(cluster=away, purpose="portal", kind="token")
    credential.secret = {"token": "t"}
    credential.save(force_insert=True)
    gone = fakes.FAKES.clusters[away.server] = Cell()
    for verb in ("get", "status", "request", "template", "api_versions"):
        gone.fail(verb, Unreachable("No route to host."))
    unready = factories.cluster(world.organization, name="unready", state="registering")
    broken = factories.cluster(world.organization, name="broken", state="failed")
    operation = service_requests.request_preflight(
        world.organization, world.owner, version=world.version, plan="small", values={}, name="db", namespace="db",
        clusters=[world.cluster, away, unready, broken],
    )  # fmt: skip
    answer = {c["cluster"]["name"]: c for c in finish(operation).result["clusters"]}
    assert answer[world.cluster.name]["verdict"] in {"fits", "risk"}
    assert answer["away"]["verdict"] == "no"
    assert [f["code"] for f in answer["away"]["findings"]] == ["cluster.unreachable"]
    assert [f["code"] for f in answer["unready"]["findings"]] == ["cluster.not_registered"]
    assert answer["broken"]["findings"] == [preflight_findings.cluster_not_registered().as_dict()]
    assert writes(world.cell) == []


def test_preflight_asks_a_restricted_cluster_about_its_namespace_unless_one_was_given(world: World):
    Cluster.objects.filter(pk=world.cluster.pk).update(access_mode="namespace", namespace="team")
    world.cell.put({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team"}})
    found = {}
    for given in ("", "elsewhere"):
        operation = service_requests.request_preflight(
            world.organization, world.owner, version=world.version, plan="small", values={}, name="db",
            namespace=given, clusters=[Cluster.objects.get(pk=world.cluster.pk)],
        )  # fmt: skip
        (answer,) = finish(operation).result["clusters"]
        found[given] = [f["code"] for f in answer["findings"] if f["level"] == "error"]
    assert found == {"": [], "elsewhere": ["preflight.namespace_not_allowed"]}


def test_preflight_asks_once_for_each_object_and_for_what_its_controller_makes(world: World) -> None:
    for namespace in ("new", "there"):
        world.cell.put({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "there"}})
        since = len(world.cell.calls)
        operation = service_requests.request_preflight(
            world.organization, world.owner, version=world.version, plan="small", values={}, name="db",
            namespace=namespace, clusters=[world.cluster],
        )  # fmt: skip
        assert finish(operation).result["clusters"][0]["verdict"] == "fits"
        asked = [what for verb, what in world.cell.calls[since:] if verb in {"dry_run", "apply"}]
        assert len(asked) == len(set(asked)) >= 4, "a Secret, a StatefulSet, a pod, and Helm's record"
        assert len(world.cell.calls) - since <= len(asked) + 8


def test_preflight_refuses_a_name_that_is_taken_there(world: World):
    world.installed("db")
    operation = service_requests.request_preflight(
        world.organization, world.owner, version=world.version, plan="small", values={}, name="db", namespace="db",
        clusters=[world.cluster],
    )  # fmt: skip
    (answer,) = finish(operation).result["clusters"]
    assert answer["verdict"] == "no"
    assert any("already" in f["detail"] for f in answer["findings"])


def test_preflight_refuses_a_binding_whose_secret_is_not_there(world: World, monkeypatch):
    whole = world.cell.render
    mounts = [{"name": n, "secret": {"secretName": n, "optional": n == "maybe"}} for n in ("events-binding", "maybe")]

    def render(request):
        objects = whole(request)
        spec = next(o for o in objects if o["kind"] == "StatefulSet")["spec"]["template"]["spec"]
        spec["volumes"] = mounts
        return objects

    monkeypatch.setattr(world.cell, "render", render)
    bindings = {"kafka": "events-binding", "store": "maybe", "unused": "nowhere"}
    world.version.values = {**world.version.values, "bindings": bindings}
    world.version.save(update_fields=["values"])

    def found() -> list[str]:
        operation = service_requests.request_preflight(
            world.organization, world.owner, version=world.version, plan="small", values={}, name="db",
            namespace="db", clusters=[world.cluster],
        )  # fmt: skip
        (answer,) = finish(operation).result["clusters"]
        return [f["code"] for f in answer["findings"] if f["level"] == "error"]

    assert found() == ["preflight.binding_missing"]
    world.cell.put({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "events-binding", "namespace": "db"}})
    assert found() == []


def published(**notes: str) -> dict[str, Any]:
    """Return an Ingress for a.test, as a chart renders it."""
    rule = {"host": "a.test", "http": {"paths": [{"path": "/", "pathType": "Prefix"}]}}
    spec = {"rules": [rule], "tls": [{"secretName": "a-tls", "hosts": ["a.test"]}]}
    meta = {"name": "db", "namespace": "db", "annotations": notes}
    return {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": meta, "spec": spec}


def test_preflight_checks_the_host_name_the_issuer_and_the_certificate(world: World, monkeypatch) -> None:
    service, whole = world.installed(), world.cell.render
    ingress = published()
    monkeypatch.setattr(world.cell, "render", lambda request: [*whole(request), ingress])

    def codes() -> tuple[set[str], set[str], set[str]]:
        """Return the finding codes of an install and of a change of the service: (install, refusals, warnings)."""
        asked = service_requests.request_preflight(
            world.organization, world.owner, version=world.version, plan="small", values={}, name="other",
            namespace="db", clusters=[world.cluster],
        )  # fmt: skip
        (answer,) = finish(asked).result["clusters"]
        plan = finish(service_requests.request_plan(service, world.owner, {"values": {"replicas": 3}})).result
        return tuple({one["code"] for one in part} for part in (answer["findings"], plan["refusals"], plan["warnings"]))

    warnings = {"preflight.no_ingress", "preflight.certificate_missing"}
    assert codes() == (warnings, set(), warnings)
    ingress = published(**{"cert-manager.io/cluster-issuer": "letsencrypt"})
    other = published() | {"metadata": {"name": "web", "namespace": "shop"}}
    world.cell.put(other)
    refused = {"preflight.issuer_missing", "preflight.host_taken"}
    assert codes() == (refused | {"preflight.no_ingress"}, refused, {"preflight.no_ingress"})
    world.cell.put(ingress)
    assert codes()[1:] == (set(), set()), "what is there already stands against no change"


def objects_with_a_kind_of_their_own() -> list[dict[str, Any]]:
    """Return a CRD and an object of its kind, as a chart ships them."""
    names, meta = {"kind": "Widget", "plural": "widgets"}, {"name": "widgets.example.org"}
    spec = {"group": "example.org", "scope": "Namespaced", "names": names, "versions": [{"name": "v1"}]}
    crd = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": meta, "spec": spec}
    return [crd, {"apiVersion": "example.org/v1", "kind": "Widget", "metadata": {"name": "one"}}]


def test_preflight_asks_for_the_right_on_a_kind_that_the_chart_brings(world: World, monkeypatch) -> None:
    monkeypatch.setattr(world.cell, "render", lambda request: objects_with_a_kind_of_their_own())

    def found() -> list[dict[str, str]]:
        operation = service_requests.request_preflight(
            world.organization, world.owner, version=world.version, plan="small", values={}, name="db",
            namespace="db", clusters=[world.cluster],
        )  # fmt: skip
        (answer,) = finish(operation).result["clusters"]
        return [finding for finding in answer["findings"] if finding["level"] == "error"]

    assert found() == []
    world.cell.forbidden.add(("create", "widgets"))
    (finding,) = found()
    assert (finding["code"], finding["detail"]) == ("preflight.forbidden", permissions_missing("create widgets").detail)
    assert "manifest" not in finding, "nobody knows the account"


def test_an_install_without_the_permissions_for_it_waits_with_the_manifest_that_grants_them(
    world: World, monkeypatch
) -> None:
    monkeypatch.setattr(world.cell, "render", lambda request: objects_with_a_kind_of_their_own())
    Credential.objects.filter(cluster=world.cluster).update(namespace="anywhere-system", service_account="portal-1")
    world.cell.forbidden.add(("create", "widgets"))
    _, operation = world.install()
    assert work(operation) == "waiting"
    operation.refresh_from_db()
    role, binding = yaml.safe_load_all(operation.steps[0]["manifest"])
    granted, finding = role["rules"]
    assert (granted["apiGroups"], granted["resources"]) == (["example.org"], ["widgets"])
    assert (finding["resources"], finding["verbs"]) == (["clusterrolebindings"], ["list"])
    assert binding["roleRef"]["name"] == role["metadata"]["name"]
    assert binding["subjects"] == [{"kind": "ServiceAccount", "name": "portal-1", "namespace": "anywhere-system"}]


def test_an_install_that_does_not_fit_applies_nothing_and_says_why(world):
    world.cell.begin("db", "Install complete")
    world.cell.releases["db", "db"][-1] = fakes.replace(world.cell.releases["db", "db"][-1], status="deployed")
    _, operation = world.install()
    ended = finish(operation)
    assert (ended.state, ended.error["code"]) == ("failed", "preflight.name_taken")
    assert [action["action"] for action in ended.error["next"]] == ["change", "retry", "uninstall"]
    assert ended.error["detail"].startswith(errors.release_not_made_here("db", "db").detail)
    assert writes(world.cell) == []


def test_a_storage_class_made_a_moment_ago_counts(world):
    world.cluster.inventory = {**world.cluster.inventory, "storage_classes": []}
    world.cluster.inventory_at = timezone.now()
    world.cluster.save()
    world.cell.objects["storage.k8s.io/v1", "StorageClass", "", "quick"] = {
        "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "disks", "metadata": {
            "name": "quick", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"},
        },
    }  # fmt: skip
    _, operation = world.install()
    assert finish(operation).state == "succeeded"
    world.cluster.refresh_from_db()
    assert [one["name"] for one in world.cluster.inventory["storage_classes"]] == ["quick"]


def test_a_misspelt_value_is_reported(world):
    asked = service_requests.request_preflight(
        world.organization, world.owner, version=world.version, plan=None, values={"replica": 2}, name="db",
        namespace="db", clusters=[world.cluster],
    )  # fmt: skip
    answer = finish(asked).result["clusters"][0]
    assert (answer["verdict"], [one["code"] for one in answer["findings"]]) == ("risk", ["preflight.values_unknown"])


def test_values_too_large_for_a_helm_release_fail_preflight(world):
    noise = random.Random(1).randbytes(900 * 1024).hex()
    asked = service_requests.request_preflight(
        world.organization, world.owner, version=world.version, plan=None, values={"image": noise}, name="db",
        namespace="db", clusters=[world.cluster],
    )  # fmt: skip
    answer = finish(asked).result["clusters"][0]
    assert answer["verdict"] == "no"
    assert "preflight.release_too_large" in [finding["code"] for finding in answer["findings"]]


def test_a_plan_has_the_price_of_the_new_size(world):
    service = world.installed(values={"replicas": 1, "size": "2Gi"})
    factories.price(service.package, since=service.created_at, per_cpu_hour=0, per_memory_hour=0, per_storage_month=10)
    change = {"values": {"replicas": 3, "size": "2Gi"}}
    price = finish(service_requests.request_plan(service, world.owner, change)).result["price"]
    assert price["monthly"] == [{"currency": "EUR", "amount": f"{730 + 3 * 2 * 10}.00"}]
