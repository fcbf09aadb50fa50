"""records.py export | import | count: topics with their records and the offsets of consumer groups, users and ACLs.

The stream begins with a line `taken MILLISECONDS` and those of hooks.sh. Each partition follows as its lines
`offset GROUP OFFSET METADATA`, a line `records TOPIC PARTITION`, and its committed records in binary. A stream of
hooks.sh is imported too.
"""

from __future__ import annotations

import json
import os
import struct
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Iterator, Mapping
from concurrent.futures import Future
from fnmatch import fnmatchcase
from importlib import import_module
from pathlib import Path
from typing import Any, BinaryIO
from urllib.parse import quote, unquote, urlsplit

CLIENT = """confluent-kafka==2.16.2 \\
  --hash=sha256:66faaa9eb2160d6acde7e03900db7845c0e5e9e60e18de73dd728735a0d4fc36 \\
  --hash=sha256:f369a3ac057506aa93f8699175d74474520a719673927d63427a0de3d0e805e0
"""  # for Python 3.13 on x86-64 and ARM64
SETTINGS, PACKAGES = Path("/etc/kafka/settings"), Path("/tmp/client")
RECORD, HEADER = (
    struct.Struct(">qqiii"),
    struct.Struct(">ii"),
)  # offset, time, lengths and headers; lengths. Null is -1.
END, SECONDS, LARGEST = RECORD.pack(-1, 0, 0, 0, 0), 120, 100 * 2**20
# While records are imported, their topic takes each as it is, and deletes none.
ACCEPTING = {
    "message.timestamp.type": "CreateTime", "retention.ms": "-1", "max.message.bytes": str(LARGEST),
    "message.timestamp.before.max.ms": str(2**63 - 1), "message.timestamp.after.max.ms": str(2**63 - 1),
}  # fmt: skip
INTERNAL = ("__consumer_offsets", "__transaction_state", "__share_group_state", "__anywhere_probe")
FENCED = (("TOPIC", "WRITE"), ("GROUP", "READ"))
Record = tuple[int, int, bytes | None, bytes | None, list[tuple[str, bytes | None]]]


def fetch_client() -> None:
    """Install the client, checked against its digest: the image of Kafka has none that can be scripted."""
    index = json.loads((SETTINGS / "backup.json").read_text())["index"]
    PACKAGES.mkdir(exist_ok=True)
    (pinned := PACKAGES / "requirements.txt").write_text(CLIENT)
    source = ["--index-url", index, *(["--trusted-host", urlsplit(index).netloc] if index.startswith("http:") else [])]
    options = (
        "--quiet --no-deps --only-binary :all: --require-hashes --no-compile --no-cache-dir --retries 2 --timeout 15"
    )
    pip = [sys.executable, "-m", "pip", "--disable-pip-version-check", "install", *options.split(), *source]
    if subprocess.run([*pip, "--target", PACKAGES, "-r", pinned], capture_output=True, check=False).returncode:
        sys.exit(
            f"Kafka's Python client could not be fetched from {index}. Set backup.index to a mirror of PyPI, "
            "or turn backup.records off to go on without records."
        )
    sys.path.insert(0, str(PACKAGES))


def results(futures: Mapping[Any, Future[Any]]) -> dict[Any, Any]:
    """Wait for the responses to a request; raise the first error."""
    return {key: future.result() for key, future in futures.items()}


