"""Output on terminals without full Unicode support, such as ASCII and Windows code pages."""

from __future__ import annotations

import codecs
import io
import sys
import unicodedata

_FALLBACK = "anywhere.plain"
_PLAIN = {
    "✓": "+", "●": "*", "◌": "o", "▲": "!", "✗": "x", "■": "#", "→": "->", "×": "x", "·": ".", "–": "-", "—": "-",
    "…": "...", "“": '"', "”": '"', "‘": "'", "’": "'", "•": "*", "│": "|", "─": "-", "━": "-",
}  # fmt: skip


def plain(text: str) -> str:
    """Return the text in ASCII: a similar character for each, "?" where there is none."""
    found = []
    for character in text:
        known = _PLAIN.get(character) or unicodedata.normalize("NFKD", character).encode("ascii", "ignore").decode()
        found.append(known or "?")
    return "".join(found)


def _replace(error: UnicodeError) -> tuple[str, int]:
    if not isinstance(error, UnicodeEncodeError):
        raise error
    return plain(error.object[error.start : error.end]), error.end


def prepare() -> None:
    """Make standard output and standard error fall back to ASCII for characters they cannot encode."""
    codecs.register_error(_FALLBACK, _replace)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors=_FALLBACK)


def knows_all_characters() -> bool:
    """Return whether standard output uses a Unicode encoding."""
    return (sys.stdout.encoding or "").lower().replace("-", "").startswith("utf")
