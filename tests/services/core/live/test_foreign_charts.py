"""Charts that depend on their cluster, installed and upgraded by the real Helm on a practice cluster."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
import yaml

from anywhere.clusters.rules import grants
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from catalog.models import Version
from catalog.publishing.actions import publish_archive
from services.core.actions import service_requests
from services.core.live.uninstall_preview import preview_uninstall
from services.core.models import Service
from tests.catalog.archives import CHART, chart
from tests.practice.session import Session
from tests.services.core.operations.conftest import finish, work
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: found}\ndata:\n  value: "
CLUSTER_ID = '{{ (lookup "v1" "Namespace" "" "kube-system").metadata.uid | quote }}'
GADGETS = """\
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gadgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: gadgets, kind: Gadget}
  versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
"""
NEWER_GADGETS = GADGETS + "    - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}\n"
DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
READ_DEFINITIONS = {"apiGroups": ["apiextensions.k8s.io"], "resources": ["customresourcedefinitions"], "verbs": ["get"]}
SERVERS = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 1
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: "db:1", volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
"""
ACCOUNT = 'lookup "v1" "ServiceAccount" "default" "portal"'


@pytest.fixture
def publish(service: Service) -> Callable[..., Version]:
    """Return a function that publishes a chart without workloads."""
    provider = factories.provider(service.organization, "team")

    def do(files: dict[str, str], number: str = "1.0.0", metadata: str = "") -> Version:
        whole: dict[str, Any] = {"templates/deployment.yaml": None, "templates/a.yaml": CONFIG_MAP + "a", **files}
        return publish_archive(provider, chart(whole, metadata=CHART.replace("1.0.0", number) + metadata))

    return do


@pytest.fixture
def limited(service: Service, practice: Session) -> Callable[..., None]:
    """Return a function that gives the portal an account with what every release needs, and further rules."""

    def do(*rules: dict[str, Any], claim_verbs: tuple[str, ...] = ("*",)) -> None:
        accounts = "/api/v1/namespaces/default/serviceaccounts"
        practice.make(accounts, {"metadata": {"name": "portal"}})
        basic = ["configmaps", "secrets", "namespaces", "pods", "events"]
        claims = {"apiGroups": [""], "resources": ["persistentvolumeclaims"], "verbs": list(claim_verbs)}
        permissions = grants.MissingPermissions(
            cluster=[{"apiGroups": [""], "resources": basic, "verbs": ["*"]}, claims, *rules]
        )
        grant(practice, grants.manifest("basic", "portal", "default", permissions, ""))
        credential = service.cluster.credentials.get()
        credential.purpose, credential.namespace, credential.service_account = "portal", "default", "portal"
        credential.secret = {"token": practice.make(f"{accounts}/portal/token", {"spec": {}})["status"]["token"]}
        credential.save()

    return do


def grant(practice: Session, manifest: str) -> None:
    for obj in yaml.safe_load_all(manifest):
        place = f"namespaces/{namespace}/" if (namespace := obj["metadata"].get("namespace")) else ""
        practice.make(f"/apis/rbac.authorization.k8s.io/v1/{place}{obj['kind'].lower()}s", obj)


def awaited_manifest(operation: Operation) -> str:
    assert work(operation) == "waiting"
    operation.refresh_from_db()
    return str(operation.steps[0]["manifest"])


def plan_of(service: Service, version: Version) -> dict[str, Any]:
    return dict(finish(service_requests.request_plan(service, service.requested_by, {"version": version})).result)


def request_install(beside: Service, version: Version) -> tuple[Service, Operation]:
    owner = beside.organization.memberships.get().user
    return service_requests.request_install(
        beside.organization, owner, cluster=beside.cluster, version=version, name="app", namespace="app"
    )


def request_upgrade(service: Service, version: Version) -> Operation:
    return service_requests.request_change(service, service.requested_by, {"version": version})


def findings(beside: Service, version: Version) -> list[dict[str, Any]]:
    """Return the errors of preflight."""
    question = service_requests.request_preflight(
        beside.organization, beside.organization.memberships.get().user, version=version, plan=None, values={},
        name="app", namespace="app", clusters=[beside.cluster],
    )  # fmt: skip
    return [one for one in finish(question).result["clusters"][0]["findings"] if one["level"] == "error"]


def test_a_chart_that_needs_the_result_of_a_lookup_is_installed_and_upgraded(service, practice, publish):
    files = {"templates/a.yaml": CONFIG_MAP + CLUSTER_ID, "crds/gadgets.yaml": GADGETS}
    installed, operation = request_install(service, publish(files))
    assert finish(operation).state == "succeeded", operation.error
    cluster_id = practice.get("/api/v1/namespaces/kube-system")["metadata"]["uid"]
    assert practice.get("/api/v1/namespaces/app/configmaps/found")["data"] == {"value": cluster_id}
    upgrade = finish(request_upgrade(installed, publish(files, "1.1.0")))
    assert upgrade.state == "succeeded", upgrade.error["detail"]


