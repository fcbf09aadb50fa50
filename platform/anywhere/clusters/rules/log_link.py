"""URL templates of log stores, with placeholders, such as `https://logs.example.org/?ns={namespace}`."""

from __future__ import annotations

import re
from urllib.parse import urlsplit

PLACEHOLDERS = ("namespace", "service", "pod", "container", "from", "to", "from_ms", "to_ms")
_PLACEHOLDER = re.compile(r"\{([A-Za-z_]*)\}")
NO_ADDRESS = "Use an address that begins with https:// or http:// and has no spaces."
HAS_LOGIN = "Leave out the user and password: everybody who sees the link would read them."
PLACEHOLDER_IN_HOST = "Placeholders are allowed only after the host name."


def problem_of(template: str) -> str:
    """Return a template's validation error, or "" if it is valid. Values are URL-encoded when substituted."""
    try:
        parts = urlsplit(template)
        is_address = parts.scheme in ("http", "https") and bool(parts.hostname)
    except ValueError:
        is_address = False
    if not is_address or re.search(r"[\s\x00-\x1f\x7f]", template):
        return NO_ADDRESS
    if "@" in parts.netloc:
        return HAS_LOGIN
    if "{" in parts.netloc:
        return PLACEHOLDER_IN_HOST
    unknown = [name for name in _PLACEHOLDER.findall(template) if name not in PLACEHOLDERS]
    if unknown:
        known = ", ".join(f"{{{name}}}" for name in PLACEHOLDERS)
        return f"{{{unknown[0]}}} is not known. There are {known}."
    return ""
