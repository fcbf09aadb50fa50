"""keys.py check | copy | finish | reopen | cancel | discard: imports the keys of a running Redis or Valkey.

Providers forbid replication, so keys are read one by one. `finish` copies again, and compares their content.
"""

from __future__ import annotations

import os
import re
import socket
import ssl
import sys
import time
from collections.abc import Iterator

from hooks import BATCH, ValkeyConnection

# Redis and Valkey share the encodings of version 11 of RDB, the last of which is 21. Their later versions differ.
SHARED_VERSION, LAST_SHARED_TYPE, POLYNOMIAL = 11, 21, 0x95AC9329AC4BC9B5
READERS: dict[bytes, tuple[str, ...]] = {
    b"string": ("GET",), b"list": ("LRANGE", "0", "-1"), b"set": ("SMEMBERS",), b"hash": ("HGETALL",),
    b"zset": ("ZRANGE", "0", "-1", "WITHSCORES"), b"stream": ("XRANGE", "-", "+"),
}  # fmt: skip
PROBE = b"anywhere:probe:"


class SourceConnection(ValkeyConnection):
    """A connection to the source. With sslmode=require, its certificate is not verified."""

    def __init__(self) -> None:
        host, given = os.environ["SOURCE_HOST"], os.environ
        connection = socket.create_connection((host, int(given["SOURCE_PORT"] or 6379)), timeout=15)
        if given["SOURCE_SCHEME"] in ("rediss", "valkeys"):
            context = ssl.create_default_context()
            if given["SOURCE_SSLMODE"] == "require":
                context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
            connection = context.wrap_socket(connection, server_hostname=host)
        connection.settimeout(120)
        self.stream = connection.makefile("rwb")
        if password := given["SOURCE_PASSWORD"]:
            self.ask("AUTH", *([] if given["SOURCE_USER"] in ("", "default") else [given["SOURCE_USER"]]), password)


def facts(server: ValkeyConnection) -> dict[str, str]:
    """Return what INFO says."""
    return dict(re.findall(r"(?m)^(\w+):(.*?)\r?$", server.ask("INFO").decode(errors="replace")))


def batches(server: ValkeyConnection, other: ValkeyConnection) -> Iterator[list[bytes]]:
    """Yield the keys of a server, with their database selected on both."""
    for database in re.findall(rb"db(\d+):keys", server.ask("INFO", "keyspace")):
        cursor = None
        server.ask("SELECT", database)
        other.ask("SELECT", database)
        while cursor != b"0":
            cursor, keys = server.ask("SCAN", cursor or 0, "COUNT", BATCH)
            yield [key for key in keys if not key.startswith(PROBE)]


def check(own: ValkeyConnection) -> None:
    """Print the findings; exit at a blocker."""
    if os.environ["REPLACE"] != "yes" and any(batches(own, own)):
        sys.exit("blocker: This service has keys. Import into a new service.")
    try:
        theirs = facts(SourceConnection())
    except ssl.SSLCertVerificationError as error:
        sys.exit(f"blocker: Its certificate is not trusted: {error.verify_message}. Add ?sslmode=require to accept it.")
    except (OSError, SystemExit) as error:
        sys.exit(f"blocker: The source does not admit this cluster: {error}")
    keys = sum(int(re.split("[=,]", text)[1]) for name, text in theirs.items() if re.fullmatch(r"db\d+", name))
    engine = next(name for name in ("valkey", "redis") if f"{name}_version" in theirs)
    size = int(theirs.get("used_memory_dataset", 0))
    print(f"note: The source is {engine.title()} {theirs[f'{engine}_version']}, with {keys} keys in {size >> 20} MB.")
    if theirs.get("cluster_enabled") == "1":
        sys.exit("blocker: The source runs in cluster mode, which cannot be imported.")
    if 0 < int(facts(own)["maxmemory"]) < size:
        sys.exit("blocker: The keys do not fit into the memory of this service. Raise resources.memory.")
    print("warning: The source cannot be followed or made read-only. Stop its writers before you finish.")
    print("note: All its numbered databases are imported. Users and functions are not.")
    print(f"pause: {3 + keys // 5000}")


