"""hooks.py export [rows] | import | count [rows]: the schema, roles and data of a ring.

The stream has lines of JSON: {"format": 2}, the schema, the rows of the roles, the parts of files/sstables.py, and
{"end": BYTES}. With `rows`, and before version 1.11, it has only the schema and the rows of all tables. Their values
stay the bytes that the server sends. The import takes both, and may be repeated. `write` and `read` are the client of
the conformance suite.
"""

from __future__ import annotations

import glob
import json
import os
import re
import shutil
import ssl
import struct
import subprocess
import sys
import time
import zipfile
from base64 import b64decode, b64encode
from collections import deque
from collections.abc import Iterable, Iterator
from contextlib import closing
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any, BinaryIO

ROLE_TABLES = ("roles", "role_members", "role_permissions", "resource_role_permissons_index", "network_permissions")
SYSTEM = ("system", "system_auth", "system_distributed", "system_schema", "system_traces")
WRITES_AT_ONCE = 32
TWENTY_YEARS = 20 * 365 * 86400
DECLARE = Path("/settings/declare.py")  # versions before 1.10 have none
SSTABLES = Path("/settings/sstables.py")  # nor have those before 1.11
BROKEN_OFF = "The backup breaks off before its end."


def use_driver_of_cqlsh() -> None:
    """Make the driver importable: it is in the server's lib folder, or in the environment that cqlsh is in."""
    for archive in glob.glob(os.path.expandvars("$CASSANDRA_HOME/lib/*.zip")):
        folders = {name.split("/")[0] for name in zipfile.ZipFile(archive).namelist()}
        sys.path += [archive, *(f"{archive}/{folder}" for folder in folders)]
    sys.path += map(str, Path(shutil.which("cqlsh") or "").resolve().parents[1].glob("lib/python*/site-packages"))


class RingSession:
    """A session of the superuser in which every value is bytes."""

    def __init__(self) -> None:
        use_driver_of_cqlsh()
        from cassandra import ConsistencyLevel, auth, cluster, cqltypes, policies, protocol, query

        class BytesResult(protocol.ResultMessage):
            @classmethod
            def read_type(cls, *arguments: Any) -> Any:
                protocol.ResultMessage.read_type(*arguments)
                return cqltypes.BytesType

        class BytesHandler(protocol.ProtocolHandler):
            message_types_by_opcode = {
                **protocol.ProtocolHandler.message_types_by_opcode,
                BytesResult.opcode: BytesResult,
            }

        profile = cluster.ExecutionProfile(
            policies.RoundRobinPolicy(), consistency_level=ConsistencyLevel.LOCAL_QUORUM, request_timeout=120,
            row_factory=query.tuple_factory,
        )  # fmt: skip
        self.session = cluster.Cluster(
            [os.environ["HOST"]], protocol_version=4, execution_profiles={cluster.EXEC_PROFILE_DEFAULT: profile},
            auth_provider=auth.PlainTextAuthProvider("admin", Path("/auth/admin-password").read_text()),
            schema_metadata_enabled=False, token_metadata_enabled=False, connect_timeout=60,
            control_connection_timeout=60,
        ).connect()  # fmt: skip
        self.session.client_protocol_handler, self.session.default_fetch_size = BytesHandler, 500
        self.bytes_type, self.pending = cqltypes.BytesType, deque[Any]()
        self.prepared = cache(self._prepare)

    def _prepare(self, cql: str) -> Any:
        statement = self.session.prepare(cql)
        statement.column_metadata = [one._replace(type=self.bytes_type) for one in statement.column_metadata]
        statement.result_metadata = None
        return statement

    def texts(self, cql: str) -> list[list[str]]:
        """Return the rows of a query whose columns are text."""
        return [[value.decode() for value in row] for row in self.session.execute(cql)]

    def replicas(self) -> dict[str, int]:
        """Return the replication factor of each keyspace."""
        rows = self.texts("SELECT keyspace_name, toJson(replication) FROM system_schema.keyspaces")
        factors = {name: json.loads(replication) for name, replication in rows}
        here = os.environ["DATACENTER"]
        return {name: int(one.get(here, one.get("replication_factor", 0))) for name, one in factors.items()}

    def write(self, cql: str, values: list[Any]) -> None:
        """Start a write; `flush` waits for all."""
        self.pending.append(self.session.execute_async(self.prepared(cql), values))
        self.flush(WRITES_AT_ONCE)

    def flush(self, leave: int = 0) -> None:
        """Wait for the oldest writes, and raise their errors."""
        while len(self.pending) > leave:
            self.pending.popleft().result()


