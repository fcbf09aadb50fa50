"""A Kafka with its own certificate and users: a rotation and a restore keep all, and a change revokes access."""

from __future__ import annotations

import json
import random
import time
from contextlib import closing

import pytest
from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import (
    AclBinding,
    AdminClient,
    AlterConfigOpType,
    ConfigEntry,
    ConfigResource,
    NewTopic,
    ScramCredentialInfo,
    ScramMechanism,
    UserScramCredentialUpsertion,
)

from tests.cluster.charts.certificates import Authority
from tests.cluster.path.commands import SMALL, binding, done, first_backup
from tests.cluster.path.kafka_records import is_refused, login, outside, writing
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.cluster, pytest.mark.release("kafka"), pytest.mark.usefixtures("store")]
SHOP = {"name": "shop", "topics": ["orders"], "may": ["read", "write"], "transactions": ["shop-*"]}
KEPT = {"retention.ms": "7777777777", "retention.bytes": "9000000", "cleanup.policy": "compact"}
LIMITS = {"retention.ms": "86400000", "retention.bytes": "9000000"}


def declared(**topics):
    return {"declared": [{"name": name, "partitions": 1, "settings": own} for name, own in topics.items()]}


BEFORE = {
    "users": [SHOP, {"name": "gone", "topics": ["orders"], "may": ["write"]}],
    "topics": declared(orders=LIMITS | {"max.message.bytes": 5000}, kept=KEPT),
    "tls": {"enabled": True, "secret": "certificate"},
    "settings": {"extra": {"log.retention.check.interval.ms": 1000, "log.initial.task.delay.ms": 0}},
}
AFTER = {
    "users": [{**SHOP, "may": ["read"]}],
    "topics": declared(orders=LIMITS | {"retention.bytes": 8000000}, kept={}),
}
RECORDS = {
    "capped": [random.randbytes(500).hex().encode() for _ in range(6000)],  # 3 MB with zstd, 6 MB with LZ4
    "customers": [b"without a key"],
    "history": [b"%d" % number for number in range(100)],
    "orders": [b"committed"],
}
TOPICS = {"capped": {"retention.bytes": "4000000", "segment.bytes": "1048576"}, "customers": {}, "history": {}}


def results(futures):
    return [future.result(60) for future in futures.values()]


def configure(admin, kind, name, key, value):
    entry = ConfigEntry(key, value, incremental_operation=AlterConfigOpType.SET)
    results(admin.incremental_alter_configs([ConfigResource(kind, name, incremental_configs=[entry])]))


def settings(admin, topic):
    (entries,) = results(admin.describe_configs([ConfigResource("topic", topic)]))
    return {key: entry.value for key, entry in entries.items()}


def as_user(kafka, user, password):
    return {**kafka, "sasl.mechanism": "SCRAM-SHA-512", "sasl.username": user, "sasl.password": password}


def write(producer, topic="orders"):
    """Return the code of the error with which a record is refused, or None."""
    errors = []
    try:
        producer.produce(topic, b"later", on_delivery=lambda error, _: errors.append(error))
    except KafkaException as refusal:
        return refusal.args[0].code()
    assert producer.flush(60) == 0
    return errors[0] and errors[0].code()


def read(kafka, topic):
    with closing(Consumer({**kafka, "group.id": "any", "enable.auto.commit": False})) as consumer:
        first, end = consumer.get_watermark_offsets(TopicPartition(topic, 0), 60)
        consumer.assign([TopicPartition(topic, 0, first)])
        return [message.value() for message in consumer.consume(end - first, 60)]


def grant_by_hand(kafka):
    admin = AdminClient(kafka)
    scram = ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096)
    results(admin.alter_user_scram_credentials([UserScramCredentialUpsertion("eve", scram, b"made-by-hand")]))
    for user in ("eve", "shop"):
        results(admin.create_acls([AclBinding("topic", "history", "literal", f"User:{user}", "*", "write", "allow")]))


def fill(kafka, shop):
    """Write RECORDS, make settings by hand, and return a producer with an open transaction."""
    admin, producer = AdminClient(kafka), Producer({**kafka, "compression.type": "zstd", "enable.idempotence": True})
    configure(admin, "broker", "0", "log.retention.ms", "-1")
    configure(admin, "topic", "orders", "flush.ms", "77777777")
    for limit in LIMITS:  # as a restore raises them
        configure(admin, "topic", "orders", limit, "999999999")
    results(admin.create_topics([NewTopic(topic, 1, config=own) for topic, own in TOPICS.items()]))
    for topic in TOPICS:
        age = 30 * 86400 if topic == "history" else 0
        for value in RECORDS[topic]:
            producer.produce(topic, value, timestamp=int(time.time() - age) * 1000)
    assert producer.flush(60) == 0
    configure(admin, "topic", "customers", "cleanup.policy", "compact")
    producer = Producer({**shop, "transactional.id": "shop-1", "transaction.timeout.ms": 900_000})
    producer.init_transactions(90)
    producer.begin_transaction()
    producer.produce("orders", b"committed")
    producer.commit_transaction(60)
    producer.begin_transaction()
    assert write(producer) is None
    return producer


def assert_restored(kafka, warnings):
    admin, producer = AdminClient(kafka), Producer(kafka)
    results(admin.create_topics([NewTopic("expired", 1, config={"retention.ms": "1"})]))
    for rounds in (1, 2):  # the first may have been under way
        assert write(producer, "expired") is None
        with closing(Consumer({**kafka, "group.id": "any"})) as consumer:
            wait_for(
                lambda end=rounds: consumer.get_watermark_offsets(TopicPartition("expired", 0), 60) == (end, end),
                "Kafka has applied its retention",
                60,
            )
    restored = {topic: read(kafka, topic) for topic in RECORDS}
    assert [len(values) for values in restored.values()] == [6000, 1, 100, 1]
    assert restored == RECORDS
    assert settings(admin, "customers")["cleanup.policy"] == "compact"
    for words in ("retention.bytes of capped from 4000000", "retention.ms=-1", "again: eve.", "from: customers"):
        assert words in " ".join(warnings)


