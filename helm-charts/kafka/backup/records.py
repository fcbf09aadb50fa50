"""records.py export | import | count: topics with their records and the offsets of consumer groups, users and ACLs.

`records.py import-topic TOPIC NEW-NAME` imports only the settings and records of one topic.

The stream begins with `taken MILLISECONDS`, `format 2`, `brokers N`, and the lines of hooks.sh. After a topic may come
`inherited TOPIC SETTING=VALUE…`. Each partition follows as its lines `offset GROUP OFFSET METADATA`, a line
`records TOPIC PARTITION`, and its committed records in binary. The last line is `end NUMBER-OF-RECORDS`.
Streams without `format` have no such end, and are imported too.
"""

from __future__ import annotations

import json
import os
import struct
import subprocess
import sys
import time
from collections import Counter, defaultdict, deque
from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from concurrent.futures import Future
from contextlib import contextmanager
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from typing import Any, BinaryIO
from urllib.parse import quote, unquote, urlsplit

CLIENT = """confluent-kafka==2.16.2 \\
  --hash=sha256:66faaa9eb2160d6acde7e03900db7845c0e5e9e60e18de73dd728735a0d4fc36 \\
  --hash=sha256:f369a3ac057506aa93f8699175d74474520a719673927d63427a0de3d0e805e0
"""  # for Python 3.13 on x86-64 and ARM64
SETTINGS, PACKAGES = Path("/etc/kafka/settings"), Path("/tmp/client")
TLS, AUTH, TRUSTED = Path("/etc/kafka/tls"), Path("/etc/kafka/auth"), Path("/tmp/trusted.pem")
RECORD, HEADER = (
    struct.Struct(">qqiii"),
    struct.Struct(">ii"),
)  # offset, time, lengths and headers; lengths. Null is -1.
END, SECONDS, LARGEST = RECORD.pack(-1, 0, 0, 0, 0), 120, 100 * 2**20
# While records are imported, their topic takes each as it is, and deletes none.
ACCEPTING = {
    "message.timestamp.type": "CreateTime", "retention.ms": "-1", "max.message.bytes": str(LARGEST),
    "message.timestamp.before.max.ms": str(2**63 - 1), "message.timestamp.after.max.ms": str(2**63 - 1),
    "retention.bytes": "-1", "cleanup.policy": "delete",
}  # fmt: skip
RECORD_OVERHEAD, HEADER_OVERHEAD = 32, 10  # bytes in Kafka's log, rounded up
GRACE_MS = 3_600_000  # no restored record expires sooner
TRANSACTION_SECONDS = 10  # for those that are open when a backup begins
LOCKED = 8193  # the iterations of a password that nobody knows: see declare.sh
DECLARED = "User:anywhere.declared"  # its ACLs list what declare.sh has made
INTERNAL = ("__consumer_offsets", "__transaction_state", "__share_group_state", "__anywhere_probe", "__anywhere_canary")
FENCED = (("TOPIC", "WRITE"), ("GROUP", "READ"))
BROKEN_OFF = "The backup breaks off before its end."
GroupOffset = tuple[int, str, str]  # offset, group and metadata
Record = tuple[int, int, bytes | None, bytes | None, list[tuple[str, bytes | None]]]


def fetch_client() -> None:
    """Install the client, checked against its digest: the image of Kafka has none that can be scripted."""
    if find_spec("confluent_kafka"):  # the image of backup.image has it
        return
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
            "set backup.image to an image that has it, or turn backup.records off to go on without records."
        )
    sys.path.insert(0, str(PACKAGES))


def results(futures: Mapping[Any, Future[Any]]) -> dict[Any, Any]:
    """Wait for the responses to a request; raise the first error."""
    return {key: future.result() for key, future in futures.items()}


