"""Keyset pagination in any order: a page starts after the previous page's last row, however many rows tie."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.db.models import F, Func, TextField, Value
from django.db.models.lookups import GreaterThan, LessThan
from rest_framework.pagination import Cursor
from rest_framework.request import Request

from anywhere.lib.api.pagination import CursorPages


class _RowValue(Func):
    """Several values that PostgreSQL compares as one row, as an index on them does."""

    template = "(%(expressions)s)"
    arg_joiner = ", "
    output_field = TextField()


class KeysetPages(CursorPages):
    """Paginates by several columns, all ascending or all descending ("-name"); the last column is unique."""

    def __init__(self, ordering: tuple[str, ...]) -> None:
        self.columns = [name.removeprefix("-") for name in ordering]
        self.is_falling = ordering[0].startswith("-")
        self.ordering = ordering
        self._next: Cursor | None = None
        self._previous: Cursor | None = None

    def paginate_queryset(self, queryset: Any, request: Request, view: Any = None) -> list[Any]:
        """Return the rows of the requested page, as model instances or dictionaries."""
        self.request = request
        self.base_url = request.build_absolute_uri()
        self._salt = f"cursor:{request.path}:{self.ordering}"
        self.page_size = size = self.get_page_size(request)
        cursor = self.decode_cursor(request)
        backwards = cursor is not None and cursor.reverse
        falling = self.is_falling != backwards
        if cursor is not None:
            compare: Any = LessThan if falling else GreaterThan
            last: Any = cursor.position
            queryset = queryset.filter(compare(_RowValue(*map(F, self.columns)), _RowValue(*map(Value, last))))
        order = [F(name).desc() if falling else F(name).asc() for name in self.columns]
        rows = list(queryset.order_by(*order)[: size + 1])
        more = len(rows) > size
        rows = rows[:size][::-1] if backwards else rows[:size]
        if rows and (more or backwards):
            self._next = Cursor(0, False, self._position(rows[-1]))
        if rows and (more if backwards else cursor is not None):
            self._previous = Cursor(0, True, self._position(rows[0]))
        return rows

    def _position(self, row: Any) -> Any:
        found = []
        for name in self.columns:
            value = row
            for part in [name] if isinstance(row, Mapping) else name.split("__"):
                value = value[part] if isinstance(value, Mapping) else getattr(value, part)
            found.append(value if isinstance(value, int) else str(value))
        return found

    def get_next_link(self) -> str | None:
        """Return the URL of the next page; None on the last page."""
        return None if self._next is None else self.encode_cursor(self._next)

    def get_previous_link(self) -> str | None:
        """Return the URL of the previous page; None on the first page."""
        return None if self._previous is None else self.encode_cursor(self._previous)
