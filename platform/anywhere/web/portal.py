"""The browser app: one page for every URL outside the API."""

from __future__ import annotations

from html import escape

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from anywhere.lib.api import reference

PAGE = """<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>{title} · Anywhere</title>
<style>body{{font:16px/1.5 system-ui,sans-serif;max-width:70rem;margin:2rem auto;padding:0 1rem}}
:root{{color-scheme:light dark}}pre{{overflow:auto;padding:.6rem;background:#8882}}
td,th{{text-align:left;padding:.3rem .8rem .3rem 0;vertical-align:top}}tr:target{{background:#8883}}</style>
<h1>{title}</h1>{body}</html>"""
ERRORS = """<p>The code is stable; the words may change.</p>
<table><tr><th>Code</th><th>Title</th><th>Means</th></tr>{rows}</table>"""
COMMAND = """<p>The command <code>anywhere</code> is installed with the portal. On another machine, install it alone,
with Python 3.11 or newer. <code>$URL</code> is the address of the repository that Anywhere comes from: whoever runs
this portal knows it.</p>
<pre>pip install "git+$URL#subdirectory=platform"</pre>
<p>Then sign in once, and see what there is:</p>
<pre>anywhere login --server {server}
anywhere --help</pre>"""
NOT_BUILT = "The browser app is not built. Run `make run`, or `npm ci && npm run build` in frontend/."


@require_safe
def errors(request: HttpRequest) -> HttpResponse:
    """Return the page that an error's `type` links to: every code and its meaning."""
    rows = "".join(
        f'<tr id="{e.code}"><td><code>{e.code}</code></td><td>{escape(e.title)}</td><td>{escape(e.means)}</td></tr>'
        for e in reference.entries()
    )
    return _page("Errors", ERRORS.format(rows=rows))


@require_safe
def command_line(request: HttpRequest) -> HttpResponse:
    """Return the page that says how to get the command `anywhere`, and how to sign it in to this portal."""
    return _page("Install the command line", COMMAND.format(server=escape(settings.PUBLIC_URL)))


def _page(title: str, body: str) -> HttpResponse:
    return HttpResponse(PAGE.format(title=title, body=body), headers={"Cache-Control": "no-cache"})


@require_safe
def index(request: HttpRequest) -> HttpResponse:
    """Return the app's page, never cached, so that a new build is seen at once; 503 when there is no build."""
    page = settings.FRONTEND_DIST / "index.html"
    if not page.is_file():
        return HttpResponse(NOT_BUILT, status=503, content_type="text/plain; charset=utf-8")
    return HttpResponse(page.read_bytes(), headers={"Cache-Control": "no-cache"})