def main_login() -> tuple[str, str]:
    """Return the name and password that the main user has now. Charts before 1.12.0 have only one login."""
    if (AUTH / "login-name").exists():
        return (AUTH / "login-name").read_text(), (AUTH / "login-password").read_text()
    return os.environ["APP_USER"], (AUTH / "password").read_text()


class Brokers:
    """The service, as its application user sees it. `settings` have its address, and may name another user."""

    def __init__(self, settings: Mapping[str, Any], seconds: int = SECONDS) -> None:
        self.seconds, self.connection_error = seconds, ""
        self.backup = json.loads((SETTINGS / "backup.json").read_text())
        self.kafka, self.api = import_module("confluent_kafka"), import_module("confluent_kafka.admin")
        user, password = main_login()
        self.login = {
            "security.protocol": "SASL_PLAINTEXT", "log_level": 2,
            "sasl.mechanism": self.backup["mechanism"], "sasl.username": user,
            "sasl.password": password, "error_cb": self._note,
        }  # fmt: skip
        if certificates := [path.read_text() for path in (TLS / "ca.crt", TLS / "tls.crt") if path.exists()]:
            TRUSTED.write_text("\n".join(certificates))
            self.login |= {"security.protocol": "SASL_SSL", "ssl.ca.location": str(TRUSTED)}
            self.login["ssl.endpoint.identification.algorithm"] = "none"
        self.login |= settings
        self.admin = self.api.AdminClient(self.login)
        self.consumer = self.kafka.Consumer({
            **self.login, "group.id": "anywhere-backup", "enable.auto.commit": False, "enable.partition.eof": True,
            "isolation.level": "read_committed", "auto.offset.reset": "earliest", "fetch.wait.max.ms": 10,
            "fetch.queue.backoff.ms": 10, "queued.max.messages.kbytes": 32768, "check.crcs": True,
        })  # fmt: skip

    def _note(self, error: Any) -> None:
        if error.code() != self.kafka.KafkaError._ALL_BROKERS_DOWN:
            self.connection_error = error.str()

    def connect(self) -> None:
        """Wait for a broker, or exit with the error of the connection, which that of a request does not name."""
        try:
            self.admin.list_topics(timeout=self.seconds)
        except self.kafka.KafkaException as error:
            self.admin.poll(0)
            cause = self.connection_error or error.args[0].str()
            hint = " ca.crt of tls.secret must have the root authority of tls.crt." if "verify failed" in cause else ""
            sys.exit(f"No connection to Kafka: {cause}.{hint}")

    def topics(self) -> dict[str, Any]:
        """Return the topics by name, without Kafka's own."""
        found = self.admin.list_topics(timeout=self.seconds).topics
        return {name: found[name] for name in sorted(found) if name not in INTERNAL}

    def settings(self, topic: str) -> dict[str, Any]:
        """Return all settings of a topic."""
        (found,) = results(self.admin.describe_configs([self.api.ConfigResource("topic", topic)])).values()
        return dict(found)

    def defaults(self) -> dict[str, str]:
        """Return what decides on the deletion of records in a topic without settings of its own."""
        resource = self.api.ConfigResource("broker", str(min(self.admin.list_topics(timeout=self.seconds).brokers)))
        (found,) = results(self.admin.describe_configs([resource])).values()
        units = {"log.retention.ms": 1, "log.retention.minutes": 60_000, "log.retention.hours": 3_600_000}
        kept = next(int(found[name].value) * unit for name, unit in units.items() if found[name].value is not None)
        others = {name: found[f"log.{name}"].value for name in ("retention.bytes", "cleanup.policy")}
        return {"retention.ms": str(kept), **others}

    def default_retention(self) -> int:
        """Return for how many milliseconds a topic without a setting of its own keeps records; negative for ever."""
        return int(self.defaults()["retention.ms"])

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
        users = self.admin.describe_user_scram_credentials().result().values()
        return sorted(one.user for one in users if {info.iterations for info in one.scram_credential_infos} != {LOCKED})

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

    def written(self, partitions: list[tuple[str, int]]) -> dict[tuple[str, int], int]:
        """Return the end of each partition, including what is in or behind an open transaction."""
        request = {self.kafka.TopicPartition(*partition): self.api.OffsetSpec.latest() for partition in partitions}
        ends = results(self.admin.list_offsets(request)) if request else {}
        return {(key.topic, key.partition): end.offset for key, end in ends.items()}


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


