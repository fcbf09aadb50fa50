"""The tutorial "A streaming pipeline" on a real cluster, with TLS. The tests of an area share its install."""

import io
import itertools
import json
import re
import shlex
import shutil
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import replace
from pathlib import Path

import pytest
import yaml
from confluent_kafka import KafkaException, Producer
from kubernetes import client, config
from pyarrow import input_stream, parquet

from scripts.areas import MINUTES
from tests.charts.chart import REPOSITORY, ROOT, find_helm
from tests.cluster.charts import kafka_client, s3_client
from tests.cluster.charts.cassandra_client import CHEAP
from tests.cluster.charts.release import Release
from tests.cluster.charts.spark_client import TINY, command_lines, connected
from tests.cluster.path.commands import binding, done, rows
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.alone,
    pytest.mark.timeout((MINUTES - 1) * 60),
    pytest.mark.images("cassandra", "spark", "spark-connectors"),
]
TUTORIAL = (REPOSITORY / "docs/tutorial/streaming-pipeline.md").read_text()
*STEPS, REMOVAL = re.findall(r"(?s)```sh\n(.*?)```", TUTORIAL)
WITH_LOGINS = ("shop-kafka", "shop-cassandra", "shop-catalog")
WITH_DATA = (*WITH_LOGINS, "shop-object-store")
COPY = "shop-copy"  # the namespace of the restored stack
HISTORY = {"enabled": True, "resources": {"cpu": "200m", "memory": "600Mi"}}
JOB = """
from pyspark.sql import SparkSession

spark = SparkSession.builder.getOrCreate()
spark.table("clicks").groupBy("page").count().write.saveAsTable("pages")
spark.table("clicks").write.parquet("s3a://data/export")
"""


class Pipeline:
    """`printed` has the output of each step of the tutorial."""

    def __init__(self, aw, api, folder):
        self.aw, self.folder, self.printed = aw, folder, []
        helm = find_helm()
        kubectl = shutil.which("kubectl") or str(Path(helm).parent / "kubectl")
        self.kafka, self.spark = (
            Release(f"shop-{chart}", "shop", ROOT / chart, helm, kubectl, api, folder) for chart in ("kafka", "spark")
        )
        self.kafka.external = kafka_client.free_ports(self.kafka)
        self.numbers, self.acknowledged = itertools.count(1001), set(range(1, 1001))

    def type(self, commands):
        """Run commands of the tutorial. An install also gets the values of the file that is named after its package."""
        program = shlex.join(self.aw.program)
        anywhere = f'anywhere() {{ [ "$1" != install ] || set -- "$@" -f "$2.yaml" --timeout 1100; {program} "$@"; }}\n'
        return self.aw.shell(anywhere + commands, self.folder)

    def send(self):
        """Send the next 50 clicks, with the password of the moment."""
        settings = {"enable.idempotence": True, "delivery.timeout.ms": 20000, "log_level": 0}
        producer = Producer(kafka_client.login(self.kafka, **settings))

        def note(error, message):
            if error is None:
                self.acknowledged.add(json.loads(message.value())["id"])

        for number in itertools.islice(self.numbers, 50):
            producer.produce("clicks", json.dumps({"id": number, "page": "later"}), on_delivery=note)
        with suppress(KafkaException):  # its login has ended meanwhile
            producer.flush(30)

    def in_cassandra(self):
        printed = self.aw.run("console", "shop-cassandra", stdin="SELECT id FROM app.clicks;\n")
        return sorted(map(int, re.findall(r"(?m)^ *(\d+) *$", printed)))

    @contextmanager
    def losing_nothing(self):
        """Send clicks during the block and after it, and compare Cassandra and the table with the topic."""
        is_over = threading.Event()

        def keep_sending():
            while not is_over.wait(3):
                self.send()

        with ThreadPoolExecutor(1) as pool:
            sender = pool.submit(keep_sending)
            try:
                yield
            finally:
                is_over.set()
            sender.result()
        before = len(self.acknowledged)
        self.send()
        assert len(self.acknowledged) == before + 50
        wait_for(lambda: self.acknowledged <= set(self.in_cassandra()), "Cassandra has all clicks", 400)
        stored = self.in_cassandra()
        sent = sorted(json.loads(click)["id"] for click in kafka_client.read(self.kafka, "clicks", len(stored)))
        assert stored == sent
        with connected(self.spark) as session:

            def in_table():
                return sorted(row.id for row in session.sql("SELECT id FROM clicks").collect())

            wait_for(lambda: len(in_table()) >= len(sent), "the table has all clicks", 240)
            assert in_table() == sent


