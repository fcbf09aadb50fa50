"""Services with hooks pass their drill, and a real client finds the data in the service that is restored from them."""

from __future__ import annotations

import gzip
import json
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster, NoHostAvailable, Session
from redis.cluster import RedisCluster

from tests.cluster.charts import s3_client
from tests.cluster.charts.cassandra_client import CHEAP
from tests.cluster.charts.valkey_client import SIX
from tests.cluster.path.commands import Kubectl, address, binding, done, first_backup
from tests.cluster.path.volume_charts import shop
from tests.support.command_line import CommandLine

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("backups"),
    pytest.mark.images("cassandra"),
    pytest.mark.usefixtures("store"),
]
OPEN = {"networkPolicy": {"clients": "anywhere"}}
LOGIN = 'PGPASSWORD=$POSTGRES_PASSWORD {} -h "$HOST" -U postgres'


@pytest.fixture
def install(aw: CommandLine, name: str, tmp_path: Path) -> Callable[..., None]:
    def run(package: str, values: dict[str, Any], plan: str = "small", *more: str) -> None:
        (file := tmp_path / "values.yaml").write_text(json.dumps(values))
        done(aw, "install", package, name, "--cluster", "real", "--plan", plan, "-f", str(file), *more)

    return run


def restored(aw: CommandLine, name: str) -> dict[str, str]:
    """Back a service up and restore it as NAME-again; return the counts of its drill."""
    first_backup(aw, name)
    done(aw, "backups", "create", name)
    counted: dict[str, str] = done(aw, "backups", "drill", name)["counted"]
    done(aw, "backups", "restore", name, "--as", f"{name}-again")
    return counted


def test_a_schedule_runs_a_persons_hooks_beside_the_copy_of_other_volumes(
    aw: CommandLine, kubectl: Kubectl, name: str, package: Callable[..., str]
) -> None:
    def run(service: str, container: str, *command: str) -> str:
        return kubectl("-n", name, "exec", f"{service}-0", "-c", container, "--", *command).strip()

    def set_hooks(export: str) -> None:
        load = LOGIN.format("pg_restore --clean --if-exists -d postgres")
        aw.run("backups", "hooks", name, "--container", "db", "--export", export, "--import", load)

    done(aw, "install", f"others/{package(shop)}", name, "--cluster", "real")
    first_backup(aw, name)
    set_hooks("echo half; echo 'the disk is full' >&2; false | cat")
    assert "the disk is full" in aw.json("backups", "create", name, "--wait", code=None)["error"]["detail"]

    set_hooks(LOGIN.format("pg_dump -Fc"))
    run(name, "db", "psql", "-U", "postgres", "-c", "CREATE TABLE kept AS SELECT generate_series(1, 50000)")
    run(name, "web", "sh", "-c", "echo cat >/pictures/one")
    scheduled = ("-n", name, "get", "cronjobs", "-o", "json")
    aw.wait_for(lambda: "pg_dump" in kubectl(*scheduled), 60, "the schedule has the hooks")
    for number, cron_job in enumerate(json.loads(kubectl(*scheduled))["items"]):
        kubectl("-n", name, "create", "job", f"nightly-{number}", "--from", f"cronjob/{cron_job['metadata']['name']}")
    kubectl("-n", name, "wait", "job/nightly-0", "job/nightly-1", "--for=condition=Complete", "--timeout=80s")
    aw.run("backups", "schedule", name)

    def exports() -> list[Any]:
        return [one for one in aw.json("backups", "list", name)["results"] if one["volume"] == "Export"]

    (export,) = aw.wait_for(exports, 60, "the scheduled export is listed")
    size = f"{export['bytes']:,} bytes".replace(",", " ")
    assert done(aw, "backups", "drill", name)["counted"] == {"Export": size, f"pictures-{name}-0": "1 file"}
    done(aw, "backups", "restore", name, "--as", f"{name}-again")
    assert run(f"{name}-again", "db", "psql", "-U", "postgres", "-Atc", "SELECT count(*) FROM kept") == "50000"
    assert run(f"{name}-again", "web", "cat", "/pictures/one") == "cat"


CQL = r"""
CREATE TYPE place (city text, zip int);
CREATE TABLE kinds (id int, at timestamp, shared text STATIC, "Text" text, ratio double, tags list<text>, home place, embedding vector<float, 2>, PRIMARY KEY (id, at));
CREATE INDEX ON kinds (ratio) USING 'sai';
CREATE TABLE visits (page text PRIMARY KEY, seen counter);
CREATE TABLE numbers (id int PRIMARY KEY);
INSERT INTO kinds (id, at, "Text", ratio, tags, home, embedding) VALUES (1, 1001, 'a\n"ü', Infinity, ['x', 'x'], {city: 'Ulm'}, [1, 2]);
INSERT INTO kinds (id, at, "Text") VALUES (1, 1002, '');
UPDATE kinds USING TTL 5000 SET ratio = 0.1 WHERE id = 1 AND at = 1002;
INSERT INTO kinds (id, shared) VALUES (2, 'only static');
CREATE TABLE times (id int PRIMARY KEY, word text, gone int);
CREATE INDEX ON times (word);
INSERT INTO times (id, word, gone) VALUES (1, 'old', 1) USING TIMESTAMP 1000;
DELETE FROM times USING TIMESTAMP 3000 WHERE id = 2;
UPDATE visits SET seen = seen - 7 WHERE page = 'home'
"""  # noqa: E501


