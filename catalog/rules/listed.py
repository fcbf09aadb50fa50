"""Parse a repository's entry for one version, or record why that version is not offered."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC
from typing import Any
from urllib.parse import urlsplit

from anywhere.lib.times import format_time, require_time
from catalog.rules import card
from catalog.rules.definition import NAME
from catalog.rules.versions import is_version, parse

MAX_NAME, MAX_VERSION, MAX_URL = 100, 100, 2000
LIBRARY, NO_CHART = "library", "no_chart"
REFUSALS = {
    "unreadable": "Its entry in the index cannot be read.",
    "name": "Its name is not lowercase letters, digits and dashes (at most 53 characters).",
    "version": "Its version is not a semantic version such as 1.2.0.",
    "url": "The index does not say where its chart is.",
    "repeated": "The index has this version twice; the first one counts.",
    "unknown": "The registry has no chart of this name, or does not show it. Check the name, and user and password.",
    "not_read": "The registry lists it, but does not send it intact. The next refresh retries.",
    "no_version": "None of its tags is a version such as 1.2.0.",
    NO_CHART: "It is a container image or another artifact, not a chart.",
    LIBRARY: "It is a library chart and cannot be installed on its own.",
}
_DIGEST = re.compile(r"(?:sha256:)?([0-9a-f]{64})")
_TIME = re.compile(r"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.\d+)?(Z|[+-]\d\d:\d\d)")
FIRST_YEAR = 1970  # an earlier timestamp means that it was never set


@dataclass(slots=True)
class Listed:
    """One version of a package as its repository lists it; `refusal` is a key of REFUSALS when it is not offered."""

    name: str
    version: str
    refusal: str = ""
    app_version: str = ""
    digest: str = ""  # of the archive
    url: str = ""
    created: str | None = None
    deprecated: bool = False
    title: str = ""
    icon: str = ""  # its URL
    summary: str = ""
    category: str = "other"
    keywords: list[str] = field(default_factory=list)

    @property
    def order(self) -> str:
        """Return a text sort key, newest last; a stable version sorts after any pre-release."""
        return order(self.version)


def read(name: str, data: Mapping[str, Any]) -> Listed:
    """Parse an entry; `data` has the keys of a Chart.yaml, plus urls, digest and created."""
    version, urls = text(data.get("version"), MAX_VERSION), data.get("urls")
    found = Listed(text(name, MAX_NAME), version, url=_url(urls[0]) if isinstance(urls, list) and urls else "")
    if data.get("type") == "library":
        found.refusal = LIBRARY
    elif not NAME.fullmatch(name):
        found.refusal = "name"
    elif not is_version(version):
        found.refusal = "version"
    elif not found.url:
        found.refusal = "url"
    if found.refusal:
        return found
    keywords = data.get("keywords")
    digest = _DIGEST.fullmatch(text(data.get("digest"), 80))
    found.app_version = text(data.get("appVersion"), MAX_VERSION)
    found.digest = digest[1] if digest else ""
    found.created = _time(text(data.get("created"), 40))
    found.deprecated = data.get("deprecated") in (True, "true", "True")
    found.summary = text(data.get("description"), 300) or f"The chart {name}."
    found.category = card.category(name, data)
    found.title, found.icon = text(card.title(name, data), 80), _url(data.get("icon"))
    found.keywords = [text(word, 40) for word in keywords[:20]] if isinstance(keywords, list) else []
    return found


def _url(value: Any) -> str:
    """Return a value that can be stored and parsed as a URL, else ""."""
    if not isinstance(value, str) or len(value) > MAX_URL or not value.isprintable():
        return ""
    try:
        urlsplit(value)
    except ValueError:
        return ""
    return value


def text(value: Any, limit: int) -> str:
    """Return a scalar as one line of text; "" for other types and for YAML nulls."""
    if not isinstance(value, str | int | float) or value in ("null", "~"):
        return ""
    line = " ".join(str(value).split())
    if not line.isprintable():  # the database rejects lone surrogates from JSON and NUL characters
        line = line.encode(errors="ignore").decode().replace("\x00", "")
    return line[:limit]


def _time(text: str) -> str | None:
    """Return the time in UTC; None if it is invalid, such as the 30th of February."""
    found = _TIME.fullmatch(text)
    try:
        time = require_time("".join(found.groups())).astimezone(UTC) if found else None
    except ValueError, OverflowError:
        return None
    return format_time(time, numeric_offset=True) if time and time.year >= FIRST_YEAR else None


def order(version: str) -> str:
    """Return a key that orders versions when compared byte by byte. It is stored, so its form must not change."""
    parsed = parse(version)
    if parsed is None:
        return ""
    numbers = "".join(_sortable(number, 9) for number in (parsed.major, parsed.minor, parsed.patch))
    if parsed.prerelease is None:
        return f"1{numbers}1"
    parts = (
        f"0{_sortable(int(part), 10)}" if part.isdigit() else f"1{0:010d}{part}"
        for part in parsed.prerelease.split(".")
    )
    return (f"0{numbers}0" + "\x01".join(parts) + "\x01")[:200]


def _sortable(number: int, width: int) -> str:
    """Pad a number to the width. A longer one gets ":", which sorts after every digit, and its length."""
    digits = f"{number:0{width}d}"
    return digits if len(digits) == width else f":{len(digits):02d}{digits}"
