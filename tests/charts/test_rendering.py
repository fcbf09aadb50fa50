"""Every chart renders valid objects, restricted pods, stable selectors and no exposed secret."""

import base64
import json
import re
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from anywhere.clusters.rules import access
from anywhere.kubernetes.kinds import pod_template
from catalog.models import Version
from catalog.rules.schema import generated_secrets, secret_paths
from catalog.rules.values import overlay, put
from services.core.actions.service_choices import validated_choice
from services.core.operations.release.desired_release import make_secret
from tests.charts.chart import (
    CHARTS,
    KUBERNETES,
    ROOT,
    Chart,
    containers,
    documents,
    has,
    of_kind,
    only,
    pod_specs,
    told_pods,
)
from tests.support.kubernetes_schemas import validate

WORKLOADS = ("StatefulSet", "Deployment")
OPERATOR = ("--api-versions", "monitoring.coreos.com/v1")
DIGEST = r"-[0-9a-f]{10}$"
VOLUMES = {"configMap", "secret", "emptyDir", "persistentVolumeClaim", "projected", "downwardAPI"}


@pytest.mark.release("upgrades")
def test_lint_finds_nothing_even_when_strict(chart: Chart) -> None:
    for file in chart.examples():
        base = [part for path in chart.base() for part in ("--values", path)]
        answer = chart.run("lint", "--strict", chart.path, *base, "--values", file)
        assert answer.returncode == 0, f"{file.name}: {answer.stdout}"


def test_every_example_is_valid_for_the_latest_kubernetes(chart: Chart) -> None:
    for objects in chart.rendered.values():
        assert len(objects) >= 3
        for item in objects:
            validate(item, KUBERNETES)


@pytest.mark.release("upgrades")
@pytest.mark.parametrize("version", ["1.29", "1.33"])
def test_every_example_is_valid_for_an_older_kubernetes(chart: Chart, version: str) -> None:
    def number(text: str) -> list[int]:
        return [int(part) for part in text.split(".")]

    answers = {file.name: chart.template(file, more=("--kube-version", version)) for file in chart.examples()}
    refused = {name for name, answer in answers.items() if answer.returncode}
    since = chart.cases().get("since", {})
    assert refused == {name for name, first in since.items() if number(version) < number(first)}
    for name in answers.keys() - refused:
        objects = documents(answers[name].stdout)
        assert len(objects) >= 3
        for item in objects:
            validate(item, version)


def test_the_chart_declares_its_minimum_kubernetes_version(chart: Chart) -> None:
    metadata = yaml.safe_load((chart.path / "Chart.yaml").read_text())
    assert metadata["kubeVersion"] == ">=1.29.0-0" == chart.package["requires"]["kubernetes"]


@pytest.mark.release("upgrades")
def test_the_same_objects_render_for_the_oldest_and_the_latest_kubernetes(chart: Chart) -> None:
    def names(objects: list[dict]) -> list[str]:
        # A Job's name ends with a digest of its spec, which includes generated passwords.
        return [f"{item['kind']} {re.sub(DIGEST, '', item['metadata']['name'])}" for item in objects]

    objects = chart.render(chart.path / "plans/small.yaml", more=("--kube-version", "1.29"))
    assert names(objects) == names(chart.rendered["small.yaml"])


@pytest.mark.ci
def test_an_older_kubernetes_is_refused(chart: Chart) -> None:
    answer = chart.template(more=("--kube-version", "1.28"))
    assert "incompatible with Kubernetes v1.28" in answer.stderr


@pytest.mark.ci
def test_the_notes_name_the_binding_secret_and_contain_no_secret(chart: Chart) -> None:
    base = [part for path in chart.base() for part in ("--values", path)]
    answer = chart.run("install", "shop", chart.path, *base, "-n", "apps", "--dry-run=client", "--output", "json")
    assert answer.returncode == 0, answer.stderr
    release = json.loads(answer.stdout)
    notes = release["info"]["notes"]
    assert ("shop-binding" in notes) is ("binding" in chart.package)
    secrets = of_kind(documents(release["manifest"]), "Secret")
    stored = [item.get("data", {}) for item in secrets if item["metadata"]["name"] == "shop-auth"]
    kept = [value for data in stored for value in data.values()]
    generated_secrets = [value for value in kept if len(value) >= 24]
    assert generated_secrets or not chart.values.get("auth")
    assert not [value for value in generated_secrets if value in notes or base64.b64decode(value).decode() in notes]


