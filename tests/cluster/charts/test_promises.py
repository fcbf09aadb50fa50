"""Guarantees of every chart, on one install each: any user id, network isolation, stable secrets, and guards."""

import re
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor

import pytest
from kubernetes import client

from catalog.rules.values import holds, overlay
from tests.charts.chart import CHARTS
from tests.cluster.catalogue import ENGINES, cases
from tests.cluster.charts import maven, model_client
from tests.cluster.charts.assigned_ids import ASSIGNED, assert_runs_with_assigned_ids, restart
from tests.cluster.charts.knocking import knock, reaches
from tests.cluster.charts.release import LOOKING, SLOW, Release, eventually
from tests.cluster.charts.sizes import LESS, NOT_ALONE
from tests.support.bundled import definition_of

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("engines"),
    pytest.mark.usefixtures("assigned_ids", "metrics_permissions"),
]
EXCEPTIONS = NOT_ALONE | {"job": "it ends, and has no endpoint", "spark-job": "it has a test of its own here"}
SERVICES = [
    pytest.param("spark", marks=[*case.marks, pytest.mark.alone]) if "spark" in case.values else case  # three JVMs
    for case in cases(CHARTS, EXCEPTIONS)
]
WITHOUT_ROLES = {"model-server", "monitoring", "object-store", "rabbitmq", "registry", "webapp"}
# Values to try for each guard in package.yaml: Helm alone must reject them, as the portal does. Other guards are
# covered by the chart's own tests.
TRIED = {
    "persistence.size": "2Gi",
    "persistence.storageClass": "another",
    "fullnameOverride": "moved",
    "clusterDomain": "moved.local",
    "database": "moved",
    "username": "moved",
    "keyspace": "moved",
    "datacenter": "moved",
    "clusterName": "moved",
    "modelName": "moved",
    "clusterId": "MkU3OEVBNTcwNTJENDM2Qg",
    "internalPassword": "Another-password",
    "adminPassword": "Another-password",
    "apart": "zones",
}
# The minimum number of listening ports besides those for clients and Prometheus, in the smallest size.
INNER = {"cassandra": 1, "kafka": 2, "model-server": 1, "object-store": 1, "rabbitmq": 2, "spark": 3}


def there(path: str, live: Mapping) -> bool:
    """Return whether the component that a path refers to exists; with a single server, the others do not."""
    part = path.split(".", maxsplit=1)[0]
    if part == "persistence":
        return bool(live[part].get("enabled", True))
    return live["controllers"] > 0 if part == "controller" else live[part].get("replicas") != 0 if "." in path else True


def guarded(chart: str, live: Mapping) -> dict[str, dict]:
    """Return values that the guards of a chart reject, by path."""
    found = {}
    for path in [guard["path"] for guard in package(chart)["guards"] if holds(guard, live)]:
        for end, value in TRIED.items():
            if there(path, live) and f".{path}".endswith(f".{end}"):
                changed: object = value
                for part in reversed(path.split(".")):
                    changed = {part: changed}
                found[path] = changed
    return found


def package(chart: str) -> dict:
    """Return a chart's package.yaml."""
    return definition_of(chart)


def values(made: Release, clients: str = "namespace") -> dict:
    """Return the values for the smallest size, allowing these clients."""
    return overlay([LESS[made.chart.name], ASSIGNED, made.external, {"networkPolicy": {"clients": clients}}])


@pytest.fixture(scope="module")
def jmx_metrics(api: client.CoreV1Api, namespace: str) -> dict:
    """Return the values that switch on the metrics of Kafka and Cassandra."""
    return maven.jmx_metrics(api, namespace)


@pytest.fixture(scope="module")
def elsewhere(api: client.CoreV1Api, namespace: str) -> Iterator[str]:
    """Return another namespace of the cluster."""
    name = f"{namespace}-elsewhere"
    api.create_namespace(client.V1Namespace(metadata=client.V1ObjectMeta(name=name)))
    yield name
    api.delete_namespace(name)


@pytest.fixture(scope="module", params=SERVICES)
def made(request: pytest.FixtureRequest, release: Callable[[str, str], Release]) -> Iterator[Release]:
    """Return a release of each chart in its small plan, reachable only from its own namespace."""
    chart = request.param
    if chart == "model-server":
        model_client.train(release("models", chart), model_client.IMAGE)
    made = release(f"the-{chart}", chart)
    if chart in maven.JMX_CHARTS:
        made.external = request.getfixturevalue("jmx_metrics")
    elif chart in ENGINES or chart == "jupyter":  # their exporters have to run with the assigned ids too
        made.external = {"metrics": {"enabled": True}}
    with made.removed_afterwards():
        made.bring_up(values(made), seconds=SLOW)
        yield made


