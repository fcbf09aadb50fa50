"""A stream writes numbers into an Iceberg table, and a Spark of its own reads and maintains that table."""

import urllib.request

import pytest

from tests.cluster.charts import postgresql_client
from tests.cluster.charts.maven import serve_jars
from tests.cluster.charts.release import eventually
from tests.cluster.charts.s3_client import store
from tests.cluster.charts.spark_client import TINY, connected, kill
from tests.cluster.charts.spark_jobs import SMALL, finished

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("spark-streams"),
    pytest.mark.images("spark", "spark-connectors"),
]
# The files /tmp/stall and /tmp/fail steer a query that the program does not wait for. Another never has data.
NUMBERS = """
import os, time
from pyspark.sql import SparkSession

def obey(batch, number):
    while os.path.exists("/tmp/stall"):
        time.sleep(1)
    if os.path.exists("/tmp/fail"):
        os.remove("/tmp/fail")
        raise RuntimeError("as asked")

spark = SparkSession.builder.getOrCreate()
os.makedirs("/tmp/empty", exist_ok=True)
spark.readStream.text("/tmp/empty").writeStream.queryName("idle").trigger(processingTime=IDLE).format("noop").start()
numbers = spark.readStream.format("rate").options(rowsPerSecond=10, numPartitions=1).load()
numbers.writeStream.queryName("steered").trigger(processingTime="5 seconds").foreachBatch(obey).start()
numbers.writeStream.queryName("numbers").trigger(processingTime="5 seconds").toTable("numbers").awaitTermination()
"""
DRIVER = "numbers-0"


@pytest.fixture(scope="module")
def bound(release, api, namespace):
    """Return the values for an object store and a catalog that requires TLS."""
    lake = release("lake", "object-store")
    assert lake.apply().returncode == 0
    release("catalog", "postgresql").bring_up({**postgresql_client.CHEAP, "tls": {"enabled": True, "required": True}})
    lake.wait_for_all()
    bindings = {"objectStore": "lake-binding", "database": "catalog-binding"}
    return {"bindings": bindings, "connectors": {"repository": serve_jars(api, namespace)}}


def values_of(bound, program, idle="10 seconds", limit=45):
    """Return the values of a stream, of the series before that of the reader."""
    return {
        **SMALL,
        **bound,
        "main": {"text": program.replace("IDLE", repr(idle))},
        "maxLagSeconds": limit,
        "serverVersion": "4.0.5",
        "image": {"tag": "4.0.5-connectors"},
        "connectors": {"source": "image"},
    }


@pytest.fixture(scope="module")
def stream(release):
    return release("numbers", "spark-stream")


@pytest.fixture(scope="module")
def spark(release, bound):
    made = release("reader", "spark")
    made.bring_up({**TINY, **bound, "tables": {"maintenance": "0 0 31 2 *"}})
    return made


def status(stream):
    return stream.api.read_namespaced_pod(DRIVER, stream.namespace).status


def driver(stream):
    return status(stream).container_statuses[0]


def states(stream):
    report = stream.execute(DRIVER, "python3", "/etc/spark/settings/stream.py", "report")
    return dict(line.split("\t")[:2] for line in report.splitlines())


def read_numbers(session):
    return sorted(row.value for row in session.sql("SELECT value FROM numbers").collect())


def wait_for_restart(stream, restarts):
    eventually(lambda: driver(stream).restart_count > restarts, "the driver restarts", 180)
    eventually(lambda: driver(stream).ready, "it is ready again", 300)


def test_a_query_without_a_name_is_stopped_and_the_corrected_program_runs(stream, bound):
    assert stream.apply(values_of(bound, NUMBERS.replace('.queryName("steered")', ""))).returncode == 0
    eventually(lambda: stream.pods("driver") and status(stream).container_statuses, "the pod is there")
    ended = eventually(lambda: driver(stream).last_state.terminated, "the driver ends", 300)
    assert "A query has no name" in ended.message
    stream.bring_up(values_of(bound, NUMBERS, idle="1 day", limit=200_000), seconds=300)
    assert states(stream) == {"idle": "running", "numbers": "running", "steered": "running"}