def assert_restricted(pod: dict, is_writable: bool = False) -> None:
    """Assert that the pod meets the restricted Pod Security Standard and our stricter rules."""
    context = pod["securityContext"]
    assert context["runAsNonRoot"] is True and context["runAsUser"] > 0
    assert context["fsGroupChangePolicy"] == "OnRootMismatch"
    assert context["seccompProfile"] == {"type": "RuntimeDefault"}
    assert pod["enableServiceLinks"] is False
    assert {"name": "timeout", "value": "1"} in pod["dnsConfig"]["options"]
    assert not {"hostNetwork", "hostPID", "hostIPC"} & pod.keys()
    assert all(set(volume) - {"name"} <= VOLUMES for volume in pod.get("volumes", []))
    for container in containers(pod):
        security = container["securityContext"]
        assert security["allowPrivilegeEscalation"] is False
        assert is_writable or security["readOnlyRootFilesystem"] is True
        assert security["capabilities"] == {"drop": ["ALL"]}
        assert not {"privileged", "runAsUser"} & security.keys()


def test_spark_executors_obey_the_restricted_pod_security_standard(packed: Callable[[str], Chart]) -> None:
    for objects in packed("spark-job").rendered.values():
        [executor] = told_pods(objects)
        assert_restricted(executor)
        assert executor["automountServiceAccountToken"] is False


def test_pods_obey_the_restricted_pod_security_standard(chart: Chart) -> None:
    with_token = set(chart.cases().get("token", []))
    for objects in chart.rendered.values():
        for name, pod in pod_specs(objects):
            known = re.sub(DIGEST, "", name)  # a Job's name ends with a digest
            assert_restricted(pod, is_writable=known in chart.cases().get("programs", []))
            assert pod["automountServiceAccountToken"] is (known in with_token and "serviceAccountName" in pod), name
            for container in containers(pod):
                assert container["resources"]["requests"].keys() == {"cpu", "memory"}
                assert container["resources"]["limits"]["memory"] == container["resources"]["requests"]["memory"]
                assert not any("hostPort" in port for port in container.get("ports", []))


@pytest.mark.release("upgrades")
def test_where_the_platform_gives_user_ids_no_pod_asks_for_one(chart: Chart, write_values: Callable) -> None:
    for file in chart.examples():
        for name, pod in pod_specs(chart.render(file, write_values({"global": {"openshift": True}}))):
            assert not {"runAsUser", "runAsGroup", "fsGroup"} & pod["securityContext"].keys(), name
            assert pod["securityContext"]["runAsNonRoot"] is True


def test_checksums_are_short_and_stay_text(chart: Chart) -> None:
    for text in chart.texts.values():
        checksums = re.findall(r"^ +checksum/[a-z-]+: (.+)$", text, re.MULTILINE)
        assert checksums
        assert all(re.fullmatch(r'"[0-9a-f]{10}"', each) for each in checksums)


def test_servers_are_probed_and_their_data_outlive_the_release(chart: Chart) -> None:
    for objects in chart.rendered.values():
        for item in of_kind(objects, *WORKLOADS):
            pod = item["spec"]["template"]["spec"]
            is_probed = {"startupProbe", "readinessProbe", "livenessProbe"} <= pod["containers"][0].keys()
            assert is_probed is (item["metadata"]["name"] not in chart.cases().get("unprobed", []))
            assert pod["terminationGracePeriodSeconds"] >= 10
            if item["kind"] == "StatefulSet" and item["spec"].get("volumeClaimTemplates"):
                kept = item["spec"]["persistentVolumeClaimRetentionPolicy"]
                assert kept == {"whenDeleted": "Retain", "whenScaled": "Retain"}
        for item in of_kind(objects, "PersistentVolumeClaim"):
            assert item["metadata"]["annotations"]["helm.sh/resource-policy"] == "keep"