class Brokers:
    """The service, as its application user sees it. `settings` have its address, and may name another user."""

    def __init__(self, settings: Mapping[str, Any], seconds: int = SECONDS) -> None:
        self.seconds = seconds
        self.backup = json.loads((SETTINGS / "backup.json").read_text())
        self.kafka, self.api = import_module("confluent_kafka"), import_module("confluent_kafka.admin")
        self.login = {
            "security.protocol": "SASL_PLAINTEXT", "log_level": 2,
            "sasl.mechanism": self.backup["mechanism"], "sasl.username": os.environ["APP_USER"],
            "sasl.password": Path("/etc/kafka/auth/password").read_text(),
        }  # fmt: skip
        if (certificate := Path("/etc/kafka/tls/tls.crt")).exists():
            self.login |= {"security.protocol": "SASL_SSL", "ssl.ca.location": str(certificate)}
            self.login["ssl.endpoint.identification.algorithm"] = "none"
        self.login |= settings
        self.admin = self.api.AdminClient(self.login)
        self.consumer = self.kafka.Consumer({
            **self.login, "group.id": "anywhere-backup", "enable.auto.commit": False, "enable.partition.eof": True,
            "isolation.level": "read_committed", "auto.offset.reset": "earliest", "fetch.wait.max.ms": 10,
            "fetch.queue.backoff.ms": 10, "queued.max.messages.kbytes": 32768, "check.crcs": True,
        })  # fmt: skip

    def topics(self) -> dict[str, Any]:
        """Return the topics by name, without Kafka's own."""
        found = self.admin.list_topics(timeout=self.seconds).topics
        return {name: found[name] for name in sorted(found) if name not in INTERNAL}

    def settings(self, topic: str) -> dict[str, Any]:
        """Return all settings of a topic."""
        (found,) = results(self.admin.describe_configs([self.api.ConfigResource("topic", topic)])).values()
        return dict(found)

    def default_retention(self) -> int:
        """Return for how many milliseconds a topic without a setting of its own keeps records; negative for ever."""
        resource = self.api.ConfigResource("broker", str(min(self.admin.list_topics(timeout=self.seconds).brokers)))
        (found,) = results(self.admin.describe_configs([resource])).values()
        units = {"log.retention.ms": 1, "log.retention.minutes": 60_000, "log.retention.hours": 3_600_000}
        return next(int(found[name].value) * unit for name, unit in units.items() if found[name].value is not None)

    def configure(self, topic: str, settings: Mapping[str, str | None]) -> None:
        """Change settings of a topic; None restores the default."""
        how = self.api.AlterConfigOpType
        entries = [
            self.api.ConfigEntry(key, value, incremental_operation=how.DELETE if value is None else how.SET)
            for key, value in settings.items()
        ]
        resource = self.api.ConfigResource("topic", topic, incremental_configs=entries)
        results(self.admin.incremental_alter_configs([resource]))

    def users(self) -> list[str]:
        """Return the users that have a password."""
        return sorted(self.admin.describe_user_scram_credentials().result())

    def acls(self) -> list[Any]:
        """Return all ACLs."""
        every = self.api.AclBindingFilter("any", None, "any", None, None, "any", "any")
        return sorted(self.admin.describe_acls(every).result())

    def group_offsets(self) -> dict[tuple[str, int], list[tuple[str, int, str]]]:
        """Return group, offset and metadata of what is committed for each partition."""
        groups, found = self.admin.list_consumer_groups().result(), defaultdict(list)
        if groups.errors:
            raise self.kafka.KafkaException(groups.errors[0])
        for group in sorted(one.group_id for one in groups.valid):
            request = [self.kafka.ConsumerGroupTopicPartitions(group)]
            for one in self.admin.list_consumer_group_offsets(request)[group].result().topic_partitions:
                if one.offset >= 0:
                    found[one.topic, one.partition].append((group, one.offset, one.metadata or ""))
        return found

    def bounds(self, topic: str, partition: int) -> tuple[int, int]:
        """Return the first offset of a partition, and the one after its last committed record."""
        first, end = self.consumer.get_watermark_offsets(
            self.kafka.TopicPartition(topic, partition), timeout=self.seconds
        )
        return first, end


def is_fence(acl: Any) -> bool:
    """Return whether an ACL is one of those that keep a standby or a former primary from taking writes."""
    denies_all = (acl.name, acl.principal, acl.host, acl.permission_type.name) == ("*", "User:*", "*", "DENY")
    return denies_all and (acl.restype.name, acl.operation.name) in FENCED


def retried(call: Any, *arguments: Any) -> Any:
    """Return the result of a request that fails while a new topic or group has no leader yet."""
    for _ in range(20):
        try:
            return call(*arguments)
        except Exception:
            time.sleep(1)
    return call(*arguments)


def export(brokers: Brokers, out: BinaryIO) -> None:
    """Write the stream. Offsets are read before records, so none is ahead of its partition."""

    def line(*fields: object) -> None:
        out.write("\t".join(map(str, fields)).encode() + b"\n")

    line("# Kafka with its records")
    line("taken", int(time.time() * 1000))
    topics, api = brokers.topics(), brokers.api
    for name, topic in topics.items():
        own = api.ConfigSource.DYNAMIC_TOPIC_CONFIG.value
        settings = [f"{key}={one.value}" for key, one in sorted(brokers.settings(name).items()) if one.source == own]
        line(
            "topic", name, len(topic.partitions), min(len(one.replicas) for one in topic.partitions.values()), *settings
        )
    for user in brokers.users():
        line("user", user)
    for acl in (one for one in brokers.acls() if not is_fence(one)):
        kind, permission = acl.restype.name.replace("BROKER", "CLUSTER"), acl.permission_type.name.lower()
        line(
            "acl",
            kind,
            acl.name,
            acl.resource_pattern_type.name,
            acl.principal,
            acl.host,
            permission,
            acl.operation.name,
        )
    offsets = brokers.group_offsets()
    for name in (name for name in topics if any(fnmatchcase(name, pattern) for pattern in brokers.backup["topics"])):
        for partition in sorted(topics[name].partitions):
            for group, offset, metadata in offsets[name, partition]:
                line("offset", quote(group), offset, quote(metadata))
            line("records", name, partition)
            write_records(brokers, name, partition, out)
            out.write(END)
    out.flush()