def test_the_volume_of_a_dropped_stateful_set_is_listed_and_deleted_with_the_data(service, practice, publish):
    claims, with_set = "/api/v1/namespaces/app/persistentvolumeclaims", {"templates/set.yaml": SERVERS}
    installed, operation = request_install(service, publish(with_set))
    assert finish(operation).state == "succeeded", operation.error
    spec = yaml.safe_load(SERVERS)["spec"]["volumeClaimTemplates"][0]["spec"]
    practice.make(claims, {"metadata": {"name": "data-db-2-0"}, "spec": spec})  # of another StatefulSet
    for minor, (files, kept) in enumerate([({}, ["data-db-0"]), (with_set, []), ({}, ["data-db-0"])], start=1):
        assert finish(request_upgrade(installed, publish(files, f"1.{minor}.0"))).state == "succeeded"
        assert [volume.name for volume in installed.volumes.all()] == kept
    removal = service_requests.request_uninstall(installed, installed.requested_by, confirm="app", delete_data=True)
    assert finish(removal).result["data_deleted"]
    assert [claim["metadata"]["name"] for claim in practice.get(claims)["items"]] == ["data-db-2-0"]


def test_a_stateful_set_is_dropped_with_a_warning_when_its_volume_cannot_be_labelled(service, publish, limited):
    installed, operation = request_install(service, publish({"templates/set.yaml": SERVERS}))
    assert finish(operation).state == "succeeded", operation.error
    limited({"apiGroups": ["apps"], "resources": ["*"], "verbs": ["*"]}, claim_verbs=("get", "list", "watch", "delete"))
    upgrade = finish(request_upgrade(installed, publish({}, "1.1.0")))
    assert upgrade.state == "succeeded", upgrade.error
    assert upgrade.events.filter(level="warning", message__contains="data-db-0 is no longer used").exists()


def test_preflight_names_a_kubernetes_that_the_chart_does_not_allow(service, publish):
    version = publish({}, metadata="kubeVersion: '<1.20.0-0'\n")
    assert [one["code"] for one in findings(service, version)] == ["preflight.version"]


@pytest.mark.parametrize("expression", [f"({ACCOUNT}).metadata.name", f'dig "metadata" "name" "" ({ACCOUNT})'])
def test_an_install_waits_for_the_permission_that_a_lookup_needs(service, practice, publish, limited, expression):
    limited()
    version = publish({"templates/a.yaml": f"{CONFIG_MAP}{{{{ {expression} | quote }}}}"})
    (finding,) = findings(service, version)
    _, operation = request_install(service, version)
    manifest = awaited_manifest(operation)
    assert (finding["code"], finding["manifest"]) == ("preflight.forbidden", manifest)
    assert list(grants.permissions_of(manifest)) == [("get", "", "serviceaccounts", "default", "portal")]
    grant(practice, manifest)
    assert finish(operation).state == "succeeded", operation.error
    assert practice.get("/api/v1/namespaces/app/configmaps/found")["data"] == {"value": "portal"}


def test_one_manifest_has_the_permissions_of_a_lookup_and_of_objects(service, publish, limited):
    limited()
    files = {
        "templates/a.yaml": CONFIG_MAP + '{{ lookup "v1" "Node" "" "" | len | quote }}',
        "templates/b.yaml": "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: app}",
    }
    (finding,) = findings(service, publish(files))
    permissions = {(one.verb, one.resource) for one in grants.permissions_of(finding["manifest"])}
    assert {("list", "nodes"), ("create", "serviceaccounts")} <= permissions


def cluster_role(name: str, annotations: str = "") -> str:
    meta = f"{{name: {name}, annotations: {{{annotations}}}}}"
    return f"apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {meta}\nrules: []"


def test_a_grant_changes_only_objects_of_its_release_and_is_named_by_the_uninstall(service, practice, publish, limited):
    limited()
    files = {"templates/b.yaml": cluster_role("viewer")}
    installed, operation = request_install(service, publish(files))
    first = awaited_manifest(operation)
    assert {one.name for one in grants.permissions_of(first) if one.verb in ("update", "patch", "delete")} == {"viewer"}
    grant(practice, first)
    assert finish(operation).state == "succeeded", operation.error
    hook = cluster_role("migration", "helm.sh/hook: pre-upgrade")
    upgrade = request_upgrade(installed, publish({**files, "templates/c.yaml": hook}, "1.1.0"))
    second = awaited_manifest(upgrade)
    grant(practice, second)
    assert finish(upgrade).state == "succeeded", upgrade.error
    names = sorted(next(yaml.safe_load_all(one))["metadata"]["name"] for one in (first, second))
    Operation.objects.update(memory={})  # as for a manifest that was copied from preflight
    installed.refresh_from_db()
    kept = {(one.kind, one.name) for one in preview_uninstall([installed])["kept"]}
    assert kept >= {(kind, name) for kind in ("ClusterRole", "ClusterRoleBinding") for name in names}
    ended = finish(service_requests.request_uninstall(installed, installed.requested_by, delete_data=False, confirm=""))
    assert ended.result["left"] == [grants.Grant(name, "").advice() for name in names]


