"""Kafka clients on this machine, for services that the portal has installed."""

from __future__ import annotations

from typing import Any

from confluent_kafka import Consumer, KafkaError, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

from tests.cluster.path.commands import forwarded
from tests.support.command_line import CommandLine
from tests.support.waiting import wait_for

TOPIC = "orders"


class Client:
    """A Kafka client outside the cluster, signed in with what the Connect page shows."""

    def __init__(self, servers: str, credentials: dict[str, str]) -> None:
        credentials = {key.replace("-", "_"): value for key, value in credentials.items()}
        self.login = {
            "bootstrap.servers": servers,
            "security.protocol": credentials["security_protocol"],
            "sasl.mechanism": credentials["sasl_mechanism"],
            "sasl.username": credentials["username"],
            "sasl.password": credentials["password"],
            "socket.timeout.ms": 10000,
        }

    def make_topic(self, copies: int = 3) -> None:
        """Create the topic with three partitions and this replication factor."""
        admin = AdminClient(self.login)
        admin.create_topics([NewTopic(TOPIC, 3, copies)])[TOPIC].result(60)
        wait_for(lambda: self.in_sync() == copies, "all replicas in sync", 60)

    def in_sync(self) -> int:
        """Return the smallest number of replicas in sync of a partition."""
        topics = AdminClient(self.login).list_topics(timeout=20).topics
        partitions = topics[TOPIC].partitions if TOPIC in topics else {}
        return min((len(partition.isrs) for partition in partitions.values()), default=0)

    def write(self, records: list[str]) -> set[str]:
        """Return the acknowledged records."""
        acknowledged: set[str] = set()
        more: dict[str, Any] = {"acks": "all", "enable.idempotence": True, "delivery.timeout.ms": 120000}
        producer = Producer({**self.login, **more})

        def delivered(error: KafkaError | None, message: Any) -> None:
            if error is None:
                acknowledged.add(message.value().decode())

        for record in records:
            producer.produce(TOPIC, record.encode(), on_delivery=delivered)
            producer.poll(0.005)
        assert producer.flush(150) == 0
        return acknowledged

    def read(self, least: int) -> set[str]:
        """Return the records in the topic, once there are at least this many."""
        consumer = Consumer({**self.login, "group.id": "reader", "enable.auto.commit": False})
        consumer.assign([TopicPartition(TOPIC, number, 0) for number in range(3)])
        found: set[str] = set()

        def has_enough() -> bool:
            found.update(m.value().decode() for m in consumer.consume(500, 1) if m.error() is None)
            return len(found) >= least

        try:
            wait_for(has_enough, lambda: f"{least} records, not {len(found)}", 90)
        finally:
            consumer.close()
        return found


def write_and_read(aw: CommandLine, name: str) -> None:
    """Have a Kafka client on this machine use all three nodes of a service."""
    login = aw.json("connect", name)["credentials"]
    with forwarded(aw, name) as (_, ports):
        assert [port["port"] for port in ports] == [19092, 19093, 19094]
        settings = {
            "bootstrap.servers": "127.0.0.1:19092", "security.protocol": "SASL_PLAINTEXT",
            "sasl.mechanism": login["sasl-mechanism"], "sasl.username": login["username"],
            "sasl.password": login["password"],
        }  # fmt: skip
        admin = AdminClient(settings)
        admin.create_topics([NewTopic("clicks", 6, 3)])["clicks"].result(60)
        producer = Producer({**settings, "acks": "all"})
        for number in range(60):
            producer.produce("clicks", str(number), partition=number % 6)
        assert producer.flush(60) == 0
        leaders = {part.leader for part in admin.list_topics("clicks", 30).topics["clicks"].partitions.values()}
        assert len(leaders) == 3, "every node took its part"
        consumer = Consumer({**settings, "group.id": "readers", "auto.offset.reset": "earliest"})
        consumer.subscribe(["clicks"])
        read: set[int] = set()
        aw.wait_for(lambda: read.update(_numbers(consumer)) or len(read) == 60, what="all records are read")
        consumer.close()


def _numbers(consumer: Consumer) -> list[int]:
    return [int(one.value()) for one in consumer.consume(60, 2) if not one.error()]
