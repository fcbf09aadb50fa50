"""verbs.py VERB: what the portal and the conformance suite ask of RabbitMQ.

Users and definitions go through the HTTP API as admin. Messages go through AMQP 0-9-1, as the user of /binding.
"""

import base64
import itertools
import json
import os
import re
import socket
import ssl
import struct
import sys
import time
import urllib.error
import urllib.parse
import urllib.request
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any

PROBE, LEDGER = "anywhere.probe", "anywhere.ledger"
TLS_PORT = 5671
DECLARED = "anywhere"  # the tag of the users that `declare` owns
RECORD = "anywhere.login."  # before a login's name: a user that cannot sign in, whose tag is the login's declared level
# For each level: its tags, and what it may configure, write and read.
ACCESS = {
    "read": (["management"], "", "", ".*"),
    "write": (["management"], "", ".*", ".*"),
    "owner": (["policymaker", "monitoring"], ".*", ".*", ".*"),
}
# The class and the method of AMQP's frames.
START, START_OK, TUNE, TUNE_OK, OPEN, OPEN_OK = (10, 10), (10, 11), (10, 30), (10, 31), (10, 40), (10, 41)
CLOSE, CLOSE_OK, BLOCKED = (10, 50), (10, 51), (10, 60)
CHANNEL, CHANNEL_OK, CHANNEL_CLOSE, DECLARE, DECLARE_OK = (20, 10), (20, 11), (20, 40), (50, 10), (50, 11)
QOS, QOS_OK, CONSUME, CONSUME_OK, PUBLISH, DELIVER = (60, 10), (60, 11), (60, 20), (60, 21), (60, 40), (60, 60)
GET, GET_OK, ACK, CONFIRM, CONFIRM_OK = (60, 70), (60, 71), (60, 80), (85, 10), (85, 11)
SURPRISES = {
    (60, 50): "the queue is gone",
    (60, 72): "the message that was published is missing",
    (60, 120): "the queue has refused the message",
}


class BrokerRefused(Exception):
    """The server has answered, but not as wanted."""


def short(text: str) -> bytes:
    """Return a short string of AMQP."""
    return bytes([len(text)]) + text.encode()


def long(data: bytes) -> bytes:
    """Return a long string of AMQP; a table is one too."""
    return struct.pack(">I", len(data)) + data


