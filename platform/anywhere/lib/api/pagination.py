"""Cursor pagination: {results, next, previous}, at most 200 rows; a cursor is signed and tied to its list."""

from __future__ import annotations

from typing import Any
from urllib.parse import parse_qs, urlsplit

from django.core import signing
from django.db.models import QuerySet
from rest_framework.pagination import Cursor, CursorPagination
from rest_framework.request import Request
from rest_framework.response import Response
from rest_framework.utils.urls import replace_query_param

from anywhere.lib.api.faults import InvalidRequest
from anywhere.lib.api.middleware import LONGEST_NUMBER

LARGEST = 200


class CursorPages(CursorPagination):
    """Newest first unless a view says otherwise; `?limit=` 1 to 200 (default 50), `?cursor=` from a page before."""

    page_size = 50
    page_size_query_param = "limit"
    max_page_size = LARGEST
    ordering: str | list[str] | tuple[str, ...] = ("-created_at", "-id")
    _salt = ""

    def paginate_queryset(self, queryset: Any, request: Request, view: Any = None) -> list[Any] | None:
        """Return the rows of the page asked for."""
        ordering = getattr(view, "ordering", None) or self.ordering
        self._salt = f"cursor:{request.path}:{ordering}"
        return super().paginate_queryset(queryset, request, view)

    def get_ordering(self, request: Request, queryset: QuerySet[Any], view: Any) -> tuple[str, ...]:
        """Return the view's `ordering`, or newest first."""
        ordering = getattr(view, "ordering", None) or self.ordering
        return (ordering,) if isinstance(ordering, str) else tuple(ordering)

    def get_page_size(self, request: Request) -> int:
        """Return the page size, capped at 200; refuse anything but a positive integer."""
        raw = request.query_params.get("limit")
        if raw is None:
            return self.page_size
        if not (raw.isascii() and raw.isdigit() and raw.strip("0")):
            raise InvalidRequest("limit is a number from 1 to 200.", fields={"limit": ["Use a number from 1 to 200."]})
        return LARGEST if len(raw) > LONGEST_NUMBER else min(int(raw), LARGEST)

    def _signer(self) -> signing.Signer:
        return signing.Signer(salt=f"{self._salt}:page")

    def encode_cursor(self, cursor: Cursor) -> str:
        """Return the URL of another page; it is deterministic, so that an unchanged list keeps its ETag."""
        token = self._signer().sign_object([int(cursor.offset), int(cursor.reverse), cursor.position])
        return replace_query_param(self.base_url or "", self.cursor_query_param, token)

    def decode_cursor(self, request: Request) -> Cursor | None:
        """Return the cursor of the request, or None for the first page."""
        token = _cursor_in(request.query_params.get(self.cursor_query_param) or "")
        if not token:
            return None
        try:
            offset, reverse, position = self._signer().unsign_object(token)
        except signing.BadSignature:
            raise InvalidRequest(
                "The cursor does not belong to this list. Request the first page without a cursor.",
                fields={"cursor": ["This cursor does not belong to this list."]},
            ) from None
        return Cursor(offset=offset, reverse=bool(reverse), position=position)

    def get_paginated_response(self, data: Any, extra: dict[str, Any] | None = None) -> Response:
        """Return {results, next, previous} plus the view's extra fields."""
        page = {"results": data, "next": self.get_next_link(), "previous": self.get_previous_link()}
        page["limit"] = self.page_size
        return Response(page | (extra or {}))


class OffsetPages(CursorPages):
    """Offset pagination for lists that can be sliced but not compared: the cursor is an offset."""

    def paginate_queryset(self, queryset: Any, request: Request, view: Any = None) -> list[Any]:
        """Return the rows of the page asked for."""
        self.base_url, self._salt = request.build_absolute_uri(), f"cursor:{request.path}:place"
        self.page_size = self.get_page_size(request)
        cursor = self.decode_cursor(request)
        self._place = cursor.offset if cursor else 0
        found = list(queryset[self._place : self._place + self.page_size + 1])
        self._has_more = len(found) > self.page_size
        return found[: self.page_size]

    def get_next_link(self) -> str | None:
        """Return the URL of the next page."""
        return self._link(self._place + self.page_size) if self._has_more else None

    def get_previous_link(self) -> str | None:
        """Return the URL of the previous page."""
        return self._link(max(self._place - self.page_size, 0)) if self._place else None

    def _link(self, place: int) -> str:
        return self.encode_cursor(Cursor(offset=place, reverse=False, position=None))


def _cursor_in(text: str) -> str:
    """Extract the cursor from a page URL (`next`, `previous`); return any other text unchanged."""
    try:
        query = urlsplit(text).query
    except ValueError:
        return text
    return parse_qs(query).get(CursorPages.cursor_query_param, [""])[0] if query else text
