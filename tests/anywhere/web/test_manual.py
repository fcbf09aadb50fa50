"""The portal serves the manual and the API's reference, to everybody."""

from __future__ import annotations

import re
from html import unescape
from urllib.parse import unquote

import pytest
from django.test import Client

from anywhere.lib.api import description


def read(path: str) -> str:
    answer = Client().get(path)
    assert answer.status_code == 200, path
    return answer.content.decode() if answer["Content-Type"].startswith("text/html") else ""


@pytest.fixture(scope="module")
def site() -> dict[str, str]:
    """Return every page that links lead to from the first one."""
    found: dict[str, str] = {}
    waiting = {"/docs/"}
    while waiting:
        path = waiting.pop()
        found[path] = read(path)
        waiting |= set(re.findall(r'(?:href|src)="(/docs/[^"#]*)', found[path])) - set(found)
    return found


def test_links_lead_to_guides_charts_images_and_the_api(site):
    assert {"/docs/how-to/connect", "/docs/charts/postgresql", "/docs/images/concepts.svg", "/docs/api"} <= set(site)
    assert "<title>Connect a cluster · Anywhere</title>" in site["/docs/how-to/connect-a-cluster"]


def test_every_link_has_its_page_and_its_anchor(site):
    links = {(path, link) for path, html in site.items() for link in re.findall(r'<a href="([^"]*)"', html)}
    assert [link for _, link in links if not re.match("/|#|[a-z]+:", link)] == []
    anchors = {(link.split("#")[0] or path, link.split("#")[1]) for path, link in links if re.match("(/.*)?#", link)}
    assert [(path, anchor) for path, anchor in anchors if f'id="{unquote(anchor)}"' not in site[path]] == []


def test_the_reference_has_every_operation_and_the_fields_of_its_objects(site):
    pages = unescape("".join(html for path, html in site.items() if path.startswith("/docs/api/")))
    names = [f"{method.upper()} {path}" for path, item in description.document()["paths"].items() for method in item]
    assert [name for name in names if f"<code>{name}</code></h3>" not in pages] == []
    assert "<code>max_connections</code>" in site["/docs/api/status"]


def test_a_search_lists_the_page_about_a_word_first():
    assert re.findall(r'<li><a href="([^"]+)"', read("/docs/?q=Standby"))[0] == "/docs/how-to/keep-a-standby"


def test_what_is_searched_for_stays_text():
    page = read('/docs/?q="><b>{x}')
    assert '"><b>{x}' not in page and "No page has all" in page


@pytest.mark.parametrize("path", ["/docs/nothing", "/docs/../README", "/docs/charts/../../setup.py", "/docs/api/x"])
def test_other_paths_are_not_found(path):
    assert Client().get(path).status_code == 404