class QuorumQueue:
    """A connection to one quorum queue, with publisher confirms. The queue is declared if it is missing."""

    def __init__(self, name: str, seconds: int, *, prefers_tls: bool = False) -> None:
        # Resolved once, so that a rotation cannot change the password between two reads.
        binding = Path("/binding/host").resolve().parent
        host, port, user, password = ((binding / key).read_text() for key in ("host", "port", "username", "password"))
        self.name = name
        uses_tls = prefers_tls and (binding / "ca.crt").exists()
        self.socket = socket.create_connection((host, TLS_PORT if uses_tls else int(port)), timeout=2)
        self.socket.settimeout(seconds)
        if uses_tls:
            context = ssl.create_default_context(cafile=binding / "ca.crt")
            self.socket = context.wrap_socket(self.socket, server_hostname=host)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.stream = self.socket.makefile("rb")
        self.socket.sendall(b"AMQP\0\0\x09\x01")
        self.expect(START)
        understood = short("connection.blocked") + b"t\1" + short("authentication_failure_close") + b"t\1"
        client = long(short("capabilities") + b"F" + long(understood))
        self.send(START_OK, client + short("PLAIN") + long(f"\0{user}\0{password}".encode()) + short("en_US"))
        self.send(TUNE_OK, self.expect(TUNE)[:6] + b"\0\0")  # the server's limits, without heartbeats
        self.call(OPEN, short("/") + b"\0\0", OPEN_OK)
        self.call(CHANNEL, b"\0", CHANNEL_OK)
        self.call(CONFIRM, b"\0", CONFIRM_OK)
        # By default a message is dropped after twenty deliveries, and each `read` is one.
        arguments = short("x-queue-type") + b"S" + long(b"quorum") + short("x-delivery-limit") + b"b\xff"
        self.call(DECLARE, b"\0\0" + short(name) + b"\2" + long(arguments), DECLARE_OK)  # durable

    def _write(self, kind: int, channel: int, payload: bytes) -> None:
        self.socket.sendall(struct.pack(">BH", kind, channel) + long(payload) + b"\xce")

    def _read(self) -> bytes:
        if len(head := self.stream.read(7)) < 7:
            raise BrokerRefused("the server has closed the connection")
        return self.stream.read(int.from_bytes(head[3:]) + 1)[:-1]

    def send(self, method: tuple[int, int], arguments: bytes) -> None:
        """Send a method. Those of the connection have the channel 0."""
        self._write(1, int(method[0] != START[0]), struct.pack(">HH", *method) + arguments)

    def expect(self, wanted: tuple[int, int]) -> bytes:
        """Return the arguments of the next method. Raise BrokerRefused if it is another one."""
        payload = self._read()
        method, arguments = struct.unpack(">HH", payload[:4]), payload[4:]
        if method == BLOCKED:
            print(f"RabbitMQ blocks publishers: it is {arguments[1:].decode()}.", file=sys.stderr)
            sys.exit(75)
        if method in (CLOSE, CHANNEL_CLOSE):
            raise BrokerRefused(arguments[3:-4].decode(errors="replace"))
        if method != wanted:
            raise BrokerRefused(SURPRISES.get(method, f"it has sent the method {method}"))
        return arguments

    def call(self, method: tuple[int, int], arguments: bytes, answer: tuple[int, int]) -> None:
        """Send a method and wait for its answer."""
        self.send(method, arguments)
        self.expect(answer)

    def publish(self, text: str) -> None:
        """Return once a majority of the queue's members has the message on disk."""
        self.send(PUBLISH, b"\0\0" + short("") + short(self.name) + b"\1")  # mandatory
        self._write(2, 1, struct.pack(">HHQHB", PUBLISH[0], 0, len(text), 0x1000, 2))  # persistent
        self._write(3, 1, text.encode())
        self.expect(ACK)

    def body(self) -> str:
        """Return the message that follows a delivery. Ours fit into one frame."""
        self._read()
        return self._read().decode()

    def deliveries(self) -> Iterator[tuple[bytes, str]]:
        """Yield the tag and the text of each message. Those that are not acknowledged return to the queue."""
        self.call(QOS, struct.pack(">IHB", 0, 65535, 0), QOS_OK)
        self.call(CONSUME, b"\0\0" + short(self.name) + short("c") + b"\0" + long(b""), CONSUME_OK)
        while True:
            yield self.expect(DELIVER)[2:10], self.body()

    def close(self) -> None:
        """Close the connection in order, which keeps a warning out of the server's log."""
        self.send(CLOSE, b"\0\xc8" + short("") + bytes(4))
        while self._read() != struct.pack(">HH", *CLOSE_OK):
            pass


def probe() -> None:
    """Publish a message and take one. It may be that of another probe, which then takes this one."""
    queue = QuorumQueue(PROBE, seconds=8)
    queue.publish("written")
    queue.call(GET, b"\0\0" + short(PROBE) + b"\1", GET_OK)
    queue.body()
    queue.close()


def write() -> None:
    """Publish numbers, and print each once it is confirmed."""
    queue, first = QuorumQueue(LEDGER, seconds=4, prefers_tls=True), int(os.environ["FIRST"])
    for number in itertools.count(first):
        queue.publish(str(number))
        print(number, flush=True)
        time.sleep(0.1)


def read() -> None:
    """Print the numbers up to a mark that is published first, and leave them in the queue."""
    queue, mark = QuorumQueue(LEDGER, seconds=30, prefers_tls=True), f"mark {uuid.uuid4()}"
    queue.publish(mark)
    for tag, text in queue.deliveries():
        if text == mark:
            queue.send(ACK, tag + b"\0")
            break
        if text.isdigit():
            print(text)
    queue.close()


