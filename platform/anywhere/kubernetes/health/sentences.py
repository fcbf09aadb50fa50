"""Text helpers for health messages: truncation, full stops and plurals."""

from __future__ import annotations

import re
from collections.abc import Sequence

from anywhere.lib import redact

MAX_REASON = 500


def shorten(text: str, limit: int = MAX_REASON) -> str:
    """Return the text on one line, cut at a limit."""
    line = re.sub(r"\s+", " ", text).strip()
    return line if len(line) <= limit else line[: limit - 1] + "…"


def shorten_start(text: str, limit: int = MAX_REASON) -> str:
    """Return the end of a text on one line: the end of a log explains why the program exited.

    Secrets are redacted before the text is cut between words: a partial secret, or one without its key, would not be
    recognized.
    """
    line = re.sub(r"\s+", " ", redact.text(text)).strip()
    return line if len(line) <= limit else "… " + line[2 - limit :].partition(" ")[2]


def sentence(text: str) -> str:
    """Return the text with a full stop at its end."""
    line = shorten(text)
    return line if not line or line.endswith((".", "…", "!", "?")) else line + "."


def without_empty_reason(text: str) -> str:
    """Strip a trailing colon, as in "Startup probe failed: " from a probe without output."""
    line = text.rstrip()
    return line[:-1] if line.endswith(":") else text


def plural(count: int, word: str) -> str:
    """Return "1 pod" or "3 pods"."""
    return f"{count} {word}" if count == 1 else f"{count} {word}s"


def join_names(items: Sequence[str], most: int = 3) -> str:
    """Return "a, b and c", or "a, b, c and 4 more"."""
    if len(items) > most:
        return f"{', '.join(items[:most])} and {len(items) - most} more"
    return " and ".join(filter(None, [", ".join(items[:-1]), items[-1] if items else ""]))
