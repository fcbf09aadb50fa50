"""The size of the portal's database and its connections."""

from __future__ import annotations

from dataclasses import dataclass

from django.db import connection

LARGEST = 8
TOTALS = """
SELECT pg_database_size(current_database()),
       (SELECT count(*) FROM pg_stat_activity WHERE datname = current_database()),
       current_setting('max_connections')::int
"""
TABLES = """
SELECT relname, pg_total_relation_size(relid), n_live_tup FROM pg_stat_user_tables ORDER BY 2 DESC, 1 LIMIT %s
"""


@dataclass(frozen=True)
class Table:
    """A table with its indexes."""

    name: str
    size: int
    rows: int  # as PostgreSQL estimates it


@dataclass(frozen=True)
class Database:
    """Sizes in bytes. Other applications may share the server and its connection limit."""

    size: int
    connections: int
    max_connections: int


def database() -> Database:
    """Return the size and connections of the database."""
    with connection.cursor() as cursor:
        cursor.execute(TOTALS)
        return Database(*cursor.fetchone())


def largest_tables() -> list[Table]:
    """Return the largest tables, the largest first."""
    with connection.cursor() as cursor:
        cursor.execute(TABLES, [LARGEST])
        return [Table(*row) for row in cursor.fetchall()]
