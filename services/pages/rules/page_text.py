"""The error page shown when a service's own web page cannot be opened. Pure."""

from __future__ import annotations

from html import escape

_PAGE = """\
<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>{title} · Anywhere</title>
<style>
:root{{color-scheme:light dark}}
body{{font:1rem/1.5 system-ui,sans-serif;margin:0;padding:1rem;min-height:90vh;display:grid;place-items:center;
background:light-dark(#f3f6f7,#0e1315);color:light-dark(#13202a,#e9eef0)}}
main{{box-sizing:border-box;width:100%;max-width:32rem;padding:1.5rem;border-radius:.6rem;overflow-wrap:anywhere;
background:light-dark(#fff,#161c1f);border:1px solid light-dark(#dbe2e5,#2a3539)}}
h1{{font-size:1.25rem;margin:0 0 .5rem}}p{{margin:0 0 1rem;color:light-dark(#44535d,#b1bdc3)}}
a{{color:light-dark(#0b6473,#5cc4d4);margin-right:1.5rem}}
</style>
<main><h1>{title}</h1><p>{detail}</p><a href="">Retry</a><a href="{link}">{label}</a></main></html>
"""


def page_text(title: str, detail: str, link: str, label: str) -> str:
    """Return the HTML that says what is wrong and links back to the portal."""
    return _PAGE.format(title=escape(title), detail=escape(detail), link=escape(link), label=escape(label))
