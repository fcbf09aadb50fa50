"""Kafka moves to a second cluster by a standby that MirrorMaker 2 feeds, and no client misses a record."""

from __future__ import annotations

import json
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime

import pytest
from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, Producer, TopicPartition
from confluent_kafka.admin import AclBinding, AclBindingFilter, AdminClient, ConfigResource, NewTopic

from tests.cluster.charts.certificates import Authority
from tests.cluster.path.commands import SMALL, done
from tests.cluster.path.kafka_records import RECORDS, fill, login, outside, read

pytestmark = [pytest.mark.cluster, pytest.mark.release("moves"), pytest.mark.alone]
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
        writing = pool.submit(write_until_refused, kafka)
        moved = aw.json(*move, seconds=600, code=None)
        assert moved["state"] == "succeeded", moved["error"]
        count, last = writing.result()
    print(f"{count} writes; the move ended {time.monotonic() - last:.0f} s after the last")
    assert "take over" in str(moved["steps"])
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


def test_a_standby_is_read_only_outlives_its_mirror_and_takes_over_from_a_lost_source(aw, kubectl, kafka_index, name):
    def standby():
        return aw.json("standbys", "list", "copy")[0]

    def secure(service, port):
        tls = {"security.protocol": "SASL_SSL", "ssl.ca.pem": authority.certificate, "sasl.mechanism": "SCRAM-SHA-512"}
        return login(kubectl, name, service, port) | tls

    def write(kafka, value):
        producer, errors = Producer({**kafka, "message.timeout.ms": 30_000}), []
        producer.produce("orders", value, partition=0, on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        return errors[0] and errors[0].name()

    authority = Authority()
    nodes = kubectl("get", "nodes", "-o", "jsonpath={.items[*].status.addresses[0].address}").split()
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "tls"},
        "data": authority.secret_data([], nodes),
    }
    kubectl("create", "namespace", name)
    kubectl("-n", name, "create", "-f", "-", stdin=json.dumps(secret))
    secured = ("--set", "tls.enabled=true,tls.secret=tls,auth.mechanism=SCRAM-SHA-512")
    fill(source := secure(name, reachable(aw, kubectl, name, *kafka_index, *secured)))
    read(source, "done", len(RECORDS))
    done(aw, "standbys", "create", name, "--cluster", "real", "--as", "copy")
    aw.wait_for(lambda: standby()["lag_seconds"] == 0, 120, "it has caught up")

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
    assert write(copy, b"new") is None
    assert [value for _, value, _ in everything(copy, "done", "orders")][-2:] == [b"last", b"new"]
