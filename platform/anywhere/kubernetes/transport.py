"""Requests through the official Kubernetes client, over connections of our own.

The official client builds and sends requests and keeps connections open (urllib3). `connection` adds what the client
has no setting for: a deadline and a byte limit for the whole call, cancellation, and connecting only to validated
addresses.
"""

from __future__ import annotations

import http.client
import os
import ssl
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, cast

import websocket._handshake
from kubernetes.client import ApiClient, ApiException, Configuration
from urllib3 import HTTPSConnectionPool, PoolManager, Retry
from urllib3.connection import HTTPSConnection
from urllib3.exceptions import HTTPError, MaxRetryError
from websocket._cookiejar import SimpleCookieJar

from anywhere.kubernetes.connection import Call, CallSocket, connect
from anywhere.kubernetes.endpoint import CheckedEndpoint, endpoint_of
from anywhere.kubernetes.errors import BadResponse, GatewayError, TooLarge, Unreachable
from anywhere.kubernetes.responses import SAFE_METHODS, Answer, error_of
from anywhere.kubernetes.tls import tls_context, tls_error

if TYPE_CHECKING:
    from anywhere.kubernetes.access import ClusterAccess

FORM = "application/x-www-form-urlencoded"
IDLE_SECONDS = 20.0  # load balancers silently drop idle connections
MAX_IDLE = 16  # as many as a worker has threads: a new connection costs more than most calls
# A read whose connection broke is sent once more. Nothing else is repeated here, and no redirect is followed.
RETRIES = Retry(
    total=None, read=1, connect=0, redirect=0, status=0, other=0, allowed_methods=SAFE_METHODS,
    raise_on_redirect=False, respect_retry_after_header=False,
)  # fmt: skip


class _NoCookies(SimpleCookieJar):
    """No cookies: websocket-client has one jar for the process, so one cluster could set cookies for another's name."""

    def add(self, set_cookie: str | None) -> None:
        """Forget the cookie."""


websocket._handshake.CookieJar = _NoCookies()

_lock = threading.Lock()
_servers: dict[tuple[int, str], ServerPool] = {}


class ServerPool:
    """The connection pool for one API server and credential, shared by all transports of the process."""

    def __init__(self, access: ClusterAccess, endpoint: CheckedEndpoint) -> None:
        self.access = access
        self.endpoint = endpoint
        self.address = ""  # the one that answered last
        self.used = time.monotonic()
        self.pool = HTTPSConnectionPool(
            endpoint.host, endpoint.port, maxsize=MAX_IDLE, retries=RETRIES, connect_to_server=self.connect
        )
        self.pool.ConnectionCls = Connection
        self.client = ApiClient(Configuration(host=access.server, proxy=""))  # ignore proxy environment variables
        self.client.rest_client.pool_manager = cast(PoolManager, self.pool)  # the client only calls `request`

    def connect(self) -> CallSocket:
        """Return a new connection."""
        name = self.access.tls_server_name or self.endpoint.host
        sock, self.address = connect(self.endpoint, tls_context(self.access), name)
        return sock


class Connection(HTTPSConnection):
    """A pooled urllib3 connection that is opened by its ServerPool and reused only if it was idle briefly."""

    def __init__(self, *args: Any, connect_to_server: Callable[[], CallSocket], **options: Any) -> None:
        super().__init__(*args, **options)
        self._connect_to_server = connect_to_server
        self._used = 0.0

    def connect(self) -> None:
        """Open the connection."""
        self.sock = self._connect_to_server()
        self.is_verified = True  # the socket's TLS context verifies certificates

    def getresponse(self) -> Any:
        """Return the response."""
        self._used = time.monotonic()
        return super().getresponse()

    @property
    def is_connected(self) -> bool:
        """Return whether another request may use the connection."""
        return super().is_connected and time.monotonic() - self._used < IDLE_SECONDS


