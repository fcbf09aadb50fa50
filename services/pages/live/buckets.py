"""The web page of an S3 store: the gate renders it and queries the store with the key from the service's binding.

The store therefore needs no unauthenticated port, and the key never reaches the browser.
"""

from __future__ import annotations

import re
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from urllib.parse import quote

import aiohttp
from aiohttp import web
from django.utils import timezone
from yarl import URL

from services.pages import errors
from services.pages.live.client import PageClient
from services.pages.live.exchange import pass_body
from services.pages.rules import bucket_text, s3

BUCKET = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,254}")
ROWS = 500
LONGEST_LISTING = 4 * 1024 * 1024
HEADERS = {
    "Cache-Control": "no-store",
    "Content-Security-Policy": bucket_text.POLICY,
    "X-Content-Type-Options": "nosniff",
}


async def serve(request: web.Request, client: PageClient) -> web.StreamResponse:
    """Return a listing, a file or the response to an upload; raise AppError when the store does not provide it."""
    bucket, key = request.query.get("bucket", ""), request.query.get("key", "")
    reads = request.method in ("GET", "HEAD")
    if request.path == "/" and reads and not bucket:
        return await _buckets(client)
    if BUCKET.fullmatch(bucket):
        if request.path == "/" and reads:
            return await _folder(client, bucket, request.query.get("prefix", ""), request.query.get("more", ""))
        if request.path == bucket_text.FILE and key.strip("/"):  # without a key S3 means the bucket itself
            if reads:
                return await _download(request, client, f"/{bucket}/{key}")
            if request.method == "PUT":
                return await _upload(request, client, f"/{bucket}/{key}")
    raise errors.not_in_store(client.target.service.name)


async def _buckets(client: PageClient) -> web.Response:
    own = (await client.credentials()).get("bucket")
    try:
        names = (await _list(client, "/", {})).buckets
    except errors.StoreRejected as refusal:
        if not own or refusal.extra["reason"] != "AccessDenied":  # a key for one bucket often may not list buckets
            raise
        names = [own]
    return _html(bucket_text.buckets_text(client.target.service.name, names))


async def _folder(client: PageClient, bucket: str, prefix: str, more: str) -> web.Response:
    query = {"list-type": "2", "delimiter": "/", "max-keys": str(ROWS), "prefix": prefix, "continuation-token": more}
    found = await _list(client, f"/{bucket}", query)
    return _html(bucket_text.folder_text(client.target.service.name, bucket, prefix, found))


async def _download(request: web.Request, client: PageClient, path: str) -> web.StreamResponse:
    """Return a file as an attachment, never inline: a script in it would run with the permissions of this page."""
    async with _ask(client, request.method, s3.address(path, {})) as found:
        headers = HEADERS | _picked(found.headers, "Content-Length")
        headers["Content-Type"] = "application/octet-stream"
        headers["Content-Disposition"] = f"attachment; filename*=UTF-8''{quote(path.rpartition('/')[2])}"
        return await pass_body(request, found, web.StreamResponse(headers=headers))


async def _upload(request: web.Request, client: PageClient, path: str) -> web.Response:
    async with _ask(client, "PUT", s3.address(path, {}), upload=request):
        return web.Response(status=204)


async def _list(client: PageClient, path: str, query: Mapping[str, str]) -> s3.BucketListing:
    async with _ask(client, "GET", s3.address(path, query)) as found:
        try:
            return s3.listing(await _read(found))
        except ValueError:
            raise errors.not_a_store(client.target.service.name) from None


@asynccontextmanager
async def _ask(
    client: PageClient, method: str, target: str, upload: web.Request | None = None
) -> AsyncIterator[aiohttp.ClientResponse]:
    """Yield the store's response to a signed request; raise StoreRejected unless it succeeded."""
    name, host = client.target.service.name, client.target.page.service
    headers, body = s3.signed(method, host, target, await client.credentials(), timezone.now()), None
    if upload is not None and upload.body_exists:
        headers, body = headers | _picked(upload.headers, "Content-Length", "Content-Type"), upload.content.iter_any()
    address = URL(f"http://{host}{target}", encoded=True)
    try:
        async with client.http.request(method, address, headers=headers, data=body, allow_redirects=False) as found:
            if found.status != 200:
                raise errors.store_rejected(name, found.status, s3.error_code(await _read(found)))
            yield found
    except (aiohttp.ClientError, ConnectionError) as error:
        raise errors.page_broken(name) from error


async def _read(found: aiohttp.ClientResponse) -> bytes:
    """Return the body, truncated at the maximum size of a listing."""
    body = bytearray()
    while len(body) < LONGEST_LISTING and (piece := await found.content.readany()):
        body += piece
    return bytes(body)


def _picked(headers: Mapping[str, str], *names: str) -> dict[str, str]:
    return {name: headers[name] for name in names if name in headers}


def _html(text: str) -> web.Response:
    return web.Response(text=text, content_type="text/html", headers=HEADERS)
