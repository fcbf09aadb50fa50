"""The portal's own chart renders, matches the Kubernetes schemas, runs unprivileged and rejects bad values."""

from __future__ import annotations

import base64
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from anywhere.launcher.pool import VARIABLES
from tests.charts.chart import documents
from tests.support.kubernetes_schemas import validate

pytestmark = pytest.mark.ci

CHART = Path(__file__).parents[2] / "helm-charts" / "anywhere"
CASES = sorted(path.stem for path in (CHART / "ci").glob("*-values.yaml"))
VERSIONS = ["1.30", "1.34", "1.37"]
PROCESSES = {"web", "events", "gate", "worker", "beat", "watcher"}
Manifest = dict[str, Any]


def helm_template(helm: Path, *arguments: str, case: str = "minimal-values") -> subprocess.CompletedProcess[str]:
    command = [
        str(helm),
        "template",
        "portal",
        str(CHART),
        "--namespace",
        "anywhere",
        "-f",
        str(CHART / "ci" / f"{case}.yaml"),
    ]
    return subprocess.run([*command, *arguments], capture_output=True, text=True, timeout=30, check=False)


def rendered(helm: Path, *arguments: str, case: str = "minimal-values") -> list[Manifest]:
    answer = helm_template(helm, *arguments, case=case)
    assert answer.returncode == 0, answer.stderr
    return documents(answer.stdout)


def one(manifests: list[Manifest], kind: str, ending: str) -> Manifest:
    found = [item for item in manifests if item["kind"] == kind and item["metadata"]["name"].endswith(ending)]
    assert len(found) == 1, [item["metadata"]["name"] for item in found]
    return found[0]


def pods_of(manifests: list[Manifest]) -> list[Manifest]:
    return [item["spec"]["template"]["spec"] for item in manifests if item["kind"] in ("Deployment", "Job")]


def environment_of(pod: Manifest) -> dict[str, Manifest]:
    return {entry["name"]: entry for entry in pod["containers"][0]["env"]}


@pytest.mark.parametrize("case", CASES)
def test_helm_lint_passes(helm: Path, case: str) -> None:
    command = [str(helm), "lint", "--strict", str(CHART), "-f", str(CHART / "ci" / f"{case}.yaml")]
    answer = subprocess.run(command, capture_output=True, text=True, timeout=30, check=False)
    assert answer.returncode == 0, answer.stdout


@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.parametrize("case", CASES)
def test_every_object_fits_the_schema_of_kubernetes(helm: Path, case: str, version: str) -> None:
    manifests = rendered(helm, case=case)
    assert len(manifests) > 10
    for manifest in manifests:
        validate(manifest, version)


def test_each_process_is_a_deployment_of_its_own(helm: Path) -> None:
    manifests = rendered(helm)
    deployments = {
        item["spec"]["template"]["spec"]["containers"][0]["args"][0]
        for item in manifests
        if item["kind"] == "Deployment"
    }
    assert deployments == PROCESSES


def test_processes_scale_by_replicas(helm: Path) -> None:
    manifests = rendered(helm, "--set", "web.replicas=5,worker.replicas=7,events.replicas=3,gate.replicas=4")
    replicas = {name: one(manifests, "Deployment", f"-{name}")["spec"]["replicas"] for name in PROCESSES}
    assert replicas == {"web": 5, "worker": 7, "events": 3, "gate": 4, "beat": 2, "watcher": 2}


def test_the_connection_budget_is_the_sum_of_the_pools_during_an_upgrade(helm: Path) -> None:
    manifests = rendered(helm, "--set", "worker.replicas=5,database.maxConnections=189")
    specs = [item["spec"] for item in manifests if item["kind"] == "Deployment"]
    pools = [environment_of(spec["template"]["spec"])["ANYWHERE_DATABASE_POOL"]["value"] for spec in specs]
    assert sum(2 * spec["replicas"] * int(pool) for spec, pool in zip(specs, pools, strict=True)) + 5 == 189
    assert (
        "need 189 connections" in helm_template(helm, "--set", "worker.replicas=5,database.maxConnections=188").stderr
    )
    assert "DATABASE_POOL" not in str(
        [one(manifests, "Job", "-migrations"), rendered(helm, "--set", "database.pooled=false")]
    )


