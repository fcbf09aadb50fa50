"""Two versions with two replicas each and two routers are upgraded, changed, killed and scaled under load.

$ANYWHERE_CLUSTER_TOOL is a command that cuts the power of a machine and brings it back: TOOL node off|on NAME.
"""

import time
from collections.abc import Callable

import pytest
from kubernetes import client

from tests.cluster.charts import model_client
from tests.cluster.charts.model_client import IMAGE, MODEL, REQUEST, Client, deployment
from tests.cluster.charts.release import Release, eventually, is_ready

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("model-servers"),
    pytest.mark.images("mlserver", "mlserver-earlier"),
]
THREADS = 3
# Prints the processes that it killed.
KILL_WORKERS = """
for process in /proc/[0-9]*; do
  if grep -q '^nginx: worker' "$process/cmdline"; then kill -9 "${process#/proc/}" && echo "${process#/proc/}"; fi
done
"""
STANDARD = {
    "modelName": MODEL,
    "example": REQUEST,
    "resources": {"cpu": "20m", "memory": "384Mi"},
    "router": {"replicas": 2, "resources": {"cpu": "10m", "memory": "48Mi"}},
    "service": {"type": "NodePort"},
    "networkPolicy": {"clients": "anywhere"},
}


def shares(one: int, two: int, **more: object) -> dict:
    """Return values with these weights."""
    weights = (("1", one), ("2", two))
    found = [{"version": v, "weight": w, "claim": "trained", "path": f"{v}/model.joblib"} for v, w in weights]
    return {**STANDARD, "models": found, **more}


@pytest.fixture(scope="module")
def trained(release: Callable[[str, str], Release]) -> None:
    """Put the two models on a claim."""
    model_client.train(release("models", "model-server"), IMAGE)


@pytest.fixture(scope="module")
def models(release: Callable[[str, str], Release], trained: None) -> Release:
    """Return the shared release: the standard plan with reduced resources."""
    made = release("models", "model-server")
    made.bring_up(shares(100, 0, serverVersion="1.7.0"), plan="standard")
    return made


@pytest.fixture
def asked(models: Release) -> Client:
    """Return a client of the endpoint."""
    return Client(model_client.address(models))


def settled(models: Release) -> None:
    """Wait until everything has rolled out and no router is terminating."""
    models.wait_for_all()
    eventually(lambda: len(models.pods()) == 2, "the former routers are gone", 180)


def move(models: Release, part: str, node: str, to: str) -> None:
    """Move a component's pods from one node to another."""
    nodes = {each.metadata.name for each in models.api.list_node().items}
    with models.closed(*(nodes - {to})):
        for pod in models.pods(part):
            if pod.spec.node_name == node:
                models.api.delete_namespaced_pod(pod.metadata.name, models.namespace)
        eventually(lambda: all(pod.spec.node_name != node for pod in models.pods(part)), "it has left", 180)
        settled(models)


def apart(models: Release, part: str) -> None:
    """Move one of a component's two pods if both are on the same node."""
    if len(models.places(part)) == 1:
        models.api.delete_namespaced_pod(models.pods(part)[0].metadata.name, models.namespace)
        settled(models)
        assert len(models.places(part)) == 2


def alive(models: Release, node: str) -> bool:
    """Return whether a node is Ready."""
    conditions = models.api.read_node_status(node).status.conditions
    return any(each.type == "Ready" and each.status == "True" for each in conditions)


def told(asked: Client, what: str, seconds: float | None) -> None:
    """Record the report and assert that no request failed. `seconds` is None if no pod ever became unhealthy."""
    assert asked.report(what, seconds).failed == 0, asked.failures[:3]


def replaced(models: Release, pod: str, part: str = "server") -> float:
    """Wait until a pod is gone and two others of its component are ready; return the seconds it took."""
    started = time.monotonic()

    def whole() -> bool:
        there = models.staying(part)
        return len(there) == 2 and all(each.metadata.name != pod and is_ready(each) for each in there)

    eventually(whole, f"another one is there for {pod}", 300)
    return time.monotonic() - started


def test_a_server_upgrade_under_load_fails_no_request(models: Release, asked: Client) -> None:
    """A terminating replica may get requests until every router's node knows that it is terminating."""
    assert asked.servers() == {"1.7.0"}
    with asked.asking(threads=THREADS):
        seconds = models.bring_up(shares(100, 0), plan="standard")
        eventually(lambda: asked.servers() == {"1.7.1"}, "the next version alone answers", 60)
    told(asked, "model-server, two routers, two copies: 1.7.0 to 1.7.1", seconds)


def test_a_canary_and_its_rollback_under_load_fail_no_request(models: Release, asked: Client) -> None:
    with asked.asking(threads=THREADS):
        seconds = models.bring_up(shares(50, 50), plan="standard")
        settled(models)
        assert Client(asked.base).share(60).keys() == {"1", "2"}
        answer = models.run(models.helm, "rollback", models.name, "2", "--namespace", models.namespace)
        assert answer.returncode == 0, answer.stderr
        settled(models)
        assert Client(asked.base).share(60).keys() == {"1"}
    told(asked, "model-server, two routers: 50 % to another version, and rolled back", seconds)