def test_cassandra_is_restored_with_its_schema_roles_and_rows(
    aw: CommandLine, kubectl: Kubectl, name: str, install: Callable[..., None]
) -> None:
    @contextmanager
    def connected(service: str, user: str = "", password: str = "") -> Iterator[Session]:
        if not password:
            bound = binding(kubectl, name, f"{service}-binding-{user}".rstrip("-"))
            user, password = bound["username"], bound["password"]
        login = PlainTextAuthProvider(user, password)
        with Cluster([address(kubectl, name, f"{service}-0")], auth_provider=login, connect_timeout=60) as cluster:
            session = cluster.connect("app")
            session.default_timeout = 60
            yield session

    def everything(session: Session) -> list[Any]:
        return [list(session.execute(f"SELECT * FROM {table}")) for table in ("kinds", "visits", "numbers")]

    install("cassandra", {**CHEAP, **OPEN, "users": [{"name": "analyst", "access": "read"}]})
    with connected(name) as session:
        for statement in CQL.split(";"):
            session.execute(statement)
        for number in range(1200):  # all at once, they would time out on a server that has just started
            session.execute("INSERT INTO numbers (id) VALUES (%s)", [number])
        kubectl("-n", name, "exec", f"{name}-0", "-c", "cassandra", "--", "nodetool", "flush", "app", "times")
        session.execute("ALTER TABLE times DROP gone")  # a file still has it
        before = everything(session)
    leaked = binding(kubectl, name, f"{name}-auth")["admin-password"]
    with connected(name, "admin", leaked) as session:
        session.execute("CREATE ROLE reader WITH LOGIN = true AND PASSWORD = 'made-by-hand'")
        session.execute("GRANT SELECT ON KEYSPACE app TO reader")
    first_backup(aw, name)
    done(aw, "users", "rotate", name, "--all")
    with connected(name, "admin", binding(kubectl, name, f"{name}-auth")["admin-password"]) as session:
        # A declared user of the source that the copy's values do not have.
        session.execute("CREATE ROLE unlisted WITH LOGIN = true AND PASSWORD = 'of-the-source'")
        session.execute("GRANT DROP ON ROLE unlisted TO 'anywhere.declared'")

    assert restored(aw, name) == {"Export": "1 205 rows"}
    for login in ((name, "admin", leaked), (f"{name}-again", "unlisted", "of-the-source")):
        with pytest.raises(NoHostAvailable, match="Bad credentials"), connected(*login):
            pass
    with connected(f"{name}-again", "analyst") as session:
        assert everything(session) == before
    with connected(f"{name}-again", "reader", "made-by-hand") as session:
        assert everything(session) == before
    with connected(f"{name}-again") as session:
        expiring, lasting = session.execute('SELECT ttl(ratio), ttl("Text") FROM kinds WHERE ratio = 0.1').one()
        assert (4000 < expiring < 5000, lasting) == (True, None)
        assert list(session.execute("SELECT id, writetime(word) FROM times WHERE word = 'old'")) == [(1, 1000)]
        for number in (1, 2):  # as a replayed stream would
            session.execute("INSERT INTO times (id, word) VALUES (%s, 'new') USING TIMESTAMP 2000", [number])
        assert list(session.execute("SELECT * FROM times")) == [(1, "new")]


TINY = {"resources": {"cpu": "20m", "memory": "256Mi"}}
OBJECTS = {"a b/ü+%20&.txt": b"odd", "empty": b"", "folder/": b"", "large": bytes(range(256)) * 80_000}