def warn(text: str, names: Iterable[str]) -> None:
    """Print a warning about these topics or users, if there are any. The portal adds it to the result."""
    names = list(names)
    for start in range(0, len(names), 10):
        print(f"Warning: {text}: {', '.join(names[start : start + 10])}.", file=sys.stderr)


def write_line(out: BinaryIO, *fields: object) -> None:
    """Write a line of the stream."""
    out.write("\t".join(map(str, fields)).encode() + b"\n")


def export(brokers: Brokers, out: BinaryIO) -> None:
    """Write the stream. Offsets are read before records, so none is ahead of its partition."""
    write_line(out, "# Kafka with its records")
    write_line(out, "taken", int(time.time() * 1000))
    write_line(out, "format", 2)
    write_line(out, "brokers", len(brokers.admin.list_topics(timeout=SECONDS).brokers))
    topics = brokers.topics()
    compacted = write_topics(brokers, topics, out)
    write_access(brokers, out)
    chosen = [name for name in topics if any(fnmatchcase(name, pattern) for pattern in brokers.backup["topics"])]
    partitions = [(name, number) for name in chosen for number in sorted(topics[name].partitions)]
    offsets, written = brokers.group_offsets(), retried(brokers.written, partitions)
    counts, left_out, deadline = Counter[str](), Counter[str](), time.monotonic() + TRANSACTION_SECONDS
    for name, partition in partitions:
        first, end = retried(brokers.bounds, name, partition)
        while end < written[name, partition] and time.monotonic() < deadline:
            time.sleep(0.2)
            first, end = retried(brokers.bounds, name, partition)
        left_out[name] += max(written[name, partition] - end, 0)
        for group, offset, metadata in offsets[name, partition]:
            write_line(out, "offset", quote(group), offset, quote(metadata))
        write_line(out, "records", name, partition)
        counts[name] += write_records(brokers, name, partition, range(first, end), out)
        out.write(END)
    write_line(out, "end", counts.total())
    out.flush()
    behind = (f"up to {count} of {name}" for name, count in left_out.items() if count)
    warn("Records in and behind an open transaction are not in this backup", behind)
    # Compaction may run in a restored service at any time, so only the import can compare those topics.
    print(f"Holds at least: {sum(counts[name] for name in counts.keys() - compacted)} records", file=sys.stderr)


def write_topics(brokers: Brokers, topics: Mapping[str, Any], out: BinaryIO) -> set[str]:
    """Write the topics with the settings that are not in the values; return the compacted topics."""
    source, compacted = brokers.api.ConfigSource, set()
    of_brokers = (source.DYNAMIC_BROKER_CONFIG.value, source.DYNAMIC_DEFAULT_BROKER_CONFIG.value)
    for name, topic in topics.items():
        settings, own, inherited = brokers.settings(name), [], []
        for key, entry in sorted(settings.items()):
            if key.endswith(".throttled.replicas"):  # of a reassignment in progress
                continue
            if entry.source == source.DYNAMIC_TOPIC_CONFIG.value:
                own.append(f"{key}={entry.value}")
            elif entry.source in of_brokers and key != "min.insync.replicas":  # the chart sets that one
                inherited.append(f"{key}={entry.value}")
        replicas = min(len(partition.replicas) for partition in topic.partitions.values())
        write_line(out, "topic", name, len(topic.partitions), replicas, *own)
        if inherited:
            write_line(out, "inherited", name, *inherited)
        if "compact" in settings["cleanup.policy"].value:
            compacted.add(name)
    return compacted


