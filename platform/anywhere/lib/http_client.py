"""The portal's one client for servers that users name: repositories, receivers of alerts, issuers of tokens.

Each request and each redirect goes where `outgoing` allows. One deadline covers the whole exchange, a body has a size
limit, and credentials stay with their origin. No error holds more of a URL than its host, or any text of the server.
"""

from __future__ import annotations

import socket
import ssl
import string
import threading
import time
import zlib
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any
from urllib.parse import quote, urljoin

from anywhere.lib import outgoing, tls_client
from anywhere.lib.addresses import AddressRefused, host_in_url

if TYPE_CHECKING:  # imported on use: it costs a process 3 MB, and most send nothing
    import httpx2 as httpx

TIMEOUTS = {"connect": 5.0, "read": 30.0, "write": 30.0}  # of each step
MAX_ADDRESSES = 3
CHUNK = 256 * 1024
REDIRECTS = frozenset({301, 302, 303, 307, 308})
LATE = "did not answer in time."


class RequestError(Exception):
    """There is no complete response. `reason` continues a sentence whose subject is the server."""

    def __init__(self, url: str, reason: str) -> None:
        self.host, self.reason = outgoing.host_of(url), reason
        super().__init__(f"{self.host} {reason}")


class NotAllowed(RequestError):
    """The address policy refuses the URL, or the one that it redirects to."""

    def __init__(self, url: str, refused: AddressRefused) -> None:
        super().__init__(url, f"is not allowed. {outgoing.reason(refused)}")
        self.refused = refused


class NotTrusted(RequestError):
    """The server's certificate fails verification."""


class NoTls(RequestError):
    """The server answers a TLS handshake with something else, such as plain HTTP."""


class BadRedirect(RequestError):
    """A redirect drops TLS, or is one too many."""


class ResponseTooLarge(RequestError):
    """The body exceeds the limit."""


@dataclass(frozen=True)
class Response:
    """A response whose body is read on demand, once; `url` is the one after all redirects."""

    status: int
    headers: Mapping[str, str] = field(repr=False)
    url: str = field(repr=False)
    chunks: Iterator[bytes] = field(repr=False)

    def read_all(self) -> bytes:
        """Return the whole body."""
        return b"".join(self.chunks)


@dataclass(frozen=True)
class HttpClient:
    """Sends requests that end within `seconds`, redirects and body included.

    `ca` (PEM) is trusted besides the system's CAs. `authorization` maps an origin to its Authorization header.
    Without `redirects`, a redirect is a response like any other; with them, a request is repeated unchanged.
    """

    seconds: float
    redirects: int = 0
    allow_private: bool = True
    ca: str = field(default="", repr=False)
    authorization: Mapping[outgoing.Origin, str] = field(default_factory=dict, repr=False)
    is_for_operator: bool = False  # no user has chosen the address, so it may always be private

    @contextmanager
    def request(
        self, method: str, url: str, headers: Mapping[str, str] | None = None, body: bytes = b"", *, limit: int
    ) -> Iterator[Response]:
        """Yield the response, whatever its status; it and its body of at most `limit` bytes raise RequestError.

        An Authorization header in `headers` goes to the origin of `url` only. With an Accept-Encoding other than
        gzip, the body is returned as it is sent, whatever its Content-Encoding says.
        """
        deadline = time.monotonic() + self.seconds
        given = {"User-Agent": "Anywhere", "Accept-Encoding": "gzip", **(headers or {})}
        authorization = dict(self.authorization)
        for _ in range(self.redirects + 1):
            with ExitStack() as stack:
                with _translated(url, deadline):
                    target = outgoing.parse(url)
                    for name in [name for name in given if name.lower() == "authorization"]:
                        authorization[target.origin] = given.pop(name)
                    login = {"Authorization": authorization[target.origin]} if target.origin in authorization else {}
                    response = self._send(method, target, given | login, body, _Exchange(stack, deadline))
                location = response.headers.get("Location")
                if not (self.redirects and location and response.status_code in REDIRECTS):
                    chunks = _body(response, url, limit, deadline, is_unpacked=given["Accept-Encoding"] == "gzip")
                    yield Response(response.status_code, response.headers, url, chunks)
                    return
            url = _following(url, location)
        raise BadRedirect(url, "redirects too many times.")

    def _send(
        self, method: str, target: outgoing.Destination, headers: Mapping[str, str], body: bytes, exchange: _Exchange
    ) -> httpx.Response:
        """Send one request to the first address that accepts a connection, or to the proxy."""
        import httpx2 as httpx

        for_users = outgoing.policy(allow_private=self.allow_private)
        route = outgoing.route(target, outgoing.operator_policy() if self.is_for_operator else for_users)
        tls = tls_client.context() if target.is_tls else ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        if self.ca and target.is_tls:
            tls.load_verify_locations(cadata=self.ca)
        # Not httpx.Client, which logs URLs and keeps cookies.
        transport = exchange.stack.enter_context(httpx.HTTPTransport(verify=tls, proxy=_proxy(target, route.proxy)))
        sent = httpx.Headers({**headers, "Host": target.netloc}, encoding="utf-8")
        # `target` keeps the path as it is written, which a signed URL depends on.
        options = {"sni_hostname": target.host, "target": target.path.encode(), "trace": exchange.trace}

        def send(host: str) -> httpx.Response:
            url = f"{target.scheme}://{host_in_url(host)}:{target.port}"
            extensions = {**options, "timeout": exchange.timeouts()}
            return transport.handle_request(
                httpx.Request(method, url, headers=sent, content=body or None, extensions=extensions)
            )

        *others, last = route.hosts[:MAX_ADDRESSES]
        for host in others:
            try:
                return send(host)
            except httpx.TransportError:
                if exchange.is_connected:
                    raise
        try:
            response = send(last)
        except httpx.TransportError as error:
            if route.proxy and not exchange.is_connected:
                raise RequestError(target.netloc, "cannot be reached: the proxy does not answer.") from None
            if isinstance(error, httpx.ProxyError):
                raise _proxy_refused(target, str(error)[:3]) from None
            raise
        if route.proxy and response.status_code == httpx.codes.PROXY_AUTHENTICATION_REQUIRED:
            raise _proxy_refused(target, "407")
        return response


