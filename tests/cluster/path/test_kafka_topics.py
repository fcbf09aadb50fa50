"""The daily work on a Small Kafka with TLS and without a package index, and then its growth. The tests run in order."""

from __future__ import annotations

import json
import random
import secrets
import time
from contextlib import closing
from datetime import UTC, datetime
from functools import partial
from itertools import pairwise

import pytest
from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource
from playwright.sync_api import expect

from tests.cluster.charts.ledger import Ledger
from tests.cluster.path.commands import binding, done, first_backup, forget, rows
from tests.cluster.path.kafka_records import RECORDS, fill, login, outside, read
from tests.support.browser import chromium, seat, sign_in
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.alone,
    pytest.mark.release("kafka-topics"),
    pytest.mark.images("kafka-client", "prometheus"),
]
THROTTLE, BULK = 1_000_000, 40_000_000  # bytes per second, and bytes
VALUES = {
    "serverVersion": "4.2.1",
    "resources": {"cpu": "50m", "memory": "768Mi"},
    "persistence": {"size": "1Gi"},
    "tls": {"required": True, "requiredInside": True},
    "backup": {"index": "http://127.0.0.1:9/simple", "image": "registry.test/kafka-client:1"},
    "topics": {"declared": [{"name": "scratch", "partitions": 1, "replicas": 1}, {"name": "listed", "partitions": 1}]},
    "reassignment": {"bytesPerSecond": THROTTLE},
    "metrics": {"enabled": False},
}
ODD = [(None, "Zürich\t<b>\n[red]".encode()), (b"null", None), (b"\xff\x1b", b"\xff" * 900_000), (b"\\N", b"")]
SHOWN = [(None, "Zürich\t<b>\n[red]"), ("null", None), (r"\xff\x1b", r"\xff" * 2000 + "…"), (r"\N", "")]


class Events:
    """The service, as a client outside the cluster sees it."""

    def __init__(self, kubectl, name, port):
        self.name = name
        self.login = login(kubectl, name, name, port) | {
            "security.protocol": "SASL_SSL", "ssl.ca.pem": binding(kubectl, name, f"{name}-binding")["ca.crt"],
            "reconnect.backoff.max.ms": 1000, "log_level": 0,
        }  # fmt: skip
        self.admin = AdminClient(self.login)

    def partitions(self):
        return {name: list(one.partitions.values()) for name, one in self.admin.list_topics(timeout=60).topics.items()}

    def settings(self, topic):
        (entries,) = self.admin.describe_configs([ConfigResource("topic", topic)]).values()
        return {key: entry.value for key, entry in entries.result(60).items()}

    def offsets(self, group):
        found = self.admin.list_consumer_group_offsets([ConsumerGroupTopicPartitions(group)])[group].result(60)
        return {one.partition: one.offset for one in found.topic_partitions}

    def write(self, topic, records, **options):
        producer = Producer({**self.login, "enable.idempotence": True})
        for key, value in records:
            producer.produce(topic, value, key, **options)
        assert producer.flush(60) == 0

    def records(self, topic, count):
        with closing(Consumer({**self.login, "group.id": "any", "enable.auto.commit": False})) as consumer:
            consumer.assign([TopicPartition(topic, 0, 0)])
            return [(one.key(), one.value()) for one in (*consumer.consume(count, 60), *consumer.consume(1, 2))]


@pytest.fixture(scope="module")
def events(aw, kubectl, store, tmp_path_factory):
    name, (port, exposed) = f"t-{secrets.token_hex(3)}", outside()
    (values := tmp_path_factory.mktemp("kafka") / "values.json").write_text(json.dumps(VALUES))
    try:
        done(aw, "install", "kafka", name, "--cluster", "real", "--plan", "small", "--values", str(values), *exposed)
        first_backup(aw, name)
        service = Events(kubectl, name, port)
        fill(service.login)
        yield service
    finally:
        forget(aw, name)
        kubectl("delete", "namespace", name, "--wait=false", "--ignore-not-found", check=False)


def refusal(aw, *arguments):
    ended = aw.json("topics", *arguments, code=1)
    return ended["error"]["detail"]


