"""Contract tests for both gateways, run against the fakes, the practice cluster and a real cluster."""

from __future__ import annotations

import dataclasses
import os
import time
import uuid
from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path

import pytest

from anywhere.clusters.gateways import Gateways
from anywhere.helm.errors import InvalidName, ReleaseBusy
from anywhere.helm.gateway import Release, ReleaseRequest
from anywhere.kubernetes.errors import CommandTimedOut, Conflict, Forbidden, Invalid, NotFound, Stopped
from anywhere.kubernetes.gateway import Object, Ref
from tests.support.charts import write_chart
from tests.support.waiting import PATIENCE, wait_for

KEPT_PASSWORD = """\
{{- $live := lookup "v1" "Secret" .Release.Namespace .Release.Name }}
apiVersion: v1
kind: Secret
metadata: {name: {{ .Release.Name }}}
data: {password: {{ if $live }}{{ $live.data.password }}{{ else }}{{ randAlphaNum 16 | b64enc }}{{ end }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }}}
data:
  version: {{ .Capabilities.KubeVersion.Version }}
  leases: {{ .Capabilities.APIVersions.Has "coordination.k8s.io/v1/Lease" | quote }}
  things: {{ .Capabilities.APIVersions.Has "example.org/v1/Thing" | quote }}
  window: 22:30
"""
HOOK = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: hook, annotations: {helm.sh/hook: pre-install}}
"""
MakeBusy = Callable[[Gateways, Release], None]


def config_map(name: str, namespace: str, **data: str) -> Object:
    """Return a small object."""
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": name, "namespace": namespace, "labels": {"made-by": "contract"}},
        "data": data,
    }


def running_pod(
    gateways: Gateways, namespace: str, seconds: float = 120, command: Sequence[str] = ("sleep", "3600"), port: int = 9
) -> str:
    """Return the name of a pod whose container runs."""
    security = {
        "allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}, "runAsNonRoot": True, "runAsUser": 1000,
        "seccompProfile": {"type": "RuntimeDefault"},
    }  # fmt: skip
    container = {
        "name": "main", "image": "docker.io/library/busybox:1.38.0", "command": [*command],
        "ports": [{"containerPort": port}],
        "securityContext": security, "resources": {"requests": {"cpu": "1m", "memory": "8Mi"}},
    }  # fmt: skip
    spec = {"terminationGracePeriodSeconds": 0, "automountServiceAccountToken": False, "containers": [container]}
    pod = {
        "apiVersion": "v1", "kind": "Pod", "metadata": {"name": "one", "namespace": namespace}, "spec": spec,
        "status": {"phase": "Running"},  # a real cluster sets the status itself
    }  # fmt: skip
    wait_for(lambda: gateways.kubernetes.create(pod), "the new namespace has its account", seconds, despite=Forbidden)
    wait_for(
        lambda: gateways.kubernetes.get(Ref.of(pod)).get("status", {}).get("phase") == "Running", "it runs", seconds
    )
    return "one"


class KubernetesContract:
    """Base test class; a subclass provides the fixtures `gateways` and `namespace` (which exists and is empty)."""

    def test_an_object_is_created_read_listed_and_deleted(self, gateways: Gateways, namespace: str) -> None:
        kubernetes = gateways.kubernetes
        made = kubernetes.create(config_map("one", namespace, a="1"))
        assert made["metadata"]["uid"] and made["metadata"]["resourceVersion"]
        ref = Ref.of(made)
        assert kubernetes.get(ref)["data"] == {"a": "1"}
        assert kubernetes.get(f"/api/v1/namespaces/{namespace}/configmaps/one")["data"] == {"a": "1"}
        listed = kubernetes.list("v1/configmaps", namespace, label_selector="made-by=contract")
        found = [(one["kind"], one["apiVersion"], one["metadata"]["name"]) for one in listed]
        assert found == [("ConfigMap", "v1", "one")]
        assert kubernetes.list("v1/configmaps", namespace, label_selector="made-by=nobody") == []
        assert kubernetes.list("v1/configmaps", namespace, field_selector="metadata.name=one") == listed
        assert kubernetes.delete(ref) is True
        assert kubernetes.find(ref) is None
        assert kubernetes.delete(ref) is False

    def test_a_missing_object_is_not_found(self, gateways: Gateways, namespace: str) -> None:
        with pytest.raises(NotFound):
            gateways.kubernetes.get(Ref("v1", "ConfigMap", "nothing", namespace))
        assert gateways.kubernetes.find(Ref("v1", "ConfigMap", "nothing", namespace)) is None
        with pytest.raises(NotFound):
            gateways.kubernetes.create(config_map("one", f"{namespace}-nowhere"))

    def test_a_second_object_of_the_same_name_is_a_conflict(self, gateways: Gateways, namespace: str) -> None:
        gateways.kubernetes.create(config_map("one", namespace))
        with pytest.raises(Conflict) as caught:
            gateways.kubernetes.create(config_map("one", namespace))
        assert caught.value.code == "cluster.already_exists" and not caught.value.retryable

    def test_applying_twice_gives_the_same_object(self, gateways: Gateways, namespace: str) -> None:
        kubernetes = gateways.kubernetes
        first = kubernetes.apply(config_map("one", namespace, a="1"))
        second = kubernetes.apply(config_map("one", namespace, a="2"))
        assert first["metadata"]["uid"] == second["metadata"]["uid"]
        assert kubernetes.get(Ref.of(second))["data"] == {"a": "2"}

    def test_a_dry_run_changes_nothing(self, gateways: Gateways, namespace: str) -> None:
        gateways.kubernetes.apply(config_map("one", namespace, a="1"), dry_run=True)
        gateways.kubernetes.create(config_map("two", namespace), dry_run=True)
        assert gateways.kubernetes.list("v1/configmaps", namespace, label_selector="made-by=contract") == []

    def test_a_merge_patch_changes_what_it_names(self, gateways: Gateways, namespace: str) -> None:
        made = gateways.kubernetes.create(config_map("one", namespace, a="1", b="2"))
        changed = gateways.kubernetes.patch(Ref.of(made), {"data": {"a": None, "c": "3"}})
        assert changed["data"] == {"b": "2", "c": "3"}

    def test_replacing_an_old_version_is_a_conflict(self, gateways: Gateways, namespace: str) -> None:
        old = gateways.kubernetes.create(config_map("one", namespace, a="1"))
        gateways.kubernetes.replace({**old, "data": {"a": "2"}})
        with pytest.raises(Conflict):
            gateways.kubernetes.replace({**old, "data": {"a": "3"}})
        assert gateways.kubernetes.get(Ref.of(old))["data"] == {"a": "2"}

    def test_the_server_reports_its_version_kinds_and_permissions(self, gateways: Gateways, namespace: str) -> None:
        kubernetes = gateways.kubernetes
        assert kubernetes.version().number >= (1, 29)
        assert {"v1", "apps/v1", "apps/v1/Deployment", "v1/Pod"} <= set(kubernetes.api_versions())
        assert kubernetes.is_namespaced("apps/v1", "Deployment") is True
        assert kubernetes.is_namespaced("v1", "Namespace") is False
        with pytest.raises(NotFound):
            kubernetes.is_namespaced("nobody.example/v1", "Nothing")
        assert kubernetes.can_i("create", "", "configmaps", namespace) is True

    def test_a_service_account_gets_a_token(self, gateways: Gateways, namespace: str) -> None:
        meta = {"name": "runner", "namespace": namespace}
        gateways.kubernetes.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": meta})
        token = gateways.kubernetes.token_request(namespace, "runner", 3600)
        assert token.token and token.expires_at.endswith("Z")
        with pytest.raises(NotFound):
            gateways.kubernetes.token_request(namespace, "nobody", 3600)

    def test_exec_returns_the_output_and_exit_code(self, gateways: Gateways, namespace: str) -> None:
        kubernetes, pod = gateways.kubernetes, running_pod(gateways, namespace)
        heard: list[str] = []
        done = kubernetes.run(
            namespace, pod, ["sh", "-c", "echo out; echo err >&2; exit 3"], container="main", on_line=heard.append
        )
        assert (done.exit_code, sorted(done.output.split()), done.is_cut) == (3, ["err", "out"], False)
        assert (sorted(heard), done.errors) == (["err", "out"], "err\n")
        done = kubernetes.run(namespace, pod, ["echo", "a b", "$c; d"])
        assert (done.exit_code, done.output) == (0, "a b $c; d\n")
        long = kubernetes.run(namespace, pod, ["echo", "x" * 9000])
        assert long.exit_code == 0 and long.output.startswith("xxx")

    def test_a_command_that_cannot_be_run_says_why(self, gateways: Gateways, namespace: str) -> None:
        kubernetes, pod = gateways.kubernetes, running_pod(gateways, namespace)
        with pytest.raises(NotFound):
            kubernetes.run(namespace, "nobody", ["true"])
        with pytest.raises(Invalid):
            kubernetes.run(namespace, pod, ["true"], container="nobody")
        with pytest.raises(Invalid) as caught:
            kubernetes.run(namespace, pod, ["/no/such/program"])
        assert caught.value.code == "command.not_started" and not caught.value.retryable

    def test_exec_respects_its_timeout(self, gateways: Gateways, namespace: str) -> None:
        pod = running_pod(gateways, namespace)
        began = time.monotonic()
        with pytest.raises(CommandTimedOut) as caught:
            gateways.kubernetes.run(namespace, pod, ["sh", "-c", "echo begun; sleep 600"], seconds=8)
        assert time.monotonic() - began < PATIENCE
        assert (caught.value.output, caught.value.retryable) == ("begun\n", False)

    def test_a_missing_pod_cannot_be_asked(self, gateways: Gateways, namespace: str) -> None:
        with pytest.raises(NotFound):
            gateways.kubernetes.ask_pod(namespace, "nobody", 80, "/", host="localhost")

    def test_a_missing_service_is_not_found(self, gateways: Gateways, namespace: str) -> None:
        with pytest.raises(NotFound):
            gateways.kubernetes.ask_service(namespace, "http:nobody:80", "/", {})

    def test_a_cancelled_operation_sends_no_more_requests(self, gateways: Gateways, namespace: str) -> None:
        gateways.kubernetes.cancelled = lambda: True
        with pytest.raises(Stopped):
            gateways.kubernetes.get(Ref("v1", "ConfigMap", "one", namespace))
        gateways.kubernetes.cancelled = lambda: False


class HelmContract:
    """Base test class; a subclass provides `gateways`, `namespace`, `chart` (values: replicas, image), `make_busy`."""

    def request(self, namespace: str, chart: Path, **values: object) -> ReleaseRequest:
        """Return a request for the release "web"."""
        return ReleaseRequest("web", namespace, chart, values, description="anywhere operation 7")

    def test_a_chart_is_rendered_without_the_cluster(self, gateways: Gateways, namespace: str, chart: Path) -> None:
        objects = gateways.helm.template(self.request(namespace, chart, replicas=2), "v1.36.3", ["apps/v1/Deployment"])
        deployments = [one for one in objects if one["kind"] == "Deployment"]
        assert deployments[0]["spec"]["replicas"] == 2
        assert gateways.helm.status("web", namespace) is None

    def test_a_chart_is_explained_before_it_is_installed(self, gateways: Gateways, namespace: str, chart: Path) -> None:
        told = gateways.helm.explain(self.request(namespace, chart, replicas=2), "v1.36.3")
        assert "Deployment" in {one["kind"] for one in told.own}
        assert not told.of_subcharts

    def test_a_release_is_installed_changed_rolled_back_and_removed(
        self, gateways: Gateways, namespace: str, chart: Path
    ) -> None:
        helm, live = gateways.helm, Ref("apps/v1", "Deployment", "web", namespace)
        assert helm.status("web", namespace) is None
        assert helm.history("web", namespace) == []
        first = helm.install_or_upgrade(self.request(namespace, chart, replicas=1))
        assert (first.name, first.namespace, first.revision, first.status) == ("web", namespace, 1, "deployed")
        assert first.description == "anywhere operation 7"
        assert helm.status("web", namespace) == first
        second = helm.install_or_upgrade(self.request(namespace, chart, replicas=2))
        assert second.revision == 2
        assert gateways.kubernetes.get(live)["spec"]["replicas"] == 2
        assert [(one.revision, one.status) for one in helm.history("web", namespace)] == [
            (1, "superseded"),
            (2, "deployed"),
        ]
        assert helm.values("web", namespace) == {"replicas": 2}
        assert helm.values("web", namespace, 1) == {"replicas": 1}
        assert [Ref.of(one, namespace) for one in helm.manifest("web", namespace)] == [live]
        assert helm.hooks("web", namespace) == []
        third = helm.rollback("web", namespace, 1)
        assert (third.revision, third.status) == (3, "deployed")
        assert gateways.kubernetes.get(live)["spec"]["replicas"] == 1
        assert helm.uninstall("web", namespace) is True
        assert gateways.kubernetes.find(live) is None or gateways.kubernetes.get(live)["metadata"]["deletionTimestamp"]
        assert helm.status("web", namespace) is None
        assert helm.uninstall("web", namespace) is False

    def test_a_release_names_its_owner_over_changes_and_rollbacks(
        self, gateways: Gateways, namespace: str, chart: Path
    ) -> None:
        helm, owner = gateways.helm, str(uuid.uuid4())
        assert helm.owner("web", namespace) is None
        first = helm.install_or_upgrade(dataclasses.replace(self.request(namespace, chart), owner=owner))
        assert (first.owner, helm.owner("web", namespace), helm.status("web", namespace)) == (owner, owner, first)
        helm.install_or_upgrade(self.request(namespace, chart, replicas=2))
        helm.rollback("web", namespace, 1)
        assert [one.owner for one in helm.history("web", namespace)] == [owner] * 3
        helm.uninstall("web", namespace)
        helm.install_or_upgrade(self.request(namespace, chart))
        assert helm.owner("web", namespace) == "", "another release of the name"

    def test_a_release_keeps_its_owner_and_revision_when_it_is_tested(
        self, gateways: Gateways, namespace: str, chart: Path
    ) -> None:
        with pytest.raises(NotFound):
            gateways.helm.test("web", namespace, 60)
        gateways.helm.install_or_upgrade(replace(self.request(namespace, chart), owner="first"))
        gateways.helm.test("web", namespace, 60)
        assert [(one.revision, one.owner) for one in gateways.helm.history("web", namespace)] == [(1, "first")]

    def test_an_unknown_release_is_not_found(self, gateways: Gateways, namespace: str) -> None:
        with pytest.raises(NotFound):
            gateways.helm.manifest("web", namespace)
        with pytest.raises(NotFound):
            gateways.helm.values("web", namespace)

    def test_an_install_needs_its_namespace(self, gateways: Gateways, namespace: str, chart: Path) -> None:
        with pytest.raises(NotFound):
            gateways.helm.install_or_upgrade(self.request(f"{namespace}-nowhere", chart))

    def test_a_pending_revision_blocks_until_it_is_marked_failed(
        self, gateways: Gateways, namespace: str, chart: Path, make_busy: MakeBusy
    ) -> None:
        helm = gateways.helm
        first = helm.install_or_upgrade(self.request(namespace, chart, replicas=1))
        make_busy(gateways, first)
        assert helm.status("web", namespace) == dataclasses.replace(first, status="pending-upgrade")
        with pytest.raises(ReleaseBusy):
            helm.install_or_upgrade(self.request(namespace, chart, replicas=2))
        failed = helm.mark_failed("web", namespace, 1, "Its worker is gone")
        assert (failed.status, failed.description) == ("failed", "Its worker is gone")
        assert helm.mark_failed("web", namespace, 1, "again") == failed
        assert helm.install_or_upgrade(self.request(namespace, chart, replicas=2)).revision == 2

    def test_a_forgotten_revision_leaves_its_objects(self, gateways: Gateways, namespace: str, chart: Path) -> None:
        gateways.helm.install_or_upgrade(self.request(namespace, chart, replicas=1))
        gateways.helm.install_or_upgrade(self.request(namespace, chart, replicas=2))
        gateways.helm.delete_record("web", namespace, 1)
        gateways.helm.delete_record("web", namespace, 1)
        assert [one.revision for one in gateways.helm.history("web", namespace)] == [2]
        assert gateways.kubernetes.find(Ref("apps/v1", "Deployment", "web", namespace)) is not None

    def test_a_cancelled_operation_installs_nothing(self, gateways: Gateways, namespace: str, chart: Path) -> None:
        gateways.helm.cancelled = lambda: True  # type: ignore[attr-defined]
        with pytest.raises(Stopped):
            gateways.helm.install_or_upgrade(self.request(namespace, chart))
        gateways.helm.cancelled = lambda: False  # type: ignore[attr-defined]


CLAIMS = """\
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: plain}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: other}
data: {kind: PersistentVolumeClaim}
"""


class RealHelmContract(HelmContract):
    """Further tests that need the real Helm binary and a real API."""

    def test_claims_that_are_marked_survive_an_uninstall(self, gateways: Gateways, namespace: str, chart: Path) -> None:
        helm, kubernetes = gateways.helm, gateways.kubernetes
        helm.keep_claims("web", namespace)  # there is no release yet
        helm.install_or_upgrade(
            ReleaseRequest("web", namespace, write_chart(chart.parent, "claims", {"all.yaml": CLAIMS}))
        )
        before = {Ref.of(one, namespace) for one in helm.manifest("web", namespace)}
        helm.keep_claims("web", namespace)
        assert {Ref.of(one, namespace) for one in helm.manifest("web", namespace)} == before
        assert helm.uninstall("web", namespace) is True
        assert [ref.name for ref in before if kubernetes.find(ref) is not None] == ["plain"]

    @pytest.mark.parametrize(
        ("release", "space"),
        [
            ("--post-renderer=/bin/sh", "x"), ("-f", "x"), ("a b", "x"), ("$(id)", "x"), ("a\nb", "x"), ("a\0b", "x"),
            ("a" * 54, "x"), ("Ä", "x"), ("", "x"), ("web", "--kubeconfig=/etc/passwd"), ("web", "../x"), ("web", ""),
        ],
    )  # fmt: skip
    def test_invalid_names_never_reach_helm(self, gateways: Gateways, chart: Path, release: str, space: str) -> None:
        for verb in (
            lambda: gateways.helm.install_or_upgrade(ReleaseRequest(release, space, chart)),
            lambda: gateways.helm.template(ReleaseRequest(release, space, chart)),
            lambda: gateways.helm.uninstall(release, space),
            lambda: gateways.helm.rollback(release, space, 1),
            lambda: gateways.helm.status(release, space),
            lambda: gateways.helm.mark_failed(release, space, 1, "x"),
        ):
            with pytest.raises(InvalidName):
                verb()

    def test_a_chart_is_rendered_with_the_clusters_capabilities(
        self, gateways: Gateways, namespace: str, chart: Path
    ) -> None:
        path = write_chart(chart.parent, "kept", {"auth.yaml": KEPT_PASSWORD, "hook.yaml": HOOK})
        request = ReleaseRequest("kept", namespace, path)
        gateways.helm.install_or_upgrade(request)
        live = gateways.kubernetes.get(Ref("v1", "Secret", "kept", namespace))["data"]
        secret, facts, hook = gateways.helm.template(request, is_upgrade=True, server=True)
        assert secret["data"] == live
        version = gateways.kubernetes.version().git_version
        assert facts["data"] == {"version": version, "leases": "true", "things": "false", "window": "22:30"}
        assert hook["metadata"]["name"] == "hook"
        assert gateways.helm.template(request)[0]["data"] != live

    def test_only_charts_in_the_package_cache_are_accepted(
        self, gateways: Gateways, namespace: str, chart: Path, tmp_path: Path
    ) -> None:
        outside = tmp_path / "outside.tgz"
        outside.write_bytes(chart.read_bytes())
        link = chart.parent / "link.tgz"
        link.symlink_to(outside)
        bad = [outside, link, chart.parent, chart.parent / "../outside.tgz", Path("https://x/y.tgz"), Path("-x.tgz")]
        for path in bad:
            with pytest.raises(InvalidName):
                gateways.helm.install_or_upgrade(ReleaseRequest("web", namespace, path))

    def test_refused_objects_are_reported_with_the_clusters_message(
        self, gateways: Gateways, namespace: str, chart: Path
    ) -> None:
        with pytest.raises(Invalid) as caught:
            gateways.helm.install_or_upgrade(self.request(namespace, chart, image="x", memory="no-amount"))
        assert "quantit" in caught.value.detail

    def test_values_marked_secret_are_redacted_from_errors(
        self, gateways: Gateways, namespace: str, chart: Path
    ) -> None:
        request = ReleaseRequest("web", namespace, chart, {"replicas": "s3cr3t-w0rd"}, secrets=("s3cr3t-w0rd",))
        with pytest.raises(Exception) as caught:
            gateways.helm.install_or_upgrade(request)
        assert "s3cr3t-w0rd" not in str(caught.value)
        assert "s3cr3t-w0rd" not in repr(request)


def some_namespace() -> str:
    """Return a name no other test uses."""
    return f"{os.environ.get('ANYWHERE_CLUSTER_PREFIX', 'contract')}-{uuid.uuid4().hex[:8]}"
