"""Tests of Spark on a real cluster with the Spark Connect client. The tests run in order on one release."""

import re
import urllib.request
from collections.abc import Callable

import pytest
from pyspark.errors.exceptions.connect import SparkConnectGrpcException

from tests.cluster.charts.ledger import Healthy, keep
from tests.cluster.charts.release import SLOW, Release, eventually
from tests.cluster.charts.spark_client import TINY, command_lines, connected, master, wait_for_workers

pytestmark = [pytest.mark.cluster, pytest.mark.alone, pytest.mark.release("spark"), pytest.mark.images("spark")]


@pytest.fixture(scope="module")
def sums(release: Callable[[str, str], Release]) -> Release:
    """Return the shared release: the small plan with one core."""
    made = release("sums", "spark")
    made.bring_up(TINY, seconds=SLOW)
    wait_for_workers(made, 1)
    return made


def test_a_client_gets_the_right_sums(sums: Release) -> None:
    with connected(sums) as session:
        assert session.version == "4.1.4"
        rows = session.sql("SELECT id % 7 AS rest, sum(id) AS n FROM range(0, 100000, 1, 4) GROUP BY 1").collect()
        assert len(rows) == 7
        assert sum(row.n for row in rows) == 4_999_950_000


@pytest.mark.parametrize(("token", "words"), [("", "No authentication token"), ("wrong", "Invalid authentication")])
def test_access_without_the_token_is_refused(sums: Release, token: str, words: str) -> None:
    with pytest.raises(SparkConnectGrpcException, match=words), connected(sums, token) as session:
        session.range(1).collect()


def test_no_secret_appears_on_a_command_line_or_in_the_configuration(sums: Release) -> None:
    kept = sums.secret("auth")
    told = sums.api.read_namespaced_config_map(sums.name, sums.namespace).data
    for component in ("master", "worker", "connect"):
        commands = command_lines(sums, component)
        assert "spark" in commands
        assert not [key for key, value in kept.items() if value in commands or value in str(told)]


def test_the_master_ui_links_to_the_spark_connect_ui(sums: Release) -> None:
    [pod] = sums.pods("master")

    def page(path: str) -> str:
        with urllib.request.urlopen(f"http://{pod.status.pod_ip}:8080{path}", timeout=30) as answer:
            return answer.read().decode()

    links = re.findall(r'href="[^"]*(/proxy/app-[^"/]+)', page("/"))
    assert links
    jobs = page(f"{links[0]}/jobs/")
    assert "Spark Jobs" in jobs
    script = re.search(rf'src="({links[0]}/static/[^"]+[.]js)"', jobs)
    assert script and page(script[1])


@pytest.mark.parametrize(
    ("component", "port", "number"),
    [
        ("master", 8080, "metrics_master_aliveWorkers_Value"),
        ("worker", 8081, "metrics_worker_coresUsed_Value"),
        ("connect", 4040, "metrics_connect_driver_DAGScheduler_job_allJobs_Value"),
    ],
)
def test_each_component_serves_prometheus_metrics(sums: Release, component: str, port: int, number: str) -> None:
    address = sums.pods(component)[0].status.pod_ip
    with urllib.request.urlopen(f"http://{address}:{port}/metrics/prometheus/", timeout=20) as answer:
        samples = dict(line.rsplit(" ", 1) for line in answer.read().decode().splitlines() if line)
    assert float(samples[number + '{type="gauges"}']) >= 1


def test_metrics_exist_for_every_alert_and_panel(sums: Release) -> None:
    ports = {"master": 8080, "worker": 8081, "connect": 4040}
    pages = [sums.numbers(component, port, "/metrics/prometheus/") for component, port in ports.items()]
    assert not sums.without_numbers(*pages)


def test_each_component_reports_its_role(sums: Release) -> None:
    for component, word in (("master", "alive"), ("worker", "busy")):
        pod = sums.pods(component)[0].metadata.name
        command = ("python3", "/etc/spark/settings/role.py", component)
        assert sums.execute(pod, *command, container="spark").strip() == word


def test_mixing_versions_is_refused(sums: Release) -> None:
    answer = sums.apply({**TINY, "image": {"tag": "4.0.5"}})
    assert answer.returncode != 0
    assert "set serverVersion to 4.0.5" in answer.stderr


def test_a_reinstall_keeps_the_token(sums: Release) -> None:
    token = sums.binding()["token"]
    sums.uninstall()
    assert sums.claims() == {"data-sums-master-0"}
    keep(Healthy("spark: installed again", sums.bring_up(TINY, seconds=SLOW)))
    assert sums.binding()["token"] == token
    eventually(lambda: master(sums).get("status") == "ALIVE", "the master works", SLOW)
    with connected(sums) as session:
        assert session.range(1000).selectExpr("sum(id) AS n").first().n == 499_500
