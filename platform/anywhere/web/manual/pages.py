"""The files of the manual by their path below /docs/: all of docs/, and the README of each chart."""

from __future__ import annotations

import os
import re
from functools import lru_cache, partial
from pathlib import Path

from anywhere.lib.installation import ROOT
from anywhere.web.manual.rendering import RenderedPage, render

DOCS, CHARTS = ROOT / "docs", ROOT / "helm-charts"
GENERATED = {  # the portal makes these from its own code
    DOCS / "reference/errors.md": "/docs/errors",
    DOCS / "reference/openapi.yaml": "/api/v1/openapi.yaml",
}


@lru_cache(maxsize=1)
def files() -> dict[str, Path]:
    """Return every page and image. A request selects among these, so its path never reaches the file system."""
    pages = {path.relative_to(DOCS).with_suffix("").as_posix(): path for path in DOCS.rglob("*.md")}
    images = {f"images/{path.name}": path for path in DOCS.glob("images/*")}
    charts = {f"charts/{path.parent.name}": path for path in CHARTS.glob("*/README.md")}
    found = pages | images | charts | {"charts": CHARTS / "README.md"}
    return {"" if name == "README" else name: path for name, path in sorted(found.items()) if path not in GENERATED}


@lru_cache(maxsize=1)
def _urls() -> dict[Path, str]:
    urls = {path: f"/docs/{name}" for name, path in files().items()}
    return urls | {path.parent: url for path, url in urls.items() if path.name == "README.md"} | GENERATED


@lru_cache(maxsize=256)
def page(path: Path) -> RenderedPage:
    """Return a page whose links lead to the portal's pages. Those to source files are left as text."""
    return render(path.read_text(encoding="utf-8"), partial(_url_of, path.parent))


def _url_of(folder: Path, link: str) -> str:
    if re.match(r"[a-z]+:|#", link):
        return link
    target, mark, anchor = link.partition("#")
    url = _urls().get(Path(os.path.normpath(folder / target)))
    return f"{url}{mark}{anchor}" if url else ""


def search(text: str) -> list[tuple[str, str]]:
    """Return the URL and title of the pages that have every word; those with the words in their title come first."""
    words, found = text.lower().split(), []
    for name, path in files().items():
        content = path.read_text(encoding="utf-8") if path.suffix == ".md" else ""
        title, lowered = content.partition("\n")[0].removeprefix("# "), content.lower()
        if content and all(word in lowered for word in words):
            share = sum(lowered.count(word) for word in words) / len(lowered)
            found.append((sum(word in title.lower() for word in words), share, f"/docs/{name}", title))
    return [(url, title) for _, _, url, title in sorted(found, reverse=True)]
