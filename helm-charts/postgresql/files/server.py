"""Queries this server and the others."""

import os
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from typing import Any, NamedTuple

import psycopg2

POD, DATA = os.environ["HOSTNAME"], Path(os.environ["PGDATA"])
NAME = POD.rsplit("-", 1)[0]
SETTINGS, PASSWORDS = Path("/etc/postgresql/conf"), Path("/etc/postgresql/auth")
STUCK_SECONDS = 45
FACTS = """SELECT
  CASE WHEN pg_is_in_recovery() THEN greatest((SELECT timeline_id FROM pg_control_checkpoint()),
      (SELECT min_recovery_end_timeline FROM pg_control_recovery()), (SELECT received_tli FROM pg_stat_wal_receiver))
    ELSE ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int END,
  NOT pg_is_in_recovery(),
  (CASE WHEN pg_is_in_recovery() THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
    ELSE pg_current_wal_flush_lsn() END - '0/0')::bigint"""


class WalPosition(NamedTuple):
    """How far a server's data is; the greater of two has the later commits."""

    timeline: int
    is_primary: bool
    lsn: int


def say(message: str) -> None:
    """Write a line to the container's log."""
    print(f"member: {message}", file=sys.stderr, flush=True)


def address(pod: str) -> str:
    """Return the host name of a server."""
    return f"{pod}.{os.environ['DOMAIN']}"


def query(statement: str, host: str = "") -> tuple[Any, ...] | None:
    """Return the first row from this server, or from the one at `host`; None when it does not answer."""
    login = {"host": "/var/run/postgresql", "user": "postgres"}
    if host:
        login = {"host": host, "user": "replicator", "password": (PASSWORDS / "replication-password").read_text()}
    try:
        with closing(psycopg2.connect(dbname="postgres", connect_timeout=2, tcp_user_timeout=5000, **login)) as link:
            link.autocommit = True
            cursor = link.cursor()
            cursor.execute(statement)
            return cursor.fetchone() if cursor.description else ()
    except psycopg2.Error:
        return None


def position(pod: str = "") -> WalPosition | None:
    """Return the position of this server or of another; None when it does not answer."""
    row = query(FACTS, pod and address(pod))
    return WalPosition(*row) if row else None


def is_primary(pod: str) -> bool:
    """Return whether a server answers as the primary."""
    return bool(pod) and query("SELECT pg_is_in_recovery()", address(pod)) == (False,)


def can_be_copied(leader: str) -> bool:
    """Return whether the leader answers in its role: the leader of a standby stays in recovery."""
    return bool(leader and position(leader)) if (SETTINGS / "standby").exists() else is_primary(leader)


def drop_superseded_slots(leader: Callable[[], str]) -> None:
    """Drop this replica's own logical slots that the primary has as failover slots, so that it synchronizes those.

    A former primary keeps its slots. PostgreSQL then synchronizes none, and the stale one holds back vacuum.
    """
    names = "SELECT array_agg(slot_name::text) FROM pg_replication_slots WHERE slot_type = 'logical' AND NOT temporary"
    if not (own := _slots(f"{names} AND NOT synced AND NOT active")) or not (primary := leader()):
        return
    for slot in own & _slots(f"{names} AND failover AND NOT pg_is_in_recovery()", address(primary)):
        if query(f"SELECT pg_drop_replication_slot('{slot}') WHERE pg_is_in_recovery()"):
            say(f"dropped this server's former slot {slot}, to follow that of {primary}")


def _slots(statement: str, host: str = "") -> set[str]:
    row = query(statement, host)
    return set(row[0] or ()) if row else set()


def data_command(*arguments: str) -> list[str]:
    """Return the command line of a function of data.sh."""
    return ["bash", str(SETTINGS / "data.sh"), *arguments]


def run(*arguments: str) -> bool:
    """Run a function of data.sh and return whether it succeeded."""
    return subprocess.run(data_command(*arguments), check=False).returncode == 0


class ReplayProgress:
    """Notices a replica that cannot follow: it has diverged, or the primary no longer has the WAL that it needs."""

    def __init__(self) -> None:
        self.replayed: object = None
        self.since = time.monotonic()

    def is_stuck(self, primary: str) -> bool:
        """Return whether this replica has long neither streamed nor replayed, although the primary answers."""
        row = query("SELECT pg_last_wal_replay_lsn(), (SELECT latest_end_lsn FROM pg_stat_wal_receiver)")
        identity = "SELECT system_identifier FROM pg_control_system() WHERE NOT pg_is_in_recovery()"
        if (
            not (row and primary)
            or row[1]
            or row[0] != self.replayed
            or query(identity, address(primary)) != query("SELECT system_identifier FROM pg_control_system()")
        ):
            self.replayed, self.since = row and row[0], time.monotonic()
        if time.monotonic() - self.since < STUCK_SECONDS:
            return False
        self.since = time.monotonic()
        say(f"this server cannot follow {primary}: copying its data again")
        return True
