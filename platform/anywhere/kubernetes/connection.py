"""TLS connections to validated IP addresses. Reads and writes obey the limits of the current call."""

from __future__ import annotations

import base64
import select
import socket
import ssl
import time
from collections.abc import Callable
from contextvars import ContextVar, Token
from typing import Any, Self
from urllib.parse import unquote, urlsplit

from anywhere.kubernetes.endpoint import CheckedEndpoint
from anywhere.kubernetes.errors import AgentDisconnected, Stopped, TimedOut, TlsFailed, TooLarge, Unreachable
from anywhere.kubernetes.tls import tls_error

CONNECT_SECONDS = 5.0
POLL_SECONDS = 0.25  # how often a waiting call checks whether it was cancelled
MAX_BYTES = 32 * 1024 * 1024
MAX_HEAD = 16 * 1024

_current: ContextVar[Call] = ContextVar("call")


class Call:
    """The limits of one call: a total deadline, a number of bytes, and whether it was cancelled.

    They apply to every connection that is used inside `with call:`.
    """

    def __init__(self, seconds: float, cancelled: Callable[[], bool], max_bytes: int = MAX_BYTES) -> None:
        self.seconds = seconds
        self.deadline = time.monotonic() + seconds
        self.cancelled = cancelled
        self.max_bytes = max_bytes
        self.received = 0
        self.has_sent = False  # whether the server may have got the request
        self._tokens: list[Token[Call]] = []

    def __enter__(self) -> Self:
        self.received, self.has_sent = 0, False
        self._tokens.append(_current.set(self))
        return self

    def __exit__(self, *exc: object) -> None:
        _current.reset(self._tokens.pop())

    def remaining(self) -> float:
        """Return the seconds left; raise TimedOut when there are none and Stopped when the call was cancelled."""
        if self.cancelled():
            raise Stopped("The operation was stopped.")
        seconds = self.deadline - time.monotonic()
        if seconds <= 0:
            raise TimedOut(f"The cluster did not finish its answer within {self.seconds:g} seconds.")
        return seconds

    def sleep(self, seconds: float) -> None:
        """Sleep, or raise as `remaining` does."""
        until = time.monotonic() + seconds
        while (left := until - time.monotonic()) > 0:
            time.sleep(min(left, POLL_SECONDS, self.remaining()))

    def count(self, received: int) -> None:
        """Add to the bytes received; raise TooLarge when they exceed the limit."""
        self.received += received
        if self.received > self.max_bytes:
            raise TooLarge(f"The answer is larger than {self.max_bytes // 1048576} MiB.")


class CallSocket(ssl.SSLSocket):
    """A TLS socket that enforces the limits of the current call."""

    def settimeout(self, value: float | None) -> None:
        """Stay non-blocking: urllib3 sets a timeout per read here, but the call has one deadline for all reads."""
        super().settimeout(0.0)

    def _wait_for[T](self, operation: Callable[[], T]) -> T:
        call = _current.get()
        while True:
            try:
                return operation()
            except ssl.SSLWantReadError:
                event = select.POLLIN
            except ssl.SSLWantWriteError:
                event = select.POLLOUT
            poll = select.poll()  # `select` only takes descriptors below 1 024
            poll.register(self, event)
            while not poll.poll(min(call.remaining(), POLL_SECONDS) * 1000):
                pass

    def do_handshake(self, block: bool = False) -> None:
        """Complete the TLS handshake."""
        self._wait_for(super().do_handshake)

    def recv(self, buflen: int = 1024, flags: int = 0) -> bytes:
        """Return the received bytes; empty at the end of the stream."""
        receive = super().recv
        data = self._wait_for(lambda: receive(buflen, flags))
        _current.get().count(len(data))
        return data

    def recv_into(self, buffer: Any, nbytes: int | None = None, flags: int = 0) -> int:
        """Read bytes into the buffer and return their number, 0 at the end of the stream."""
        receive = super().recv_into
        size = self._wait_for(lambda: receive(buffer, nbytes, flags))
        _current.get().count(size)
        return size

    def send(self, data: Any, flags: int = 0) -> int:
        """Return how many bytes were sent; `sendall` calls this too."""
        send = super().send
        size = self._wait_for(lambda: send(data, flags))
        _current.get().has_sent = True
        return size