def test_a_killed_replica_fails_no_request(models: Release, asked: Client) -> None:
    with asked.asking(threads=THREADS):
        pod = models.pods("version-1")[0].metadata.name
        models.api.delete_namespaced_pod(pod, models.namespace, grace_period_seconds=0)
        seconds = replaced(models, pod, "version-1")
        asked.wait_for(60)
    told(asked, "model-server, two copies: one killed", seconds)


def test_an_evicted_router_fails_no_request(models: Release, asked: Client) -> None:
    with asked.asking(threads=THREADS):
        pod = models.pods()[0].metadata.name
        body = client.V1Eviction(metadata=client.V1ObjectMeta(name=pod))
        models.api.create_namespaced_pod_eviction(pod, models.namespace, body)
        seconds = replaced(models, pod)
        settled(models)
    told(asked, "model-server, two routers: one evicted", seconds)


def test_killed_router_processes_cost_only_a_retry_of_in_flight_requests(models: Release) -> None:
    """Repeated twenty times: a force-deleted pod may still finish its requests, but a killed process cannot."""
    asked = Client(model_client.address(models), again=True)
    settled(models)
    pod, times = models.pods()[0].metadata.name, 20
    with asked.asking(threads=THREADS):
        for _ in range(times):
            assert models.execute(pod, "sh", "-c", KILL_WORKERS).split()
            asked.wait_for(10)
    told(asked, f"model-server, two routers: the processes of one killed {times} times", None)
    assert len(asked.repeated) <= times * THREADS, asked.repeated


def test_scaling_replicas_and_routers_under_load_fails_no_request(models: Release, asked: Client) -> None:
    router = {**STANDARD["router"], "replicas": 3}
    with asked.asking(threads=THREADS):
        seconds = models.bring_up(shares(100, 0, replicas=3, router=router), plan="standard")
        assert deployment(models, "1").status.ready_replicas == len(models.staying()) == 3
        models.bring_up(shares(100, 0, replicas=1), plan="standard")
        eventually(lambda: len(models.pods("version-1")) == 1, "the copies are gone", 120)
        settled(models)
    told(asked, "model-server: two copies to three to one, and two routers to three to two", seconds)


def test_replicas_autoscale_with_the_load(models: Release, asked: Client) -> None:
    load = {"enabled": True, "minimum": 1, "maximum": 2, "cpuPercent": 10}
    with asked.asking(threads=THREADS):
        started = time.monotonic()
        answer = models.apply(shares(100, 0, autoscaling=load, replicas=1), plan="standard")
        assert answer.returncode == 0, answer.stderr
        eventually(lambda: deployment(models, "1").status.ready_replicas == 2, "a second copy came by load", 400)
        seconds = time.monotonic() - started
    told(asked, "model-server: a second copy by load", seconds)


@pytest.mark.alone
@pytest.mark.usefixtures("trained")
def test_power_loss_of_a_routers_node_costs_only_a_retry_of_in_flight_requests(
    release: Callable[[str, str], Release], power: Callable[[str, str], None]
) -> None:
    """Nothing signals that a router's node is off, so its in-flight requests are retried after a 12 s timeout.

    TCP keepalive cannot notice a replica that had not yet acknowledged a request, which gets 504 as the README says.
    A second client asks only the surviving router. It loses just a replica, so it has to repeat nothing.
    """
    models = release("powered", "model-server")
    models.bring_up({**STANDARD, "models": shares(100, 0)["models"][:1]}, plan="standard")
    for part in ("version-1", "server"):
        apart(models, part)
    lost = min(models.places("version-1"))
    if lost not in models.places("server"):
        move(models, "server", min(models.places("server")), to=lost)
    other = min({node.metadata.name for node in models.api.list_node().items} - {lost})
    asked = Client(model_client.address(models, other), again=True, patience=12)
    [survivor] = [pod for pod in models.staying() if pod.spec.node_name != lost]
    direct = Client(f"http://{survivor.status.pod_ip}:8080", again=True, patience=90)
    with asked.asking(threads=THREADS), direct.asking(threads=THREADS):
        power("off", lost)
        asked.cut_at = direct.cut_at = time.monotonic()
        try:
            asked.wait_for(200, 240)
            eventually(lambda: not alive(models, lost), "the cluster knows that the machine is off", 120)
            asked.wait_for(200, 240)
        finally:
            power("on", lost)
        started = time.monotonic()
        eventually(lambda: alive(models, lost), "the machine is back", 120)
        settled(models)
        seconds = time.monotonic() - started
    for caller, which, repeated in ((direct, "a copy", 0), (asked, "a copy and a router", THREADS)):
        told(caller, f"model-server, two routers, two copies: a machine with {which} off and on", seconds)
        assert len(caller.repeated) <= repeated, caller.repeated
        assert len(caller.in_transit) <= 1, caller.in_transit
        assert caller.longest <= 20
