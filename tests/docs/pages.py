"""The documentation pages and the commands in them."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGES = [
    *(ROOT / name for name in ("README.md", "CONTRIBUTING.md", "CHANGELOG.md")),
    *sorted((ROOT / "docs").rglob("*.md")),
    *sorted((ROOT / "helm-charts").glob("**/README.md")),
]
_BLOCK = re.compile(r"^ *```(\w*)\n(.*?)^ *```", re.S | re.M)
CODE = re.compile(r"(?<!`)`([^`\n]+)`(?!`)")
_PARTS = re.compile(r"\|\||&&|[|;]|\$\(")


def name(page: Path) -> str:
    """Return the path of a page as people write it."""
    return str(page.relative_to(ROOT))


def blocks(page: Path) -> list[tuple[str, str]]:
    """Return the language and text of each block of code."""
    return _BLOCK.findall(page.read_text())


def prose(page: Path) -> str:
    """Return the page without its blocks of code."""
    return _BLOCK.sub("", page.read_text())


def commands(page: Path) -> Iterator[list[str]]:
    """Yield the words of each shell command, in blocks and between backticks; a pipe separates two."""
    lines = [line for language, text in blocks(page) if language in ("sh", "") for line in _joined(text)]
    for line in [*lines, *CODE.findall(prose(page))]:
        for part in _PARTS.split(line):
            words = _words(part)
            while words and re.match(r"^[A-Z_]+=", words[0]):
                words = words[1:]
            if words:
                yield words


def _joined(text: str) -> list[str]:
    return text.replace("\\\n", " ").splitlines()


def _words(text: str) -> list[str]:
    """Return the words of a command, which may have […] around optional parts."""
    plain = re.sub(r"[\[\]]", " ", text) if re.search(r" \[[-A-Z]", text) else text
    try:
        return shlex.split(plain.replace("…", ""), comments=True)
    except ValueError:
        return []
