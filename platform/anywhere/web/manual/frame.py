"""What every page of the manual has around its text: links, the search field and the style."""

from __future__ import annotations

from html import escape

from django.http import HttpResponse

from anywhere.web.manual.rendering import RenderedPage

STYLE = """
:root{color-scheme:light dark;--line:light-dark(#dbe2e5,#2a3539);--well:light-dark(#eef2f3,#1d2528)}
:root[data-mantine-color-scheme=light]{color-scheme:light}:root[data-mantine-color-scheme=dark]{color-scheme:dark}
body{margin:0;font:16px/1.6 system-ui,sans-serif;color:light-dark(#13202a,#e9eef0);background:light-dark(#fff,#0e1315)}
a[href]{color:light-dark(#0b6574,#6fd0e0)}
header{display:flex;flex-wrap:wrap;gap:.5rem 1.5rem;padding:.75rem 1rem;border-bottom:1px solid var(--line)}
header nav,form{display:flex;flex-wrap:wrap;gap:.5rem 1.25rem;align-items:center}header nav{flex:1 1 20rem}
form{gap:.5rem}input,button{font:inherit;padding:.25rem .6rem}
.page{display:flex;gap:3rem;max-width:76rem;margin:0 auto;padding:1rem 1rem 4rem}
main{flex:1;min-width:0;overflow-wrap:break-word}h1,h2,h3{line-height:1.25}h2,h3{margin-top:2rem}
.page>nav{flex:0 0 13rem;align-self:start;position:sticky;top:1rem;margin-top:2rem;max-height:90vh;overflow:auto}
.page>nav a{display:block;padding:.2rem 0;font-size:.9rem}
code{font-size:.88em}pre{overflow:auto;padding:.75rem;border-radius:6px;background:var(--well)}
table{display:block;overflow:auto;border-collapse:collapse;margin:1rem 0}img{max-width:100%}
td,th{text-align:left;vertical-align:top;padding:.35rem .9rem .35rem 0;border-bottom:1px solid var(--line)}
:target{background:var(--well)}@media(max-width:62em){.page>nav{display:none}}
"""
PAGE = """<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>{title} · Anywhere</title><style>{style}</style>
<link rel="icon" href="/assets/favicon.svg"><script src="/assets/theme.js"></script>
<header><nav aria-label="Docs"><a href="/"><b>Anywhere</b></a><a href="/docs/">Manual</a>
<a href="/docs/api">API reference</a><a href="/docs/command-line">Command line</a><a href="/docs/errors">Errors</a>
</nav><form role="search" action="/docs/">
<input type="search" name="q" value="{query}" aria-label="Search the manual"><button>Search</button></form></header>
<div class="page"><main>{body}</main>{sections}</div></html>"""


def framed(page: RenderedPage, query: str = "", status: int = 200) -> HttpResponse:
    """Return the whole page."""
    links = "".join(f'<a href="#{anchor}">{escape(text)}</a>' for anchor, text in page.sections)
    sections = links and f'<nav aria-label="On this page">{links}</nav>'
    text = PAGE.format(title=escape(page.title), style=STYLE, query=escape(query), body=page.html, sections=sections)
    return HttpResponse(text, status=status, headers={"Cache-Control": "no-cache"})