def write_records(brokers: Brokers, topic: str, partition: int, out: BinaryIO) -> None:
    """Write the records that a partition has now."""
    first, end = retried(brokers.bounds, topic, partition)
    if first >= end:
        return
    brokers.consumer.assign([brokers.kafka.TopicPartition(topic, partition, first)])
    write, pack, heard_at = out.write, RECORD.pack, time.monotonic()
    while time.monotonic() - heard_at < SECONDS:
        messages = brokers.consumer.consume(1000, 0.05)
        for message in messages:
            if error := message.error():
                if error.code() == brokers.kafka.KafkaError._PARTITION_EOF:
                    return
                raise brokers.kafka.KafkaException(error)
            offset, key, value, headers = message.offset(), message.key(), message.value(), message.headers() or ()
            if offset >= end:
                return
            write(pack(offset, message.timestamp()[1], length(key), length(value), len(headers)))
            write(key or b"")
            write(value or b"")
            for name, content in headers:
                write(HEADER.pack(len(name.encode()), length(content)) + name.encode() + (content or b""))
        heard_at = time.monotonic() if messages else heard_at
    sys.exit(f"Partition {partition} of {topic} has returned no record for {SECONDS} seconds.")


def length(data: bytes | None) -> int:
    """Return the length of a key or a value, which may be null."""
    return -1 if data is None else len(data)


def read_records(stream: BinaryIO) -> Iterator[Record]:
    """Yield offset, timestamp, key, value and headers of each record of one partition."""

    def read(size: int) -> bytes | None:
        return None if size < 0 else stream.read(size)

    while (head := stream.read(RECORD.size)) != END:
        offset, timestamp, key_size, value_size, count = RECORD.unpack(head)
        key, value, headers = read(key_size), read(value_size), []
        for _ in range(count):
            name_size, size = HEADER.unpack(stream.read(HEADER.size))
            headers.append((stream.read(name_size).decode(), read(size)))
        yield offset, timestamp, key, value, headers


def lines(stream: BinaryIO) -> Iterator[list[str]]:
    """Yield the fields of each line. After a line `records`, the caller has to read those."""
    for line in stream:
        yield line.decode().removesuffix("\n").split("\t")


def create_topic(brokers: Brokers, name: str, partitions: int, replicas: int) -> None:
    """Create a topic, or add what it lacks of its partitions."""
    cluster = brokers.admin.list_topics(timeout=SECONDS)
    if name not in cluster.topics:
        results(
            brokers.admin.create_topics([brokers.api.NewTopic(name, partitions, min(replicas, len(cluster.brokers)))])
        )
    elif len(cluster.topics[name].partitions) < partitions:
        results(brokers.admin.create_partitions([brokers.api.NewPartitions(name, partitions)]))


def load(brokers: Brokers, stream: BinaryIO) -> None:
    """Create what is missing, append the records, and commit the offsets of the groups."""
    writer, known, missing, taken = RecordWriter(brokers), brokers.users(), [], 0
    settings, offsets = dict[str, dict[str, str]](), list[tuple[int, str, str]]()
    for kind, *fields in lines(stream):
        if kind == "topic":
            settings[fields[0]] = dict(one.split("=", 1) for one in fields[3:])
            retried(create_topic, brokers, fields[0], int(fields[1]), int(fields[2]))
            retried(brokers.configure, fields[0], settings[fields[0]] | ACCEPTING)
        elif kind == "taken":
            taken = int(fields[0])
        elif kind == "user" and fields[0] not in known:
            missing.append(fields[0])
        elif kind == "acl":
            resource, *rule, permission, operation = fields
            acl = brokers.api.AclBinding(resource.replace("CLUSTER", "BROKER"), *rule, operation, permission)
            results(brokers.admin.create_acls([acl]))
        elif kind == "offset":
            offsets.append((int(fields[1]), unquote(fields[0]), unquote(fields[2])))
        elif kind == "records":
            writer.append(fields[0], int(fields[1]), read_records(stream), offsets)
            offsets = []
    for group, partitions in writer.commits.items():
        retried(commit, brokers, group, partitions)
    longer = [topic for topic, own in settings.items() if reset(brokers, topic, own, writer.oldest.get(topic), taken)]
    report(len(writer.oldest), longer, missing)