def write_access(brokers: Brokers, out: BinaryIO) -> None:
    """Write the users, and the ACLs made by hand. A restored service declares the others, or has revoked them."""
    for user in brokers.users():
        write_line(out, "user", user)
    acls = brokers.acls()
    declared = {acl.name for acl in acls if acl.principal == DECLARED}
    for acl in acls:
        kind, permission = acl.restype.name.replace("BROKER", "CLUSTER"), acl.permission_type.name.lower()
        pattern, operation = acl.resource_pattern_type.name, acl.operation.name
        fields = ("acl", kind, acl.name, pattern, acl.principal, acl.host, permission, operation)
        if not is_fence(acl) and acl.principal != DECLARED and "/".join(fields) not in declared:
            write_line(out, *fields)


def write_records(brokers: Brokers, topic: str, partition: int, offsets: range, out: BinaryIO) -> int:
    """Write the records at these offsets, and return their number."""
    first, end, count = offsets.start, offsets.stop, 0
    if first >= end:
        return 0
    brokers.consumer.assign([brokers.kafka.TopicPartition(topic, partition, first)])
    write, pack, heard_at = out.write, RECORD.pack, time.monotonic()
    while time.monotonic() - heard_at < SECONDS:
        messages = brokers.consumer.consume(1000, 0.05)
        for message in messages:
            if error := message.error():
                if error.code() == brokers.kafka.KafkaError._PARTITION_EOF:
                    return count
                raise brokers.kafka.KafkaException(error)
            offset, key, value, headers = message.offset(), message.key(), message.value(), message.headers() or ()
            if offset >= end:
                return count
            count += 1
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

    def read(size: int) -> bytes:
        if len(data := stream.read(size)) < size:
            sys.exit(BROKEN_OFF)
        return data

    while (head := read(RECORD.size)) != END:
        offset, timestamp, key_size, value_size, count = RECORD.unpack(head)
        key = None if key_size < 0 else read(key_size)
        value = None if value_size < 0 else read(value_size)
        headers = []
        for _ in range(count):
            name_size, size = HEADER.unpack(read(HEADER.size))
            headers.append((read(name_size).decode(), None if size < 0 else read(size)))
        yield offset, timestamp, key, value, headers


class BackupReader:
    """A stream that is being read. It exits if it has other records than its last line says."""

    def __init__(self, stream: BinaryIO) -> None:
        self.stream, self.count = stream, 0
        self.records: Iterator[Record] = iter(())

    def lines(self) -> Iterator[list[str]]:
        """Yield the fields of each line. After a line `records`, the caller may read `self.records`."""
        lacks_end = False
        for line in self.stream:
            if not line.endswith(b"\n"):
                sys.exit(BROKEN_OFF)
            fields = line.decode().removesuffix("\n").split("\t")
            if fields[0] == "records":
                self.records = self._counted()
            elif fields[0] == "format":
                lacks_end = True
            elif fields[0] == "end":
                lacks_end = False
                if self.count != int(fields[1]):
                    sys.exit(f"The backup has {self.count} of its {fields[1]} records.")
            yield fields
            deque(self.records, maxlen=0)  # those that the caller has left
        if lacks_end:
            sys.exit(BROKEN_OFF)

    def _counted(self) -> Iterator[Record]:
        for record in read_records(self.stream):
            self.count += 1
            yield record


class TopicReader(BackupReader):
    """One topic of a stream, under another name."""

    def __init__(self, stream: BinaryIO, topic: str, name: str, existing: Callable[[], Container[str]]) -> None:
        super().__init__(stream)
        self.topic, self.name, self.existing = topic, name, existing

    def _check_name(self) -> None:
        if self.name in self.existing():
            sys.exit(f"The topic {self.name} exists, and nothing was imported. Choose another name.")

    def lines(self) -> Iterator[list[str]]:
        """Yield the lines of the topic; exit unless the backup has its records."""
        self._check_name()
        held, has_records = list[list[str]](), False
        for kind, *fields in super().lines():
            if kind in ("taken", "brokers"):
                yield [kind, *fields]
            elif kind in ("topic", "inherited", "records") and fields[0] == self.topic:
                held.append([kind, self.name, *fields[1:]])
                if kind == "records":
                    if not has_records:
                        self._check_name()  # reading up to here may have taken hours
                    yield from held
                    held, has_records = [], True
        if not has_records:
            sys.exit(f"The backup has {'the settings, but not the records, of' if held else 'no topic'} {self.topic}.")