def test_a_release_is_unreachable_from_other_namespaces(made: Release, elsewhere: str) -> None:
    doors = [(f"{name}.{made.namespace}.svc.cluster.local", port) for name, port in ends(made)]
    assert doors

    def opened(namespace: str) -> list[bool]:
        with ThreadPoolExecutor() as pool:
            return list(pool.map(lambda door: reaches(made, namespace, *door), doors))

    for namespace in (made.namespace, elsewhere):
        knock(made, namespace)
    eventually(lambda: all(opened(made.namespace)), "a pod of the namespace connects", 60)
    assert not any(opened(elsewhere))
    made.bring_up(values(made, clients="cluster"), seconds=SLOW)
    eventually(lambda: all(opened(elsewhere)), "a pod of another namespace connects when all may", 60)
    made.bring_up(values(made), seconds=SLOW)
    eventually(lambda: not any(opened(elsewhere)), "and does not any more", 60)
    assert not any(opened(elsewhere))
    assert all(opened(made.namespace))


def services(made: Release) -> dict[str, client.V1Service]:
    """Return the Services of a release by name."""
    labels = f"app.kubernetes.io/instance={made.name}"
    found = made.api.list_namespaced_service(made.namespace, label_selector=labels).items
    return {item.metadata.name: item for item in found}


def ends(made: Release) -> set[tuple[str, int]]:
    """Return the Service name and port of each endpoint that exists in a release."""
    named = package(made.chart.name)["endpoints"]
    found = {(entry["service"].replace("{fullname}", made.name), entry["port"]) for entry in named}
    return {(name, port) for name, port in found if name in services(made)}


def inner_ports(made: Release) -> set[tuple[str, int, str]]:
    """Return (address, port, owner) of each port that pods listen on, except those for clients and Prometheus."""
    found = set()
    labels = f"app.kubernetes.io/instance={made.name},app.kubernetes.io/component"
    for pod in made.api.list_namespaced_pod(made.namespace, label_selector=labels).items:
        if pod.status.phase != "Running":
            continue
        declared = {port.name: port.container_port for one in pod.spec.containers for port in one.ports or []}
        known = {declared.get("metrics")}
        for name, port in ends(made):
            service = services(made)[name]
            if service.spec.selector.items() <= pod.metadata.labels.items():
                target = next(one.target_port for one in service.spec.ports if one.port == port)
                known.add(declared.get(target, target))
        for line in made.execute(pod.metadata.name, "cat", "/proc/net/tcp", "/proc/net/tcp6").splitlines():
            _, local, _, state, *_ = line.split()
            address, _, port = local.partition(":")
            if state == "0A" and int(port, 16) not in known and address[-8:] not in {"0100007F", "01000000"}:
                found.add((pod.status.pod_ip, int(port, 16), pod.metadata.name))
    return found


def test_internal_ports_are_unreachable(made: Release, elsewhere: str) -> None:
    for namespace in (made.namespace, elsewhere):
        knock(made, namespace)
    inner = inner_ports(made)
    assert len(inner) >= INNER.get(made.chart.name, 0)
    for namespace in (made.namespace, elsewhere):
        assert not [(port, whose) for ip, port, whose in inner if reaches(made, namespace, ip, port, seconds=2)]


def test_pods_report_their_role_and_lag(made: Release) -> None:
    asked = 0
    for node in package(made.chart.name)["nodes"]:
        for what in {"role", "lag"} & node.keys():
            for pod, output in made.told(node["component"], what).items():
                assert output.isdigit() if what == "lag" else output.isalpha(), (pod, output)
                asked += 1
    assert asked or made.chart.name in WITHOUT_ROLES, "these nodes are all alike"


def assert_no_downgrade(made: Release) -> None:
    chart = made.chart.name
    later = {"jupyter": "2099-01-01", "monitoring": "v99.9.9", "postgresql": "18.99"}.get(chart, "99.9.9")
    with made.written_by(later, "the-model-server-version-2" if chart == "model-server" else ""):
        message = made.refused(values(made))
    series = later.removeprefix("v").rpartition(".")[0]
    assert series in message and ("cannot" in message or "is older" in message), message


def assert_no_major_version_is_skipped(made: Release) -> None:
    """A chart supports one or two major versions; data from two major versions back is rejected with a message."""
    chart, (prefix, number) = made.chart.name, re.match(r"(v?)(\d+)", made.values()["serverVersion"]).groups()
    major = int(number)
    assert "serverVersion" in made.refused(overlay([values(made), {"serverVersion": f"{prefix}{major + 2}.0.0"}]))
    rules = {guard["rule"] for guard in package(chart)["guards"]}
    assert ("no-skip-major" in rules) != (chart in {"postgresql", "jupyter"}), "refused at all, or dates"
    if "no-skip-major" in rules and major > 2:
        with made.written_by(f"{prefix}{major - 2}.0.0"):
            assert f"from {major - 2} to {major} one major version at a time" in made.refused(values(made))