def test_a_service_that_was_never_installed_names_the_grant_that_it_asked_for(service, publish, limited):
    limited()
    waiting, operation = request_install(service, publish({"templates/b.yaml": cluster_role("viewer")}))
    name = next(yaml.safe_load_all(awaited_manifest(operation)))["metadata"]["name"]
    operations.cancel(operation)
    finish(operation)
    [left] = finish(
        service_requests.request_uninstall(waiting, waiting.requested_by, delete_data=False, confirm="")
    ).result["left"]
    assert left.endswith(f"kubectl delete clusterrole,clusterrolebinding {name}")


def test_a_forbidden_lookup_does_not_refuse_the_plan_of_an_upgrade(service, publish, limited):
    limited()
    installed, operation = request_install(service, publish({}))
    finish(operation)
    newer = publish({"templates/a.yaml": f"{CONFIG_MAP}{{{{ ({ACCOUNT}).metadata.name }}}}"}, "1.1.0")
    plan = plan_of(installed, newer)
    assert (plan["refusals"], [one["code"] for one in plan["warnings"]]) == ([], ["preflight.forbidden"])
    assert awaited_manifest(request_upgrade(installed, newer))


@pytest.mark.parametrize("rules", [[], [READ_DEFINITIONS]], ids=["unreadable", "readable"])
def test_an_upgrade_waits_for_the_right_to_change_definitions(service, practice, publish, limited, rules):
    installed, operation = request_install(service, publish({"crds/gadgets.yaml": GADGETS}))
    finish(operation)
    limited(*rules)
    same = finish(request_upgrade(installed, publish({"crds/gadgets.yaml": GADGETS}, "1.1.0")))
    assert same.state == "succeeded", same.error["detail"]
    newer = publish({"crds/gadgets.yaml": NEWER_GADGETS}, "1.2.0")
    assert [one["code"] for one in plan_of(installed, newer)["warnings"]] == ["preflight.forbidden"]
    upgrade = request_upgrade(installed, newer)
    manifest = awaited_manifest(upgrade)
    assert {one.name for one in grants.permissions_of(manifest) if one.resource != "clusterrolebindings"} == {
        "gadgets.example.com"
    }
    grant(practice, manifest)
    assert finish(upgrade).state == "succeeded", upgrade.error
    assert len(practice.get(f"{DEFINITIONS}/gadgets.example.com")["spec"]["versions"]) == 2


def test_definitions_that_an_administrator_has_updated_need_no_permission(service, practice, publish, limited):
    installed, operation = request_install(service, publish({}))
    finish(operation)
    limited(READ_DEFINITIONS)
    practice.make(DEFINITIONS, yaml.safe_load(GADGETS))
    assert finish(request_upgrade(installed, publish({"crds/gadgets.yaml": GADGETS}, "1.1.0"))).state == "succeeded"


def test_a_plan_knows_a_kind_that_was_added_a_moment_ago(service, practice, publish):
    asks = '{{ .Capabilities.APIVersions.Has "example.com/v1" | quote }}'
    version = publish({"templates/a.yaml": CONFIG_MAP + asks})
    installed, operation = request_install(service, version)
    assert finish(operation).state == "succeeded"
    assert plan_of(installed, version)["changes"] == []
    practice.make(DEFINITIONS, yaml.safe_load(GADGETS))
    assert "+  value: 'true'" in plan_of(installed, version)["changes"][0]["diff"]


def test_preflight_and_plan_say_that_a_schema_with_a_remote_reference_is_not_used(service, publish):
    version = publish({"values.schema.json": '{"$ref": "https://schemas.invalid/values.json"}'})
    installed, operation = request_install(service, version)
    assert "schemas.invalid" in finish(operation).events.get(level="warning", message__contains="schema").message
    assert [one["code"] for one in plan_of(installed, version)["warnings"]] == ["preflight.schema_not_used"]


def test_a_service_whose_delete_hook_always_fails_is_uninstalled_without_hooks(service, practice, publish):
    pod = {
        "restartPolicy": "Never",
        "containers": [{"name": "bye", "image": "busybox:1", "command": ["sh", "-c", "exit 4"]}],
    }
    hook = {
        "apiVersion": "batch/v1", "kind": "Job", "spec": {"backoffLimit": 0, "template": {"spec": pod}},
        "metadata": {"name": "bye", "annotations": {"helm.sh/hook": "pre-delete"}},
    }  # fmt: skip
    installed, operation = request_install(service, publish({"templates/hook.yaml": yaml.safe_dump(hook)}))
    assert finish(operation).state == "succeeded"

    def uninstall(**options: bool) -> Operation:
        owner = installed.requested_by
        return finish(service_requests.request_uninstall(installed, owner, delete_data=False, confirm="", **options))

    error = uninstall().error
    assert [one["action"] for one in error["next"]] == ["uninstall", "uninstall_without_hooks"], error["detail"]
    assert uninstall(skip_hooks=True).state == "succeeded"
    assert practice.call("GET", "/api/v1/namespaces/app/configmaps/found").code == 404