@pytest.fixture(scope="module")
def pipeline(aw, kubeconfig, kubectl, spark_mirror, index, tmp_path_factory):
    folder = tmp_path_factory.mktemp("tutorial")
    pipeline = Pipeline(aw, client.CoreV1Api(config.new_client_from_config(kubeconfig)), folder)
    nodes = kubectl("get", "nodes", "-o", "jsonpath={.items[*].status.addresses[0].address}").split()
    mirror = {"connectors": {"repository": spark_mirror}}
    tls = {"enabled": True, "required": True, "requiredInside": True, "hosts": nodes}
    stack = {
        "kafka": {
            "tls": tls,
            "auth": {"mechanism": "SCRAM-SHA-512"},
            "backup": {"index": index},
            **pipeline.kafka.external,
        },
        "cassandra": {**CHEAP, "tls": {"enabled": True}},
        "catalog": {"tls": {"enabled": True, "required": True}},
        "spark": {**TINY, **mirror, "history": HISTORY, "tables": {"maintenance": ""}},
    }
    job = {**mirror, "main": {"text": JOB}, "history": {"folder": "spark-events/shop-spark"}}
    for package, values in (("data-stack", stack), ("spark-stream", mirror), ("spark-job", job)):
        (folder / f"{package}.yaml").write_text(yaml.safe_dump(values))
    for file, program in re.findall(r"(?s)```python\n# (\S+)\n(.*?)```", TUTORIAL):
        (folder / file).write_text(program)
    try:
        pipeline.printed = [pipeline.type(step) for step in STEPS]
        yield pipeline
    finally:
        kubectl("delete", "namespace", "shop", COPY, "--wait=false", "--ignore-not-found", check=False)


def stored_files(login: dict[str, str], port: int, prefix: str, suffix: str = "") -> list[bytes]:
    """Return the contents of files in the object store, read without Spark through a local port."""
    s3 = s3_client.store(f"127.0.0.1:{port}", login)
    keys = [item["Key"] for item in s3.list_objects_v2(Bucket=login["bucket"], Prefix=prefix)["Contents"]]
    return [s3.get_object(Bucket=login["bucket"], Key=key)["Body"].read() for key in keys if key.endswith(suffix)]


def ids_in(files: list[bytes]) -> list[int]:
    """Return the sorted ids in Parquet files."""
    return sorted(number for data in files for number in parquet.read_table(io.BytesIO(data))["id"].to_pylist())


@pytest.mark.release("data-stack-restore")
def test_the_tutorial_gives_the_answers_that_it_promises(pipeline, aw):
    *_, of_cassandra, of_spark = pipeline.printed
    assert "page-2" in of_cassandra.split()
    assert re.findall(r"page-\d\| *(\d+)", of_spark) == ["333", "334", "333"]
    report = [(query, state, behind) for _, query, state, _, behind, _ in rows(aw, "clicks", "queries")]
    assert report == [("cassandra", "running", "0"), ("table", "running", "0")]
    wait_for(lambda: aw.health("clicks")["verdict"] == "healthy", "the stream is healthy", 60)


@pytest.mark.release("data-stack-restore")
def test_spark_connect_reads_kafka_and_cassandra(pipeline):
    with connected(pipeline.spark) as session:
        settings = session.conf.getAll.items()
        kafka = {key.removeprefix("spark.bindings."): value for key, value in settings if ".bindings.kafka." in key}
        assert kafka["kafka.security.protocol"] == "SASL_SSL"
        assert session.conf.get("spark.hadoop.fs.s3a.endpoint").startswith("https://")
        assert session.read.format("kafka").options(**kafka, subscribe="clicks").load().count() == 1000
        assert session.sql("SELECT count(*) FROM cassandra.app.clicks WHERE page LIKE '%1'").first()[0] == 334


@pytest.mark.release("data-stack-restore")
def test_each_binding_has_its_own_login_and_cassandra_sees_tls(pipeline, kubectl):
    mounted = kubectl("-n", "shop", "get", "pod", "clicks-0", "-o", "jsonpath={.spec.volumes[*].secret.secretName}")
    assert {f"{member}-binding-app-clicks" for member in WITH_LOGINS} <= set(mounted.split())
    clients = kubectl(
        "-n", "shop", "exec", "shop-cassandra-0", "-c", "cassandra", "--", "nodetool", "clientstats", "--all"
    )
    of_apps = [line for line in clients.splitlines() if line.startswith("/") and re.search("app.(clicks|shop)", line)]
    assert {line.split()[1] for line in of_apps} == {"true"}, clients


@pytest.mark.release("data-stack-restore")
def test_a_job_shares_the_tables_and_no_bound_secret_is_shown(pipeline, aw, kubectl, forward):
    spark = pipeline.spark
    pipeline.type(
        "anywhere install spark-job pages --namespace shop --bind shop-object-store --bind shop-catalog --wait"
    )
    with connected(spark) as session:
        assert dict(session.table("pages").collect()) == {"page-0": 333, "page-1": 334, "page-2": 333}
    wait_for(lambda: '"pages"' in spark.numbers("history", 18080, "/api/v1/applications"), "its history", 120)
    store = binding(kubectl, "shop", "shop-object-store-binding-app-shop-spark")
    with forward("shop", "shop-object-store", 8333) as port:
        assert ids_in(stored_files(store, port, "export/", ".parquet")) == list(range(1, 1001))
        logs = stored_files(store, port, "spark-events/shop-spark/", ".zstd")
    events = b"".join(input_stream(io.BytesIO(file), compression="zstd").read() for file in logs)
    shown = {
        "configuration": kubectl("-n", "shop", "get", "configmaps", "-o", "yaml"),
        "UI": spark.numbers("connect", 4040, "/environment/"),
        "event logs": events.decode(errors="replace"),
        "log of the stream": kubectl("-n", "shop", "logs", "clicks-0"),
        **{component: command_lines(spark, component) for component in ("master", "worker", "connect", "history")},
    }
    assert all("spark.sql.catalog.lake.jdbc.password" in shown[place] for place in ("UI", "event logs"))
    logins = [f"{member}-binding-app-{app}" for member in WITH_LOGINS for app in ("shop-spark", "clicks")]
    passwords = [binding(kubectl, "shop", name)["password"] for name in (*logins, "shop-catalog-binding-app-pages")]
    assert not [
        place for place in shown for secret in (*passwords, store["secret-access-key"]) if secret in shown[place]
    ]
    done(aw, "services", "uninstall", "pages")