def test_the_budget_is_promised_only_with_variables_that_the_pool_supports(helm: Path) -> None:
    limit, supported = "database.maxConnections=200", ",".join(f"extraEnv.{name}=x" for name in VARIABLES)
    assert "DATABASE_POOL" in str(rendered(helm, "--set", f"{limit},{supported}"))
    others = "extraEnv.PGOPTIONS=x,extraEnv.PGSSLROOTCERT=system"
    assert "DATABASE_POOL" not in str(rendered(helm, "--set", others))
    refusal = helm_template(helm, "--set", f"{limit},{others}").stderr
    assert "cannot use extraEnv.PGOPTIONS, extraEnv.PGSSLROOTCERT." in refusal


def test_reused_values_of_an_earlier_chart_get_the_default_replicas_and_pools(helm: Path) -> None:
    absent = ["database.pooled", "beat.replicas", "watcher.replicas", *(f"{name}.connections" for name in PROCESSES)]
    reused = rendered(helm, "--set", ",".join(f"{path}=null" for path in absent), case="full-values")
    assert reused == rendered(helm, case="full-values")


@pytest.mark.parametrize("case", CASES)
def test_pods_keep_to_the_restricted_standard(helm: Path, case: str) -> None:
    for pod in pods_of(rendered(helm, case=case)):
        assert pod["securityContext"]["runAsNonRoot"] is True
        assert pod["securityContext"]["seccompProfile"] == {"type": "RuntimeDefault"}
        assert pod["automountServiceAccountToken"] is False
        for container in pod["containers"] + pod.get("initContainers", []):
            context = container["securityContext"]
            assert context["allowPrivilegeEscalation"] is False and context["readOnlyRootFilesystem"] is True
            assert context["capabilities"] == {"drop": ["ALL"]}
            assert container["resources"]["requests"] and container["resources"]["limits"]["memory"]


def test_no_secret_appears_in_a_pod_spec(helm: Path) -> None:
    for pod in pods_of(rendered(helm)):
        assert "secret@" not in yaml.safe_dump(pod)
        environment = environment_of(pod)
        for name in ("DATABASE_URL", "REDIS_URL", "ANYWHERE_SECRET_KEY", "ANYWHERE_FIELD_KEYS"):
            assert set(environment[name]) == {"name", "valueFrom"}


def test_migrations_run_as_a_pre_install_and_pre_upgrade_hook_after_their_secrets(helm: Path) -> None:
    manifests = rendered(helm)
    job = one(manifests, "Job", "-migrations")["metadata"]["annotations"]
    assert job["helm.sh/hook"] == "pre-install,pre-upgrade"
    for name in ("-keys", "-addresses"):
        secret = one(manifests, "Secret", name)["metadata"]["annotations"]
        assert int(secret["helm.sh/hook-weight"]) < int(job["helm.sh/hook-weight"])


def test_only_the_migrations_know_the_administrators_password(helm: Path) -> None:
    manifests = rendered(helm)
    knowing = [
        item["metadata"]["name"]
        for item in manifests
        if item["kind"] in ("Deployment", "Job")
        and "ANYWHERE_ADMIN_PASSWORD" in environment_of(item["spec"]["template"]["spec"])
    ]
    assert knowing == ["portal-anywhere-migrations"]


