"""Output on terminals: text never controls them, and falls back to ASCII where they lack a character."""

from __future__ import annotations

import codecs
import io
import re
import sys
import unicodedata
from collections.abc import Iterable

from rich.console import Console, ConsoleOptions, RenderableType
from rich.segment import Segment

# Control characters but tab and line feed, and those that reverse the direction of the text after them.
CONTROLS = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]")
_FALLBACK = "anywhere.plain"
_PLAIN = {
    "✓": "+", "●": "*", "◌": "o", "▲": "!", "✗": "x", "■": "#", "→": "->", "×": "x", "·": ".", "–": "-", "—": "-",
    "…": "...", "“": '"', "”": '"', "‘": "'", "’": "'", "•": "*", "│": "|", "─": "-", "━": "-",
}  # fmt: skip


def harmless(text: str) -> str:
    """Return the text with a replacement character for each one that a terminal would act on."""
    return CONTROLS.sub("\N{REPLACEMENT CHARACTER}", text)


class TextConsole(Console):
    """A console that prints what it is given as text: without markup, emoji codes or control characters."""

    def __init__(self, *, stderr: bool = False, width: int | None = None) -> None:
        super().__init__(stderr=stderr, width=width, highlight=False, markup=False, emoji=False)

    def render(self, renderable: RenderableType, options: ConsoleOptions | None = None) -> Iterable[Segment]:
        """Yield the segments of a renderable; only Rich's own control segments keep their control characters."""
        for segment in super().render(renderable, options):
            yield segment if segment.control else Segment(harmless(segment.text), segment.style)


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