def quoted(name: str) -> str:
    """Return a name as CQL."""
    return '"' + name.replace('"', '""') + '"'


def tables_of(ring: RingSession) -> Iterator[dict[str, Any]]:
    """Yield what the parts say about each table and view."""
    for noun, kind in (("table", "TABLE"), ("view", "MATERIALIZED VIEW")):
        columns = f"keyspace_name, {noun}_name, id, gc_grace_seconds, compaction"
        for (text,) in ring.texts(f"SELECT JSON {columns} FROM system_schema.{noun}s"):
            keyspace, name, table_id, grace, compaction = json.loads(text).values()
            if keyspace not in SYSTEM:
                yield {
                    "part": [keyspace, name], "kind": kind, "folder": f"{name}-{table_id.replace('-', '')}",
                    "grace": grace, "has_windows": "TimeWindow" in compaction["class"],
                }  # fmt: skip


def export(ring: RingSession, out: BinaryIO, *, as_rows: bool) -> None:
    """Write the stream. The schema is read after the snapshot, so it knows every column that the files have."""

    def write(lines: Iterable[Any]) -> None:
        out.writelines(json.dumps(line, separators=(",", ":")).encode() + b"\n" for line in lines)

    if as_rows:
        write(exported(ring, only_roles=False))
        return
    with closing(import_module("sstables").RingSnapshot()) as snapshot:
        tables, replicas = list(tables_of(ring)), ring.replicas()
        snapshot.check({table["part"][0]: replicas[table["part"][0]] for table in tables})
        write([{"format": 2}, *exported(ring, only_roles=True)])
        print(f"Holds at least: {snapshot.write(tables, replicas, out)} tables", file=sys.stderr)


def exported(ring: RingSession, *, only_roles: bool) -> Iterator[Any]:
    """Yield the statements of the schema, then each table and its rows: [value, expiry] for each column."""
    for row in ring.texts("DESCRIBE SCHEMA WITH INTERNALS" if only_roles else "DESCRIBE SCHEMA"):
        yield {"schema": row[3]}
    tables = ring.texts("SELECT keyspace_name, table_name FROM system_schema.tables")
    for keyspace, table in tables:
        if (only_roles or keyspace in SYSTEM) and not (keyspace == "system_auth" and table in ROLE_TABLES):
            continue
        where = f"keyspace_name = '{keyspace}' AND table_name = '{table}'"
        columns = ring.texts(f"SELECT column_name, kind, type FROM system_schema.columns WHERE {where}")
        name = f"{quoted(keyspace)}.{quoted(table)}"
        yield {"table": name, "columns": columns}
        expiring = [one for one, kind, type_ in columns if kind in ("regular", "static") and type_ != "counter"]
        selected = [*(quoted(one[0]) for one in columns), *(f"ttl({quoted(one)})" for one in expiring)]
        for values in ring.session.execute(f"SELECT {', '.join(selected)} FROM {name}"):
            ends = dict(zip(expiring, map(expiry, values[len(columns) :]), strict=True))
            yield [
                [None if value is None else b64encode(value).decode(), ends.get(column[0], 0)]
                for column, value in zip(columns, values, strict=False)
            ]


def expiry(ttl: bytes | None) -> int:
    """Return when a value expires, or 0; a collection expires with its last element."""
    numbers = [number for (number,) in struct.iter_unpack(">i", ttl or b"")]
    each = numbers[2::2] or numbers  # a list has its count, then length and value of each; the length of null is -1
    return int(time.time()) + max(each) if each and min(numbers) > 0 else 0