class Transport:
    """Requests to one API server. Its name is resolved and checked once, when the first request is sent."""

    def __init__(self, access: ClusterAccess, cancelled: Callable[[], bool]) -> None:
        self.access = access
        self.cancelled = cancelled
        self.key = access.digest
        self._endpoint: CheckedEndpoint | None = None

    @property
    def endpoint(self) -> CheckedEndpoint:
        """Return the checked endpoint."""
        if self._endpoint is None:
            self._endpoint = endpoint_of(self.access)
        return self._endpoint

    @property
    def server_name(self) -> str:
        """Return the name that the server's certificate must have."""
        return self.access.tls_server_name or self.endpoint.host

    @property
    def url(self) -> str:
        """Return the server's URL with a checked address in place of its name, the one that answered last if any."""
        address = self._server().address
        return self.endpoint.url(address if address in self.endpoint.addresses else self.endpoint.addresses[0])

    def _server(self) -> ServerPool:
        endpoint, now, key = self.endpoint, time.monotonic(), (os.getpid(), self.key)
        with _lock:
            for other in [one for one, server in _servers.items() if now - server.used > IDLE_SECONDS and one != key]:
                _servers.pop(other).pool.close()  # for example, the pools of a previous token
            server = _servers.get(key)
            if server is None:
                server = _servers[key] = ServerPool(self.access, endpoint)
            server.endpoint, server.used = endpoint, now
        return server

    def send(self, method: str, target: str, headers: Mapping[str, str], body: Any, call: Call) -> Answer:
        """Return the answer to one request; raise with `outcome_unknown` when a write was sent and not answered."""
        call.remaining()  # cancellation is checked only while waiting, and an immediate response causes no wait
        path, writes = self.endpoint.prefix + target, method not in SAFE_METHODS
        bodies = (None, body) if headers.get("Content-Type") == FORM else (body, None)
        with call:
            try:
                response = self._server().client.call_api(method, path, dict(headers), *bodies).response
                return Answer(response.status, _lower(response.headers), _read(response, call.max_bytes))
            except GatewayError as error:
                error.outcome_unknown = call.has_sent and writes
                raise
            except (HTTPError, ApiException) as exc:
                raise self._error(_cause(exc), call.has_sent and writes) from exc

    def open_websocket(
        self, target: str, headers: Mapping[str, str], protocols: Sequence[str], call: Call
    ) -> websocket.WebSocket:
        """Return an open WebSocket on its own connection; if this raises, nothing was started.

        The official client's `WSClient` is not used: it follows redirects with the token, has no connect timeout, and
        keeps reading as long as there is output, so its memory use is unbounded.
        """
        with call:
            sock = self._server().connect()
            opened = websocket.WebSocket(enable_multithread=False, skip_utf8_validation=True)
            try:
                opened.connect(
                    self.endpoint.url(self.endpoint.host).replace("https", "wss", 1) + target,
                    socket=sock,
                    header=dict(headers),
                    subprotocols=list(protocols),
                    suppress_origin=True,
                    redirect_limit=0,
                )
            except websocket.WebSocketBadStatusException as exc:
                raise error_of(Answer(exc.status_code, {}, exc.resp_body or b""), "GET") from exc
            except websocket.WebSocketConnectionClosedException as exc:
                raise Unreachable(f"The connection to {self.endpoint.host} broke.") from exc
            except websocket.WebSocketException as exc:
                if opened.status and opened.status >= 300:
                    raise error_of(Answer(opened.status, {}, b""), "GET") from exc
                raise BadResponse("The server's response is not valid WebSocket.") from exc
            except OSError as exc:
                raise self._error(exc, False) from exc
            return opened

    def _error(self, cause: BaseException, outcome_unknown: bool) -> GatewayError:
        if isinstance(cause, ssl.SSLError) and not isinstance(cause, ssl.SSLEOFError | ssl.SSLZeroReturnError):
            return tls_error(cause)
        is_cut_off = isinstance(cause, http.client.RemoteDisconnected | http.client.IncompleteRead)
        if isinstance(cause, http.client.HTTPException) and not is_cut_off:
            return BadResponse("The server's response is not valid HTTP.")
        reason = "the server closed it" if is_cut_off else getattr(cause, "strerror", None) or "network error"
        return Unreachable(f"The connection to {self.endpoint.host} broke: {reason}.", outcome_unknown=outcome_unknown)


def _lower(headers: Mapping[str, str]) -> dict[str, str]:
    return {name.lower(): value for name, value in headers.items()}


def _read(response: Any, max_bytes: int) -> bytes:
    """Return the body and release the connection to the pool; close the connection if the body is rejected."""
    length = response.headers.get("Content-Length", "")
    try:
        if length.isdigit() and int(length) > max_bytes:
            raise TooLarge(f"The answer has {int(length) // 1048576} MiB; the limit is {max_bytes // 1048576} MiB.")
        if response.headers.get("Content-Encoding", "identity").lower() != "identity":
            raise BadResponse("The answer is compressed although that was not asked for.")
        return bytes(response.read(decode_content=False))
    except GatewayError:
        response.close()
        raise


def _cause(error: BaseException) -> BaseException:
    """Return the error that urllib3 and the official client wrapped."""
    while True:
        if isinstance(error, ApiException):
            inner = error.__context__
        elif isinstance(error, MaxRetryError):
            inner = error.reason
        else:
            inner = next((one for one in error.args if isinstance(one, BaseException)), None)
        if inner is None:
            return error
        error = inner