def create_topic(brokers: Brokers, name: str, partitions: int, replicas: int) -> None:
    """Create a topic, or add what it lacks of its partitions."""
    cluster = brokers.admin.list_topics(timeout=SECONDS)
    if name not in cluster.topics:
        most = brokers.backup.get("brokers", len(cluster.brokers))  # also those that are away; earlier charts lack it
        results(brokers.admin.create_topics([brokers.api.NewTopic(name, partitions, min(replicas, most))]))
    elif len(cluster.topics[name].partitions) < partitions:
        results(brokers.admin.create_partitions([brokers.api.NewPartitions(name, partitions)]))


class ImportFault(Exception):
    """A topic is not as the import needs it."""


@dataclass
class RestoredTopic:
    """The settings of a topic in the backup, and what has been written to it."""

    own: dict[str, str]
    inherited: dict[str, str] = field(default_factory=dict)
    offsets: dict[int, range] = field(default_factory=dict)  # where the records of each partition have to be
    oldest: int | None = None  # the timestamp of a partition's first record: Kafka deletes only from the start
    size: int = 0  # of its largest partition without compression; the client cannot ask for the size on disk
    has_keyless: bool = False

    def raised_limits(self, settings: Mapping[str, str], until: int, backup_age: int) -> dict[str, str]:
        """Return the limits that have to be higher than in `settings` for all records to stay until then."""
        raised: dict[str, str] = {}
        if self.oldest is None or "delete" not in settings["cleanup.policy"]:
            return raised
        if 0 <= (kept := int(settings["retention.ms"])) < until - self.oldest:
            raised["retention.ms"] = str(max(kept + backup_age, until - self.oldest))
        if 0 <= int(settings["retention.bytes"]) < self.size:
            raised["retention.bytes"] = str(self.size)
        return raised


