"""client.py probe | keyspaces | sessions USER a|b | drop KEYSPACE | await-admin: commands in a server's pod."""

from __future__ import annotations

import fcntl
import os
import sys
import time
from collections.abc import Callable
from pathlib import Path

import cql
from cql import CqlConnection, CqlError, identifier, literal

SYSTEM = ("system", "system_auth", "system_distributed", "system_schema", "system_traces")
MOUNT_SECONDS = 120  # the kubelet mounts a changed Secret within this time


def binding() -> tuple[str, str, str]:
    """Return the host, login and password of the main user, from one version of its Secret."""
    folder = Path("/binding/host").resolve().parent
    if not folder.exists():  # an interrupted update has left this pod of a version before 1.10
        lines = map(str.split, Path("/auth/declarations").read_text().splitlines())
        return next((os.environ["POD_IP"], words[1], words[2]) for words in lines if words[0] == "login")
    return (folder / "host").read_text(), (folder / "username").read_text(), (folder / "password").read_text()


def connect_admin(host: str) -> CqlConnection:
    """Return a connection of the superuser. After a rotation, the ring has its new password before this pod has."""
    end = time.monotonic() + MOUNT_SECONDS
    while True:
        try:
            return CqlConnection(host, "admin", Path("/auth/admin-password").read_text())
        except CqlError as error:
            if not error.is_login_refused or time.monotonic() > end:
                raise
            time.sleep(3)


def await_admin() -> None:
    """Return once the superuser's password in this pod works."""
    with connect_admin(os.environ["POD_IP"]):
        pass


def probe() -> None:
    """Write, read and delete a row. The table stays: it has the application's replicas, and a schema change is slow."""
    host, login, password = binding()
    table, key = f"{identifier(os.environ['KEYSPACE'])}.anywhere_probe", int.from_bytes(os.urandom(3), "big")
    failure = f"Cassandra does not let {login} write and read"
    try:
        # Two servers that create the table at once would give it two IDs.
        with open("/tmp/probe.lock", "w") as lock, CqlConnection(host, login, password) as ring:
            fcntl.flock(lock, fcntl.LOCK_EX)
            columns = "(id int PRIMARY KEY, word text)"
            ring.execute(f"CREATE TABLE IF NOT EXISTS {table} {columns} WITH default_time_to_live = 60")
            ring.execute(f"INSERT INTO {table} (id, word) VALUES ({key}, 'written')")
            rows = ring.execute(f"SELECT JSON word FROM {table} WHERE id = {key}")
            ring.execute(f"DELETE FROM {table} WHERE id = {key}")
    except (CqlError, OSError) as error:
        sys.exit(f"{failure}: {error}")
    if rows != [{"word": "written"}]:
        sys.exit(f"{failure}: the row that was written is missing")


def keyspaces() -> None:
    """Print each keyspace with its replication."""
    with CqlConnection(*binding()) as ring:
        rows = ring.execute("SELECT JSON keyspace_name, replication FROM system_schema.keyspaces")
    for name, replication in sorted((row["keyspace_name"], row["replication"]) for row in rows):
        if name not in SYSTEM:
            print(name, ", ".join(f"{key}: {value}" for key, value in replication.items() if key != "class"), sep="\t")


def sessions(user: str, slot: str) -> None:
    """Print how many connections a login has to all servers."""
    login, count = user if slot == "a" else f"{user}_b", 0
    for host in cql.listening_servers():
        with connect_admin(host) as ring:
            count += ring.execute("SELECT JSON username FROM system_views.clients").count({"username": login})
    print(count)


def drop(keyspace: str) -> None:
    """Delete a keyspace, and the roles that give access to it."""
    if keyspace.lower() in SYSTEM or keyspace == os.environ["KEYSPACE"]:
        sys.exit(f"The service needs the keyspace {keyspace}.")
    with connect_admin(os.environ["POD_IP"]) as ring:
        ring.execute(f"DROP KEYSPACE IF EXISTS {identifier(keyspace)}")
        for access in ("read", "write", "owner"):
            ring.execute(f"DROP ROLE IF EXISTS {literal(f'anywhere.{access}.{keyspace}')}")


COMMANDS: dict[str, Callable[..., None]] = {
    "probe": probe,
    "keyspaces": keyspaces,
    "sessions": sessions,
    "drop": drop,
    "await-admin": await_admin,
}

if __name__ == "__main__":
    try:
        COMMANDS[sys.argv[1]](*sys.argv[2:])
    except (CqlError, OSError) as problem:
        sys.exit(str(problem))