def test_a_topic_is_created_and_changed_and_a_mistake_changes_nothing(aw, events):
    done(aw, "topics", "create", events.name, "a.b", "--partitions", "2", "--set", "retention.ms=77777777")
    done(aw, "topics", "create", events.name, "a-b", "--partitions", "1", "--set", "cleanup.policy=compact,delete")
    change = ("change", events.name, "a.b")
    assert "already exists" in refusal(aw, "create", events.name, "a.b")
    assert "retension.ms" in refusal(aw, *change, "--partitions", "9", "--set", "retension.ms=1")
    assert "cannot remove" in refusal(aw, *change, "--partitions", "1", "--set", "retention.ms=1")
    assert "There is no topic a_c" in refusal(aw, "change", events.name, "a_c", "--partitions", "9")
    assert events.settings("a.b")["retention.ms"] == "77777777"
    done(aw, "topics", *change, "--partitions", "4", "--unset", "retention.ms", "--set", "flush.ms=5000")
    assert events.settings("a.b").items() >= {"retention.ms": "604800000", "flush.ms": "5000"}.items()
    assert [len(events.partitions()[topic]) for topic in ("a.b", "a-b")] == [4, 1]
    (listed,) = (row for row in rows(aw, events.name, "databases") if row[1] == "a-b")
    assert listed[2:] == ["1", "1", "cleanup.policy=compact,delete"]


def test_the_latest_records_are_shown_as_text(aw, events):
    events.write("a.b", [(b"early", b"x")] * 30 + ODD, partition=0)
    latest = aw.json("topics", "records", events.name, "a.b", "--count", "4")[::-1]
    assert [(one["key"], one["value"]) for one in latest] == SHOWN
    assert [one["offset"] for one in latest] == [30, 31, 32, 33]
    behind_a_marker = aw.json("topics", "records", events.name, "orders", "--partition", "0", "--count", "3")
    assert [one["key"] for one in behind_a_marker] == ["2999", "2998"]
    assert "There is no topic missing" in json.dumps(aw.json("topics", "records", events.name, "missing", code=None))
    assert events.admin.list_consumer_groups().result(60).valid == []


def test_only_a_stopped_group_is_reset(aw, events):
    now = int(time.time())
    for seconds in (30, 20, 10):
        events.write("listed", [(None, b"x")], timestamp=(now - seconds) * 1000)
    reset = ("reset-offsets", events.name, "listed", "--yes", "--group")
    with closing(Consumer({**events.login, "group.id": "the shop", "auto.offset.reset": "earliest"})) as consumer:
        consumer.subscribe(["listed"])
        consumer.commit(consumer.consume(3, 60)[-1], asynchronous=False)
        assert "has active consumers" in refusal(aw, *reset, "the shop", "--to", "earliest")
    assert "the shpo" in refusal(aw, *reset, "the shpo", "--to", "earliest")
    assert (events.offsets("the shop"), events.offsets("the shpo")) == ({0: 3}, {})
    for position, offset in ((datetime.fromtimestamp(now - 25, UTC).isoformat(), 1), ("2", 2), ("earliest", 0)):
        printed = aw.run("topics", *reset, "the shop", "--to", position)
        assert events.offsets("the shop") == {0: offset}
    assert "Former offsets by partition: 0: 2" in printed


def test_a_deleted_topic_comes_back_from_the_backup_that_was_taken_first(aw, events):
    done(aw, "topics", "delete", events.name, "a.b", "--yes")
    assert events.partitions().keys() & {"a.b", "a-b"} == {"a-b"}
    assert "exists" in refusal(aw, "restore", events.name, "a.b", "--as", "orders")
    done(aw, "topics", "restore", events.name, "a.b", "--as", "again")
    assert events.records("again", 34) == [(b"early", b"x")] * 30 + ODD
    assert (len(events.partitions()["again"]), events.settings("again")["flush.ms"]) == (4, "5000")
    assert events.records("orders", len(RECORDS)) == [record[:2] for record in RECORDS]
    assert "a.b" not in events.partitions()


def test_a_declared_topic_is_changed_in_the_browser(aw, events):
    with chromium() as browser, seat(browser, aw.portal.address, width=360) as here:
        sign_in(page := here.open("/"))
        here.open(f"/o/home/services/{aw.json('services', 'show', events.name)['id']}/access")
        page.get_by_role("button", name="Actions of again").click(timeout=60_000)
        page.get_by_role("menuitem", name="Latest records").click()
        expect(page.get_by_role("dialog")).to_contain_text("Zürich <b> [red]", timeout=60_000)
        assert (here.overflow(), here.violations("light"), here.violations("dark")) == (0, [], [])
        page.keyboard.press("Escape")
        page.get_by_role("button", name="Actions of listed").click()
        page.get_by_role("menuitem", name="Change").click()
        page.get_by_role("dialog").get_by_label("Settings").fill("retention.ms = 88888888")
        page.get_by_role("dialog").get_by_role("button", name="Change").click()
        expect(page.get_by_text("Topic changed").first).to_be_visible(timeout=240_000)
    assert events.settings("listed")["retention.ms"] == "88888888"
    assert "88888888" in aw.run("services", "values", events.name)


