"""A connection to one server, by version 4 of the native protocol. cqlsh and its driver take seconds to load."""

from __future__ import annotations

import io
import json
import os
import socket
import struct
import time
from typing import Any

PORT = 9042
ERROR, STARTUP, QUERY, AUTH_RESPONSE = 0x00, 0x01, 0x07, 0x0F
ROWS, SCHEMA_CHANGE = 2, 5
HAS_WARNINGS, LOCAL_QUORUM = 0x08, 6
BAD_CREDENTIALS, SYNTAX_ERROR, INVALID, BAD_CONFIGURATION = 0x0100, 0x2000, 0x2200, 0x2300
HEADER = struct.Struct(">BBhBi")  # version, flags, stream, opcode, length
AGREEMENT_SECONDS = 10


class CqlError(Exception):
    """The server's answer to a request that has failed."""

    def __init__(self, code: int, message: str) -> None:
        super().__init__(message)
        self.code = code
        # A server that cannot read the roles answers with the same code.
        self.is_login_refused = code == BAD_CREDENTIALS and "Unable to perform" not in message


class CqlConnection:
    """A connection that has logged in. Its methods raise CqlError and OSError."""

    def __init__(self, host: str, login: str, password: str) -> None:
        with socket.create_connection((host, PORT), timeout=3) as connection:  # it stays open with the stream
            connection.settimeout(60)
            self.stream = connection.makefile("rwb")
        try:
            self._request(STARTUP, b"\0\1" + _sized("CQL_VERSION", 2) + _sized("3.0.0", 2))
            self._request(AUTH_RESPONSE, _sized(f"\0{login}\0{password}", 4))
        except CqlError:
            self.stream.close()
            raise

    def __enter__(self) -> CqlConnection:
        return self

    def __exit__(self, *_: object) -> None:
        self.stream.close()

    def execute(self, statement: str) -> list[dict[str, Any]]:
        """Run a statement at LOCAL_QUORUM, and return the rows if it is a SELECT JSON."""
        body = self._request(QUERY, _sized(statement, 4) + struct.pack(">HB", LOCAL_QUORUM, 0))
        kind = _number(body, 4)
        if kind == SCHEMA_CHANGE:
            self._await_agreement()
        if kind != ROWS:
            return []
        body.read(8)  # flags, and the number of columns: one
        for _ in ("keyspace", "table", "column"):
            _text(body, 2)
        body.read(2)  # its type
        return [json.loads(_text(body, 4)) for _ in range(_number(body, 4))]

    def _await_agreement(self) -> None:
        """Wait until all servers have the schema, for a limited time: one may be down."""
        end = time.monotonic() + AGREEMENT_SECONDS
        while time.monotonic() < end:
            [own] = self.execute("SELECT JSON schema_version FROM system.local")
            if all(peer == own for peer in self.execute("SELECT JSON schema_version FROM system.peers")):
                return
            time.sleep(0.2)

    def _request(self, opcode: int, payload: bytes) -> io.BytesIO:
        self.stream.write(HEADER.pack(4, 0, 0, opcode, len(payload)) + payload)
        self.stream.flush()
        _, flags, _, answer, length = HEADER.unpack(self._read(HEADER.size))
        body = io.BytesIO(self._read(length))
        if flags & HAS_WARNINGS:
            for _ in range(_number(body, 2)):
                _text(body, 2)
        if answer == ERROR:
            raise CqlError(_number(body, 4), _text(body, 2))
        return body

    def _read(self, length: int) -> bytes:
        data = self.stream.read(length)
        if len(data) < length:
            raise ConnectionError("The server has closed the connection.")
        return data


def _sized(text: str, width: int) -> bytes:
    return len(text.encode()).to_bytes(width, "big") + text.encode()


def _number(body: io.BytesIO, width: int) -> int:
    return int.from_bytes(body.read(width), "big")


def _text(body: io.BytesIO, width: int) -> str:
    return body.read(_number(body, width)).decode()


def identifier(name: str) -> str:
    """Return the name of a keyspace as CQL."""
    return '"' + name.replace('"', '""') + '"'


def literal(text: str) -> str:
    """Return a text, or the name of a role, as CQL."""
    return "'" + text.replace("'", "''") + "'"


def listening_servers() -> list[str]:
    """Return the addresses of the servers that take clients."""
    servers = []
    for address in sorted(socket.gethostbyname_ex(os.environ["DOMAIN"])[2]):
        with socket.socket() as attempt:
            attempt.settimeout(3)
            if attempt.connect_ex((address, PORT)) == 0:
                servers.append(address)
    return servers
