"""Time limits of database statements, set on each new connection; migrations may run for longer."""

from __future__ import annotations

from typing import Any

from django.db import connections
from django.db.backends.signals import connection_created
from django.db.models.signals import post_migrate, pre_migrate

LIMITS = {"statement_timeout": "15s", "lock_timeout": "5s"}


def limit(connection: Any, **_: object) -> None:
    """Set the limits on a connection that was just opened.

    They are sent as statements, since a pooler refuses them in the start-up packet. The user's `options` in
    DATABASE_URL take precedence.
    """
    if connection.vendor != "postgresql" or "options" in connection.settings_dict["OPTIONS"]:
        return
    _apply(connection, LIMITS)


def disable_timeouts(using: str, **_: object) -> None:
    """Disable the statement timeout before migrations: indexing a large table takes longer than any request may.

    The lock timeout stays: all requests would queue behind a migration that waits for a long backup.
    """
    _apply(connections[using], {"statement_timeout": "0"})


def restore(using: str, **_: object) -> None:
    """Set the limits again when the migrations are done."""
    limit(connections[using])


def as_sql(limits: dict[str, str]) -> str:
    """Return the statements that set these limits."""
    return "; ".join(f"SET {name} = '{value}'" for name, value in limits.items())


def _apply(connection: Any, limits: dict[str, str]) -> None:
    with connection.cursor() as cursor:
        cursor.execute(as_sql(limits))


def install() -> None:
    """Connect the signals, once."""
    connection_created.connect(limit, dispatch_uid="statement limits")
    pre_migrate.connect(disable_timeouts, dispatch_uid="statement limits")
    post_migrate.connect(restore, dispatch_uid="statement limits")