def test_an_object_store_is_restored_with_its_objects(
    aw: CommandLine, kubectl: Kubectl, name: str, install: Callable[..., None], forward: Callable[..., Any]
) -> None:
    @contextmanager
    def connected(service: str) -> Iterator[Any]:
        with forward(name, service, 8333) as port:
            yield s3_client.store(f"127.0.0.1:{port}", binding(kubectl, name, f"{service}-binding"), attempts=5)

    objects = OBJECTS | {f"many/{number}": b"%d" % number for number in range(1100)}
    install("object-store", {**TINY, "buckets": [{"name": "data"}]})
    with connected(name) as s3:
        for key, body in objects.items():
            s3.put_object(Bucket="data", Key=key, Body=body)
        described = {"ContentType": "text/html", "ContentEncoding": "gzip", "Metadata": {"author": "Ada"}}
        objects["page"] = gzip.compress(b"<p>")
        s3.put_object(Bucket="data", Key="page", Body=objects["page"], Tagging="kind=a%20b", **described)

    assert restored(aw, name) == {"Export": f"{len(objects):,} objects".replace(",", " ")}
    with connected(f"{name}-again") as s3:
        keys = [
            one["Key"]
            for page in s3.get_paginator("list_objects_v2").paginate(Bucket="data")
            for one in page["Contents"]
        ]
        assert {key: s3.get_object(Bucket="data", Key=key)["Body"].read() for key in keys} == objects
        page = s3.head_object(Bucket="data", Key="page")
        assert {key: page[key] for key in described} == described
        assert s3.get_object_tagging(Bucket="data", Key="page")["TagSet"] == [{"Key": "kind", "Value": "a b"}]


def test_the_backup_storage_is_not_backed_up_into_itself(aw: CommandLine, store: str) -> None:
    assert "into itself" in aw.run("backups", "list", store)
    assert "backup.unsupported" in aw.run("backups", "create", store, "--json", code=None)


BY_HAND = """
kafka topics --create --topic by.hand --partitions 5 --config cleanup.policy=compact,delete --config retention.ms=777000
kafka configs --alter --entity-type topics --entity-name orders --add-config max.message.bytes=5000
kafka configs --alter --entity-type users --entity-name eve --add-config 'SCRAM-SHA-512=[password=made-by-hand]'
kafka acls --add --deny-principal User:eve --operation DescribeConfigs --topic by. --resource-pattern-type prefixed
seq 100 | kafka console-producer --topic orders
"""
DESCRIBE = """
kafka topics --describe --exclude-internal | grep PartitionCount | grep -v __anywhere_ | sed 's/TopicId: [^\t]*//'
kafka acls --list | grep -v name=password/
"""


@pytest.mark.parametrize(("has_records", "counted"), [(True, "100 records"), (False, "2 topics")])
def test_kafka_is_restored_with_its_topics_users_and_acls(
    aw: CommandLine,
    kubectl: Kubectl,
    name: str,
    install: Callable[..., None],
    kafka_index: tuple[str, ...],
    has_records: bool,
    counted: str,
) -> None:
    def run(service: str, commands: str) -> list[str]:
        script = f". /etc/kafka/settings/admin.sh; {commands}"
        return sorted(kubectl("-n", name, "exec", f"{service}-0", "--", "bash", "-ec", script).splitlines())

    users = [{"name": "shop", "topics": ["orders"], "may": ["read", "write"]}]
    values = {"resources": {"cpu": "50m"}, "topics": {"declared": [{"name": "orders"}]}, "users": users}
    values |= {"backup": {"records": has_records}, "standby": {"allowed": has_records}}  # then ACLs bind its own user
    install("kafka", values, "small", *kafka_index)
    run(name, BY_HAND)
    before = run(name, DESCRIBE)
    assert all(text in str(before) for text in ("compact,delete", "max.message.bytes=5000", "User:eve", "User:shop"))

    assert restored(aw, name) == {"Export": counted}
    assert run(f"{name}-again", DESCRIBE) == before
    assert "'shop'" in str(run(f"{name}-again", "kafka configs --describe --entity-type users"))
    assert ("Records and consumer offsets are not" in " ".join(aw.run("backups", "list", name).split())) != has_records


def test_valkey_in_cluster_mode_is_restored_with_its_keys(
    aw: CommandLine, kubectl: Kubectl, name: str, install: Callable[..., None]
) -> None:
    def connected(service: str) -> RedisCluster:
        login, pods = binding(kubectl, name, f"{service}-binding"), [f"{service}-{number}" for number in range(3)]
        at = {pod: address(kubectl, name, pod) for pod in pods}
        return RedisCluster(
            host=at[pods[0]], username=login["username"], password=login["password"],
            address_remap=lambda named: (at.get(named[0].split(".")[0], named[0]), named[1]),
        )  # fmt: skip

    values = {**SIX, "replicas": 3, "cluster": {"enabled": True, "copies": 0}, "metrics": {"enabled": False}}
    install("valkey", values, "cluster")
    keys = {key: key for key in (b"", b"{}a", b"{}{b}", b"a{tag}\r\n\xff", *(b"key%d" % one for one in range(2000)))}
    with connected(name) as valkey:
        valkey.mset_nonatomic(keys)
        valkey.hset("cart", "apples", 3)
        valkey.expire("cart", 5000)

    assert restored(aw, name) == {"Export": "2 005 keys"}
    with connected(f"{name}-again") as valkey:
        assert valkey.mget_nonatomic(list(keys)) == list(keys)
        assert (valkey.hgetall("cart"), 4000 < valkey.ttl("cart") < 5000) == ({b"apples": b"3"}, True)