def test_startup_probes_allow_enough_time_and_liveness_differs_from_readiness(chart: Chart) -> None:
    def seconds(probe: dict) -> int:
        return probe.get("failureThreshold", 3) * probe.get("periodSeconds", 10)

    for item in workloads(chart):
        server = item["spec"]["template"]["spec"]["containers"][0]
        if "startupProbe" not in server:
            continue
        assert seconds(server["startupProbe"]) >= seconds(server["livenessProbe"]), item["metadata"]["name"]
        assert server["livenessProbe"] != server["readinessProbe"], item["metadata"]["name"]


def test_servers_have_the_expected_pre_stop_hooks(chart: Chart) -> None:
    told: dict[str, str] = {}
    for item in workloads(chart):
        lifecycle = item["spec"]["template"]["spec"]["containers"][0].get("lifecycle", {})
        before = " ".join(lifecycle.get("preStop", {}).get("exec", {}).get("command", []))
        told[item["metadata"]["name"]] = f"{told.get(item['metadata']['name'], '')} {before}"
    for name, words in chart.cases().get("stops", {}).items():
        assert words in told[name], name


def workloads(chart: Chart) -> list[dict]:
    """Return the long-running workloads of every example."""
    return [item for objects in chart.rendered.values() for item in of_kind(objects, *WORKLOADS)]


def test_pods_of_a_component_are_spread_over_nodes_and_zones(chart: Chart) -> None:
    for item in workloads(chart):
        spread = item["spec"]["template"]["spec"]["topologySpreadConstraints"]
        assert {entry["topologyKey"] for entry in spread} == {"kubernetes.io/hostname", "topology.kubernetes.io/zone"}
        labels = item["spec"]["template"]["metadata"]["labels"]
        assert all(entry["labelSelector"]["matchLabels"].items() <= labels.items() for entry in spread)


@pytest.mark.ci
def test_pods_leave_a_lost_node_after_30_seconds_unless_the_values_say_otherwise(
    chart: Chart, write_values: Callable
) -> None:
    patient = {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "tolerationSeconds": 600}
    for item in of_kind(chart.render(write_values({"tolerations": [{**patient, "effect": "NoExecute"}]})), *WORKLOADS):
        seconds = [(one["key"], one["tolerationSeconds"]) for one in item["spec"]["template"]["spec"]["tolerations"]]
        assert seconds == [(patient["key"], 600), ("node.kubernetes.io/not-ready", 30)]


def test_an_unhealthy_pod_does_not_block_a_drain(chart: Chart) -> None:
    for objects in chart.rendered.values():
        budgets = [item["spec"] for item in of_kind(objects, "PodDisruptionBudget")]
        assert all(b["maxUnavailable"] == 1 and b["unhealthyPodEvictionPolicy"] == "AlwaysAllow" for b in budgets)
        # A single-pod Deployment, such as Spark Connect, has no budget: a drain evicts that pod either way.
        sets = of_kind(objects, "StatefulSet")
        several = [each for each in of_kind(objects, "Deployment") if each["spec"].get("replicas", 2) > 1]
        for item in [*sets, *several]:
            labels = item["spec"]["template"]["metadata"]["labels"]
            assert [b for b in budgets if b["selector"]["matchLabels"].items() <= labels.items()], item["metadata"]


def test_no_budget_blocks_a_drain_for_ever(chart: Chart) -> None:
    """The eviction API refuses a pod with two budgets, and `maxUnavailable` allows nothing once it selects a Job's."""
    for example, objects in chart.rendered.items():
        selectors = [item["spec"]["selector"] for item in of_kind(objects, "PodDisruptionBudget")]
        assert all(selector.keys() == {"matchLabels"} for selector in selectors)
        texts = [text for item in of_kind(objects, "ConfigMap") for text in item.get("data", {}).values()]
        told = [yaml.safe_load(text) for text in texts if re.search("^kind: Pod$", text, re.MULTILINE)]
        for item in [*objects, *told]:
            if pod := item if item["kind"] == "Pod" else pod_template(item):
                labels = pod.get("metadata", {}).get("labels", {})
                budgets = sum(selector["matchLabels"].items() <= labels.items() for selector in selectors)
                assert budgets <= (item["kind"] in WORKLOADS), (example, item["kind"], item.get("metadata"))


