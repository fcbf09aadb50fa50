"""The response headers that a client of repositories and registries reads."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime

_PARAMETER = re.compile(r'([\w-]+)(?:\s*=\s*(?:"((?:[^"\\]++|\\.)*+)"?|([^\s,]*)))?')
_NEXT = re.compile(r'<([^<>]+)>[^<]*?;\s*rel="?next\b')


def challenges(header: str) -> dict[str, dict[str, str]]:
    """Return the parameters of each scheme in a WWW-Authenticate header; schemes and names are lowercase."""
    schemes: dict[str, dict[str, str]] = {}
    parameters: dict[str, str] = {}
    for match in _PARAMETER.finditer(header):
        name, quoted, plain = match.groups()
        if quoted is None and plain is None:
            parameters = schemes.setdefault(name.lower(), {})
        else:
            parameters[name.lower()] = re.sub(r"\\(.)", r"\1", quoted) if plain is None else plain
    return schemes


def next_link(header: str) -> str:
    """Return the URL of the next page in a Link header, or ""."""
    match = _NEXT.search(header)
    return match[1] if match else ""


def retry_after(header: str, now: datetime) -> float | None:
    """Return the seconds that a Retry-After header asks to wait; None if it has neither seconds nor a date."""
    if re.fullmatch(r"[0-9]{1,9}", header):
        return float(header)
    try:
        date = parsedate_to_datetime(header[:100])
        return max((date.replace(tzinfo=date.tzinfo or UTC) - now).total_seconds(), 0)
    except ValueError, OverflowError:
        return None