def test_a_query_that_stalls_makes_the_pod_unready_until_it_catches_up(stream, bound):
    stream.bring_up(values_of(bound, NUMBERS), seconds=300)
    restarts = driver(stream).restart_count
    stream.execute(DRIVER, "touch", "/tmp/stall")
    eventually(lambda: not driver(stream).ready, "it is not ready", 120)
    assert states(stream) == {"idle": "running", "numbers": "running", "steered": "behind"}
    with urllib.request.urlopen(f"http://{status(stream).pod_ip}:9090/metrics", timeout=30) as answer:
        metrics = dict(line.split() for line in answer.read().decode().splitlines())
    assert 45 <= int(metrics['spark_stream_lag_seconds{query="steered"}']) <= 130
    stream.execute(DRIVER, "rm", "/tmp/stall")
    eventually(lambda: driver(stream).ready, "it is ready", 60)
    assert driver(stream).restart_count == restarts


def test_each_number_is_there_once_after_a_killed_driver_and_a_failed_query(stream, spark):
    with connected(spark) as session:
        for fault in (("pkill", "-9", "java"), ("touch", "/tmp/fail")):
            restarts = driver(stream).restart_count
            stream.execute(DRIVER, *fault)
            wait_for_restart(stream, restarts)
            assert len(stream.staying("executor")) == 1
        before = len(read_numbers(session))
        eventually(lambda: len(read_numbers(session)) > before, "the table grows", 60)
        numbers = read_numbers(session)
    assert numbers == list(range(len(numbers)))


def test_maintenance_compacts_and_expires_while_the_stream_writes(stream, spark):
    with connected(spark) as session:
        for limit in ("max-snapshot-age-ms", "min-snapshots-to-keep"):
            session.sql(f"ALTER TABLE numbers SET TBLPROPERTIES ('history.expire.{limit}' = '3')")
        session.sql("CREATE NAMESPACE `north-east`.sales")
        session.sql("CREATE TABLE `north-east`.sales.`it's` (id int)")
        files = set(session.sql("SELECT file_path FROM default.numbers.files").collect())
        snapshots = set(session.sql("SELECT snapshot_id FROM default.numbers.snapshots").collect())
        created = spark.run(
            spark.kubectl, "-n", spark.namespace, "create", "job", "now", "--from=cronjob/reader-tables"
        )
        assert created.returncode == 0, created.stderr
        job = finished(spark, 400)
        printed = spark.api.read_namespaced_pod_log(spark.pods("tables")[0].metadata.name, spark.namespace)
        assert (job.status.succeeded, job.status.failed) == (1, None), printed
        assert "lake.`north-east`.sales.`it's`: 0 files compacted" in printed
        assert len(files) > 5 and not files & set(session.sql("SELECT file_path FROM default.numbers.files").collect())
        assert not snapshots & set(session.sql("SELECT snapshot_id FROM default.numbers.snapshots").collect())
        numbers = read_numbers(session)
    assert numbers == list(range(len(numbers)))
    eventually(lambda: driver(stream).ready, "the stream goes on", 240)


def test_a_paused_stream_has_no_pods_and_keeps_its_checkpoints(stream, bound, release):
    assert stream.apply({**values_of(bound, NUMBERS), "paused": True}).returncode == 0
    eventually(lambda: not stream.pods("driver") and not stream.pods("executor"), "its pods are gone", 120)
    lake = release("lake", "object-store")
    s3 = store(f"{lake.pods()[0].status.pod_ip}:8333", lake.binding(), attempts=5)
    assert s3.list_objects_v2(Bucket="data", Prefix=f"checkpoints/{stream.namespace}/numbers/numbers/commits/")[
        "Contents"
    ]


def test_a_table_outlasts_spark_connect_and_takes_more_rows(spark):
    with connected(spark) as session:
        session.range(100).write.saveAsTable("orders")
    kill(spark, "connect")
    eventually(lambda: spark.pods("connect"), "another pod is there")
    spark.run(
        spark.kubectl,
        "-n",
        spark.namespace,
        "wait",
        "--for=condition=Ready",
        "--timeout=240s",
        f"pod/{spark.pods('connect')[0].metadata.name}",
    )
    with connected(spark) as session:
        for mode, count in (("append", 105), ("overwrite", 5)):
            session.range(5).write.mode(mode).saveAsTable("orders")
            assert session.table("orders").count() == count
