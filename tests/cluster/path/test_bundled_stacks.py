"""Tests of the bundled stacks on a real cluster: a job and a notebook cell show that the members work together."""

import base64
import contextlib
import io
import json
import re
import secrets
import shutil
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from kubernetes import client, config
from playwright.sync_api import Page
from pyarrow import input_stream, parquet

from tests.charts.chart import ROOT, find_helm
from tests.cluster.charts import s3_client
from tests.cluster.charts.cassandra_client import CHEAP
from tests.cluster.charts.kafka_client import SIGNED_IN
from tests.cluster.charts.release import Release
from tests.cluster.charts.spark_client import COPY, TINY, command_lines, connected, serve_jars
from tests.support.browser import chromium, seat
from tests.support.command_line import CommandLine
from tests.support.ingress import gateway
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.alone,
    pytest.mark.release("notebooks"),
    pytest.mark.images("cassandra", "spark", "spark-connectors", "jupyter", "jupyter-pyspark"),
]
Kubectl = Callable[..., str]
SECONDS = 1500  # for nine Java processes to start on a machine with two cores
RECORDS = 300
SPARK = {key: TINY[key] for key in ("workers", "connect", "master")}
HISTORY = {"enabled": True, "resources": {"cpu": "200m", "memory": "600Mi"}}
# Two of the connectors share a jar.
JARS = len({line.split()[2] for line in (ROOT / "common/files/spark/connectors-4.1.txt").read_text().splitlines()[1:]})
OFFICIAL = "docker.io/apache/spark:4.1.4"
PRODUCE = f"""{SIGNED_IN}
seq 0 {RECORDS - 1} | /opt/kafka/bin/kafka-console-producer.sh --bootstrap-server "$HOSTNAME.$DOMAIN:9092" \
  --command-config /tmp/client.properties --command-property acks=all --topic events
"""
CELL = (
    "import os, pyspark; from pyspark.sql import SparkSession; spark = SparkSession.builder.getOrCreate(); "
    "place = f\"s3a://{os.environ['S3_BUCKET']}/made\"; spark.range(100).write.mode('overwrite').parquet(place); "
    "print('SUM', spark.read.parquet(place).selectExpr('sum(id)').first()[0])"
)
FUNCTIONS_CELL = (
    "from pyspark.sql import functions as f; twice = f.udf(lambda n: 2 * n, 'long'); "
    "thrice = f.pandas_udf(lambda column: 3 * column, 'long'); "
    "print('FUNCTIONS', *spark.range(100).select(f.sum(twice('id')), f.sum(thrice('id'))).first())"
)


def install(aw: CommandLine, what: str, name: str, values: dict[str, Any], folder: Path) -> dict[str, Any]:
    """Return the ended operation of an install with values in a file."""
    file = folder / f"{name}.yaml"
    file.write_text(yaml.safe_dump(values))
    given = ("install", what, name, "--cluster", "real", "-f", str(file), "--wait", "--timeout", str(SECONDS))
    ended: dict[str, Any] = aw.json(*given, seconds=SECONDS + 50)
    assert ended["state"] == "succeeded", ended["error"]
    return ended


def binding(kubectl: Kubectl, namespace: str, name: str) -> dict[str, str]:
    """Return the entries of a binding Secret."""
    found = json.loads(kubectl("-n", namespace, "get", "secret", f"{name}-binding", "-o", "json"))["data"]
    return {key: base64.b64decode(value).decode() for key, value in found.items()}


def query(kubectl: Kubectl, namespace: str, name: str, statement: str) -> str:
    """Return the result of a Cassandra statement in the keyspace of the binding."""
    login = binding(kubectl, namespace, name)
    rc = f"[authentication]\nusername = {login['username']}\npassword = {login['password']}\n"
    cqlsh = f"cqlsh --cqlshrc=/tmp/rc -k {login['keyspace-name']}"
    ask = f'umask 077; cat >/tmp/rc && {cqlsh} -e "{statement}" "$HOSTNAME"'
    return kubectl("-n", namespace, "exec", "-i", f"{name}-0", "-c", "cassandra", "--", "sh", "-c", ask, stdin=rc)


def stored_files(login: dict[str, str], port: int, prefix: str, suffix: str = "") -> list[bytes]:
    """Return the contents of files in the object store, read without Spark through a local port."""
    s3 = s3_client.store(f"127.0.0.1:{port}", login)
    keys = [item["Key"] for item in s3.list_objects_v2(Bucket=login["bucket"], Prefix=prefix)["Contents"]]
    return [s3.get_object(Bucket=login["bucket"], Key=key)["Body"].read() for key in keys if key.endswith(suffix)]


def ids_in(files: list[bytes]) -> list[int]:
    """Return the sorted ids in Parquet files."""
    return sorted(number for data in files for number in parquet.read_table(io.BytesIO(data))["id"].to_pylist())


