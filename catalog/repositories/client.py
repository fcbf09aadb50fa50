"""HTTP client for chart repositories: every redirect target is validated, and credentials go to one host only."""

from __future__ import annotations

import base64
import http.client
import socket
import ssl
import threading
import zlib
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from urllib.parse import urljoin

from anywhere.lib import outgoing
from anywhere.lib.addresses import AddressRefused
from catalog.repositories import errors

MAX_REDIRECTS = 5
STEP_SECONDS = 30.0
DEADLINE_SECONDS = 300.0  # for one response, including its body
REDIRECTS = frozenset({301, 302, 303, 307, 308})


@dataclass
class StreamedAnswer:
    """A streamed HTTP response; `url` is the final URL after all redirects."""

    status: int
    headers: http.client.HTTPMessage
    url: str
    _body: http.client.HTTPResponse = field(repr=False)
    _limit: int = 0
    _zip: zlib._Decompress | None = None
    _seen: int = 0

    def read(self, size: int) -> bytes:
        """Read about `size` bytes of the decompressed body, b"" at EOF; raise RepositoryFault above the limit."""
        try:
            if self._zip is None:
                data = self._body.read(size)
            else:
                data = b""
                while not data and not self._zip.eof:
                    packed = self._zip.unconsumed_tail or self._body.read(size)
                    if not packed:
                        break
                    data = self._zip.decompress(packed, size)
        except (OSError, http.client.HTTPException, zlib.error) as error:
            raise errors.repository_unreachable(self.url, error) from None
        self._seen += len(data)
        if self._seen > self._limit:
            raise errors.answer_too_large(self.url, self._limit)
        return data

    def read_all(self) -> bytes:
        """Return the whole body."""
        return b"".join(iter(lambda: self.read(65536), b""))


@dataclass(frozen=True)
class RepositoryClient:
    """Reads from one repository. `user` and `password` go to the host of `home` and to no other."""

    home: str
    user: str = field(default="", repr=False)
    password: str = field(default="", repr=False)
    ca: str = field(default="", repr=False)

    @contextmanager
    def get(
        self,
        url: str,
        headers: Mapping[str, str] | None = None,
        *,
        limit: int,
        sign_in: bool = True,
        method: str = "GET",
    ) -> Iterator[StreamedAnswer]:
        """Send a request and yield the response, whatever its status; raise RepositoryFault if there is none.

        An Authorization header from the caller is sent to the first host only.
        """
        given = {"User-Agent": "Anywhere", "Accept-Encoding": "gzip", **(headers or {})}
        first = self._target(url).origin
        for _ in range(MAX_REDIRECTS + 1):
            target = self._target(url)
            sent = dict(given)
            if target.origin != first:
                sent.pop("Authorization", None)
            if sign_in and "Authorization" not in sent and self.password and target.origin == self.origin:
                sent["Authorization"] = self.basic()
            with self._ask(method, url, target, sent) as response:
                place = response.headers.get("Location")
                if response.status not in REDIRECTS or not place:
                    is_packed = response.headers.get("Content-Encoding", "").lower() == "gzip"
                    packer = zlib.decompressobj(wbits=31) if is_packed else None
                    yield StreamedAnswer(response.status, response.headers, url, response, limit, packer)
                    return
            following = urljoin(url, place)
            if url.startswith("https:") and not following.startswith("https:"):
                raise errors.redirect_without_tls(url, following)
            url = following
        raise errors.too_many_redirects(url)

    @property
    def origin(self) -> tuple[str, int, bool]:
        """Return the host, port and TLS that the credentials belong to."""
        return self._target(self.home).origin

    def basic(self) -> str:
        """Return the Authorization header for basic authentication."""
        return "Basic " + base64.b64encode(f"{self.user}:{self.password}".encode()).decode()

    @staticmethod
    def _target(url: str) -> outgoing.Destination:
        try:
            return outgoing.parse(url)
        except AddressRefused as refused:
            raise errors.repository_address_refused(url, refused) from None

    @contextmanager
    def _ask(
        self, method: str, url: str, target: outgoing.Destination, headers: Mapping[str, str]
    ) -> Iterator[http.client.HTTPResponse]:
        try:
            sock = outgoing.connect(target, self._tls() if target.is_tls else None)
        except AddressRefused as refused:
            raise errors.repository_address_refused(url, refused) from None
        except OSError as error:
            raise errors.repository_unreachable(url, error) from None
        sock.settimeout(STEP_SECONDS)
        connection = http.client.HTTPConnection(target.host, target.port)
        connection.default_port = outgoing.TLS_PORT if target.is_tls else outgoing.PLAIN_PORT  # for the Host header
        connection.sock = sock
        deadline = threading.Timer(DEADLINE_SECONDS, _cut, [sock])
        deadline.start()
        try:
            try:
                connection.request(method, target.path, headers=dict(headers))
                response = connection.getresponse()
            except (OSError, http.client.HTTPException) as error:
                raise errors.repository_unreachable(url, error) from None
            yield response
        finally:
            deadline.cancel()
            connection.close()

    def _tls(self) -> ssl.SSLContext:
        context = ssl.create_default_context()
        if self.ca:
            context.load_verify_locations(cadata=self.ca)
        return context


def _cut(sock: socket.socket) -> None:
    """Shut down a connection that exceeded its deadline, unless it is already closed."""
    try:
        sock.shutdown(socket.SHUT_RDWR)
    except OSError:
        return
