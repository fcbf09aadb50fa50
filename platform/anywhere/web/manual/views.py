"""The pages below /docs/."""

from __future__ import annotations

import mimetypes
from functools import lru_cache
from html import escape

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from anywhere.lib.api import description, reference
from anywhere.web.manual import api_reference, pages
from anywhere.web.manual.frame import framed
from anywhere.web.manual.rendering import RenderedPage, render

ERRORS = """<p>The code is stable; the words may change.</p>
<table tabindex="0"><tr><th>Code</th><th>Title</th><th>Means</th></tr>{rows}</table>"""
COMMAND = """<p>The command <code>anywhere</code> is installed with the portal. On another machine, install it alone,
with Python 3.11 or newer. <code>$URL</code> is the address of the repository that Anywhere comes from: whoever runs
this portal knows it.</p>
<pre tabindex="0">pip install "git+$URL#subdirectory=platform"</pre>
<p>Then sign in once, and see what there is:</p>
<pre tabindex="0">anywhere login --server {server}
anywhere --help</pre>
<p>The manual has <a href="/docs/reference/commands">all commands</a>.</p>"""
MISSING = '<p>The manual has no such page. Search it, or start at <a href="/docs/">its contents</a>.</p>'
MAX_QUERY = 200


@require_safe
def manual(request: HttpRequest, name: str = "") -> HttpResponse:
    """Return a page or an image of the manual, or the pages that have the words of `q`."""
    if query := request.GET.get("q", "").strip()[:MAX_QUERY]:
        items = "".join(f'<li><a href="{url}">{escape(title)}</a></li>' for url, title in pages.search(query))
        body = f"<ul>{items}</ul>" if items else "<p>No page has all of these words. Leave some out.</p>"
        return framed(_titled(f"Pages about “{query}”", body), query)
    path = pages.files().get(name.removesuffix("/"))
    if path is None:
        return _not_found()
    if path.suffix == ".md":
        return framed(pages.page(path))
    return HttpResponse(path.read_bytes(), content_type=mimetypes.guess_type(path)[0])


@require_safe
def api(request: HttpRequest, tag: str = "") -> HttpResponse:
    """Return the list of the API's operations, or those of one tag in full."""
    return framed(_api_page(tag)) if not tag or tag in api_reference.by_tag(description.document()) else _not_found()


@require_safe
def errors(request: HttpRequest) -> HttpResponse:
    """Return the page that an error's `type` links to: every code and its meaning."""
    rows = "".join(
        f'<tr id="{e.code}"><td><code>{e.code}</code></td><td>{escape(e.title)}</td><td>{escape(e.means)}</td></tr>'
        for e in reference.entries()
    )
    return framed(_titled("Errors", ERRORS.format(rows=rows)))


@require_safe
def command_line(request: HttpRequest) -> HttpResponse:
    """Return the page that says how to get the command `anywhere`, and how to sign it in to this portal."""
    return framed(_titled("Install the command line", COMMAND.format(server=escape(settings.PUBLIC_URL))))


@lru_cache(maxsize=64)
def _api_page(tag: str) -> RenderedPage:
    document = description.document()
    return render(api_reference.of_tag(document, tag) if tag else api_reference.index(document))


def _not_found() -> HttpResponse:
    return framed(_titled("Page not found", MISSING), status=404)


def _titled(title: str, body: str) -> RenderedPage:
    return RenderedPage(title, f"<h1>{escape(title)}</h1>{body}")