def api(method: str, path: str, body: object = None) -> Any:
    """Return the answer of the HTTP API. Raise BrokerRefused with its reason for an error."""
    login = base64.b64encode(b"admin:" + Path("/auth/admin-password").read_bytes()).decode()
    request = urllib.request.Request(
        f"http://{os.environ['HOST']}:15672/api/{path}",
        data=None if body is None else json.dumps(body).encode(),
        headers={"Authorization": f"Basic {login}", "Content-Type": "application/json"},
        method=method,
    )
    try:
        with urllib.request.urlopen(request, timeout=3600 if path == "definitions" else 20) as answer:
            return json.loads(answer.read() or "null")
    except urllib.error.HTTPError as error:
        raise BrokerRefused(f"{method} {path}: {error.code} {error.read(500).decode(errors='replace')}") from None


def pass_on(source: dict[str, Any], login: str) -> None:
    """Copy the limits and permissions of a user's other login to the new one."""
    for limit, value in source["limits"].items():
        api("PUT", f"user-limits/{login}/{limit}", {"value": value})
    for kind in ("topic-permissions", "permissions"):
        for entry in api("GET", f"users/{source['name']}/{kind}"):
            api("PUT", f"{kind}/{urllib.parse.quote(entry['vhost'], safe='')}/{login}", entry | {"user": login})


def declared_levels(users: dict[str, Any]) -> dict[str, str]:
    """Return the level that each login was last given. Its own tags cannot tell, since people replace them."""
    records = {name.removeprefix(RECORD): user for name, user in users.items() if name.startswith(RECORD)}
    return {login: tag for login, user in records.items() for tag in user["tags"] if tag in ACCESS and login in users}


def owned(users: dict[str, Any]) -> set[str]:
    """Return the names of the users that `declare` has made."""
    return {*declared_levels(users), *(name for name, user in users.items() if DECLARED in user["tags"])}


def wait_for_servers() -> None:
    """Return once all servers have joined. No client signs in before, so that the first queues get all their copies."""
    for attempt in itertools.count():
        try:
            if (joined := len(api("GET", "nodes?columns=name"))) >= int(os.environ["REPLICAS"]):
                break
            raise BrokerRefused(f"only {joined} of {os.environ['REPLICAS']} servers have joined")
        except (OSError, BrokerRefused):
            if attempt > 600:
                raise
            time.sleep(1)


def declare() -> None:
    """Make the users match the declarations. Those that somebody has created by hand stay.

    A login keeps what was changed by hand, and passes it on at a rotation. Another level resets the tags and `/`.
    """
    wait_for_servers()
    lines = [line.split() for line in Path("/auth/declarations").read_text().splitlines()]
    logins = {words[1]: words[2:5] for words in lines if words[0] == "login"}
    users = {user["name"]: user for user in api("GET", "users")}
    levels = declared_levels(users)
    for login, (password, user, access) in logins.items():
        source = next((name for name in (login, user, f"{user}_b") if name in levels), login)
        tags, *patterns = ACCESS[access]
        if is_unchanged := levels.get(source) == access:
            tags = [tag for tag in users[source]["tags"] if tag != DECLARED]
        if source != login and login in users:  # left by an interrupted attempt
            api("DELETE", f"users/{login}")
        api("PUT", f"users/{login}", {"password": password, "tags": [*tags, DECLARED]})
        if source != login:
            pass_on(users[source], login)
        if not is_unchanged:
            api("PUT", f"permissions/%2F/{login}", dict(zip(("configure", "write", "read"), patterns, strict=True)))
    for login, (_, _, access) in logins.items():
        api("PUT", f"users/{RECORD}{login}", {"password_hash": "", "tags": [access, DECLARED]})
    for name in sorted(owned(users), key=lambda name: name.startswith(RECORD)):
        if name.removeprefix(RECORD) not in logins:
            api("DELETE", f"users/{name}")
    print(f"Logins: {', '.join(logins)}.")


