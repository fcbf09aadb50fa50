"""Every link in the documentation points to an existing file and heading."""

import re

import pytest

from tests.docs.pages import PAGES, name, prose

LINK = re.compile(r"\]\(([^)\s]+)\)")


def anchors(page):
    """Return the anchors that GitHub generates for headings, and the page's explicit anchors."""
    text = re.sub(r"\[([^\]]*)\]\([^)]*\)", r"\1", prose(page))
    headings = re.findall(r"^#+ (.+)$", text, re.M)
    made = {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}
    return made | set(re.findall(r'<a id="([^"]+)">', text))


def is_dead(page, link):
    if re.match(r"[a-z]+:", link):
        return False
    path, _, anchor = link.partition("#")
    target = (page.parent / path).resolve() if path else page
    return not target.exists() or bool(anchor) and anchor not in anchors(target)


@pytest.mark.parametrize("page", PAGES, ids=name)
def test_no_link_is_dead(page):
    assert [link for link in LINK.findall(prose(page)) if is_dead(page, link)] == []


def test_a_dead_link_is_found(tmp_path):
    page = tmp_path / "page.md"
    page.write_text("# A title, `code`\n")
    assert (
        not is_dead(page, "#a-title-code") and not is_dead(page, "page.md") and not is_dead(page, "https://a.example")
    )
    assert is_dead(page, "#another") and is_dead(page, "other.md") and is_dead(page, "page.md#another")