def secrets(made: Release) -> dict[str, dict]:
    """Return all Secrets of a release."""
    labels = f"app.kubernetes.io/instance={made.name}"
    found = made.api.list_namespaced_secret(made.namespace, label_selector=labels).items
    return {item.metadata.name: item.data for item in found}


def test_secrets_are_kept_whichever_tool_applies_the_chart(made: Release) -> None:
    before, given = secrets(made), values(made)
    assert before
    made.apply_as_others(made.rendered(given, "small", *LOOKING))
    made.wait_for_all(SLOW)
    assert secrets(made) == before
    answer = made.run(
        made.helm, "upgrade", made.name, made.chart, "-n", made.namespace, "--reuse-values", "--force-conflicts"
    )
    assert answer.returncode == 0, answer.stderr
    made.wait_for_all(SLOW)
    assert secrets(made) == before


def test_guards_are_enforced_with_plain_helm(made: Release) -> None:
    chart = made.chart.name
    tried = guarded(chart, made.values())
    assert "fullnameOverride" in tried
    for path, changed in tried.items():
        assert path.rpartition(".")[2] in made.refused(overlay([values(made), changed])), path
    if "serverVersion" in made.values():
        assert_no_downgrade(made)
        assert_no_major_version_is_skipped(made)


def test_it_runs_and_restarts_with_platform_assigned_user_ids(made: Release) -> None:
    assert_runs_with_assigned_ids(made)
    restart(made)
    assert_runs_with_assigned_ids(made)


WAITING = """
import time
from pyspark.sql import SparkSession

spark = SparkSession.builder.getOrCreate()
spark.sparkContext.parallelize(range(4), 2).count()
time.sleep(3600)
"""


@pytest.mark.release("spark-jobs")
@pytest.mark.images("spark")
def test_a_running_job_is_network_isolated_and_enforces_its_guard(
    release: Callable[[str, str], Release], elsewhere: str
) -> None:
    job = release("the-job", "spark-job")
    asked = overlay([LESS["spark-job"], {"main": {"text": WAITING}}])
    assert job.apply(asked).returncode == 0

    def listening() -> set[str]:
        running = any(pod.status.phase == "Running" for pod in job.pods("executor"))
        return {whose for _, _, whose in inner_ports(job)} if running else set()

    eventually(lambda: len(listening()) == 2, "the driver and its executor listen", SLOW)
    for namespace in (job.namespace, elsewhere):
        knock(job, namespace)
        assert not [
            (port, whose) for ip, port, whose in inner_ports(job) if reaches(job, namespace, ip, port, seconds=2)
        ]
    assert package("spark-job")["guards"][0]["path"] == "fullnameOverride"
    assert "fullnameOverride" in job.refused({**asked, "fullnameOverride": "moved"})
    job.uninstall()


@pytest.mark.parametrize(
    ("chart", "named", "path"),
    [
        ("kafka", {"tls": {"enabled": True, "secret": "nowhere"}}, "tls.secret"),
        (
            "jupyter",
            {"source": {"git": {"url": "https://git.example/a.git", "secret": "nowhere"}}},
            "source.git.secret",
        ),
        ("valkey", {"users": [{"name": "web", "keys": ["*"], "passwordSecret": "nowhere"}]}, "The user web"),
        ("jupyter", {"bindings": {"objectStore": "nowhere"}}, "bindings.objectStore"),
        ("postgresql", {"bindings": {"objectStore": "nowhere"}}, "bindings.objectStore"),
        ("spark", {"bindings": {"kafka": "nowhere"}}, "bindings.kafka"),
        ("spark-job", {"bindings": {"cassandra": "nowhere"}}, "bindings.cassandra"),
        ("model-server", {"bindings": {"objectStore": "nowhere"}}, "bindings.objectStore"),
    ],
)
def test_a_reference_to_a_missing_secret_is_refused(
    release: Callable[[str, str], Release], chart: str, named: dict, path: str
) -> None:
    wanted = release(f"no-{chart}", chart)
    answer = wanted.apply(overlay([LESS[chart], named]))
    assert answer.returncode != 0
    stderr = answer.stderr
    assert path in stderr and "nowhere" in stderr and "not in the namespace" in stderr
    records = wanted.api.list_namespaced_secret(wanted.namespace, label_selector=f"owner=helm,name={wanted.name}")
    assert not records.items and not secrets(wanted)
