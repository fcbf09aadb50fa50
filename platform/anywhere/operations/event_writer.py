"""Writes events of an operation and the fields they change: one statement, fenced by the epoch."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import Any

from django.db import connection
from django.db.models.functions import Now

from anywhere.operations.models import Operation, OperationEvent

JSON_FIELDS = frozenset({"steps", "workloads", "memory", "error", "result"})
EVENT_COLUMNS = ("id", "seq", "event", "step", "level", "message", "data")
EVENT_VALUES = "(%s::uuid, %s::int, %s, %s, %s, %s, %s::jsonb)"


def append_events(
    rows: Sequence[OperationEvent], operation: Operation, fields: Mapping[str, Any], *, durable: bool = False
) -> bool:
    """Write the events and fields if the operation still has this epoch; return whether it has.

    Unless it is `durable` the commit is asynchronous: after a crash of the database server the last events may be
    missing, and a step that was done is done again. Data that must be durable is written by synchronous transactions,
    which also flush all earlier ones to disk.
    """
    table, events = Operation._meta.db_table, OperationEvent._meta.db_table
    values: list[Any] = []
    if fields:
        settings = [_assignment(name, value, values) for name, value in fields.items()]
        held = f"UPDATE {table} SET {', '.join(settings)} WHERE id = %s AND epoch = %s RETURNING id"
    else:
        held = f"SELECT id FROM {table} WHERE id = %s AND epoch = %s FOR KEY SHARE"
    values += [operation.pk, operation.epoch]
    is_waited_for = durable or connection.in_atomic_block
    unwaited = "" if is_waited_for else ", set_config('synchronous_commit', 'off', true)"
    for row in rows:
        values += [row.pk, row.seq, row.event, row.step, row.level, row.message, json.dumps(row.data)]
    columns = ", ".join(EVENT_COLUMNS)
    with connection.cursor() as cursor:
        cursor.execute(
            f"WITH held AS ({held}) INSERT INTO {events} (operation_id, {columns}) "  # noqa: S608 - only our own names
            f"SELECT one.operation, {', '.join(f'event.{name}' for name in EVENT_COLUMNS)} "
            f"FROM (SELECT id AS operation{unwaited} FROM held) AS one "
            f"CROSS JOIN (VALUES {', '.join([EVENT_VALUES] * len(rows))}) AS event ({columns})",
            values,
        )
        return bool(cursor.rowcount)


def _assignment(name: str, value: Any, values: list[Any]) -> str:
    """Return the field's assignment for an UPDATE, and append its parameter to `values`."""
    column = connection.ops.quote_name(name)
    if isinstance(value, Now):
        return f"{column} = statement_timestamp()"
    if name in JSON_FIELDS:
        values.append(None if value is None else json.dumps(value))
        return f"{column} = %s::jsonb"
    values.append(None if value is None else str(value))
    return f"{column} = %s"
