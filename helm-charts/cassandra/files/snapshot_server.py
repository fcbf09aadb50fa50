"""Runs beside a server, and gives the backup jobs its SSTables, or takes theirs. They have no access to its volume.

POST /snapshots/TAG takes a snapshot and lists it, GET /snapshots/TAG/KEYSPACE/FOLDER/FILE reads it, DELETE removes it.
GET /room has the usable bytes. PUT /staged/KEYSPACE/TABLE/FILE stores a file; DELETE /staged removes all.
POST /import, /cleanup, /compact and /repair, each with /KEYSPACE/TABLE, run that command of nodetool.
"""

from __future__ import annotations

import hashlib
import hmac
import json
import os
import re
import shutil
import socket
import subprocess
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import cql

PORT, CHUNK = 7080, 2**20
VOLUME = Path("/var/lib/cassandra")
DATA, STAGED = VOLUME / "data", VOLUME / "staged"
PATH = re.compile(r"(/\w[\w.+-]*)+", re.ASCII)
RESERVE = 128 * 2**20  # a server stops when its commit log has no room


def token() -> str:
    """Return what a request has to show: only those who know the superuser's password can."""
    return hashlib.sha256(b"snapshots " + Path("/auth/admin-password").read_bytes()).hexdigest()


def nodetool(*arguments: str | Path) -> None:
    """Run a command; raise OSError with the start of its output."""
    ran = subprocess.run(["nodetool", *arguments], capture_output=True, text=True, check=False)
    if ran.returncode:
        raise OSError(f"nodetool {arguments[0]}: {' '.join((ran.stderr or ran.stdout).split())[:300]}")


def staged(keyspace: str, table: str) -> Path:
    """Return the folder of an import. Without an ID in its name, Cassandra would skip the files of indexes."""
    return STAGED / keyspace / f"{table}-{'0' * 32}"


def take_snapshot(tag: str) -> list[tuple[str, str, str, int]]:
    """Return keyspace, folder, name and size of each file. The snapshot of a job that was killed expires."""
    socket.create_connection((os.environ["POD_IP"], cql.PORT), timeout=10).close()  # else it is joining, or has left
    nodetool("snapshot", "-t", tag, "--ttl", "25h")
    files = sorted(DATA.glob(f"*/*/snapshots/{tag}/*-*-*"))  # the components of SSTables
    return [(file.parts[-5], file.parts[-4], file.name, file.stat().st_size) for file in files]


class SnapshotHandler(BaseHTTPRequestHandler):
    """One request."""

    timeout = 10

    def _serve(self) -> None:
        if not hmac.compare_digest(self.headers.get("Authorization", "").encode(), token().encode()):
            self._answer(HTTPStatus.FORBIDDEN, "The superuser's password differs.")
            return
        self.connection.settimeout(7200)  # restic may wait an hour for its lock
        words = self.path.split("/")[1:] if PATH.fullmatch(self.path) else []
        match [self.command, *words]:
            case ["GET", "snapshots", tag, keyspace, folder, name]:
                self._send(DATA / keyspace / folder / "snapshots" / tag / name)
            case request:
                try:
                    self._answer(HTTPStatus.OK, self._act(request))
                except OSError as error:
                    self._answer(HTTPStatus.INTERNAL_SERVER_ERROR, str(error))

    do_GET = do_POST = do_PUT = do_DELETE = _serve  # noqa: N815

    def _act(self, request: list[str]) -> Any:
        match request:
            case ["POST", "snapshots", tag]:
                return take_snapshot(tag)
            case ["DELETE", "snapshots", tag]:
                nodetool("clearsnapshot", "-t", tag)
            case ["GET", "room"]:
                return shutil.disk_usage(VOLUME).free - RESERVE
            case ["PUT", "staged", keyspace, table, name]:
                self._receive(staged(keyspace, table) / name)
            case ["DELETE", "staged"]:
                shutil.rmtree(STAGED, ignore_errors=True)
            case ["POST", "import", keyspace, table]:  # it verifies the checksums, and moves the files
                nodetool("import", "--no-tokens", keyspace, table, staged(keyspace, table))
                if left := list(staged(keyspace, table).glob("*-Data.db")):
                    raise OSError(f"{left[0].name} of {keyspace}.{table} was not imported.")
                shutil.rmtree(STAGED)
            case ["POST", "cleanup" | "compact" as command, keyspace, table]:
                nodetool(command, keyspace, table)
            case ["POST", "repair", keyspace, table]:
                nodetool("repair", "--full", keyspace, table)
            case _:
                raise OSError("There is no such request.")
        return None

    def _receive(self, path: Path) -> None:
        path.parent.mkdir(parents=True, exist_ok=True)
        left = int(self.headers["Content-Length"])
        with path.open("wb") as file:
            while left:
                if not (chunk := self.rfile.read(min(left, CHUNK))):
                    raise OSError(f"{path.name} breaks off.")
                left -= file.write(chunk)
            file.flush()
            os.fsync(file)

    def _send(self, path: Path) -> None:
        with path.open("rb") as file:
            self._begin(HTTPStatus.OK, path.stat().st_size)
            self.connection.sendfile(file)

    def _answer(self, status: HTTPStatus, value: Any) -> None:
        self._begin(status, len(body := json.dumps(value).encode()))
        self.wfile.write(body)

    def _begin(self, status: HTTPStatus, length: int) -> None:
        self.send_response_only(status)
        self.send_header("Content-Length", str(length))
        self.end_headers()


if __name__ == "__main__":
    ThreadingHTTPServer((os.environ["POD_IP"], PORT), SnapshotHandler).serve_forever(poll_interval=60)