class RecordWriter:
    """A producer that notes where each group has to go on, and the oldest timestamp of each topic."""

    def __init__(self, brokers: Brokers) -> None:
        self.brokers, self.failures = brokers, list[Any]()
        self.commits, self.oldest = defaultdict[str, list[Any]](list), dict[str, int]()
        self.producer = brokers.kafka.Producer({
            **brokers.login, "enable.idempotence": True, "compression.type": "lz4", "linger.ms": 20,
            "batch.size": 500_000, "message.max.bytes": LARGEST, "queue.buffering.max.kbytes": 2 * LARGEST // 1024,
            "delivery.report.only.error": True, "on_delivery": lambda error, _: self.failures.append(error),
        })  # fmt: skip

    def append(self, topic: str, partition: int, records: Iterator[Record], groups: list[tuple[int, str, str]]) -> None:
        """Write a partition. Each of `groups`, as offset, name and metadata, goes on at the same record."""
        _, position = retried(self.brokers.bounds, topic, partition)
        groups = sorted(groups, reverse=True)

        def reach(offset: float) -> None:
            while groups and groups[-1][0] <= offset:
                _, group, metadata = groups.pop()
                self.commits[group].append(self.brokers.kafka.TopicPartition(topic, partition, position, metadata))

        for offset, timestamp, key, value, headers in records:
            reach(offset)
            while not send(self.producer, topic, value, key, partition, timestamp=max(timestamp, 0), headers=headers):
                self.producer.poll(0.1)
            position, self.oldest[topic] = position + 1, min(timestamp, self.oldest.get(topic, timestamp))
        reach(float("inf"))
        self.producer.flush()
        if self.failures:
            sys.exit(f"Partition {partition} of {topic} did not take its records: {self.failures[0].str()}")


def send(producer: Any, *arguments: Any, **options: Any) -> bool:
    """Queue a record; return False while the queue is full."""
    try:
        producer.produce(*arguments, **options)
    except BufferError:
        return False
    return True


def commit(brokers: Brokers, group: str, partitions: list[Any]) -> None:
    """Set the offsets of a group."""
    request = [brokers.kafka.ConsumerGroupTopicPartitions(group, partitions)]
    for one in brokers.admin.alter_consumer_group_offsets(request)[group].result().topic_partitions:
        if one.error:
            raise brokers.kafka.KafkaException(one.error)


def reset(brokers: Brokers, topic: str, own: Mapping[str, str], oldest: int | None, taken: int) -> bool:
    """Restore a topic's settings; return whether its retention was extended by the backup's age to keep records."""
    now, kept = int(time.time() * 1000), int(own.get("retention.ms") or brokers.default_retention())
    is_expiring = oldest is not None and "delete" in own.get("cleanup.policy", "delete") and 0 <= kept < now - oldest
    longer = {"retention.ms": str(kept + now - taken)} if is_expiring else {}
    brokers.configure(topic, {key: own.get(key) for key in ACCEPTING} | longer)
    return is_expiring


def report(topics: int, longer: list[str], missing: list[str]) -> None:
    """Say how the new service differs."""
    if longer:
        print(f"retention.ms is longer by the backup's age, or records would be deleted now: {' '.join(longer)}")
    if missing:
        print(f"Kafka gives out no passwords. Set them again for these users, who have their ACLs: {' '.join(missing)}")
    print(f"Topics, users and ACLs are restored, with the records and consumer offsets of {topics} of the topics.")


def main(action: str) -> None:
    """Run a hook."""
    with open(0, "rb", 2**20) as stream, open(1, "wb", 2**20, closefd=False) as out:
        if action == "count":
            print(sum(1 for kind, *_ in lines(stream) if kind == "records" for _ in read_records(stream)))
            return
        fetch_client()
        brokers = Brokers({"bootstrap.servers": f"{os.environ['HOST']}:9092"})
        try:
            export(brokers, out) if action == "export" else load(brokers, stream)
        except brokers.kafka.KafkaException as error:
            sys.exit(f"Kafka refused the {action}: {error.args[0].str()}")


if __name__ == "__main__":
    main(sys.argv[1])