def connect(endpoint: CheckedEndpoint, context: ssl.SSLContext, server_name: str) -> tuple[CallSocket, str]:
    """Return a TLS connection to the first validated address that responds, and that address.

    Raise Unreachable when no address responds, TlsFailed when the server's certificate is not trusted, and Unauthorized
    when the server rejects the client certificate.
    """
    call = _current.get()
    failure: Exception | None = None
    for address in endpoint.addresses:
        attempt = Call(min(CONNECT_SECONDS, call.remaining()), call.cancelled)
        try:
            with attempt:
                raw = _connect_via(endpoint) if endpoint.via else _connect_to(address, endpoint.port)
                return _secure(raw, context, server_name), address
        except TlsFailed as exc:
            if endpoint.via and isinstance(exc.__cause__, ssl.SSLEOFError):
                raise Unreachable("The API server does not answer the cluster's agent.") from exc
            raise
        except (TimedOut, OSError) as exc:
            failure = exc
    call.remaining()
    if isinstance(failure, TimedOut):
        raise Unreachable(f"{endpoint.host}:{endpoint.port} does not answer.") from failure
    reason = getattr(failure, "strerror", None) or str(failure)
    raise Unreachable(f"{endpoint.host}:{endpoint.port} refuses the connection: {reason}.") from failure


def _connect_to(address: str, port: int) -> socket.socket:
    return socket.create_connection((address, port), timeout=_current.get().remaining())


def _connect_via(endpoint: CheckedEndpoint) -> socket.socket:
    """Return a connection to the cluster that the portal's own proxy has opened; AgentDisconnected when it cannot."""
    proxy = urlsplit(endpoint.via)
    credential = base64.b64encode(f"{unquote(proxy.username or '')}:{unquote(proxy.password or '')}".encode()).decode()
    target = urlsplit(endpoint.url(endpoint.host)).netloc
    try:
        raw = _connect_to(proxy.hostname or "", proxy.port or 80)
    except OSError as exc:
        raise gate_unreachable() from exc
    try:
        raw.sendall(f"CONNECT {target} HTTP/1.1\r\nProxy-Authorization: Basic {credential}\r\n\r\n".encode())
        head = b""
        while not head.endswith(b"\r\n\r\n"):  # nothing follows it: in TLS the client speaks first
            raw.settimeout(_current.get().remaining())
            part = raw.recv(4096)
            if not part or len(head) > MAX_HEAD:
                raise gate_unreachable()
            head += part
    except BaseException:
        raw.close()
        raise
    status, _, reason = head.split(b"\r\n")[0].decode("latin-1").partition(" ")[2].partition(" ")
    if status != "200":
        raw.close()
        raise AgentDisconnected(f"{reason}.")
    return raw


def gate_unreachable() -> Unreachable:
    """Return the error for a gate process that does not respond."""
    return Unreachable(
        "The portal's gateway (the process `gate`), which connects to the cluster's agent, does not answer."
    )


def _secure(raw: socket.socket, context: ssl.SSLContext, server_name: str) -> CallSocket:
    try:
        raw.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        raw.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        raw.setblocking(False)
        context.sslsocket_class = CallSocket
        sock = context.wrap_socket(raw, server_hostname=server_name, do_handshake_on_connect=False)
    except BaseException:
        raw.close()
        raise
    assert isinstance(sock, CallSocket)
    try:
        sock.do_handshake()
    except ssl.SSLError as exc:
        sock.close()
        raise tls_error(exc) from exc
    except BaseException:
        sock.close()
        raise
    return sock