@pytest.mark.release("data-stack")
def test_no_click_is_lost_or_doubled_through_a_killed_driver_rotations_growth_and_restarts(pipeline, aw, kubectl):
    def password(member):
        login = binding(kubectl, "shop", f"{member}-binding-app-clicks")
        return login.get("password") or login["secret-access-key"]

    with pipeline.losing_nothing():
        done(aw, "services", "suspend", "shop-spark")  # which saves it a restart at each rotation
        wait_for(lambda: len(pipeline.in_cassandra()) > 1000, "clicks are flowing", 120)
        kubectl("-n", "shop", "exec", "clicks-0", "--", "pkill", "-9", "java")
        for member in WITH_DATA:
            before = password(member)
            steps = aw.json("users", "rotate", member, "--all", "--wait", seconds=900)["steps"]
            assert [step["state"] for step in steps if step["title"] == "Restart clicks"] == ["done"]
            assert password(member) != before
        growth = ("--plan", "standard", "--set", "resources.cpu=250m,resources.memory=768Mi,persistence.size=5Gi")
        aw.run("services", "change", "shop-kafka", *growth, "--wait", "--timeout", "900", seconds=960)
        assert kafka_client.replicas_in_sync(pipeline.kafka, "clicks") == 3
        for member in (*WITH_DATA, "clicks"):
            done(aw, "services", "restart", member)
        done(aw, "services", "resume", "shop-spark")
    wait_for(lambda: aw.health("clicks")["verdict"] == "healthy", "the stream is healthy", 120)


@pytest.mark.release("data-stack-restore")
def test_the_stack_is_restored_beside_itself_with_the_same_clicks(pipeline, aw, kubectl, request):
    request.getfixturevalue("store")  # as an argument, it would put this test after the removal
    clicks = [(number, f"page-{number % 3}") for number in range(1, 1001)]
    aw.run("backups", "schedule", "shop-catalog")  # PostgreSQL is backed up only while its archive is on
    for member in ("shop-kafka", "shop-cassandra", "shop-object-store"):
        done(aw, "backups", "create", member)
    wait_for(lambda: aw.json("backups", "list", "shop-catalog")["results"], "the catalog has a backup", 400)
    wait_for(lambda: aw.health("shop-catalog")["verdict"] == "healthy", "the catalog has restarted", 120)
    aw.run("projects", "create", "shop", "--cluster", "real")
    data = ("--data", "--data-of", "shop-kafka")
    aw.run("environments", "copy", "shop/production", "copy", *data, "--wait", "--timeout", "1100", seconds=1160)

    consume = "kafka console-consumer --topic clicks --from-beginning --timeout-ms 20000\n"
    printed = aw.run("console", "shop-kafka", "--namespace", COPY, stdin=consume)
    assert sorted((one["id"], one["page"]) for one in map(json.loads, re.findall(r'\{"id".*\}', printed))) == clicks
    printed = aw.run("console", "shop-cassandra", "--namespace", COPY, stdin="SELECT id, page FROM app.clicks;\n")
    assert sorted((int(number), page) for number, page in re.findall(r"(\d+) \| *(page-\d)", printed)) == clicks
    with connected(replace(pipeline.spark, namespace=COPY)) as session:
        assert sorted(map(tuple, session.sql("SELECT id, page FROM clicks").collect())) == clicks
        session.sql("DROP TABLE clicks PURGE")
    with connected(pipeline.spark) as session:
        assert sorted(map(tuple, session.sql("SELECT id, page FROM clicks").collect())) == clicks
    assert "clicks-0" not in kubectl("-n", COPY, "get", "pods", "-o", "name"), "the stream's copy is paused"
    aw.run("environments", "remove", "shop/copy", "--confirm", "copy", "--wait", seconds=600)


@pytest.mark.release("data-stack-restore")
def test_the_last_step_of_the_tutorial_leaves_nothing(pipeline, kubectl):
    pipeline.type(REMOVAL)
    assert kubectl("-n", "shop", "get", "deployments,statefulsets,cronjobs,pvc", "-o", "name") == ""
    wait_for(
        lambda: not kubectl("-n", "shop", "get", "pods", "-l", "spark-role=executor", "-o", "name"), "no executor", 120
    )
