"""`python -m anywhere.launcher.alive KIND SECONDS`: exits with 0 when this host's process has a recent heartbeat.

For probes of processes without a port. An unreachable database is no reason to restart the probed process.
"""

from __future__ import annotations

import os
import socket
import sys

QUERY = (
    "SELECT count(*) FROM operations_beacon WHERE starts_with(name, %s) AND seen_at > now() - make_interval(secs => %s)"
)


def is_alive(database_url: str, kind: str, seconds: float) -> bool:
    """Return whether this host's process of the kind sent a heartbeat within `seconds`; True when the query fails."""
    import psycopg2  # type: ignore[import-untyped]

    try:
        connection = psycopg2.connect(database_url, connect_timeout=5)
    except psycopg2.Error:
        return True
    try:
        with connection.cursor() as cursor:
            cursor.execute(QUERY, (f"{kind}@{socket.gethostname()}:", seconds))
            return bool(cursor.fetchone()[0])
    except psycopg2.Error:
        return True
    finally:
        connection.close()


if __name__ == "__main__":
    sys.exit(0 if is_alive(os.environ["DATABASE_URL"], sys.argv[1], float(sys.argv[2])) else 1)