def restamped(value: bytes) -> bytes:
    """Return a DUMP with the shared version in its footer. The checksum is linear, so only the change is summed."""
    change = int.from_bytes(value[-10:-8], "little") ^ SHARED_VERSION
    for _ in range(16):
        change = change >> 1 ^ (POLYNOMIAL if change & 1 else 0)
    checksum = int.from_bytes(value[-8:], "little") ^ change
    return value[:-10] + SHARED_VERSION.to_bytes(2, "little") + checksum.to_bytes(8, "little")


def load(own: ValkeyConnection, source: SourceConnection) -> None:
    """Replace the keys with those of the source, each with the time that it has left."""
    print("step: Copying the keys", flush=True)
    own.ask("FLUSHALL")
    is_valkey = "valkey_version" in facts(source)
    for keys in batches(source, own):
        replies, commands = source.ask_all([(verb, key) for key in keys for verb in ("DUMP", "PTTL")]), []
        for key, value, left in zip(keys, replies[::2], replies[1::2], strict=True):
            if value is None or left in (0, -2):
                continue
            if value[0] > LAST_SHARED_TYPE and not is_valkey:
                sys.exit(f"The key {key[:100]!r} has an encoding that only Redis has.")
            value = value if value[0] > LAST_SHARED_TYPE else restamped(value)  # noqa: PLW2901
            commands.append(("RESTORE", key, max(left, 0), value, "REPLACE"))
        own.ask_all(commands)


def contents(server: ValkeyConnection, keys: list[bytes]) -> list[object]:
    """Return the content of each key, whatever its encoding; None for one that is missing."""
    kinds = server.ask_all([("TYPE", key) for key in keys])
    readers = [READERS.get(kind, ("DUMP",)) for kind in kinds]
    found = server.ask_all([(verb, key, *rest) for key, (verb, *rest) in zip(keys, readers, strict=True)])
    for number, (kind, value) in enumerate(zip(kinds, found, strict=True)):
        if kind == b"set":
            found[number] = set(value)
        elif kind in (b"hash", b"zset"):
            found[number] = dict(zip(value[::2], map(float if kind == b"zset" else bytes, value[1::2]), strict=True))
    return found


def compare(own: ValkeyConnection, source: SourceConnection) -> None:
    """Exit unless both have the same keys and content. A key that is about to expire may be on one side only."""
    print("step: Comparing all keys", flush=True)
    count = 0
    for server, other in ((source, own), (own, source)):
        for keys in batches(server, other):
            count += len(keys) if server is own else 0
            if server is source:
                pairs = zip(contents(source, keys), contents(own, keys), strict=True)
                equal = [theirs == copied for theirs, copied in pairs]
            else:
                equal = source.ask_all([("EXISTS", key) for key in keys])
            for key in (key for key, is_equal in zip(keys, equal, strict=True) if not is_equal):
                if not all(left == -2 or 0 <= left < 5000 for left in (own.ask("PTTL", key), source.ask("PTTL", key))):
                    sys.exit(f"The key {key[:100]!r} differs from the source. Stop its writers, and finish again.")
    print(f"note: {count} keys are equal.")


def main(verb: str) -> None:
    """Run a verb. The source is never changed, so there is nothing to reopen or cancel."""
    if verb in ("reopen", "cancel"):
        return
    own, began = ValkeyConnection(os.environ["HOST"]), time.monotonic()
    if verb == "check":
        check(own)
    elif verb == "discard":
        own.ask("FLUSHALL")
    elif verb == "copy":
        load(own, SourceConnection())
        print(f"pause: {3 + 3 * round(time.monotonic() - began)}")
    else:
        load(own, source := SourceConnection())
        compare(own, source)
        print(f"cut-over: {time.monotonic() - began:.1f}\nfinished: yes")


if __name__ == "__main__":
    try:
        main(sys.argv[1])
    except OSError as error:
        sys.exit(f"A connection failed: {error}")
