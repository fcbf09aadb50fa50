"""The HTML page that lists the buckets and files of an S3 store. Pure."""

from __future__ import annotations

import hashlib
from base64 import b64encode
from html import escape

from services.pages.rules.s3 import BucketListing, File, address

FILE = "/file"
_STYLE = """
:root{color-scheme:light dark;--line:1px solid light-dark(#dbe2e5,#2a3539);--quiet:light-dark(#44535d,#b1bdc3)}
body{font:1rem/1.5 system-ui,sans-serif;margin:0;padding:1rem;
background:light-dark(#f3f6f7,#0e1315);color:light-dark(#13202a,#e9eef0)}
main{max-width:56rem;margin:1rem auto;padding:1.5rem;border-radius:.6rem;overflow-wrap:anywhere;
background:light-dark(#fff,#161c1f);border:var(--line)}
h1{font-size:1.25rem;margin:0 0 1rem}a{color:light-dark(#0b6473,#5cc4d4)}p,th{color:var(--quiet)}
table{width:100%;border-collapse:collapse}th,td{padding:.4rem 0;text-align:left;border-bottom:var(--line)}
th+th,td+td{padding-left:1rem;text-align:right;overflow-wrap:normal}input{font:inherit;max-width:100%}
"""
_SCRIPT = """
const input = document.querySelector('input'), output = document.querySelector('output')
const here = new URLSearchParams(location.search)
input.onchange = async () => {
  input.disabled = true
  try {
    for (const file of input.files) {
      const key = (here.get('prefix') ?? '') + file.name
      const address = '/file?' + new URLSearchParams({ bucket: here.get('bucket'), key })
      if ((await fetch(address, { method: 'HEAD' })).ok && !confirm(`Replace ${file.name}?`)) continue
      output.value = `Uploading ${file.name}…`
      const answer = await fetch(address, { method: 'PUT', body: file })
      if (!answer.ok) throw new Error(await answer.text())
    }
    location.reload()
  } catch (error) {
    output.value = `Not uploaded. ${error.message}`
  }
  input.disabled = false
  input.value = ''
}
"""
_UPLOAD = f'<p><label>Upload files <input type="file" multiple></label> <output></output></p><script>{_SCRIPT}</script>'
POLICY = (
    "default-src 'none'; style-src 'unsafe-inline'; connect-src 'self'; frame-ancestors 'none'; "
    f"script-src 'sha256-{b64encode(hashlib.sha256(_SCRIPT.encode()).digest()).decode()}'"
)


def buckets_text(service: str, buckets: list[str]) -> str:
    """Return the HTML that lists buckets."""
    rows = "".join(f"<tr><td>{_link(name, bucket=name)}" for name in buckets)
    note = "<p>These are the buckets that the service's key may list.</p>"
    return _page(service, escape(service), f"<table><tr><th>Bucket{rows}</table>{note}")


def folder_text(service: str, bucket: str, prefix: str, found: BucketListing) -> str:
    """Return the HTML that lists the folders and files under a prefix of a bucket."""
    way, reached = [_link(service), _link(bucket, bucket=bucket)], ""
    for part in prefix.split("/")[:-1]:
        reached += f"{part}/"
        way.append(_link(part, bucket=bucket, prefix=reached))
    rows = [f"<tr><td>{_link(one.removeprefix(prefix), bucket=bucket, prefix=one)}<td><td>" for one in found.folders]
    rows += [_row(bucket, prefix, one) for one in found.files if one.key != prefix]  # skip the folder marker
    table = f"<table><tr><th>Name<th>Size<th>Changed (UTC){''.join(rows)}</table>" if rows else "<p>No files.</p>"
    more = f"<p>{_link('Next page', bucket=bucket, prefix=prefix, more=found.more)}</p>" if found.more else ""
    return _page(f"{bucket}/{prefix}", " / ".join(way), _UPLOAD + table + more)


def _row(bucket: str, prefix: str, file: File) -> str:
    link = _link(file.key.removeprefix(prefix), FILE, bucket=bucket, key=file.key)
    return f"<tr><td>{link}<td>{_size(file.size)}<td>{escape(file.changed[:16].replace('T', ' '))}"


def _size(size: int) -> str:
    power = min(max(size.bit_length() - 1, 0) // 10, 4)
    return f"{size / 1024**power:.1f} {'KMGT'[power - 1]}iB" if power else f"{size} B"


def _link(label: str, path: str = "/", **query: str) -> str:
    return f'<a href="{escape(address(path, query))}">{escape(label)}</a>'


def _page(title: str, heading: str, body: str) -> str:
    return (
        '<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
        f"<title>{escape(title)} · Anywhere</title><style>{_STYLE}</style><main><h1>{heading}</h1>{body}</main></html>"
    )