def lines_of(stream: BinaryIO) -> Iterator[Any]:
    """Yield the lines of a backup, and exit unless it is whole. After that of a part, the caller reads its bytes."""
    lacks_end, size = False, 0
    for text in stream:
        if not text.endswith(b"\n"):
            sys.exit(BROKEN_OFF)
        line = json.loads(text)
        if "format" in line:
            lacks_end = True
        elif "end" in line:
            lacks_end = False
            if size != line["end"]:
                sys.exit(f"The backup has {size} of its {line['end']} bytes.")
        else:
            size += sum(line["files"].values()) if "part" in line else 0
            yield line
    if lacks_end:
        sys.exit(BROKEN_OFF)


def create(ring: RingSession, schema: str) -> None:
    """Create an object unless it exists. A table's dropped columns follow it as further statements."""
    fitted, servers = schema, int(Path("/settings/nodes").read_text())
    if schema.startswith("CREATE KEYSPACE"):
        fitted = re.sub(r"(?<=: ')\d+(?=')", lambda factor: str(min(int(factor[0]), servers)), schema)
    for statement in re.split(r"(?<=;)\n(?=ALTER TABLE )", fitted):
        try:
            ring.session.execute(statement)
        except Exception as error:
            # An earlier attempt may have dropped the column, and may have added it again with an index.
            if not re.search(r"already exists|Column .* was not found|Cannot drop column", str(error)):
                raise
        else:
            if fitted != schema:
                print(f"Warning: The replication factor of {schema.split()[2]} is now {servers}.", file=sys.stderr)


def load_part(ring: RingSession, part: dict[str, Any], stream: BinaryIO) -> None:
    """Import the files of one server. Tombstones must last until a table is whole: another server may lack them."""
    alter = f"ALTER {part['kind']} {'.'.join(map(quoted, part['part']))} WITH gc_grace_seconds = "
    if part["is_first"]:
        ring.session.execute(f"{alter}{TWENTY_YEARS}")
    import_module("sstables").load_part(part, stream, ring.replicas()[part["part"][0]])
    if part["is_last"]:
        ring.session.execute(f"{alter}{part['grace']}")


def load(ring: RingSession, stream: BinaryIO) -> None:
    """Create what is missing of the schema, write the rows and import the files."""
    roles = {row[0].encode() for row in ring.texts("SELECT role FROM system_auth.roles")}
    declared: set[bytes] = set()  # in the source; its permissions come before its roles
    table: dict[str, Any] = {}
    for line in lines_of(stream):
        if isinstance(line, list):
            cells = {
                quoted(name): (kind, type_, b64decode(value), end)
                for (name, kind, type_), (value, end) in zip(table["columns"], line, strict=True)
                if value is not None
            }
            if table["table"] == '"system_auth"."role_permissions"' and cells['"role"'][2] == b"anywhere.declared":
                declared.add(cells['"resource"'][2].removeprefix(b"roles/"))
            elif table["table"] == '"system_auth"."roles"':
                role = cells['"role"'][2]
                if role in roles or role in declared:  # only this service's Secret says which of these logins work
                    cells.pop('"salted_hash"', None)
                if role in roles:
                    del cells['"can_login"']
            write_row(ring, table, cells)
        elif "table" in line:
            table = line
        elif "part" in line:
            load_part(ring, line, stream)
        else:
            create(ring, line["schema"])
    ring.flush()


def write_row(ring: RingSession, table: dict[str, Any], cells: dict[str, tuple[str, str, bytes, int]]) -> None:
    """Write a row with one statement for each expiry, and its static columns apart."""
    partition = {name: cell[2] for name, cell in cells.items() if cell[0] == "partition_key"}
    clustering = {name: cell[2] for name, cell in cells.items() if cell[0] == "clustering"}
    groups: dict[tuple[str, int], dict[str, bytes]] = {}
    for name, (kind, type_, value, end) in cells.items():
        if type_ == "counter":
            ring.flush()
            set_counter(ring, table["table"], partition if kind == "static" else partition | clustering, name, value)
        elif kind in ("regular", "static"):
            groups.setdefault((kind, end), {})[name] = value
    kinds = {cell[0] for cell in cells.values()}
    if "regular" not in kinds and (clustering or "static" not in kinds):  # a row that is only its key
        key = partition | clustering
        ring.write(f"INSERT INTO {table['table']} ({', '.join(key)}) VALUES ({marks(key)})", list(key.values()))
    for (kind, end), values in groups.items():
        ttl = end and end - int(time.time())
        if not end or ttl > 0:
            row = partition | (clustering if kind == "regular" else {}) | values
            cql = f"INSERT INTO {table['table']} ({', '.join(row)}) VALUES ({marks(row)}) USING TTL ?"
            ring.write(cql, [*row.values(), ttl.to_bytes(4, "big")])


