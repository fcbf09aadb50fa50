"""mirror.py follow | replayed POSITION | probe: runs MirrorMaker 2 for a standby, and compares that with its source.

MirrorMaker copies topics, records and the offsets of groups. `follow` adds what it leaves out: ACLs, a safe offset for
each group whose own cannot be translated, and the proof that the standby has all records of a moment.
"""

from __future__ import annotations

import json
import os
import re
import signal
import sys
import time
from collections import defaultdict
from collections.abc import Callable, Collection
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any
from urllib.request import Request, urlopen

import records
from records import AUTH, SETTINGS, Brokers, results

STATE, ASKED, AUTHORITY = Path("/tmp/state"), Path("/tmp/asked"), Path("/etc/kafka/tls/ca.crt")
MIRROR_USER, MIRROR_PASSWORD = "anywhere.mirror", AUTH / "mirror-password"
IDENTITIES = "__mirror-topics"  # a group whose offsets have the ID of each of the source's topics as their metadata
PAUSE_SECONDS, ANSWER_SECONDS, PATIENCE_SECONDS, TRANSLATION_SECONDS = 15, 13, 45, 4
REQUEST_SECONDS = 15  # one that a restart of a broker has swallowed is repeated well within an operation's probe
BEHIND = 3
WRONG_ADDRESS = "The address of the source leads to another Kafka. Correct external.host of the source."
Partition = tuple[str, int]


class MirrorFault(Exception):
    """The standby does not follow."""


@dataclass
class MirrorState:
    """The standby has all that the cluster `source` had at `complete`, and lacks `left` offsets of a later moment."""

    complete: float = 0
    source: str = ""
    left: int | None = None
    problem: str = ""
    failing_since: float = 0

    @classmethod
    def load(cls) -> MirrorState:
        """Return what `follow` has saved."""
        return cls(**json.loads(STATE.read_text())) if STATE.exists() else cls()

    def save(self) -> None:
        """Save it for the other commands."""
        (new := STATE.with_suffix(".new")).write_text(json.dumps(asdict(self)))
        new.replace(STATE)


def connect(method: str, path: str, body: object = None) -> Any:
    """Return the response of Kafka Connect, which runs in this pod."""
    data, headers = json.dumps(body).encode() if body else None, {"Content-Type": "application/json"}
    request = Request(f"http://127.0.0.1:8083/connectors{path}", data, headers, method=method)
    with urlopen(request, timeout=2 * REQUEST_SECONDS) as sent:
        return json.loads(sent.read() or "null")


def connectors(source: dict[str, Any], target: dict[str, Any]) -> dict[str, dict[str, Any]]:
    """Return the settings of each connector. Connect reads the passwords from their files, and does not store them."""

    def client(side: str, login: dict[str, Any], secret: str) -> dict[str, str]:
        module = "plain.Plain" if login["sasl.mechanism"] == "PLAIN" else "scram.Scram"
        user = f'username="{login["sasl.username"]}" password="${{dir:/etc/kafka/auth:{secret}}}"'
        settings = {key: login[key] for key in ("bootstrap.servers", "security.protocol", "sasl.mechanism")}
        settings["sasl.jaas.config"] = f"org.apache.kafka.common.security.{module}LoginModule required {user};"
        if AUTHORITY.exists():
            settings |= {"ssl.truststore.type": "PEM", "ssl.truststore.location": str(AUTHORITY)}
        return {f"{side}.cluster.{key}": value for key, value in settings.items()}

    secret = MIRROR_PASSWORD.name if source["sasl.username"] == MIRROR_USER else "login-password"
    both = {
        **client("source", source, secret), **client("target", target, "internal-password"),
        "source.cluster.alias": "anywhere", "target.cluster.alias": "standby", "offset-syncs.topic.location": "target",
        "replication.policy.class": "org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
        "topics.exclude": (SETTINGS / "not-mirrored").read_text().strip(),
    }  # fmt: skip
    return {
        "MirrorSourceConnector": {
            **both, "source.consumer.isolation.level": "read_committed", "sync.topic.acls.enabled": False,
            "heartbeats.replication.enabled": False, "replication.factor": -1,
            "offset-syncs.topic.replication.factor": -1, "refresh.topics.interval.seconds": 5,
            "sync.topic.configs.interval.seconds": 30,
        },
        "MirrorCheckpointConnector": {
            **both, "groups.exclude": "__.*", "checkpoints.topic.replication.factor": -1,
            "sync.group.offsets.enabled": True, "refresh.groups.interval.seconds": 5,
            "emit.checkpoints.interval.seconds": 1, "sync.group.offsets.interval.seconds": 1,
        },
    }  # fmt: skip