@pytest.fixture(scope="module")
def mirror(kubeconfig: str, kubectl: Kubectl) -> Iterator[dict[str, Any]]:
    """Return the values with which Spark fetches its connectors from a Maven repository."""
    namespace = f"maven-{secrets.token_hex(3)}"
    kubectl("create", "namespace", namespace)
    yield {
        "connectors": {"repository": serve_jars(client.CoreV1Api(config.new_client_from_config(kubeconfig)), namespace)}
    }
    kubectl("delete", "namespace", namespace, "--wait=false")


def images_of_spark(kubectl: Kubectl, namespace: str) -> set[str]:
    """Return the images of all Spark workloads in a namespace."""
    images = kubectl("-n", namespace, "get", "pods", "-o", "jsonpath={.items[*].spec.containers[*].image}").split()
    return {image for image in images if "/spark:" in image}


@pytest.fixture
def spark(name: str, core_api: client.CoreV1Api, tmp_path: Path) -> Release:
    """Return the release of the Spark in the test's stack."""
    helm = find_helm()
    kubectl = shutil.which("kubectl") or str(Path(helm).parent / "kubectl")
    return Release(f"{name}-spark", name, ROOT / "spark", helm, kubectl, core_api, tmp_path)


def copy_with_spark_connect(spark: Release) -> None:
    """Copy the records from Kafka to the table and the folder "numbers", and count them through Spark's catalog."""
    with connected(spark) as session:
        keys = ("bootstrap.servers", "security.protocol", "sasl.mechanism")
        login = {"kafka." + key: session.conf.get("spark.bindings.kafka." + key) for key in keys}
        events = session.read.format("kafka").options(**login, subscribe="events", startingOffsets="earliest").load()
        rows = events.selectExpr("CAST(CAST(value AS string) AS int) AS id", "CAST(value AS string) AS text")
        keyspace = session.conf.get("spark.bindings.cassandra.keyspace")
        table = {"keyspace": keyspace, "table": "numbers"}
        rows.write.format("org.apache.spark.sql.cassandra").options(**table).mode("append").save()
        rows.write.mode("overwrite").parquet(f"s3a://{session.conf.get('spark.bindings.object-store.bucket')}/numbers")
        counted = session.sql(f"SELECT count(*) AS n FROM cassandra.{keyspace}.numbers WHERE text LIKE '%7'")
        assert counted.first().n == RECORDS // 10


def assert_no_bound_secret_is_shown(kubectl: Kubectl, spark: Release, event_logs: list[bytes]) -> None:
    """Assert that no credential of a member is in Spark's configuration, UI, event logs or command lines."""
    events = (input_stream(io.BytesIO(file), compression="zstd").read() for file in event_logs)
    shown = {
        "configuration": str(spark.api.read_namespaced_config_map(spark.name, spark.namespace).data),
        "UI": spark.numbers("connect", 4040, "/environment/"),
        "event logs": b"".join(events).decode(errors="replace"),
        **{component: command_lines(spark, component) for component in ("master", "worker", "connect", "history")},
    }
    assert all("spark.hadoop.fs.s3a.secret.key" in shown[place] for place in ("UI", "event logs"))
    for member, key in (("kafka", "password"), ("cassandra", "password"), ("object-store", "secret-access-key")):
        secret = binding(kubectl, spark.namespace, f"{spark.namespace}-{member}")[key]
        assert not [place for place, text in shown.items() if secret in text], member