def assert_revoked(kafka, shop, connected):
    """Check what AFTER leaves; `connected` is a producer of the removed user from before the change."""
    admin = AdminClient(kafka)
    assert write(Producer(shop)) == write(connected) == KafkaError.TOPIC_AUTHORIZATION_FAILED
    # No password is deleted: a broker that replays that can lose the others.
    users = admin.describe_user_scram_credentials().result(60).values()
    iterations = {one.user: one.scram_credential_infos[0].iterations for one in users}
    assert iterations == {"eve": 4096, "shop.b": 8192} | dict.fromkeys(("gone", "gone.b", "shop"), 8193)
    assert AdminClient(shop).list_topics("orders", 60).topics["orders"].error is None
    assert write(Producer(shop), "history") is None
    assert write(Producer(as_user(kafka, "eve", "made-by-hand")), "history") is None
    orders = settings(admin, "orders")
    assert (orders["max.message.bytes"], orders["flush.ms"]) == ("1048588", "77777777")


def assert_only_changed_retention_is_lowered(kafka):
    admin = AdminClient(kafka)
    orders = settings(admin, "orders")
    assert (orders["retention.ms"], orders["retention.bytes"]) == ("999999999", "8000000")
    assert settings(admin, "kept").items() >= KEPT.items()


def rotate_all(aw, kubectl, name, kafka):
    """Rotate under a client of the main user, whose mechanism PLAIN makes the broker restart."""

    def current():
        own = binding(kubectl, name, f"{name}-binding")
        return {**kafka, "sasl.username": own["username"], "sasl.password": own["password"]}

    admin = AdminClient(kafka)
    results(admin.create_topics([NewTopic("ticks", 1)]))
    with writing(current, "ticks") as outcomes:
        aw.run("users", "rotate", name, "--all", seconds=600)
    assert outcomes == {("app", None), ("app.b", None)}
    assert is_refused(kafka)
    admin = AdminClient(current())
    results(admin.delete_topics(["ticks"]))


def cancel_the_restore_of_a_topic(aw, kubectl, name):
    def importing():
        return "/import-" in kubectl("-n", name, "get", "jobs,pods", "-o", "name")

    operation = aw.json("topics", "restore", name, "capped", "--as", "cancelled", "--no-wait")["id"]
    wait_for(importing, "its job starts", 60)
    aw.run("operations", "cancel", operation)
    wait_for(lambda: not importing(), "its job is gone", 90)
    assert aw.json("operations", "show", operation, code=None)["state"] == "cancelled"


def test_a_restore_keeps_all_records_and_a_change_revokes_access(aw, kubectl, name, kafka_index, tmp_path):
    def file(content):
        (path := tmp_path / "content.yaml").write_text(json.dumps(content))
        return "-f", str(path)

    authority, copy, (port, exposed) = Authority(), f"{name}-again", outside()
    nodes = kubectl("get", "nodes", "-o", 'jsonpath={.items[*].status.addresses[?(@.type=="InternalIP")].address}')
    data = authority.secret_data([f"*.{name}-headless.{name}.svc.cluster.local"], nodes.split())
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "certificate"}, "data": data}
    kubectl("create", "namespace", name)
    kubectl("-n", name, "create", *file(secret))
    done(aw, "install", "kafka", name, *SMALL, *file(BEFORE), *exposed, *kafka_index)
    assert f"pod/{name}-0 19092:19092" in aw.json("connect", name)["port_forward"]
    access = aw.json("services", "public", name)
    assert (access["is_public"], access["is_clear_text"]) == (True, False)

    tls = {"security.protocol": "SASL_SSL", "ssl.ca.pem": authority.certificate}
    kafka = login(kubectl, name, name, port) | tls
    first_backup(aw, name)
    grant_by_hand(kafka)
    rotate_all(aw, kubectl, name, kafka)
    kafka, shop, gone = (login(kubectl, name, name, port, user) | tls for user in ("", "shop", "gone"))
    transaction = fill(kafka, shop)
    (warning,) = done(aw, "backups", "create", name)["warnings"]
    transaction.abort_transaction(60)
    assert "open transaction" in warning and "up to 1 of orders" in warning
    newest = aw.json("backups", "list", name)["results"][0]
    assert (newest["warnings"], newest["holds"]) == ([warning], {"records": 6101})  # without the compacted topic

    beside = f"external.enabled=true,external.firstNodePort={port + 1}"
    generated = "tls.secret=,tls.required=true,tls.requiredInside=true"
    warnings = done(aw, "backups", "restore", name, "--as", copy, "--set", f"{beside},{generated}")["warnings"]
    assert warning in warnings
    signed = tls | {"ssl.ca.pem": binding(kubectl, name, f"{copy}-binding")["certificates"]}
    assert signed != tls
    assert_restored(login(kubectl, name, copy, port + 1) | signed, warnings)
    cancel_the_restore_of_a_topic(aw, kubectl, name)

    connected = Producer(gone)
    assert write(connected) is None
    done(aw, "services", "change", name, *file(AFTER))
    assert_revoked(kafka, shop, connected)
    assert is_refused(gone)
    assert_only_changed_retention_is_lowered(kafka)