class Mirror:
    """The source as the user for standbys, and the standby as the brokers' own user, whom no fence stops."""

    def __init__(self) -> None:
        self.state, self.source_id, self.refusal, self.is_configured = MirrorState.load(), "", "", False
        self.hidden = re.compile((SETTINGS / "not-mirrored").read_text().strip())
        self.identities, self.passed = dict[str, str](), dict[Partition, int]()
        self.has_own_login, self.is_login_refused = MIRROR_PASSWORD.exists(), False
        self.reconnect()
        self.kafka, self.api = self.source.kafka, self.source.api

    def reconnect(self) -> None:
        """Make new clients, which remember no connection or address of a broker that has gone."""
        limits = dict.fromkeys(("socket.timeout.ms", "socket.connection.setup.timeout.ms"), REQUEST_SECONDS * 1000)
        source = {
            **limits, "bootstrap.servers": os.environ["SOURCE"], "error_cb": self._note,
            "ssl.ca.location": str(AUTHORITY) if AUTHORITY.exists() else "probe",
            "ssl.endpoint.identification.algorithm": "https",
        }  # fmt: skip
        if self.has_own_login:
            source |= {"sasl.mechanism": "SCRAM-SHA-512", "sasl.username": MIRROR_USER}
            source["sasl.password"] = MIRROR_PASSWORD.read_text()
        self.source = Brokers(source, REQUEST_SECONDS)
        self.target = Brokers({
            **limits, "bootstrap.servers": os.environ["SERVERS"], "security.protocol": "SASL_PLAINTEXT",
            "sasl.mechanism": "PLAIN", "sasl.username": "node",
            "sasl.password": Path("/etc/kafka/auth/internal-password").read_text(),
        }, REQUEST_SECONDS)  # fmt: skip

    def recover(self, error: Exception) -> None:
        """Reconnect after a failure, with the other login if this one was refused.

        A source with a chart before 1.12.0 or another auth.seed admits only the main user, until that is rotated.
        """
        if self.is_login_refused and MIRROR_PASSWORD.exists():
            self.has_own_login, self.is_configured = not self.has_own_login, False
        if self.is_login_refused or isinstance(error, self.kafka.KafkaException) or "Authentication" in str(error):
            self.reconnect()
        self.is_login_refused = False

    def _note(self, error: Any) -> None:
        self.is_login_refused |= error.code() == self.kafka.KafkaError._AUTHENTICATION
        if error.code() != self.kafka.KafkaError._ALL_BROKERS_DOWN:
            self.refusal = error.str()

    def configure(self) -> None:
        """Start the connectors."""
        known = self.target.group_offsets().items()
        self.identities = {topic: text for (topic, _), all_ in known for name, _, text in all_ if name == IDENTITIES}
        for name, settings in connectors(self.source.login, self.target.login).items():
            kind = {"connector.class": f"org.apache.kafka.connect.mirror.{name}"}
            connect("PUT", f"/{name}/config", kind | settings)
        self.is_configured = True

    def topics(self) -> dict[str, Any]:
        """Return the source's topics that are mirrored."""
        try:
            found = self.source.admin.list_topics(timeout=10)
        except self.kafka.KafkaException as error:
            self.source.admin.poll(0)
            raise MirrorFault(f"The source does not answer: {self.refusal or error.args[0].str()}") from error
        self.source_id = found.cluster_id
        return {name: topic for name, topic in found.topics.items() if not self.hidden.fullmatch(name)}

    def check_sides(self, acls: list[Any]) -> None:
        """Refuse a pair in which the standby would not end up with the records of the source, whose ACLs are given."""
        if sum(map(records.is_fence, self.target.acls())) < len(records.FENCED):
            raise MirrorFault("The standby lacks the ACLs that keep it read-only.")
        if any(records.is_fence(one) and one.restype.name == "GROUP" for one in acls):
            raise MirrorFault(WRONG_ADDRESS)  # only a standby has that one
        for one in acls:
            is_own = one.principal in ("User:*", f"User:{self.source.login['sasl.username']}")
            if is_own and one.permission_type.name == "DENY" and one.operation.name in ("DESCRIBE", "ALL"):
                raise MirrorFault(
                    f"An ACL of the source hides {one.name} from {one.principal}, and so from the mirror."
                )
        theirs, own = (side.default_retention() for side in (self.source, self.target))
        if own >= 0 and not 0 <= theirs <= own:
            raise MirrorFault("The standby deletes records sooner than the source. Raise its topics.retentionHours.")

    def compare(self, began: float) -> None:
        """Return when the standby has all that the source has now."""
        topics, acls, placed_at = self.topics(), self.source.acls(), time.monotonic()
        self.check_sides(acls)
        if not self.is_configured:
            self.configure()
        ends = self.offsets(self.source, partitions_of(topics), self.api.OffsetSpec.latest())
        while ends := self.missing(ends):
            if (left := sum(end - self.passed.get(one, 0) for one, end in ends.items())) != self.state.left:
                self.state = MirrorState(self.state.complete, self.state.source, left)
                self.state.save()
            if time.monotonic() > placed_at + PATIENCE_SECONDS:  # the source may be lost before a long copy ends
                self.copy_acls_and_groups()
                placed_at = time.monotonic()
            time.sleep(0.5)
        self.copy_acls_and_groups()
        time.sleep(TRANSLATION_SECONDS if any(map(records.is_fence, acls)) else 0)  # for the groups' last commits
        self.state = MirrorState(began, self.source_id, 0)

    def offsets(self, brokers: Brokers, partitions: Collection[Partition], which: Any) -> dict[Partition, int]:
        """Return the first or the last offsets; the last ones include open transactions."""
        asked = {self.kafka.TopicPartition(*one): which for one in partitions}
        found = results(brokers.admin.list_offsets(asked)) if asked else {}
        return {(one.topic, one.partition): result.offset for one, result in found.items()}

    def missing(self, ends: dict[Partition, int]) -> dict[Partition, int]:
        """Return those of the ends that the standby has not reached."""
        topics, copies = self.topics(), self.target.topics()
        self.check_identities(topics.keys() & copies.keys())
        restart_failed()
        before = dict(self.passed)
        for one in connect("GET", "/MirrorSourceConnector/offsets")["offsets"]:  # of what the standby has acknowledged
            partition = one["partition"]["topic"], one["partition"]["partition"]
            self.passed[partition] = max(one["offset"]["offset"] + 1, self.passed.get(partition, 0))
        behind = [one for one, end in ends.items() if self.passed.get(one, 0) < end and one[0] in topics]
        self.pass_gaps([one for one in behind if self.passed.get(one) == before.get(one)])
        existing = partitions_of(copies)
        return {
            one: end
            for one, end in ends.items()
            if one[0] in topics and (one not in existing or self.passed.get(one, 0) < end)
        }

    def pass_gaps(self, partitions: Collection[Partition]) -> None:
        """Count as mirrored the offsets before the next committed record: markers, and aborted or deleted records."""
        consumer, waiting, end = self.source.consumer, set(partitions), time.monotonic() + 5
        consumer.assign([self.kafka.TopicPartition(*one, self.passed.get(one, 0)) for one in waiting])
        while waiting and time.monotonic() < end:
            message = consumer.poll(0.2)  # one without a value is false
            if message is not None and (one := (message.topic(), message.partition())) in waiting:
                if message.error() and message.error().code() != self.kafka.KafkaError._PARTITION_EOF:
                    raise self.kafka.KafkaException(message.error())
                waiting.remove(one)
                consumer.incremental_unassign([self.kafka.TopicPartition(*one)])
                self.passed[one] = message.offset()
        consumer.unassign()

    def check_identities(self, topics: Collection[str]) -> None:
        """Refuse a topic that was created anew: MirrorMaker would go on at the offset of the former one."""
        found = results(self.source.admin.describe_topics(self.kafka.TopicCollection(list(topics)))) if topics else {}
        now = {name: str(one.topic_id) for name, one in found.items()}
        if replaced := [name for name in now if self.identities.get(name, now[name]) != now[name]]:
            raise MirrorFault(f"The topic {replaced[0]} was created anew on the source. Create the standby again.")
        if now:  # each time, or the offsets would expire
            records.commit(self.target, IDENTITIES, [self.kafka.TopicPartition(name, 0, 0, now[name]) for name in now])
            self.identities |= now

    def copy_acls_and_groups(self) -> None:
        """Copy the ACLs. Put groups without an offset at the first record; MirrorMaker moves them on."""
        sides = self.source, self.target
        wanted, present = (set(filter(is_mirrored, side.acls())) for side in sides)
        if wanted - present:
            results(self.target.admin.create_acls(list(wanted - present)))
        if revoked := [self.api.AclBindingFilter(**fields_of(one)) for one in present - wanted]:
            results(self.target.admin.delete_acls(revoked))
        placed, existing, lacking = self.target.group_offsets(), partitions_of(self.target.topics()), defaultdict(list)
        for partition, groups in self.source.group_offsets().items():
            for group in {name for name, *_ in groups} - {name for name, *_ in placed[partition]}:
                if partition in existing and not group.startswith("__"):
                    lacking[group].append(partition)
        for group, partitions in lacking.items():
            first = self.offsets(self.target, partitions, self.api.OffsetSpec.earliest())
            records.commit(self.target, group, [self.kafka.TopicPartition(*one, first[one]) for one in first])