def test_a_job_and_spark_connect_take_records_from_kafka_to_cassandra_and_the_object_store_of_the_data_stack(
    aw: CommandLine,
    kubectl: Kubectl,
    spark: Release,
    mirror: dict[str, Any],
    forward: Callable[..., Any],
    tmp_path: Path,
) -> None:
    name = spark.namespace
    values = {
        "kafka": {"topics": {"declared": [{"name": "events", "partitions": 3}]}},
        "cassandra": CHEAP,
        "spark": {**TINY, **mirror, "history": HISTORY},
    }
    ended = install(aw, "data-stack", name, values, tmp_path)
    assert [(s["name"], s["state"]) for s in ended["steps"]] == [
        (step, "done") for step in ("preflight", "kafka", "cassandra", "object-store", "spark")
    ]
    aw.wait_for(lambda: aw.json("stacks", "show", name)["health"]["verdict"] == "healthy", 120, "all are seen healthy")
    bound = {entry["name"] for entry in aw.json("services", "show", f"{name}-spark")["bound_to"]}
    assert bound == {f"{name}-kafka", f"{name}-cassandra", f"{name}-object-store"}

    kubectl("-n", name, "exec", f"{name}-kafka-0", "--", "bash", "-c", PRODUCE)
    for table in ("jobs", "numbers"):
        query(kubectl, name, f"{name}-cassandra", f"CREATE TABLE {table} (id int PRIMARY KEY, text text)")
    for component, jars in (("connect", JARS), ("history", 36)):
        pod = spark.pods(component)[0].metadata.name
        assert f"{jars} jars fetched from" in kubectl("-n", name, "logs", pod, "-c", "connectors")
    copy_with_spark_connect(spark)

    members = {"kafka": "kafka", "cassandra": "cassandra", "objectStore": "object-store"}
    job = {
        "driver": {"resources": {"cpu": "300m"}},
        "executors": {"resources": {"cpu": "300m"}},
        **mirror,
        "main": {"text": COPY},
        "history": {"folder": f"spark-events/{spark.name}"},
        "bindings": {path: f"{name}-{member}-binding" for path, member in members.items()},
    }
    file = tmp_path / "job.yaml"
    file.write_text(yaml.safe_dump(job))
    asked = ("install", "spark-job", f"{name}-copy", "--cluster", "real", "--namespace", name, "-f", str(file))
    ended = aw.json(*asked, "--wait", "--timeout", "900", seconds=950)
    assert ended["state"] == "succeeded", ended["error"]
    driver = ("-l", f"app.kubernetes.io/instance={name}-copy,app.kubernetes.io/component=driver", "--tail=-1")

    def copied() -> bool:
        return f"COPIED {RECORDS} {sum(range(RECORDS))}\n" in kubectl("-n", name, "logs", *driver)

    wait_for(copied, "the job says what it copied", 600)
    wait_for(
        lambda: kubectl("-n", name, "get", "pods", *driver[:2], "--field-selector=status.phase=Succeeded"),
        "its end",
        120,
    )
    assert images_of_spark(kubectl, name) == {OFFICIAL}
    counted = query(kubectl, name, f"{name}-cassandra", "SELECT count(*) FROM jobs")
    assert str(RECORDS) in counted.split(), counted
    wait_for(lambda: f'"{name}-copy"' in spark.numbers("history", 18080, "/api/v1/applications"), "its history", 120)
    stored = binding(kubectl, name, f"{name}-object-store")
    with forward(name, f"{name}-object-store", 8333) as port:
        for folder in ("jobs/", "numbers/"):
            assert ids_in(stored_files(stored, port, folder, ".parquet")) == list(range(RECORDS))
        event_logs = stored_files(stored, port, f"spark-events/{spark.name}/", ".zstd")
        assert_no_bound_secret_is_shown(kubectl, spark, event_logs)
    shown = query(kubectl, name, f"{name}-cassandra", "SELECT text FROM jobs WHERE id = 7")
    assert "by job 7" in {line.strip() for line in shown.splitlines()}

    aw.run("services", "uninstall", f"{name}-copy", "--wait", seconds=300)
    ended = aw.json("stacks", "uninstall", name, "--delete-data", "--confirm", name, "--wait", seconds=700)
    assert [s["name"] for s in ended["steps"]] == ["spark", "object-store", "cassandra", "kafka"]
    assert kubectl("-n", name, "get", "deployments,statefulsets,pvc", "-o", "name") == ""


@pytest.fixture
def pages() -> Iterator[Callable[[str, str], Page]]:
    """Return a function that opens Chromium with a host resolved to the address of an ingress controller."""
    with contextlib.ExitStack() as stack:

        def to(host: str, address: str) -> Page:
            browser = stack.enter_context(chromium(f"--host-resolver-rules=MAP *.test {address}"))
            page = stack.enter_context(seat(browser, f"http://{host}")).page
            page.set_default_timeout(240_000)
            return page

        yield to


def run_cell(page: Page, code: str) -> str:
    """Run code in the last cell of the open notebook; return its output, or its traceback."""
    cells = page.locator(".jp-Notebook .jp-Cell")
    cell = cells.nth(cells.count() - 1)
    cell.locator(".cm-content").click()
    page.keyboard.insert_text(code)
    page.keyboard.press("Shift+Enter")
    cell.locator(".jp-InputPrompt", has_text=re.compile(r"\d")).wait_for()
    output = cell.locator(".jp-OutputArea")
    output.locator(".jp-OutputArea-output").first.wait_for()
    return output.inner_text()


def test_cells_of_the_notebook_stack_use_spark_the_object_store_and_python_functions(
    aw: CommandLine,
    kubectl: Kubectl,
    name: str,
    mirror: dict[str, Any],
    pages: Callable[[str, str], Page],
    tmp_path: Path,
) -> None:
    jupyter = {
        "resources": {"cpu": "100m", "memory": "768Mi"},
        "ingress": {"enabled": True, "className": "standard", "host": f"{name}.test"},
    }
    install(aw, "notebook-stack", name, {"spark": {**SPARK, **mirror}, "jupyter": jupyter}, tmp_path)
    page = pages(f"{name}.test", gateway(kubectl, name))
    page.goto(f"http://{name}.test/lab?reset")
    page.locator("#password_input").fill(binding(kubectl, name, f"{name}-jupyter")["token"])
    page.locator("#login_submit").click()
    page.locator(".jp-LauncherCard[data-category='Notebook']").first.click()
    page.locator(".jp-Notebook-ExecutionIndicator[data-status='idle']").first.wait_for()
    assert "SUM 4950" in run_cell(page, CELL)
    assert "FUNCTIONS 9900 14850" in run_cell(page, FUNCTIONS_CELL)
    aw.run("stacks", "uninstall", name, "--delete-data", "--confirm", name, "--wait", seconds=700)
    assert kubectl("-n", name, "get", "pvc", "-o", "name") == ""
