"""What a backup job does with the SSTables of a ring, through the snapshot_server.py of each server.

In a backup, the files that one server has of one table are a part: a line of JSON, followed by their bytes.
"""

from __future__ import annotations

import json
import os
import secrets
import socket
import sys
import time
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, suppress
from http import HTTPStatus
from http.client import HTTPConnection
from pathlib import Path
from typing import Any, BinaryIO

from snapshot_server import CHUNK, PORT, token

SECRET_SECONDS = 120  # until a server's pod has a rotated password


class RingServer:
    """A server. Its methods raise OSError."""

    def __init__(self, number: int) -> None:
        self.number, self.name = number, f"{os.environ['HOST'].partition('.')[0]}-{number}"

    def open(self, method: str, path: str, length: int = 0) -> closing[HTTPConnection]:
        """Begin a request."""
        connection = HTTPConnection(f"{self.name}.{os.environ['DOMAIN']}", PORT, timeout=20)
        try:
            connection.request(method, path, headers={"Authorization": token(), "Content-Length": str(length)})
        except OSError as error:
            raise OSError(f"{self.name} does not answer: {error}") from None
        connection.sock.settimeout(None if method == "POST" else 600)  # a compaction may take hours
        connection.sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        return closing(connection)

    def response(self, connection: HTTPConnection) -> Any:
        """Return the response to a request that has succeeded."""
        response = connection.getresponse()
        if response.status != HTTPStatus.OK:
            error = PermissionError if response.status == HTTPStatus.FORBIDDEN else OSError
            raise error(f"{self.name}: {json.load(response)}")
        return response

    def ask(self, method: str, path: str) -> Any:
        """Return the JSON of a request without a body."""
        end = time.monotonic() + SECRET_SECONDS
        while True:
            try:
                with self.open(method, path) as connection:
                    return json.load(self.response(connection))
            except PermissionError:
                if time.monotonic() > end:
                    raise
            time.sleep(3)


def ring_servers() -> list[RingServer]:
    """Return the servers that the ring should have."""
    return [RingServer(number) for number in range(int(Path("/settings/nodes").read_text()))]


def ask_all(servers: list[RingServer], method: str, path: str) -> list[Any]:
    """Ask servers at the same time."""
    with ThreadPoolExecutor(len(servers)) as pool:
        return list(pool.map(lambda server: server.ask(method, path), servers))


def chunks(stream: BinaryIO, length: int) -> Iterator[bytes]:
    """Yield exactly this many bytes."""
    while length:
        if not (chunk := stream.read(min(length, CHUNK))):
            raise OSError("A file breaks off before its end.")
        length -= len(chunk)
        yield chunk


class RingSnapshot:
    """A snapshot that the servers take at the same time, and keep until it is closed."""

    def __init__(self) -> None:
        self.path, self.servers = f"/snapshots/backup-{secrets.token_hex(8)}", ring_servers()
        self.files: dict[tuple[str, str], dict[RingServer, dict[str, int]]] = defaultdict(dict)
        self.failures: list[str] = []
        with ThreadPoolExecutor(len(self.servers)) as pool:
            listings = [pool.submit(server.ask, "POST", self.path) for server in self.servers]
        for server, listing in zip(self.servers, listings, strict=True):
            if error := listing.exception():
                self.failures.append(str(error))
                continue
            for keyspace, folder, name, size in listing.result():
                self.files[keyspace, folder].setdefault(server, {})[name] = size

    def close(self) -> None:
        """Remove it."""
        with suppress(OSError):
            ask_all(self.servers, "DELETE", self.path)

    def check(self, replicas: Mapping[str, int]) -> None:
        """Exit unless it has every write at QUORUM, given the replicas of each keyspace with tables."""
        if not self.failures:
            return
        if len(self.failures) > 1 or min([len(self.servers), *replicas.values()]) < 2:
            sys.exit(f"The other servers may lack rows of one that took no snapshot. {self.failures[0]}")
        print(f"Warning: Writes below QUORUM may be missing with one server. {self.failures[0]}", file=sys.stderr)

    def write(self, tables: Iterable[Mapping[str, Any]], replicas: Mapping[str, int], out: BinaryIO) -> int:
        """Write the parts of tables, as `tables_of` in hooks.py has them, and the end. Return how many have data."""
        total, filled = 0, 0
        for table in tables:
            keyspace, folder = table["part"][0], table["folder"]
            holders = self.files[keyspace, folder]
            filled += bool(holders)
            # The size of the ring if each of its servers has every row, else 0.
            mirrors = len(self.servers) if replicas[keyspace] >= len(self.servers) and not self.failures else 0
            for number, (server, files) in enumerate(holders.items(), 1):
                part = {**table, "server": server.number, "mirrors": mirrors, "files": files}
                part |= {"is_first": number == 1, "is_last": number == len(holders)}
                out.write(json.dumps(part).encode() + b"\n")
                for name, size in files.items():
                    with server.open("GET", f"{self.path}/{keyspace}/{folder}/{name}") as connection:
                        out.writelines(chunks(server.response(connection), size))
                    total += size
        out.write(json.dumps({"end": total}).encode() + b"\n")
        return filled


@contextmanager
def staging(servers: list[RingServer]) -> Iterator[None]:
    """Remove the files of an import that broke off, before and after the block."""
    ask_all(servers, "DELETE", "/staged")
    try:
        yield
    finally:
        with suppress(OSError):
            ask_all(servers, "DELETE", "/staged")


def load_part(part: Mapping[str, Any], stream: BinaryIO, replicas: int) -> None:
    """Import a part into a keyspace with this many replicas.

    Where every server had and gets every row, it goes to the server of the same number; a repair then stands in for the
    hints. Otherwise it goes to all, since the tokens differ. Each drops what it does not own, and merges the rest with
    the table's earlier parts, unless that would merge time windows.
    """
    servers, table, size = ring_servers(), "/".join(part["part"]), sum(part["files"].values())
    is_one_to_one = part["mirrors"] == len(servers) <= replicas
    targets = [servers[part["server"]]] if is_one_to_one else servers
    with staging(targets):
        if (room := min(ask_all(targets, "GET", "/room"))) < size:
            raise OSError(f"A volume lacks {size - room} bytes for {table}. Raise persistence.size, and retry.")
        for name, length in part["files"].items():
            with ExitStack() as stack:
                uploads = [stack.enter_context(one.open("PUT", f"/staged/{table}/{name}", length)) for one in targets]
                for chunk in chunks(stream, length):
                    for upload in uploads:
                        upload.send(chunk)
                for server, upload in zip(targets, uploads, strict=True):
                    server.response(upload).read()
        ask_all(targets, "POST", f"/import/{table}")
    if replicas < len(servers):
        ask_all(targets, "POST", f"/cleanup/{table}")
    if is_one_to_one:
        if part["is_last"] and len(servers) > 1:
            ask_all(targets, "POST", f"/repair/{table}")
    elif not part["is_first"] and not part["has_windows"]:
        ask_all(targets, "POST", f"/compact/{table}")