def is_mirrored(acl: Any) -> bool:
    """Return whether an ACL is the same on both sides. Each has its own fences, and list of users and settings.

    With the source's list, the standby's declare.sh would reset a setting that only the source has declared, and
    keep the password of a user whom the source has removed first.
    """
    if acl.principal == records.DECLARED:
        return bool(acl.name.startswith("acl/"))
    return not records.is_fence(acl)


def fields_of(acl: Any) -> dict[str, Any]:
    """Return the fields of an ACL."""
    names = ("restype", "name", "resource_pattern_type", "principal", "host", "operation", "permission_type")
    return {name: getattr(acl, name) for name in names}


def partitions_of(topics: dict[str, Any]) -> set[Partition]:
    """Return all partitions of these topics."""
    return {(name, number) for name, topic in topics.items() for number in topic.partitions}


def restart_failed() -> None:
    """Restart a connector that has failed, and raise its cause."""
    for name, found in connect("GET", "?expand=status").items():
        for part in (found["status"]["connector"], *found["status"]["tasks"]):
            if part["state"] == "FAILED":
                connect("POST", f"/{name}/restart?includeTasks=true&onlyFailed=true")
                raise MirrorFault(f"MirrorMaker has failed: {part['trace'].split('Caused by: ')[-1].splitlines()[0]}")


