"""hooks.py export | import | count: the keys of a cluster as lines of DATABASE EXPIRY KEY VALUE.

Key and value are in Base64. The import may be repeated, and the new cluster may have its slots anywhere.
"""

from __future__ import annotations

import os
import re
import socket
import sys
from base64 import b64decode, b64encode
from binascii import crc_hqx
from collections.abc import Iterator, Sequence
from functools import cache
from pathlib import Path
from typing import Any

SLOTS, BATCH = 16384, 100
HEADER = b"# Keys of Valkey\n"  # a cluster without keys has a backup too


class ValkeyConnection:
    """A connection of the application's user."""

    def __init__(self, host: str) -> None:
        self.stream = socket.create_connection((host, 6379), timeout=120).makefile("rwb")
        user = re.findall(r"(?m)^user (\S+) on .* \+@all$", Path("/auth/users.acl").read_text())[0]
        self.ask("AUTH", user, Path("/auth/password").read_bytes())

    def ask(self, *command: bytes | str | int) -> Any:
        """Return the reply to a command."""
        return self.ask_all([command])[0]

    def ask_all(self, commands: Sequence[Sequence[bytes | str | int]]) -> list[Any]:
        """Return the replies to commands that are sent together; exit at an error."""
        for command in commands:
            words = [word if isinstance(word, bytes) else str(word).encode() for word in command]
            self.stream.write(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(one), one) for one in words))
        self.stream.flush()
        return [self._reply() for _ in commands]

    def _reply(self) -> Any:
        line = self.stream.readline()
        kind, rest = line[:1], line[1:-2]
        if kind in (b"-", b""):
            sys.exit(rest.decode(errors="replace") or "The server has closed the connection.")
        if kind == b"+":
            return rest
        if kind == b":":
            return int(rest)
        if int(rest) < 0:
            return None
        if kind == b"*":
            return [self._reply() for _ in range(int(rest))]
        return self.stream.read(int(rest) + 2)[:-2]


def owners() -> list[str]:
    """Return the primary of each slot; exit unless all have one."""
    found = [""] * SLOTS
    for first, last, primary, *_ in ValkeyConnection(os.environ["HOST"]).ask("CLUSTER", "SLOTS"):
        found[first : last + 1] = [primary[0].decode()] * (last + 1 - first)
    if "" in found:
        sys.exit("Some slots have no primary.")
    return found


def exported() -> Iterator[bytes]:
    """Yield the keys of every primary. Keys that move meanwhile could be missed, so that fails the export."""
    before, holds = owners(), 0
    yield HEADER
    for server in map(ValkeyConnection, sorted(set(before))):
        lasting = 0
        for database in re.findall(rb"db(\d+):keys", server.ask("INFO", "keyspace")):
            server.ask("SELECT", database)
            cursor = None
            while cursor != b"0":
                cursor, keys = server.ask("SCAN", cursor or 0, "COUNT", BATCH)
                ends = server.ask_all([("PEXPIRETIME", key) for key in keys])
                for key, end, value in zip(keys, ends, server.ask_all([("DUMP", key) for key in keys]), strict=True):
                    if value is not None and end != -2:
                        lasting += end == -1
                        yield b"%s %d %s %s\n" % (database, max(end, 0), b64encode(key), b64encode(value))
        sizes = re.findall(rb"keys=(\d+),expires=(\d+)", server.ask("INFO", "keyspace"))
        holds += min(lasting, sum(int(keys) - int(expiring) for keys, expiring in sizes))  # SCAN may repeat a key
        if re.search(rb"\[\d+-[<>]-", server.ask("CLUSTER", "NODES")):
            sys.exit("Slots are being moved. Back up again when that has ended.")
    if owners() != before:
        sys.exit("Slots have moved during the export. Back up again.")
    print(f"Holds at least: {holds} keys", file=sys.stderr)


def records() -> Iterator[tuple[bytes, bytes, bytes, bytes]]:
    """Yield the database, expiry, key and value of each line."""
    sys.stdin.buffer.readline()
    for line in sys.stdin.buffer:
        database, end, key, value = line.rstrip(b"\n").split(b" ")
        yield database, end, b64decode(key), b64decode(value)


def load() -> None:
    """Write each key to the primary of its slot. Exit if a server has dropped keys to make room."""
    primaries, server = owners(), cache(ValkeyConnection)
    batches: dict[str, list[Sequence[bytes | str]]] = {host: [] for host in set(primaries)}

    def evicted() -> int:
        return sum(int(re.findall(rb"\bevicted_keys:(\d+)", server(host).ask("INFO", "stats"))[0]) for host in batches)

    before = evicted()
    for database, end, key, value in records():
        tag = re.match(rb"[^{]*\{([^}]+)\}", key)
        host = primaries[crc_hqx(tag[1] if tag else key, 0) % SLOTS]
        batches[host] += [("SELECT", database), ("RESTORE", key, end, value, "REPLACE", "ABSTTL")]
        if len(batches[host]) >= 2 * BATCH or len(value) > 2**20:
            server(host).ask_all(batches[host])
            batches[host].clear()
    for host, batch in batches.items():
        server(host).ask_all(batch)
    if lost := evicted() - before:
        sys.exit(f"The servers have evicted {lost} keys for lack of memory. Raise resources.memory.")


def main(action: str) -> None:
    """Run a hook."""
    if action == "export":
        sys.stdout.buffer.writelines(exported())
    elif action == "import":
        load()
    else:
        print(sum(1 for _ in records()))


if __name__ == "__main__":
    main(sys.argv[1])