class RecordImport:
    """An import. A topic or a group that fails does not stop the others, but fails the import at its end."""

    def __init__(self, brokers: Brokers) -> None:
        self.brokers, self.writer = brokers, RecordWriter(brokers)
        self.topics, self.problems, self.users = dict[str, RestoredTopic](), dict[str, str](), set[str]()
        self.began = self.taken = int(time.time() * 1000)

    def run(self, backup: BackupReader) -> int:
        """Create what is missing, append the records, commit the groups' offsets, compare, and return the count."""
        try:
            self.load(backup)
        finally:
            raised = self.reset_settings()
        for group, partitions in self.writer.commits.items():
            with self.attempt(f"The group {group}"):
                retried(commit, self.brokers, group, partitions)
        for name, topic in self.topics.items():
            with self.attempt(name):
                retried(compare, self.brokers, name, topic.offsets)
        if self.problems:
            (name, problem), *others = self.problems.items()
            more = f" So have {len(others)} more, such as {others[0][0]}." if others else ""
            sys.exit(f"{name} has failed: {problem}.{more} The rest is restored.")
        self.report(raised)
        return sum(len(span) for topic in self.topics.values() for span in topic.offsets.values())

    @contextmanager
    def attempt(self, name: str) -> Iterator[None]:
        """Note the first failure of a topic or a group, and go on."""
        try:
            yield
        except self.brokers.kafka.KafkaException as error:
            self.problems.setdefault(name, error.args[0].str())
        except ImportFault as error:
            self.problems.setdefault(name, str(error))

    def load(self, backup: BackupReader) -> None:
        """Apply the lines of a backup."""
        brokers, groups, least_replicas = self.brokers, list[GroupOffset](), 1
        for kind, *fields in backup.lines():
            if kind == "topic":
                self.topics[fields[0]] = RestoredTopic(dict(setting.split("=", 1) for setting in fields[3:]))
                with self.attempt(fields[0]):
                    retried(create_topic, brokers, fields[0], int(fields[1]), max(int(fields[2]), least_replicas))
                    retried(brokers.configure, fields[0], self.topics[fields[0]].own | ACCEPTING)
            elif kind == "inherited":
                self.topics[fields[0]].inherited = dict(setting.split("=", 1) for setting in fields[1:])
            elif kind == "taken":
                self.taken = int(fields[0])
            elif [kind, *fields] == ["brokers", "1"]:  # its topics could not have more replicas
                least_replicas = 3
            elif kind == "user":
                self.users.add(fields[0])
            elif kind == "acl":
                resource, *rule, permission, operation = fields
                acl = brokers.api.AclBinding(resource.replace("CLUSTER", "BROKER"), *rule, operation, permission)
                results(brokers.admin.create_acls([acl]))
            elif kind == "offset":
                groups.append((int(fields[1]), unquote(fields[0]), unquote(fields[2])))
            elif kind == "records":
                self.load_partition(fields[0], int(fields[1]), backup.records, groups)
                groups = []

    def load_partition(self, name: str, number: int, records: Iterator[Record], groups: list[GroupOffset]) -> None:
        """Write a partition, unless its topic has failed."""
        if name in self.problems:
            return
        topic = self.topics[name]
        with self.attempt(name):
            if not topic.offsets:
                retried(check_accepting, self.brokers, name)
            topic.offsets[number] = self.writer.append(name, number, measured(records, topic), groups)
        if name in self.problems:
            self.writer.restart()

    def reset_settings(self) -> list[str]:
        """Restore the topics' settings; return the limits that were raised to keep records."""
        defaults, now, changes = retried(self.brokers.defaults), int(time.time() * 1000), []
        until = now + GRACE_MS + (now - self.began)  # reading it all may take as long again
        for name, topic in self.topics.items():
            settings = topic.inherited | topic.own
            effective = defaults | settings
            raised = topic.raised_limits(effective, until, now - self.taken)
            changes += [f"{key} of {name} from {effective[key]} to {value}" for key, value in raised.items()]
            topic.has_keyless &= "compact" in effective["cleanup.policy"]
            with self.attempt(name):
                retried(self.brokers.configure, name, dict.fromkeys(ACCEPTING) | settings | raised)
        return changes

    def report(self, raised: list[str]) -> None:
        """Say how the new service differs. The portal shows the first warning beside the step."""
        warn("Retention is raised to keep the records, until you lower it or change its declared value", raised)
        topics = self.topics.items()
        missing = sorted(self.users - set(self.brokers.users()))
        warn("Kafka gives out no passwords, so create these users again", missing)
        inherited = sorted({f"{key}={value}" for _, topic in topics for key, value in topic.inherited.items()})
        warn("What was set on the original's brokers is now set on the restored topics, but not on new ones", inherited)
        keyless = (name for name, topic in topics if topic.has_keyless)
        warn("Compaction will delete the records without a key, as it would in the original, from", keyless)
        appended = (name for name, topic in topics if any(span and span.start for span in topic.offsets.values()))
        warn("These topics had records before, so some may be there twice", appended)


def check_accepting(brokers: Brokers, topic: str) -> None:
    """Raise until a broker has the settings for the import: the controller confirms them earlier."""
    settings = brokers.settings(topic)
    if any(settings[key].value != value for key, value in ACCEPTING.items()):
        raise ImportFault("its settings were changed during the import")


