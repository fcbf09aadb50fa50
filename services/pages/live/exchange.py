"""Proxies one request to a service's page, streaming the body in both directions."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Iterable
from typing import Any
from urllib.parse import urlsplit

import aiohttp
from aiohttp import web
from django.conf import settings
from multidict import CIMultiDict
from yarl import URL

from anywhere.lib.errors import AppError
from services.pages import errors
from services.pages.live.client import PageClient
from services.pages.rules.redirects import OwnAddresses, names_in_cluster

# Hop-by-hop headers (RFC 9110, 7.6.1).
HOP = frozenset(
    "connection keep-alive proxy-authenticate proxy-authorization proxy-connection te trailer transfer-encoding "
    "upgrade expect".split()
)
Headers = CIMultiDict[str]


async def exchange(request: web.Request, client: PageClient, own_cookie: str) -> web.StreamResponse:
    """Proxy the request and return the sent response; raise AppError without one. `own_cookie` is not forwarded."""
    headers = _passed_on(request, own_cookie)
    if sign_in := await client.sign_in():
        _sign_in(headers, client, sign_in)
    path = request.raw_path if request.raw_path.startswith("/") else "/"
    address = URL(f"http://{request.host}{path}", encoded=True)
    is_socket = request.headers.get("Upgrade", "").lower() == "websocket"
    try:
        return await (_talk if is_socket else _ask)(request, client, address, headers, own_cookie)
    except (aiohttp.ClientError, ConnectionError) as error:
        if request.transport is None:
            raise
        raise errors.page_broken(client.target.service.name) from error


def _passed_on(request: web.Request, own_cookie: str) -> Headers:
    named = {name.strip().lower() for name in request.headers.get("Connection", "").split(",")}
    dropped = HOP | named | {"cookie", "forwarded"}
    if "Content-Encoding" in request.headers:  # the server has decompressed the body
        dropped |= {"content-encoding", "content-length"}
    headers = CIMultiDict(
        (name, value)
        for name, value in request.headers.items()
        if name.lower() not in dropped and not name.lower().startswith(("sec-websocket-", "x-forwarded-"))
    )
    if others := _without(request.headers.getall("Cookie", ()), own_cookie):
        headers["Cookie"] = others
    headers["X-Forwarded-Host"] = request.host
    headers["X-Forwarded-Proto"] = request.scheme
    return headers


def _without(cookies: Iterable[str], name: str) -> str:
    """Return the Cookie header without the named cookie; the other cookies stay unchanged byte for byte."""
    parts = (part.strip() for header in cookies for part in header.split(";"))
    return "; ".join(part for part in parts if part and part.partition("=")[0].strip() != name)


def _sign_in(headers: Headers, client: PageClient, value: str) -> None:
    sign_in = client.target.page.sign_in
    assert sign_in is not None
    if sign_in.header:
        headers[sign_in.header] = value
        return
    others = _without(headers.getall("Cookie", ()), sign_in.cookie)
    headers["Cookie"] = "; ".join(part for part in (others, f"{sign_in.cookie}={value}") if part)


async def _ask(
    request: web.Request, client: PageClient, address: URL, headers: Headers, own_cookie: str
) -> web.StreamResponse:
    body = _body(request) if request.body_exists else None
    own = await _own_addresses(request, client)
    async with client.http.request(request.method, address, headers=headers, data=body, allow_redirects=False) as found:
        response = web.StreamResponse(
            status=found.status, reason=found.reason, headers=_answered(found.raw_headers, own_cookie, own)
        )
        return await pass_body(request, found, response)


async def _own_addresses(request: web.Request, client: PageClient) -> OwnAddresses:
    page, pod = client.target.page, await client.find_pod()
    names = names_in_cluster(page.service, client.target.service.namespace, pod.name, pod.ip)
    return OwnAddresses(f"{urlsplit(settings.PAGES_URL).scheme}://{request.host}", names, (page.port, pod.port))


async def pass_body(
    request: web.Request, found: aiohttp.ClientResponse, response: web.StreamResponse
) -> web.StreamResponse:
    """Stream the service's response body to the client and return the response."""
    await response.prepare(request)
    try:
        async for piece in found.content.iter_any():
            await response.write(piece)
        await response.write_eof()
    except aiohttp.ClientError, AppError:
        if request.transport is not None:
            request.transport.abort()  # so that the client does not mistake a partial body for a complete one
    return response


async def _body(request: web.Request) -> AsyncIterator[bytes]:
    async for piece in request.content.iter_any():
        yield piece


def _answered(raw: Iterable[tuple[bytes, bytes]], own_cookie: str, own: OwnAddresses) -> Headers:
    headers: Headers = CIMultiDict()
    for raw_name, raw_value in raw:
        name, value = raw_name.decode("latin-1"), raw_value.decode("utf-8", "surrogateescape")
        is_own = name.lower() == "set-cookie" and value.partition("=")[0].strip() == own_cookie
        if name.lower() not in HOP and not is_own:
            headers.add(name, own.corrected(name, value))
    return headers


async def _talk(request: web.Request, client: PageClient, address: URL, headers: Headers, _: str) -> web.StreamResponse:
    """Proxy a WebSocket, pings included, until one side closes it."""
    wanted = [name.strip() for name in request.headers.get("Sec-WebSocket-Protocol", "").split(",") if name.strip()]
    options: dict[str, Any] = {"autoping": False, "max_msg_size": 0, "decode_text": False}
    try:
        there = await client.http.ws_connect(address, headers=headers, protocols=wanted, **options)
    except aiohttp.WSServerHandshakeError as refusal:
        return web.Response(status=refusal.status if refusal.status >= 400 else 502)
    async with there:
        here = web.WebSocketResponse(protocols=[there.protocol] if there.protocol else [], compress=False, **options)
        await here.prepare(request)
        directions = [asyncio.create_task(_pass(here, there)), asyncio.create_task(_pass(there, here))]
        try:
            await asyncio.wait(directions, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for direction in directions:
                direction.cancel()
            await asyncio.gather(*directions, return_exceptions=True)
        return here


async def _pass(source: Any, target: Any) -> None:
    async for message in source:
        if message.type is aiohttp.WSMsgType.ERROR:
            break
        await target.send_frame(message.data, message.type)
    code = source.close_code or 1000
    await target.close(code=code if code not in (1005, 1006, 1015) else 1000)
