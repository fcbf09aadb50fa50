"""Services move to a second cluster by a copy of their volumes, and real clients find all their data there."""

from __future__ import annotations

import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest
import redis

from tests.cluster.charts import s3_client
from tests.cluster.path.commands import SMALL, address, binding, done
from tests.cluster.path.volume_charts import shop

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("moves"),
    pytest.mark.alone,
    pytest.mark.usefixtures("shared_store"),
]
OPEN = ("--set", "networkPolicy.clients=anywhere")


def move(aw, name):
    aw.wait_for(lambda: aw.health(name)["verdict"] == "healthy")
    print(aw.run("services", "move", name, "--cluster", "second", "--dry-run"))
    return done(aw, "services", "move", name, "--cluster", "second", "--yes")["services"]


def test_valkey_keeps_every_acknowledged_write(aw, kubectl, second, name):
    def connected(cluster):
        host = address(cluster, name, f"{name}-0")
        return redis.Redis(host, username=login["username"], password=login["password"], socket_timeout=5, retry=None)

    def write():
        count, at = 0, 0.0
        with suppress(redis.RedisError), connected(kubectl) as valkey:
            while count < 6000:
                count, at = valkey.rpush("orders", count), time.monotonic()
                time.sleep(0.05)
        return count, at

    done(aw, "install", "valkey", name, *SMALL, *OPEN)
    login = binding(kubectl, name, f"{name}-binding")
    with ThreadPoolExecutor() as pool:
        writing = pool.submit(write)
        move(aw, name)
        count, last = writing.result()
    print(f"{count} writes; the move ended {time.monotonic() - last:.0f} s after the last")
    with connected(second) as valkey:
        assert 0 < count < 6000 and valkey.lrange("orders", 0, count - 1) == [b"%d" % one for one in range(count)]
    assert aw.json("services", "show", name)["cluster"]["name"] == "second"
    aw.wait_for(lambda: aw.json("backups", "list", name)["results"], 90, "it is backed up where it is now")


def test_a_database_takes_along_the_store_that_it_is_bound_to(aw, kubectl, second, name):
    def psql(cluster, statement):
        return cluster(
            "-n", name, "exec", f"{name}-0", "-c", "postgresql", "--", "psql", "-Upostgres", "-Atc", statement
        )

    def s3(cluster):
        return s3_client.store(f"{address(cluster, name, f'{files}-0')}:8333", keys, attempts=5)

    files = f"{name}-files"
    done(aw, "install", "object-store", files, "--namespace", name, *SMALL, *OPEN)
    done(aw, "install", "postgresql", name, *SMALL, "--set", "backup.enabled=true", "--bind", files)
    keys = binding(kubectl, name, f"{files}-binding")
    s3(kubectl).put_object(Bucket=keys["bucket"], Key="picture", Body=b"cat" * 10**6)
    psql(kubectl, "CREATE TABLE kept AS SELECT generate_series(1, 50000)")
    assert len(move(aw, name)) == 2
    assert psql(second, "SELECT count(*) FROM kept").strip() == "50000"
    assert s3(second).get_object(Bucket=keys["bucket"], Key="picture")["Body"].read() == b"cat" * 10**6
    done(aw, "services", "run", name, "backup")


def test_any_chart_moves_and_comes_back_when_it_cannot_start(aw, kubectl, second, name, package):
    def psql(cluster, statement):
        return cluster("-n", name, "exec", f"{name}-0", "-c", "db", "--", "psql", "-Upostgres", "-Atc", statement)

    done(aw, "install", f"others/{package(shop)}", name, "--cluster", "real")
    psql(kubectl, "CREATE TABLE kept AS SELECT generate_series(1, 50000)")
    aw.wait_for(lambda: aw.health(name)["verdict"] == "healthy")
    second("create", "namespace", name)
    second("label", "namespace", name, "app.kubernetes.io/managed-by=anywhere")
    second("-n", name, "create", "quota", "no-jobs", "--hard=count/jobs.batch=0")
    failed = aw.json("services", "move", name, "--cluster", "second", "--yes", "--wait", seconds=300, code=1)
    assert [(step["name"], step["state"]) for step in failed["steps"][-2:]] == [
        ("resume-0", "done"), ("discard-0", "done")
    ], failed["error"]  # fmt: skip
    psql(kubectl, "INSERT INTO kept VALUES (0)")

    second("-n", name, "delete", "quota", "no-jobs")
    move(aw, name)
    assert psql(second, "SELECT count(*) FROM kept").strip() == "50001"


def test_kafka_keeps_its_records_and_a_consumer_goes_on(aw, kubectl, second, kafka_index, name):
    def run(cluster, commands):
        return cluster(
            "-n", name, "exec", f"{name}-0", "--", "bash", "-ec", f". /etc/kafka/settings/admin.sh; {commands}"
        )

    done(aw, "install", "kafka", name, *SMALL, "--set", "topics.declared[0].name=orders", *kafka_index)
    run(kubectl, "seq 1000 | kafka console-producer --topic orders")
    consumer = "kafka console-consumer --topic orders --group shop --from-beginning --timeout-ms 60000 --max-messages"
    read = run(kubectl, f"{consumer} 400")
    move(aw, name)
    read += run(second, f"{consumer} 600")
    assert sorted(int(line) for line in read.splitlines() if line.isdigit()) == list(range(1, 1001))
