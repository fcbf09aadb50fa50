"""User-defined labels of services, such as team=payments. They exist only in the portal, not on cluster objects."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping

MOST = 20  # per service
_NAME = re.compile(r"[A-Za-z0-9]([-_./A-Za-z0-9]{0,61}[A-Za-z0-9])?")
_VALUE = re.compile(r"([A-Za-z0-9]([-_.A-Za-z0-9]{0,61}[A-Za-z0-9])?)?")


def merged(labels: Mapping[str, str], change: Mapping[str, str | None]) -> dict[str, str]:
    """Return the labels after a change; null removes one."""
    after = {**labels, **change}
    return {name: value for name, value in sorted(after.items()) if value is not None}


def problem_with(labels: Mapping[str, str]) -> str:
    """Return why these labels are invalid, "" when they are valid."""
    for name, value in labels.items():
        if not _NAME.fullmatch(name):
            return (
                f"A label's name may have up to 63 letters, digits, dashes, dots, slashes and underscores: {name[:60]}"
            )
        if not _VALUE.fullmatch(value):
            return f"The value of {name} may have up to 63 letters, digits, dashes, dots and underscores."
    return f"A service has at most {MOST} labels." if len(labels) > MOST else ""


def wanted(texts: Iterable[str]) -> dict[str, list[str | None]]:
    """Parse filters of the form name=value or name into the accepted values of each label; None means any value."""
    found: dict[str, list[str | None]] = {}
    for text in texts:
        name, equals, value = text.partition("=")
        found.setdefault(name.strip(), []).append(value.strip() if equals else None)
    return found
