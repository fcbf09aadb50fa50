"""Query parameters of a log request: pods, containers, time, text, level and number of lines."""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta

from django.http import QueryDict

from anywhere.lib.api import parameters
from anywhere.lib.api.faults import InvalidRequest
from anywhere.lib.times import parse_time
from services.logs.live.reader import LogRequest
from services.logs.rules.cursor import Cursor, parse_cursor
from services.logs.rules.lines import LineFilter

MOST_LINES, USUAL_LINES = 10_000, 1000
_AGE = re.compile(r"(\d{1,6})(s|m|h|d)", re.ASCII)
_UNITS = {"s": "seconds", "m": "minutes", "h": "hours", "d": "days"}


def parse_query(query: QueryDict, last_event: str = "") -> tuple[LogRequest, Cursor | None]:
    """Return the log request and the cursor to resume from; raise InvalidRequest."""
    cursor = parse_cursor(last_event) or parse_cursor(query.get("after") or "")
    if query.get("after") and cursor is None:
        raise _invalid("after", "This is not the `id` of a page or event.")
    limit, since = query.get("limit") or "", _moment(query.get("since") or "")
    if limit and not (parameters.is_number(limit) and int(limit) > 0):
        raise _invalid("limit", "This has to be a whole number above 0.")
    usual = 0 if since or query.get("download") == "true" else USUAL_LINES
    wanted = LogRequest(
        pods=frozenset(filter(None, query.getlist("pod"))),
        containers=frozenset(filter(None, query.getlist("container"))),
        previous=query.get("previous") == "true",
        since=since,
        limit=min(int(limit or usual), MOST_LINES),
        only=LineFilter(query.get("q") or "", frozenset(filter(None, query.getlist("level")))),
        follow=query.get("follow") != "false" and query.get("download") != "true",
    )
    return wanted, cursor


def _moment(text: str) -> int:
    """Return the Unix time for a timestamp or an age; 0 for empty text."""
    if not text:
        return 0
    now = datetime.now(UTC)
    if age := _AGE.fullmatch(text):
        return int((now - min(timedelta(**{_UNITS[age[2]]: int(age[1])}), timedelta(days=3650))).timestamp())
    moment = parse_time(text)
    seconds = int(moment.timestamp()) if moment else 0
    if 0 < seconds <= now.timestamp() + 86_400:
        return seconds
    raise _invalid("since", "Use an age such as 10m, 2h or 1d, or a time such as 2026-01-31T12:00:00Z.")


def _invalid(name: str, message: str) -> InvalidRequest:
    return InvalidRequest(f"{name}: {message}", fields={name: [message]})