def measured(records: Iterator[Record], topic: RestoredTopic) -> Iterator[Record]:
    """Yield the records of a partition, and note in `topic` what its retention has to allow for."""
    size = 0
    for record in records:
        _, timestamp, key, value, headers = record
        if not size:
            first = timestamp if timestamp > 0 else int(time.time() * 1000)  # as the producer does
            topic.oldest = min(first, topic.oldest or first)
        size += RECORD_OVERHEAD + len(key or b"") + len(value or b"")
        for name, content in headers:
            size += HEADER_OVERHEAD + len(name.encode()) + len(content or b"")
        if key is None:
            topic.has_keyless = True
        yield record
    topic.size = max(topic.size, size)


def compare(brokers: Brokers, topic: str, offsets: Mapping[int, range]) -> None:
    """Raise unless Kafka has these offsets of each partition."""
    for partition, expected in offsets.items():
        first, end = brokers.bounds(topic, partition)
        if (arrived := len(range(max(first, expected.start), min(end, expected.stop)))) < len(expected):
            raise ImportFault(f"partition {partition} has {arrived} of the backup's {len(expected)} records")


class RecordWriter:
    """A producer that notes where each group has to go on."""

    def __init__(self, brokers: Brokers) -> None:
        self.brokers, self.commits = brokers, defaultdict[str, list[Any]](list)
        self.restart()

    def restart(self) -> None:
        """Make a new producer: an idempotent one may be unusable after a failure."""
        self.failures = failures = deque[Any](maxlen=1)
        self.producer = self.brokers.kafka.Producer({
            **self.brokers.login, "enable.idempotence": True, "compression.type": "lz4", "linger.ms": 20,
            "batch.size": 500_000, "message.max.bytes": LARGEST, "queue.buffering.max.kbytes": 2 * LARGEST // 1024,
            "delivery.report.only.error": True, "on_delivery": lambda error, _: failures.append(error),
        })  # fmt: skip

    def append(self, topic: str, partition: int, records: Iterator[Record], groups: list[GroupOffset]) -> range:
        """Write a partition, and return the new offsets. Each of `groups` goes on at the same record."""
        _, start = retried(self.brokers.bounds, topic, partition)
        position, groups, commits = start, sorted(groups, reverse=True), {}

        def reach(offset: float) -> None:
            while groups and groups[-1][0] <= offset:
                _, group, metadata = groups.pop()
                commits[group] = self.brokers.kafka.TopicPartition(topic, partition, position, metadata)

        for offset, timestamp, key, value, headers in records:
            reach(offset)
            while not send(self.producer, topic, value, key, partition, timestamp=max(timestamp, 0), headers=headers):
                self.producer.poll(0.1)
            position += 1
        reach(float("inf"))
        self.producer.flush()
        if self.failures:
            raise ImportFault(f"partition {partition} did not take its records: {self.failures[0].str()}")
        for group, committed in commits.items():
            self.commits[group].append(committed)
        return range(start, position)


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


def main(action: str, *names: str) -> None:
    """Run a hook."""
    with open(0, "rb", 2**20) as stream, open(1, "wb", 2**20, closefd=False) as out:
        backup = BackupReader(stream)
        if action == "count":
            print(sum(1 for _ in backup.lines() for _ in backup.records))
            return
        fetch_client()
        brokers = Brokers({"bootstrap.servers": f"{os.environ['HOST']}:9092"})
        brokers.connect()
        try:
            if action == "export":
                export(brokers, out)
            elif action == "import-topic":
                topic, name = names
                count = RecordImport(brokers).run(TopicReader(stream, topic, name, brokers.topics))
                print(f"{name} has all {count} records.")
            else:
                count = RecordImport(brokers).run(backup)
                print(f"Topics, users, ACLs and consumer offsets are restored. Kafka has all {count} records.")
        except brokers.kafka.KafkaException as error:
            sys.exit(f"Kafka refused the {action}: {error.args[0].str()}")


if __name__ == "__main__":
    main(*sys.argv[1:])
