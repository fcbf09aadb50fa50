"""What the browser loads for the first screen, compressed; the peer is the whole app."""

from __future__ import annotations

import gzip
import re
from collections.abc import Iterator
from pathlib import Path

from anywhere.launcher.paths import ROOT
from tests.bench.result import Result

LIMIT = 200 * 1024
DIST = ROOT / "frontend" / "dist"
LINK = re.compile(r'(?:src|href)="(/assets/[^"]+\.(?:js|css))"')


def compressed(file: Path) -> int:
    """Return the gzip-compressed size of a file in bytes."""
    return len(gzip.compress(file.read_bytes(), 9))


def measure() -> Iterator[Result]:
    """Yield the size of the assets that index.html references, compared with all scripts and styles."""
    page = (DIST / "index.html").read_text()
    first = [DIST / name.lstrip("/") for name in LINK.findall(page)]
    assert first, "index.html names no scripts"
    whole = sum(compressed(f) for f in (DIST / "assets").rglob("*") if f.suffix in {".js", ".css"})
    size = sum(compressed(f) for f in first)
    yield Result("first screen, JS and CSS", size / 1024, whole / 1024, "KB gz", "≤ 200 KB", size <= LIMIT)
