"""Kafka moves to a second cluster by a standby that MirrorMaker 2 feeds, and no client misses a record."""

from __future__ import annotations

import json
import ssl
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime

import pytest
from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, Producer, TopicPartition
from confluent_kafka.admin import AclBinding, AclBindingFilter, AdminClient, ConfigResource, NewTopic

from tests.cluster.charts.webapp_client import APP
from tests.cluster.path.commands import SMALL, binding, done
from tests.cluster.path.kafka_records import RECORDS, fill, is_refused, login, outside, read, writing
from tests.support.build_sources import address_for_pods

pytestmark = [pytest.mark.cluster, pytest.mark.release("kafka-moves"), pytest.mark.alone]
WEB = {**APP, "env": {**APP["env"], "VERSION": "1"}, "image": {"repository": "library/python", "tag": "3.13-slim"}}
EVE = AclBinding("topic", "orders", "literal", "User:eve", "*", "write", "allow")


def reachable(aw, kubectl, name, *options):
    """Install a Kafka that a standby can read, and return its port."""
    port, external = outside()
    host = kubectl("get", "nodes", "-o", "jsonpath={.items[0].status.addresses[0].address}")
    done(
        aw, "install", "kafka", name, *SMALL, *external, "--set", f"external.host={host},standby.allowed=true", *options
    )
    return port


def write_until_refused(kafka):
    """Return how many numbers were acknowledged, and when the last one was."""
    producer, errors, count = Producer({**kafka, "message.timeout.ms": 30_000}), [], 0
    while count < 20_000:
        producer.produce(
            "ticks.internal", b"%d" % count, partition=0, on_delivery=lambda error, _: errors.append(error)
        )
        producer.flush()
        if errors.pop():
            break
        count += 1
        time.sleep(0.05)
    return count, time.monotonic()


def everything(kafka, group, topic):
    """Return the records that a group has not read. Without an offset it would skip them."""
    settings = {"group.id": group, "auto.offset.reset": "latest", "enable.partition.eof": True}
    consumer, found = Consumer({**kafka, **settings, "enable.auto.commit": False}), []
    consumer.assign([TopicPartition(topic, 0)])
    while not (message := consumer.poll(60)).error():
        found.append((message.key(), message.value(), message.headers()))
    consumer.close()
    return found


def commit(admin, group, topic):
    admin.alter_consumer_group_offsets([ConsumerGroupTopicPartitions(group, [TopicPartition(topic, 0, 0)])])[
        group
    ].result()


def test_a_move_under_writes_loses_no_record_and_each_group_goes_on(aw, kubectl, second, kafka_index, name):
    port = reachable(aw, kubectl, name, *kafka_index)
    fill(kafka := login(kubectl, name, name, port))
    admin = AdminClient(kafka)
    topics = [NewTopic("ticks.internal", 1, config={"retention.ms": "777000000"}), NewTopic("idle", 1)]
    for future in (
        *admin.create_topics([*topics, NewTopic("app-heartbeats", 1)]).values(),
        *admin.create_acls([EVE]).values(),
    ):
        future.result()
    read(kafka, "halfway", 2900), read(kafka, "done", len(RECORDS))
    commit(admin, "waiting", "idle"), commit(admin, "ticking", "ticks.internal")
    aw.wait_for(lambda: aw.health(name)["verdict"] == "healthy")
    move = ("services", "move", name, "--cluster", "second", "--yes", "--wait")
    assert "Found: app-heartbeats" in aw.json(*move, seconds=120, code=1)["error"]["detail"]
    admin.delete_topics(["app-heartbeats"])["app-heartbeats"].result()

    with ThreadPoolExecutor() as pool:
        writer = pool.submit(write_until_refused, kafka)
        moved = aw.json(*move, seconds=600, code=None)
        assert moved["state"] == "succeeded", moved["error"]
        count, last = writer.result()
    print(f"{count} writes; the move ended {time.monotonic() - last:.0f} s after the last")
    assert f"Promote {name} on " in str(moved["steps"])
    node = second("get", "nodes", "-o", "jsonpath={.items[0].status.addresses[0].address}")
    done(aw, "services", "change", name, "--set", f"external.host={node}")

    admin = AdminClient(kafka := login(second, name, name, port))
    ticks = [int(value) for _, value, _ in everything(kafka, "ticking", "ticks.internal")]
    assert 0 < count < 20_000 and set(ticks) >= set(range(count))
    rest = everything(kafka, "halfway", "orders")
    print(f"a group with {len(RECORDS) - 2900} records left reads {len(rest)}")
    assert len(RECORDS) - 2900 <= len(rest) < len(RECORDS) and rest == RECORDS[-len(rest) :]
    assert everything(kafka, "done", "orders") == []
    assert [record[:3] for record in read(kafka, "new", len(RECORDS))] == RECORDS
    (producer := Producer(kafka)).produce("idle", b"first", partition=0)
    assert (producer.flush(30), everything(kafka, "waiting", "idle")) == (0, [(None, b"first", None)])
    assert admin.describe_acls(AclBindingFilter("any", None, "any", "User:eve", None, "any", "any")).result() == [EVE]
    (settings,) = admin.describe_configs([ConfigResource("topic", "ticks.internal")]).values()
    assert settings.result()["retention.ms"].value == "777000000"
    assert {one for one in admin.list_topics().topics if one[0] != "_"} == {"orders", "ticks.internal", "idle"}


