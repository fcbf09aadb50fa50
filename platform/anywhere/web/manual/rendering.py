"""Markdown as HTML, with the anchors that GitHub gives to headings."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

_COMMENT = re.compile(r"^<!--.*?-->\n?", re.MULTILINE | re.DOTALL)


@dataclass(frozen=True)
class RenderedPage:
    """A page without its frame. `sections` are the anchor and the text of each heading of the second level."""

    title: str
    html: str
    sections: tuple[tuple[str, str], ...] = ()


def anchor_of(heading: str) -> str:
    """Return the id of a heading."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")


def render(markdown: str, url_of: Callable[[str], str] = str) -> RenderedPage:
    """Return the page. `url_of` translates the target of a link or an image; a link for which it returns "" is text."""
    from markdown_it import MarkdownIt  # noqa: PLC0415 (only readers of the manual need it)

    parser: Any = MarkdownIt("commonmark", {"html": False}).enable(["table", "strikethrough"])
    tokens = parser.parse(_COMMENT.sub("", markdown))
    headings = []
    for before, token in zip([None, *tokens], tokens, strict=False):
        if before and before.type == "heading_open":
            text = "".join(child.content for child in token.children)
            before.attrSet("id", anchor_of(text))
            headings.append((before.tag, anchor_of(text), text))
        for child in token.children or ():
            _relink(child, url_of)
    html = parser.renderer.render(tokens, parser.options, {})
    for scrolling in ("pre", "table"):  # so that the keyboard can scroll them
        html = html.replace(f"<{scrolling}>", f'<{scrolling} tabindex="0">')
    sections = tuple((anchor, text) for tag, anchor, text in headings if tag == "h2")
    return RenderedPage(headings[0][2] if headings else "", html.replace("<th></th>", "<td></td>"), sections)


def _relink(token: Any, url_of: Callable[[str], str]) -> None:
    if attribute := {"link_open": "href", "image": "src"}.get(token.type):
        url = url_of(token.attrs.pop(attribute))
        token.attrs.update({attribute: url} if url else {})
