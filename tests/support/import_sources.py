"""A PostgreSQL outside of any cluster, as a provider runs it: its user owns a database, and is no superuser."""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import quote

import psycopg2
import pytest

from anywhere.launcher.ports import free_port

PROGRAMS = min(Path("/usr/lib/postgresql").glob("*/bin/initdb"), default=Path("/missing/initdb")).parent
needs_postgresql = pytest.mark.skipif(not PROGRAMS.exists(), reason="Debian's package postgresql is not installed.")
PASSWORD = "it's \\a/ #secret@ é"
LEFT = "SELECT slot_name FROM pg_replication_slots UNION ALL SELECT pubname FROM pg_publication"
AWKWARD = r"""
CREATE SCHEMA "Odd ""one"; CREATE EXTENSION hstore SCHEMA "Odd ""one"; CREATE EXTENSION "uuid-ossp";
CREATE TABLE writes (id bigserial PRIMARY KEY, at timestamptz DEFAULT now(), twice bigint GENERATED ALWAYS AS (id * 2) STORED);
CREATE TABLE keyless (id bigint REFERENCES writes, tags "Odd ""one".hstore, price money DEFAULT 1.5, share float8 DEFAULT 0.1);
CREATE UNLOGGED TABLE counter AS SELECT 0 AS n;
CREATE TABLE "Odd ""one"."a.b* 'c" (id int PRIMARY KEY DEFERRABLE, text text);
INSERT INTO "Odd ""one"."a.b* 'c" VALUES (1, E'\\.\n-- Name: x; Type: ACL; Schema: -\r\né'), (2, NULL);
CREATE TABLE whole (n int, more int GENERATED ALWAYS AS (n + 1) STORED); ALTER TABLE whole REPLICA IDENTITY FULL;
CREATE TABLE loose (document json); ALTER TABLE loose REPLICA IDENTITY FULL;
CREATE TABLE events (id bigint PRIMARY KEY) PARTITION BY HASH (id);
CREATE TABLE even PARTITION OF events FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE odd PARTITION OF events FOR VALUES WITH (MODULUS 2, REMAINDER 1);
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
INSERT INTO public.events VALUES (NEW.id); RETURN NEW; END$$;
CREATE TRIGGER note AFTER INSERT ON writes FOR EACH ROW EXECUTE FUNCTION note();
CREATE MATERIALIZED VIEW total AS SELECT count(*) FROM writes;
ALTER TABLE writes ENABLE ROW LEVEL SECURITY; CREATE POLICY seen ON writes TO "Analyst" USING (id > 0);
ALTER DATABASE shop SET search_path = public, "Odd ""one";
GRANT SELECT ON writes TO "Analyst"; SELECT lo_from_bytea(0, 'large');
"""  # noqa: E501
WRITE = """WITH new AS (INSERT INTO writes DEFAULT VALUES RETURNING id), counted AS (UPDATE counter SET n = n + 1)
INSERT INTO keyless (id) SELECT id FROM new RETURNING id"""


@dataclass(frozen=True)
class OutsideServer:
    """A server whose superuser and whose database's owner have PASSWORD."""

    host: str
    port: int
    user: str

    def uri(self, user: str = "") -> str:
        return f"postgres://{user or self.user}:{quote(PASSWORD, safe='')}@{self.host}:{self.port}/{self.user}"

    def sql(self, statements: str, user: str = "", database: str = "") -> list[tuple]:
        with closing(psycopg2.connect(self.uri(user), dbname=database or self.user)) as connection:
            connection.autocommit = True
            (cursor := connection.cursor()).execute(statements)
            return [] if cursor.description is None else cursor.fetchall()

    def reset(self) -> None:
        """Give the user an empty database."""
        self.sql(f"DROP DATABASE IF EXISTS {self.user} WITH (FORCE)", "postgres", "postgres")
        self.sql(f"CREATE DATABASE {self.user} OWNER {self.user}", "postgres", "postgres")


@contextmanager
def outside_server(user: str, host: str = "127.0.0.1") -> Iterator[OutsideServer]:
    """Yield a server with logical replication, which its user may use."""
    server, folder = OutsideServer(host, free_port(), user), Path(tempfile.mkdtemp())
    nobody = {"user": "nobody"} if os.geteuid() == 0 else {}

    def run(program: str, *arguments: str) -> None:
        command = [PROGRAMS / program, "-D", folder / "data", *arguments]
        subprocess.run(command, check=True, capture_output=True, timeout=120, cwd=folder, **nobody)

    (folder / "password").write_text(PASSWORD)
    if nobody:
        shutil.chown(folder, "nobody")
    run("initdb", "-NU", "postgres", "-E", "UTF8", "--locale=C", "-A", "md5", f"--pwfile={folder}/password")
    (folder / "data/pg_hba.conf").write_text("host all all all md5\n")
    settings = f"-h {host} -p {server.port} -k {folder} -F -c wal_level=logical -c password_encryption=md5 -c jit=off"
    run("pg_ctl", "start", "-l", str(folder / "log"), "-o", settings)
    try:
        role = f"CREATE ROLE {user} LOGIN REPLICATION PASSWORD $${PASSWORD}$$"
        server.sql(role, "postgres", "postgres")
        server.reset()
        yield server
    finally:
        run("pg_ctl", "stop", "-m", "immediate")
        shutil.rmtree(folder)


@dataclass
class SourceWriter:
    """The IDs that the source has acknowledged, and when it did so last."""

    ids: list[int] = field(default_factory=list)
    last_at: float = 0


@contextmanager
def writing(server: OutsideServer) -> Iterator[SourceWriter]:
    """Yield a client of AWKWARD that writes twenty times a second, and connects again after each error."""
    writer, stop = SourceWriter(), threading.Event()

    def write() -> None:
        while not stop.wait(0.1):
            with suppress(psycopg2.Error), closing(psycopg2.connect(server.uri())) as connection:
                connection.autocommit, cursor = True, connection.cursor()
                while not stop.wait(0.05):
                    cursor.execute(WRITE)
                    writer.ids.append(cursor.fetchone()[0])
                    writer.last_at = time.time()

    (thread := threading.Thread(target=write)).start()
    try:
        yield writer
    finally:
        stop.set()
        thread.join()