def follow() -> None:
    """Compare again and again; at once when `replayed` asks."""
    signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
    records.fetch_client()
    mirror = Mirror()
    while True:
        began, pause = time.time(), PAUSE_SECONDS
        try:
            mirror.compare(began)
        except (MirrorFault, OSError, mirror.kafka.KafkaException) as error:
            state, pause = mirror.state, 2
            problem = f"Kafka Connect does not answer: {error}" if isinstance(error, OSError) else str(error)
            if problem != state.problem:
                print(problem, flush=True)
            state.problem, state.failing_since = problem, state.failing_since or time.time()
            mirror.recover(error)
        mirror.state.save()
        end = time.time() + pause
        while time.time() < end and not (ASKED.exists() and ASKED.stat().st_mtime > began):
            time.sleep(0.1)


def replayed(position: str) -> None:
    """Exit with 0 if the standby soon reaches a position; else print how far it is.

    A position is the source's cluster ID, which stands for now, or that and a token, for when this was first asked.
    """
    (source, _, token), end = position.partition(","), time.time() + ANSWER_SECONDS
    first = ASKED.with_suffix(f".{token}") if token else ASKED
    if not (token and first.exists()):
        first.touch()
        ASKED.touch()
    asked = first.stat().st_mtime
    while (state := MirrorState.load()).complete < asked:
        if state.problem and time.time() > state.failing_since + PATIENCE_SECONDS:
            sys.exit(state.problem)
        if time.time() > end:
            print(*([f"{state.complete:.0f}"] if state.complete else []), f"{state.left or 0} records left", sep="\n")
            sys.exit(BEHIND)
        time.sleep(0.1)
    if state.source != source:
        sys.exit(WRONG_ADDRESS)


def probe() -> None:
    """Fail unless the source answers and MirrorMaker runs."""
    if (state := MirrorState.load()).problem or state.left is None:
        sys.exit(state.problem or "The mirror has not reached the source yet.")


if __name__ == "__main__":
    verbs: dict[str, Callable[..., None]] = {"follow": follow, "replayed": replayed, "probe": probe}
    verbs[sys.argv[1]](*sys.argv[2:])
