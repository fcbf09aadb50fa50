"""Awkward Kafka records, which a restore or a move must keep."""

from __future__ import annotations

import random
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from threading import Event

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

from tests.cluster.path.commands import binding
from tests.support.waiting import wait_for

ODD = [(None, b"no key", None), (b"", b"", [("a", None), ("a", b"\0\n")]), (b"deleted", None, None)]
RECORDS = [*ODD, *((b"%d" % number, random.randbytes(300), [("n", b"%d" % number)]) for number in range(3000))]


def outside():
    port = random.randrange(30100, 32600)
    return port, ("--set", f"external.enabled=true,external.firstNodePort={port}")


def login(cluster, namespace, service, port, user=""):
    node = cluster("-n", namespace, "get", "pod", f"{service}-0", "-o", "jsonpath={.status.hostIP}")
    own = binding(cluster, namespace, f"{service}-binding-{user}".removesuffix("-"))
    return {
        "bootstrap.servers": f"{node}:{port}", "security.protocol": "SASL_PLAINTEXT",
        "sasl.mechanism": own["sasl-mechanism"], "sasl.username": own["username"], "sasl.password": own["password"],
    }  # fmt: skip


def is_refused(kafka):
    """Return whether the broker refuses this login."""
    errors = []
    admin = AdminClient({**kafka, "error_cb": lambda error: errors.append(error.code())})
    with suppress(KafkaException):
        admin.list_topics(timeout=3)
    admin.poll(0)
    return KafkaError._AUTHENTICATION in errors


@contextmanager
def writing(current_login, topic):
    """Write again and again, each time with a new client. Yield the set of each write's login and error."""
    outcomes, stop = set(), Event()

    def write(kafka):
        def note(error, message=None):
            if message is not None or error.code() == KafkaError._AUTHENTICATION:
                outcomes.add((kafka["sasl.username"], error and error.name()))

        producer = Producer({**kafka, "error_cb": note, "reconnect.backoff.max.ms": 500, "log_level": 0})
        producer.produce(topic, b"tick", on_delivery=note)
        assert producer.flush(120) == 0

    def keep_writing():
        while not stop.wait(1):
            write(current_login())

    with ThreadPoolExecutor() as pool:
        writer = pool.submit(keep_writing)
        try:
            yield outcomes
        finally:
            stop.set()
        writer.result()


def read(kafka, group, count):
    """Return the next records of a group, and commit its offset."""
    consumer = Consumer({**kafka, "group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.assign([TopicPartition("orders", 0)])
    found = consumer.consume(count, 60)
    consumer.commit(found[-1], asynchronous=False)
    consumer.close()
    return [(one.key(), one.value(), one.headers(), one.timestamp()[1]) for one in found]


def has_coordinator(kafka):
    """Return whether a group gets an answer. The first request creates the topic of the offsets, and may fail."""
    with closing(Consumer({**kafka, "group.id": "any"})) as consumer, suppress(KafkaException):
        return bool(consumer.committed([TopicPartition("orders", 0)], 20))
    return False


def fill(kafka):
    """Write RECORDS after an aborted transaction, so that a restore cannot keep their offsets."""
    admin = AdminClient(kafka)
    admin.create_topics([NewTopic("orders", 2, config={"message.timestamp.type": "LogAppendTime"})])["orders"].result()
    wait_for(lambda: has_coordinator(kafka), "groups have a coordinator", 60)
    producer = Producer({**kafka, "transactional.id": "shop", "compression.type": "zstd"})
    producer.init_transactions(60)
    for records, end in (
        ([(b"aborted", b"", None)], producer.abort_transaction),
        (RECORDS, producer.commit_transaction),
    ):
        producer.begin_transaction()
        for key, value, headers in records:
            producer.produce("orders", value, key, 0, headers=headers or [])
        producer.flush(60)
        end(60)