@dataclass
class _Exchange:
    """Cuts a connection at the deadline. Timeouts apply to each read, so a slow drip would never meet one."""

    stack: ExitStack
    deadline: float
    is_connected: bool = False

    def timeouts(self) -> dict[str, float]:
        """Return the timeouts of the steps; raise TimeoutError after the deadline."""
        left = _left(self.deadline)
        return {step: min(seconds, left) for step, seconds in TIMEOUTS.items()}

    def trace(self, event: str, info: Mapping[str, Any]) -> None:
        """Start the timer once there is a socket: https://www.python-httpx.org/advanced/extensions/#trace."""
        if event == "connection.connect_tcp.complete":
            self.is_connected = True
            copy = self.stack.enter_context(info["return_value"].get_extra_info("socket").dup())  # TLS detaches it
            timer = threading.Timer(self.deadline - time.monotonic(), _cut, [copy])
            self.stack.callback(timer.cancel)
            timer.start()


def _cut(connection: socket.socket) -> None:
    with suppress(OSError):  # closed meanwhile
        connection.shutdown(socket.SHUT_RDWR)


def _left(deadline: float) -> float:
    if (seconds := deadline - time.monotonic()) <= 0:
        raise TimeoutError
    return seconds


def _proxy(target: outgoing.Destination, url: str) -> httpx.Proxy | None:
    import httpx2 as httpx

    if not url:
        return None
    with suppress(httpx.InvalidURL, ValueError):  # their messages may hold the password
        if url.startswith(("http://", "https://")):
            return httpx.Proxy(url, ssl_context=tls_client.context() if url.startswith("https") else None)
    raise RequestError(target.netloc, f"cannot be reached: {target.scheme.upper()}_PROXY is not an HTTP proxy's URL.")


def _proxy_refused(target: outgoing.Destination, status: str) -> RequestError:
    return RequestError(target.netloc, f"cannot be reached: the proxy answered {status}.")


def resolve(base: str, reference: str) -> str:
    """Return the URL that a reference leads to, with spaces and letters outside of ASCII escaped; raise ValueError."""
    return quote(urljoin(base, reference), safe=string.punctuation)


def _following(url: str, location: str) -> str:
    try:
        following = resolve(url, location)
    except ValueError:
        raise BadRedirect(url, "redirects to an address that cannot be read.") from None
    if url.lower().startswith("https:") and not following.lower().startswith("https:"):
        raise BadRedirect(url, f"redirects to {outgoing.host_of(following)} without TLS. The redirect is not followed.")
    return following


def _body(response: httpx.Response, url: str, limit: int, deadline: float, *, is_unpacked: bool) -> Iterator[bytes]:
    chunks, size = response.iter_raw(), 0
    if is_unpacked and response.headers.get("Content-Encoding", "").lower() == "gzip":
        chunks = _unpacked(chunks)
    with _translated(url, deadline):
        for chunk in chunks:
            size += len(chunk)
            if size > limit:
                raise ResponseTooLarge(url, f"sends more than {limit / 1024 / 1024:g} MB.")
            yield chunk
        _left(deadline)  # without a Content-Length, a connection that was cut looks like the end of the body


def _unpacked(chunks: Iterator[bytes]) -> Iterator[bytes]:
    """Yield a gzip stream's content. The decoder of httpx buffers whatever follows the stream, without a limit."""
    unpacker = zlib.decompressobj(wbits=31)
    for packed in chunks:
        rest = packed
        while not unpacker.eof and (data := unpacker.decompress(rest, CHUNK)):
            rest = unpacker.unconsumed_tail
            yield data
        if unpacker.eof:
            return


@contextmanager
def _translated(url: str, deadline: float) -> Iterator[None]:
    """Raise RequestError for each failure, without the original, whose message may quote a header."""
    import httpx2 as httpx

    try:
        yield
    except AddressRefused as refused:
        raise NotAllowed(url, refused) from None
    except socket.gaierror:
        raise RequestError(url, "has a name that does not resolve.") from None
    except (httpx.TransportError, OSError, zlib.error) as error:
        if isinstance(error, httpx.TimeoutException) or time.monotonic() >= deadline:
            raise RequestError(url, LATE) from None
        cause: BaseException = error
        while not isinstance(cause, OSError) and (earlier := cause.__cause__ or cause.__context__):
            cause = earlier
        if isinstance(cause, ssl.SSLCertVerificationError):
            reason = f"has a certificate that is not trusted: {cause.verify_message.rstrip('.')}."
            raise NotTrusted(url, reason) from None
        if isinstance(cause, ssl.SSLError) and cause.reason in ("WRONG_VERSION_NUMBER", "RECORD_LAYER_FAILURE"):
            raise NoTls(url, "does not use TLS at this port.") from None
        raise RequestError(url, f"does not answer, or closed the connection ({type(cause).__name__}).") from None