def definitions() -> dict[str, Any]:
    """Return the definitions without what each service has of its own: its name, the chart's users and the probe."""
    found = api("GET", "definitions")
    own = {"admin", *owned({user["name"]: user for user in found["users"]})}
    for kind, key, names in (
        ("users", "name", own),
        ("queues", "name", {PROBE}),
        ("exchanges", "name", {"amq.rabbitmq.log"}),
        ("global_parameters", "name", {"cluster_name", "cluster_tags", "internal_cluster_id"}),
    ):
        found[kind] = [one for one in found[kind] if one[key] not in names]
    found["permissions"] = [one for one in found["permissions"] if one["user"] not in own or one["vhost"] != "/"]
    return found


def lasting(found: dict[str, Any]) -> set[str]:
    """Return a text for each queue, exchange, binding and policy that the server does not delete by itself."""
    rules = [
        *found["policies"],
        *(one["value"] for one in found["parameters"] if one["component"] == "operator_policy"),
    ]
    may_expire = any("expires" in rule["definition"] for rule in rules)
    queues = [one for one in found["queues"] if not may_expire and "x-expires" not in one["arguments"]]
    queues = [
        one for one in queues if not one["name"].startswith("amq.gen-")
    ]  # named by the server, and never imported
    kept = {f"policy {one['name']} in {one['vhost']}" for one in found["policies"]}
    for kind, listed in (("queue", queues), ("exchange", found["exchanges"])):
        kept |= {
            f"{kind} {one['name']} in {one['vhost']}" for one in listed if one["durable"] and not one["auto_delete"]
        }
    for one in found["bindings"]:
        if (target := f"{one['destination_type']} {one['destination']} in {one['vhost']}") in kept:
            kept.add(f"binding {one['routing_key']} from {one['source']} to {target}")
    return kept


def export() -> None:
    """Print the definitions."""
    json.dump(found := definitions(), sys.stdout)
    print(f"Holds at least: {len(lasting(found))} definitions", file=sys.stderr)


def load() -> None:
    """Import definitions. The permissions of a login that this service does not have are left out."""
    given = json.load(sys.stdin)
    users = {user["name"] for user in (*given["users"], *api("GET", "users"))}
    for kind in ("permissions", "topic_permissions"):
        for name in {one["user"] for one in given[kind]} - users:
            print(f"Warning: There is no login {name}, so its {kind} are left out.", file=sys.stderr)
        given[kind] = [one for one in given[kind] if one["user"] in users]
    api("POST", "definitions", given)
    for _ in range(30):  # another server may answer, which learns of them a moment later
        if not (missing := lasting(given) - lasting(definitions())):
            return
        time.sleep(1)
    raise BrokerRefused(f"{len(missing)} are missing, such as the {min(missing)}")


def count() -> None:
    """Print how many definitions an export has."""
    exported = json.load(sys.stdin)
    print(sum(len(exported[kind]) for kind in ("queues", "exchanges", "bindings", "policies")))


def report() -> None:
    """Print a row for each of the longest queues. A queue that is new or down has no numbers."""
    columns = ("name", "vhost", "type", "messages_ready", "messages_unacknowledged", "consumers")
    queues = [one for one in api("GET", f"queues?columns={','.join(columns)}") if one["name"] != PROBE]
    for queue in sorted(queues, key=lambda one: -one.get("messages_ready", 0))[:100]:
        print(*(" ".join(str(queue.get(column, "")).split()) for column in columns), sep="\t")


VERBS = {
    "probe": ("let a client publish and consume", probe),
    "write": ("confirm a message", write),
    "read": ("deliver the messages", read),
    "leader": ("name a leader", lambda: print(re.split("[@.]", api("GET", f"queues/%2F/{LEDGER}")["leader"])[1])),
    "declare": ("take the users", declare),
    "export": ("export its definitions", export),
    "import": ("import the definitions", load),
    "count": ("count the definitions", count),
    "report": ("list its queues", report),
}

if __name__ == "__main__":
    what, verb = VERBS[sys.argv[-1]]
    try:
        verb()
    except (OSError, BrokerRefused) as error:
        sys.exit(f"RabbitMQ does not {what}: {error}")