def test_the_lag_of_a_group_is_plotted(aw, api, events, monitored):
    (prometheus,) = (one for one in aw.json("services", "list") if one["package"]["name"] == "monitoring")
    done(aw, "services", "change", prometheus["id"], "--set", "scrape.seconds=10")
    values = "serverVersion=4.3.2,metrics.enabled=true,metrics.download.repository=http://127.0.0.1:9"  # no JMX
    done(aw, "services", "change", events.name, "--set", values)

    def plotted():
        panels = api.call("GET", f"services/{api.service(events.name)['id']}/metrics/")["panels"]
        series = (one for panel in panels if panel["id"] == "consumer-lag" for one in panel["series"])
        return {(one["label"], value) for one in series for value in one["values"] if value is not None}

    assert wait_for(plotted, "the lag is plotted", 240, longest_pause=5) == {("the shop: listed", 3)}


def test_the_metadata_version_follows_an_upgrade(aw, events):
    def version():
        output = aw.run("console", events.name, "kafka", stdin="kafka features describe | grep metadata.version")
        return output.partition("FinalizedVersionLevel: ")[2][:3]

    assert version() == "4.2"
    assert "finalize-upgrade" in json.dumps(aw.json("policies", "list", events.name))
    for _ in range(2):
        done(aw, "services", "run", events.name, "finalize-upgrade")
    assert version() == "4.3"


def changed(aw, *arguments):
    ended = aw.json("services", *arguments, "--wait", "--timeout", "1200", seconds=1260, code=None)
    assert ended.get("state") == "succeeded", ended.get("error", ended)
    return ended


def test_small_grows_to_standard_while_a_client_writes(aw, events):
    done(aw, "topics", "create", events.name, "ledger", "--partitions", "1")
    events.write("ledger", [(b"bulk", random.randbytes(BULK // 400)) for _ in range(400)])
    read(events.login, "billing", 100)
    producer, acknowledged_at = Producer({**events.login, "enable.idempotence": True}), []

    def write(number):
        errors = []
        producer.produce("ledger", str(number), on_delivery=lambda error, _: errors.append(error))
        assert (producer.flush(310), errors) == (0, [None])
        acknowledged_at.append(time.time())
        time.sleep(0.2)

    with (ledger := Ledger(write=write)).running():
        ended = changed(aw, "change", events.name, "--plan", "standard", "--set", "metrics.enabled=false")
    stored = [int(value) for key, value in events.records("ledger", 400 + len(acknowledged_at)) if key is None]
    (step,) = (step for step in ended["steps"] if step["title"].startswith("Replicate"))
    began, end = (datetime.fromisoformat(step[key]).timestamp() for key in ("started_at", "finished_at"))
    report = ledger.report("kafka: Small to Standard", stored, end - began)
    assert (report.lost, report.duplicated) == (0, 0)
    assert end - began > BULK / THROTTLE, "the copy is throttled"
    moments = [began, *(at for at in acknowledged_at if began < at < end), end]
    assert max(later - earlier for earlier, later in pairwise(moments)) < 20, "writes go on during the copy"

    in_sync = {topic: {len(one.isrs) for one in partitions} for topic, partitions in events.partitions().items()}
    assert in_sync.pop("scratch") == {1}, "it is declared so"
    assert in_sync == {topic: {3} for topic in {*in_sync, "__consumer_offsets", "__transaction_state", "orders"}}
    settled = {"min.insync.replicas": "2", "leader.replication.throttled.replicas": ""}
    assert all(events.settings(topic).items() >= settled.items() for topic in ("ledger", "__transaction_state"))
    assert read(events.login, "billing", 1)[0][:2] == RECORDS[100][:2]


def test_a_fourth_broker_joins_a_grown_kafka_and_leaves(aw, kubectl, events):
    pods = partial(kubectl, "-n", events.name, "get", "pod", f"{events.name}-0", "-o", "jsonpath={.metadata.uid}")
    before = pods()
    for brokers in (4, 3):
        changed(aw, "change", events.name, "--set", f"replicas={brokers},reassignment.bytesPerSecond={BULK}")
        holders = {broker for one in events.partitions()["__consumer_offsets"] for broker in one.replicas}
        assert holders == set(range(brokers))
    assert pods() == before
    assert events.records("orders", len(RECORDS)) == [record[:2] for record in RECORDS]