def make_public(aw, name, kafka):
    """Return the settings of a client that knows only the load balancer."""
    aw.run("services", "public", name, "--allow", address_for_pods(), seconds=400)
    uri = aw.wait_for(lambda: aw.json("services", "public", name)["uri"], 60, "it has a URI")
    public = kafka | {"bootstrap.servers": uri}
    (broker,) = AdminClient(public).list_topics(timeout=60).brokers.values()
    assert uri == f"SASL_SSL://{broker.host}:{broker.port}"
    return public


def bind_app(aw, kubectl, name, folder):
    """Install an app that is bound to Kafka, and check that it has its own login."""
    (values := folder / "app.json").write_text(json.dumps(WEB))
    done(aw, "install", "webapp", "web", *SMALL, "--namespace", name, "--values", str(values), "--bind", name)
    assert kubectl("-n", name, "exec", "deploy/web", "--", "printenv", "KAFKA_USERNAME").strip() == "app-web"


def test_a_standby_is_read_only_outlives_a_rotation_and_its_mirror_and_takes_over_from_a_lost_source(
    aw, kubectl, kafka_index, name, tmp_path
):
    def standby():
        return aw.json("standbys", "list", "copy")[0]

    def secure(service, port, user=""):
        return login(kubectl, name, service, port, user) | {"security.protocol": "SASL_SSL", "ssl.ca.pem": authority}

    def write(kafka, value):
        producer, errors = Producer({**kafka, "message.timeout.ms": 30_000}), []
        producer.produce("orders", value, partition=0, on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        return errors[0] and errors[0].name()

    port = reachable(aw, kubectl, name, *kafka_index, "--set", "tls.required=true,auth.mechanism=SCRAM-SHA-512")
    authority = binding(kubectl, name, f"{name}-binding")["ca.crt"]
    host = kubectl("get", "nodes", "-o", "jsonpath={.items[0].status.addresses[0].address}")
    bind_app(aw, kubectl, name, tmp_path)
    fill(app := make_public(aw, name, secure(name, port, "app-web")))
    read(app, "done", len(RECORDS))
    admin, address = AdminClient(app), {"bootstrap.servers": app["bootstrap.servers"]}
    admin.create_topics([NewTopic("ticks", 1)])["ticks"].result(60)
    assert admin.create_acls([EVE])[EVE].exception(60).args[0].name() == "CLUSTER_AUTHORIZATION_FAILED"
    done(aw, "services", "uninstall", "web", "--namespace", name)
    done(aw, "standbys", "create", name, "--cluster", "real", "--as", "copy")
    aw.wait_for(lambda: standby()["lag_seconds"] == 0, 120, "it has caught up")
    aw.wait_for(lambda: is_refused(app), 120, "the login has gone with its binding")

    broker = ("-n", name, "get", "pod", f"{name}-0", "-o", "jsonpath={.status.containerStatuses[0].containerID}")
    before, certificate, former = kubectl(*broker), ssl.get_server_certificate((host, port)), secure(name, port)
    with writing(lambda: secure(name, port) | address, "ticks") as outcomes:
        kubectl("-n", name, "exec", f"{name}-0", "-c", "certificate", "--", "touch", "-d-31days", "/tls/server.pem")
        done(aw, "users", "rotate", name)
        done(aw, "users", "create", name, "ticker", "--option", "topics=tick*", "--option", "groups=")
        aw.wait_for(lambda: ssl.get_server_certificate((host, port)) != certificate, 60, "the certificate is renewed")
    assert (outcomes, kubectl(*broker)) == ({("app", None), ("app.b", None)}, before)
    assert is_refused(former | address)
    source, ticker = secure(name, port) | address, secure(name, port, "ticker")

    port, external = outside()
    kubectl("-n", name, "delete", "pod", "-l", "app.kubernetes.io/component=mirror", "--grace-period=1")
    done(aw, "services", "change", "copy", *external)
    assert (write(copy := secure("copy", port), b"early"), write(source, b"last")) == (
        "TOPIC_AUTHORIZATION_FAILED",
        None,
    )
    written = datetime.now(UTC)
    aw.wait_for(lambda: datetime.fromisoformat(standby()["complete_until"]) > written, 150, "it has the last record")

    kubectl("-n", name, "scale", "statefulset", name, "--replicas=0")
    kubectl("-n", name, "scale", "deployment", "copy-mirror", "--replicas=0")
    aw.wait_for(lambda: aw.health(name)["verdict"] != "healthy")
    done(aw, "standbys", "promote", "copy", "--yes", "--source-is-off")
    assert is_refused(copy)
    copy, ticker = (user | {"bootstrap.servers": copy["bootstrap.servers"]} for user in (source, ticker))
    assert (write(copy, b"new"), write(ticker, b"other")) == (None, "TOPIC_AUTHORIZATION_FAILED")
    assert list(AdminClient(ticker).list_topics(timeout=60).topics) == ["ticks"]
    assert [value for _, value, _ in everything(copy, "done", "orders")][-2:] == [b"last", b"new"]