def test_generated_keys_are_valid_and_kept_on_uninstall(helm: Path) -> None:
    secret = one(rendered(helm), "Secret", "-keys")
    assert secret["metadata"]["annotations"]["helm.sh/resource-policy"] == "keep"
    name, key = base64.b64decode(secret["data"]["field-keys"]).decode().split(":")
    assert name == "k1" and len(base64.urlsafe_b64decode(key)) == 32
    assert len(base64.b64decode(secret["data"]["admin-password"])) >= 16


def test_existing_secrets_for_keys_and_addresses_are_used_unchanged(helm: Path) -> None:
    manifests = rendered(helm, case="full-values")
    assert not [item for item in manifests if item["kind"] == "Secret"]
    environment = environment_of(pods_of(manifests)[0])
    assert environment["DATABASE_URL"]["valueFrom"]["secretKeyRef"] == {"name": "db-binding", "key": "uri"}
    assert environment["ANYWHERE_SECRET_KEY"]["valueFrom"]["secretKeyRef"]["name"] == "own-keys"


def test_every_long_running_process_that_supports_probes_has_them(helm: Path) -> None:
    manifests = rendered(helm)
    for name in PROCESSES:
        container = one(manifests, "Deployment", f"-{name}")["spec"]["template"]["spec"]["containers"][0]
        assert {"startupProbe", "livenessProbe"} <= set(container), name


def test_a_drain_takes_one_pod_at_a_time(helm: Path) -> None:
    budgets = [item for item in rendered(helm) if item["kind"] == "PodDisruptionBudget"]
    assert {item["metadata"]["name"].rsplit("-", 1)[1] for item in budgets} == PROCESSES
    assert all(item["spec"]["maxUnavailable"] == 1 for item in budgets)
    assert all(item["spec"]["unhealthyPodEvictionPolicy"] == "AlwaysAllow" for item in budgets)


def test_the_ingress_routes_the_public_host_to_the_reverse_proxy(helm: Path) -> None:
    manifests = rendered(helm, case="full-values")
    ingress = one(manifests, "Ingress", "anywhere")
    rule = ingress["spec"]["rules"][0]
    assert rule["host"] == "anywhere.example.com"
    assert behind(manifests, rule, "/") == "events"
    environment = environment_of(pods_of(manifests)[0])
    assert environment["ANYWHERE_PROXIES"]["value"] == "2"
    assert environment["ANYWHERE_ALLOWED_HOSTS"]["value"].startswith("anywhere.example.com,")
    assert environment["ANYWHERE_PUBLIC_URL"]["value"] == "https://anywhere.example.com:8443"


def behind(manifests: list[Manifest], rule: Manifest, path: str) -> str:
    """Return the process that serves a path of an ingress rule."""
    backend = next(one["backend"] for one in rule["http"]["paths"] if one["path"] == path)
    service = one(manifests, "Service", backend["service"]["name"])
    return service["spec"]["selector"]["app.kubernetes.io/component"]


def test_agents_and_service_page_hosts_are_routed_to_the_gate(helm: Path) -> None:
    manifests = rendered(helm, case="full-values")
    ingress = one(manifests, "Ingress", "anywhere")["spec"]
    portal, pages = ingress["rules"]
    assert (behind(manifests, portal, "/agent"), behind(manifests, pages, "/")) == ("gate", "gate")
    assert pages["host"] == "*.apps.example.com"
    assert {"hosts": ["*.apps.example.com"], "secretName": "apps-tls"} in ingress["tls"]
    environment = environment_of(pods_of(manifests)[0])
    assert environment["ANYWHERE_GATE_URL"]["value"] == "https://anywhere.example.com:8443"
    assert environment["ANYWHERE_PAGES_URL"]["value"] == "https://apps.example.com"