def test_pods_of_a_stateful_set_are_named_by_a_headless_service_of_the_release(chart: Chart) -> None:
    for objects in chart.rendered.values():
        services = {item["metadata"]["name"]: item["spec"] for item in of_kind(objects, "Service")}
        for item in of_kind(objects, "StatefulSet"):
            service = services[item["spec"]["serviceName"]]
            assert service["clusterIP"] == "None"
            labels = item["spec"]["template"]["metadata"]["labels"]
            assert service["selector"].items() <= labels.items(), item["metadata"]["name"]


def test_roles_give_no_more_than_the_portal_has_itself(chart: Chart) -> None:
    held = {
        (group, resource, verb)
        for rule in access.NAMESPACED
        for group in rule.api_groups
        for resource in rule.resources
        for verb in rule.verbs
    }
    for objects in chart.rendered.values():
        asked = [rule for role in of_kind(objects, "Role") for rule in role["rules"]]
        assert not of_kind(objects, "ClusterRole", "ClusterRoleBinding")
        for rule in asked:
            for group in rule["apiGroups"]:
                wanted = {(group, resource, verb) for resource in rule["resources"] for verb in rule["verbs"]}
                assert wanted <= held, f"the cluster refuses to let the portal grant {wanted - held}"


def test_no_network_policy_allows_all_sources_by_default(chart: Chart) -> None:
    for name in ("default-values.yaml", "small.yaml", "standard.yaml", "large.yaml"):
        objects = chart.rendered[name]
        for policy in of_kind(objects, "NetworkPolicy"):
            for rule in policy["spec"].get("ingress", []):
                if "open" in chart.cases() and rule == {"ports": [{"port": "http"}]}:
                    continue
                assert rule["from"], policy["metadata"]["name"]
                among = [peer["podSelector"].get("matchLabels", {}) for peer in rule["from"] if "podSelector" in peer]
                own = [labels for labels in among if labels.get("app.kubernetes.io/instance") == "shop"]
                assert rule.get("ports") or len(own) == len(rule["from"]), policy["metadata"]["name"]


def test_every_server_has_a_network_policy_unless_it_is_switched_off(chart: Chart) -> None:
    given = {file.name: yaml.safe_load(file.read_text()) or {} for file in chart.examples()}
    without = {name for name, values in given.items() if values.get("networkPolicy", {}).get("enabled") is False}
    assert without < chart.rendered.keys()
    for name, objects in chart.rendered.items():
        policies = [item["spec"] for item in of_kind(objects, "NetworkPolicy")]
        assert bool(policies) is (name not in without)
        assert all(policy["policyTypes"] == ["Ingress"] for policy in policies)
        chosen = [policy["podSelector"]["matchLabels"].items() for policy in policies]
        pods = [item["spec"]["template"]["metadata"]["labels"].items() for item in of_kind(objects, *WORKLOADS)]
        assert name in without or all(any(labels <= pod for labels in chosen) for pod in pods), name


@pytest.mark.ci
def test_selectors_find_the_pods_and_do_not_change_with_the_version(chart: Chart, write_values: Callable) -> None:
    version = chart.property("serverVersion")
    older = {"serverVersion": version["examples"][-1]} if version else {"image": {"tag": "older"}}
    before, after = chart.defaults, chart.render(write_values(older))
    for objects in (before, after):
        pods = [item["spec"]["template"]["metadata"]["labels"] for item in of_kind(objects, *WORKLOADS, "Job")]
        for item in of_kind(objects, *WORKLOADS):
            labels = item["spec"]["template"]["metadata"]["labels"]
            assert item["spec"]["selector"]["matchLabels"].items() <= labels.items()
        selectors = [item["spec"]["selector"] for item in of_kind(objects, "Service")]
        selectors += [item["spec"]["selector"]["matchLabels"] for item in of_kind(objects, "PodDisruptionBudget")]
        for selector in selectors:
            selector.pop("statefulset.kubernetes.io/pod-name", None)  # which Kubernetes adds to the pod
            parts = [labels for labels in pods if selector.items() <= labels.items()]
            assert len({labels["app.kubernetes.io/component"] for labels in parts}) == 1 or not pods, selector
    fixed = ("serviceName", "selector", "volumeClaimTemplates", "podManagementPolicy")
    for kind in WORKLOADS:
        specs = [{item["metadata"]["name"]: item["spec"] for item in of_kind(each, kind)} for each in (before, after)]
        assert specs[0].keys() == specs[1].keys()
        for name, spec in specs[0].items():
            assert [spec.get(key) for key in fixed] == [specs[1][name].get(key) for key in fixed]