def marks(columns: dict[str, bytes]) -> str:
    """Return a bind marker for each column."""
    return ", ".join("?" * len(columns))


def set_counter(ring: RingSession, table: str, key: dict[str, bytes], name: str, value: bytes) -> None:
    """Add what a counter lacks of its value."""
    where = " AND ".join(f"{column} = ?" for column in key)
    row = ring.session.execute(
        ring.prepared(f"SELECT {name} FROM {table} WHERE {where} LIMIT 1"), [*key.values()]
    ).one()
    lacking = (int.from_bytes(value, "big") - int.from_bytes((row and row[0]) or b"", "big")) % 2**64
    update = ring.prepared(f"UPDATE {table} SET {name} = {name} + ? WHERE {where}")
    ring.session.execute(update, [lacking.to_bytes(8, "big"), *key.values()])


def count(stream: BinaryIO, *, as_rows: bool) -> int:
    """Return the number of tables with data, or that of rows. Neither includes the roles."""
    rows, table, filled = 0, "", set()
    for line in lines_of(stream):
        if "part" in line:
            filled.add(".".join(line["part"]))
            left = sum(line["files"].values())
            while left and (chunk := stream.read(min(left, 2**20))):
                left -= len(chunk)
        elif isinstance(line, dict):
            table = line.get("table", "")
        elif not table.startswith('"system_auth"'):
            filled.add(table)
            rows += 1
    return rows if as_rows else len(filled)


def ledger(action: str) -> None:
    """Write numbers at QUORUM as the binding's user, or print those that are stored."""
    use_driver_of_cqlsh()
    from cassandra import ConsistencyLevel, auth, cluster, policies

    bound = {path.name: path.read_text() for path in Path("/binding/host").resolve().parent.iterdir()}
    tls = None
    if "ca.crt" in bound:
        tls = ssl.create_default_context(cadata=bound["ca.crt"])
        tls.check_hostname = False  # the driver would check the address of the Service, not its name
    profile = cluster.ExecutionProfile(
        policies.RoundRobinPolicy(), consistency_level=ConsistencyLevel.LOCAL_QUORUM, request_timeout=5
    )
    session = cluster.Cluster(
        [bound["host"]], protocol_version=4, execution_profiles={cluster.EXEC_PROFILE_DEFAULT: profile},
        auth_provider=auth.PlainTextAuthProvider(bound["username"], bound["password"]), connect_timeout=2,
        schema_metadata_enabled=False, token_metadata_enabled=False, max_schema_agreement_wait=3, ssl_context=tls,
    ).connect(bound["keyspace-name"])  # fmt: skip
    if action == "read":
        print(*(row.n for row in session.execute("SELECT n FROM ledger", timeout=60)), sep="\n")
        return
    session.execute("CREATE TABLE IF NOT EXISTS ledger (n bigint PRIMARY KEY)")
    for number in range(int(os.environ["FIRST"]), sys.maxsize):
        session.execute("INSERT INTO ledger (n) VALUES (%s)", [number])
        print(number, flush=True)
        time.sleep(0.1)


def main(action: str, unit: str = "") -> None:
    """Run a hook."""
    sys.path.append(str(SSTABLES.parent))
    if action == "export":
        if unit == "rows":
            print("Warning: The backup has no exact number of rows to compare this count with.", file=sys.stderr)
        export(RingSession(), sys.stdout.buffer, as_rows=unit == "rows" or not SSTABLES.exists())
    elif action == "import":
        load(RingSession(), sys.stdin.buffer)
        if DECLARE.exists():  # the source may have had other users
            subprocess.run([sys.executable, DECLARE], check=True, timeout=900)
    elif action in ("write", "read"):
        ledger(action)
    else:
        print(count(sys.stdin.buffer, as_rows=unit == "rows"))


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except OSError as failure:
        sys.exit(str(failure))