def test_the_tunnel_port_is_open_only_to_the_release(helm: Path) -> None:
    manifests = rendered(helm, "--set", "service.type=LoadBalancer")
    tunnels = one(manifests, "Service", "-tunnels")
    assert tunnels["spec"]["type"] == "ClusterIP"
    environment = environment_of(pods_of(manifests)[0])
    port = tunnels["spec"]["ports"][0]["port"]
    assert environment["ANYWHERE_TUNNEL_PROXY"]["value"] == f"http://{tunnels['metadata']['name']}:{port}"
    anybody, release = one(manifests, "NetworkPolicy", "-gate")["spec"]["ingress"]
    assert anybody == {"ports": [{"port": "http"}]}
    assert release["ports"] == [{"port": "tunnels"}] and release["from"]


def test_a_digest_wins_over_a_tag(helm: Path) -> None:
    digest = "sha256:" + "0" * 64
    pod = pods_of(rendered(helm, "--set", f"image.digest={digest},image.tag=x"))[0]
    assert pod["containers"][0]["image"] == f"registry.example.com/anywhere/anywhere@{digest}"


@pytest.mark.parametrize("service", ["-web", "anywhere"])
def test_each_service_selects_exactly_one_process(helm: Path, service: str) -> None:
    manifests = rendered(helm, case="full-values")
    selector = one(manifests, "Service", service)["spec"]["selector"].items()
    selected = [
        item
        for item in manifests
        if item["kind"] == "Deployment" and selector <= item["spec"]["template"]["metadata"]["labels"].items()
    ]
    assert len(selected) == 1


@pytest.mark.parametrize(
    ("setting", "words"),
    [
        ("publicUrl=", "publicUrl is empty"),
        ("publicUrl=ftp://x", "publicUrl"),
        ("publicUrl=https://a/b", "publicUrl"),
        ("database.url=", "database: give url"),
        ("redis.url=", "redis: give url"),
        ("web.replicas=0", "replicas"),
        ("worker.replicas=many", "replicas"),
        ("image.registry=docker.io", "none is published"),
        ("image.digest=sha256:1", "digest"),
        ("image.pullPolicy=Sometimes", "pullPolicy"),
        ("administrator.email=nobody", "email"),
        ("service.type=Magic", "type"),
        ("replicas=3", "replicas"),
        ("extraEnv.1A=x", "1A"),
        ("worker.terminationGracePeriodSeconds=1", "terminationGracePeriodSeconds"),
    ],
)
def test_an_invalid_value_is_refused_with_its_name(helm: Path, setting: str, words: str) -> None:
    answer = helm_template(helm, "--set", setting)
    assert answer.returncode != 0
    assert words in answer.stderr


@pytest.mark.parametrize(
    ("given", "source"),
    [
        ("proxy.url=http://me:hush@proxy:3128", {"name": "portal-anywhere-addresses", "key": "proxy-url"}),
        ("proxy.existingSecret=mine", {"name": "mine", "key": "uri"}),
    ],
)
def test_the_proxy_reaches_every_process_from_a_secret(helm: Path, given: str, source: Manifest) -> None:
    secrets = "database.existingSecret=db,redis.existingSecret=valkey"
    manifests = rendered(helm, "--set", f"{given},proxy.noProxy=.corp,{secrets}")
    for environment in map(environment_of, pods_of(manifests)):
        for name in ("HTTPS_PROXY", "HTTP_PROXY"):
            assert environment[name]["valueFrom"] == {"secretKeyRef": source}
        assert environment["NO_PROXY"]["value"] == ".corp"
    holders = [item["metadata"]["name"] for item in manifests if "hush" in str(item)]
    assert holders == [source["name"]] * ("hush" in given)


@pytest.mark.parametrize("arguments", [(), ("--set", "proxy=null,alerts=null")], ids=["defaults", "reused values"])
def test_by_default_there_is_no_proxy_and_no_private_receiver(helm: Path, arguments: tuple[str, ...]) -> None:
    for environment in map(environment_of, pods_of(rendered(helm, *arguments))):
        assert environment["ANYWHERE_ALLOW_PRIVATE_RECEIVERS"]["value"] == "false"
        assert "HTTPS_PROXY" not in environment