@pytest.mark.ci
def test_passwords_appear_only_in_secrets(chart: Chart, write_values: Callable) -> None:
    secrets = [path for path, node in chart.leaves() if node.get("writeOnly") and "[" not in path]
    assert secrets or not chart.values.get("auth"), "a chart with access has secrets"
    for path in secrets:
        if chart.property(path).get("x-form", {}).get("generate") not in ("password", "chart"):
            continue
        secret = "Written-In-Secrets-0nly"
        values: dict = {}
        here = values
        *parents, last = path.split(".")
        for parent in parents:
            here = here.setdefault(parent, {})
        here[last] = secret
        objects = chart.render(write_values(values))
        encoded = base64.b64encode(secret.encode()).decode()
        kinds = {item["kind"] for item in objects if secret in json.dumps(item) or encoded in json.dumps(item)}
        assert kinds == {"Secret"}, path


def test_generated_secrets_are_consistent_and_kept_on_uninstall(chart: Chart) -> None:
    secrets = {item["metadata"]["name"]: item for item in of_kind(chart.defaults, "Secret")}
    assert ("shop-binding" in secrets) is ("binding" in chart.package)
    kept = secrets.get("shop-auth")
    assert kept or not chart.values.get("auth")
    if kept:
        assert kept["metadata"]["annotations"]["helm.sh/resource-policy"] == "keep"
    if chart.values.get("auth"):
        shared = kept["data"].keys() & secrets["shop-binding"]["data"].keys()
        assert shared
        assert all(kept["data"][key] == secrets["shop-binding"]["data"][key] for key in shared)


def test_the_binding_follows_the_service_binding_specification(chart: Chart) -> None:
    if "binding" not in chart.package:
        assert not chart.package["credentials"]
        return
    binding = next(item for item in chart.defaults if item["metadata"]["name"] == "shop-binding")
    data = {key: base64.b64decode(value).decode() for key, value in binding["data"].items()}
    assert {"type", "provider", "uri"} <= data.keys()
    assert binding["type"] == f"servicebinding.io/{data['type']}"
    assert data["type"] == chart.package["binding"]["type"]
    assert "host" not in data or data["host"].endswith(".apps.svc.cluster.local")
    assert set(chart.package["credentials"]) <= data.keys()


@pytest.mark.ci
def test_given_secrets_make_the_same_objects_every_time(chart: Chart, write_values: Callable) -> None:
    for files in ([chart.path / "ci/everything-values.yaml"], [write_values(chart.cases()["fixed"])]):
        assert chart.template(*files).stdout == chart.template(*files).stdout


@pytest.mark.release("upgrades")
def test_rendering_with_portal_generated_values_is_deterministic(chart: Chart, write_values: Callable) -> None:
    """Rendering is deterministic, so a plan, which is rendered without cluster lookups, shows no false change."""
    made = overlay([put({}, path, make_secret(kind)) for path, kind in generated_secrets(chart.schema)])
    for example in chart.examples():
        files = [example, write_values(made)]
        assert chart.template(*files).stdout == chart.template(*files).stdout, example.name


def test_the_portal_accepts_the_defaults_before_it_has_generated_the_secrets(chart: Chart) -> None:
    version = Version(schema=chart.schema, values=chart.values, secret_paths=secret_paths(chart.schema))
    assert validated_choice(version, None, {}).secrets == {}


@pytest.mark.ci
def test_a_seed_makes_the_same_secrets_every_time(chart: Chart, write_values: Callable) -> None:
    if "seed" not in chart.values.get("auth", {}):
        assert not [item for item in chart.defaults if item["metadata"]["name"] == "shop-auth" and "data" in item]
        return

    def made(release: str = "shop", **auth: str) -> str:
        return chart.template(write_values({"auth": auth}), release=release).stdout

    seed = "a-seed-that-is-written-down-once-and-kept"
    first = made(seed=seed)
    assert first == made(seed=seed)
    assert made() != made(), "without a seed it is chance that makes them"

    def kept(text: str, name: str) -> set[str]:
        found = of_kind(documents(text), "Secret")
        data = next(item["data"] for item in found if item["metadata"]["name"] == f"{name}-auth")
        return {base64.b64decode(value).decode() for key, value in data.items() if "username" not in key}

    values = kept(first, "shop")
    assert seed not in first and base64.b64encode(seed.encode()).decode() not in first
    shared = {value for value in kept(made("store", seed=seed), "store") & values if len(value) > 15}
    assert bool(shared) == (chart.name in ("mariadb", "nats", "rabbitmq")), "only the kit's follow a restored copy"
    assert not {value for value in kept(made(seed=seed + "2"), "shop") & values if len(value) > 15}


def test_a_mirror_replaces_the_registry_and_a_digest_pins_the_image(chart: Chart) -> None:
    listed = {entry["image"].split("/", 1)[1] for entry in _images(chart)}
    for name, pod in pod_specs(chart.rendered["everything-values.yaml"]):
        for container in containers(pod):
            image = container["image"].removeprefix("registry.test/mirror/")
            assert image != container["image"], name
            assert image.split("@")[0].rsplit(":", 1)[0] in listed
        assert pod["imagePullSecrets"] == [{"name": "mirror"}]
    assert "@sha256:" in chart.texts["everything-values.yaml"]


def test_images_are_in_the_list_of_images_and_never_the_latest(chart: Chart) -> None:
    listed = {f"{entry['image']}:{tag}" for entry in _images(chart) for tag in entry["tags"]}
    for name, objects in chart.rendered.items():
        images = {c["image"].split("@")[0] for _, pod in pod_specs(objects) for c in containers(pod)}
        mirrored = {re.sub("^[^/]+", "registry.test/mirror", image) for image in listed}
        assert images <= listed | mirrored, (name, images - listed - mirrored)
    assert not [image for image in listed if image.endswith(":latest")]
    if "serverVersion" not in chart.values:  # it runs a user's image
        return
    server = _images(chart)[0]
    versions = chart.property("serverVersion")["examples"]
    assert len(versions) == len(server["tags"])
    for tag, version in zip(server["tags"], versions, strict=True):
        assert re.match(r"[a-z]?\d", version), "pages show the version after the title, so it is no image variant"
        assert re.match(rf"(v|server-)?{re.escape(version)}(-|$)", tag)


def _images(chart: Chart) -> list[dict]:
    listed = yaml.load((ROOT / "images.yaml").read_text(), yaml.CSafeLoader)["images"]
    return [entry for entry in listed if chart.name in entry["used_by"]]


@pytest.mark.ci
def test_only_changes_that_need_a_restart_change_the_pod_template(chart: Chart, write_values: Callable) -> None:
    told = chart.cases()

    def templates(values: dict) -> list[dict]:
        objects = chart.render(write_values(_over(told["fixed"], values)))
        return [item["spec"]["template"] for item in of_kind(objects, *WORKLOADS, "Job")]

    before = templates({})
    assert before == templates({})
    for values in told["quiet"]:
        assert before == templates(values), values
    for values in told["restarts"]:
        assert before != templates(values), values


def _over(base: dict, top: dict) -> dict:
    both = {key: _over(base[key], top[key]) for key in base.keys() & top.keys() if isinstance(top[key], dict)}
    return {**base, **top, **both}


@pytest.mark.ci
def test_pod_monitors_and_rules_render_only_with_the_prometheus_operator(chart: Chart, write_values: Callable) -> None:
    on = write_values({"metrics": {"enabled": True, "operator": True}}) if "metrics" in chart.values else None
    if on is None:
        assert chart.cases()["no-metrics"], "says why it has none"
        return
    assert not of_kind(chart.render(on), "PodMonitor", "PrometheusRule")
    objects = chart.render(on, more=OPERATOR)
    groups = [group for item in of_kind(objects, "PrometheusRule") for group in item["spec"]["groups"]]
    alerts = [rule for group in groups for rule in group["rules"]]
    assert [rule["alert"] for rule in alerts] == [entry["name"] for entry in chart.alerts()]
    assert not re.search(r"\$(namespace|release)", yaml.safe_dump(alerts))
    monitor = of_kind(objects, "PodMonitor")[0]["spec"]
    ports = {p["name"] for _, pod in pod_specs(objects) for c in pod["containers"] for p in c.get("ports", [])}
    assert {endpoint["port"] for endpoint in monitor["podMetricsEndpoints"]} == {"metrics"} <= ports


def test_the_chart_has_no_vendored_copy_and_every_file_it_needs(chart: Chart) -> None:
    assert not (ROOT / chart.name / "charts").exists()
    for file in ("README.md", "icon.svg", "package.yaml", "form.yaml", "templates/NOTES.txt"):
        assert (ROOT / chart.name / file).read_text().strip(), file
    assert [item for item in chart.defaults if "helm.sh/hook" in item["metadata"].get("annotations", {})], "helm test"


def test_the_charts_own_templates_are_short(chart: Chart) -> None:
    for file in (ROOT / chart.name / "templates").glob("*"):
        assert not file.is_file() or len(file.read_text().splitlines()) <= 220, file.name


@pytest.mark.ci
def test_plain_helm_packages_the_chart(chart: Chart, tmp_path: Path) -> None:
    version = yaml.safe_load((chart.path / "Chart.yaml").read_text())["version"]
    answer = chart.run("package", chart.path, "--destination", tmp_path)
    assert answer.returncode == 0, answer.stderr
    assert (tmp_path / f"{chart.name}-{version}.tgz").stat().st_size < 150_000  # each revision stores it in a Secret


@pytest.mark.ci
@pytest.mark.parametrize("name", [name for name in CHARTS if has(name, {"networkPolicy": {"clients": ""}})])
def test_only_clients_in_the_release_namespace_and_named_namespaces_are_allowed(
    packed: Callable[[str], Chart], write_values: Callable[[dict], Path], name: str
) -> None:
    asked = {"networkPolicy": {"enabled": True, "clients": "namespace", "namespaces": ["orders"]}}
    policies = of_kind(packed(name).render(write_values(asked)), "NetworkPolicy")
    rules = [rule for policy in policies for rule in policy["spec"]["ingress"] or []]
    clients = [rule for rule in rules if rule.get("ports") != [{"port": "metrics"}]]
    let_in = [peer for rule in clients for peer in rule.get("from", [])]
    spaces = [peer["namespaceSelector"] for peer in let_in if "namespaceSelector" in peer]
    assert {"podSelector": {}} in let_in
    assert spaces
    assert all(space == {"matchLabels": {"kubernetes.io/metadata.name": "orders"}} for space in spaces)


LONGEST_REQUESTS = {"monitoring": "150s", "spark": "60s", "model-server": "125s"}  # the others have no limit


@pytest.mark.ci
@pytest.mark.parametrize(("given", "timeouts"), [("1h", {"request": "1h"}), ("", None)])
def test_the_timeout_of_a_gateway_can_be_set_or_left_out(
    given: str, timeouts: dict | None, packed: Callable[[str], Chart], write_values: Callable[[dict], Path]
) -> None:
    led = {"enabled": True, "host": "a.test", "gateway": "infra/web", "gatewayTimeout": given}
    route = only(packed("jupyter").render(write_values({"ingress": led})), "HTTPRoute")
    assert route["spec"]["rules"][0].get("timeouts") == timeouts


@pytest.mark.ci
def test_a_gateway_replaces_the_ingress(chart: Chart, write_values: Callable[[dict], Path]) -> None:
    if "domain" not in chart.package:
        return
    led = {"enabled": True, "host": "a.test", "gateway": "infra/web"}
    objects = chart.render(chart.path / "plans/small.yaml", write_values({"ingress": led}))
    assert of_kind(objects, "Ingress") == []
    spec = only(objects, "HTTPRoute")["spec"]
    assert (spec["parentRefs"], spec["hostnames"]) == ([{"namespace": "infra", "name": "web"}], ["a.test"])
    assert spec["rules"][0]["timeouts"]["request"] == LONGEST_REQUESTS.get(chart.name, "0s")
    [backend] = spec["rules"][0]["backendRefs"]
    [service] = [one for one in of_kind(objects, "Service") if one["metadata"]["name"] == backend["name"]]
    assert backend["port"] in [port["port"] for port in service["spec"]["ports"]]
