"""One HTTP request to a port of a pod, which the API server forwards over a WebSocket."""

from __future__ import annotations

import http.client
import io
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import Any
from urllib.parse import quote

import websocket

from anywhere.kubernetes.connection import Call
from anywhere.kubernetes.errors import GatewayError, TimedOut, Unreachable
from anywhere.kubernetes.port_forward import BROKEN, DATA, ERROR, LARGEST_WRITE, PROTOCOL, failure
from anywhere.kubernetes.responses import Answer
from anywhere.kubernetes.transport import Transport

PROBE_AGENT = "kube-probe/anywhere"  # routers that put idle apps to sleep do not count such requests as use
PROBE_BYTES = 16 * 1024


class _Received(io.RawIOBase):
    """The bytes that the pod sends, as the socket that `http.client` reads."""

    def __init__(self, socket: websocket.WebSocket) -> None:
        self._socket = socket
        self._greeted: set[int] = set()  # channels whose first message, which repeats the port, has arrived
        self._data, self._has_answered, self._has_ended = b"", False, False

    def makefile(self, _: str) -> io.BufferedReader:
        """Return the bytes as a file."""
        return io.BufferedReader(self)

    def readable(self) -> bool:
        """Return True."""
        return True

    def readinto(self, buffer: Any) -> int:
        """Read the next bytes; none once the pod has closed the connection."""
        while not self._data and not self._has_ended:
            opcode, message = self._socket.recv_data()
            if opcode == websocket.ABNF.OPCODE_CLOSE or not message:
                self._has_ended = True
            elif message[0] not in self._greeted:
                self._greeted.add(message[0])
            elif message[0] == ERROR:
                raise failure(self._has_answered)
            else:
                self._data, self._has_answered = message[1:], True
        size = min(len(buffer), len(self._data))
        buffer[:size], self._data = self._data[:size], self._data[size:]
        return size


def send(transport: Transport, forward: str, headers: Mapping[str, str], request: bytes, call: Call) -> Answer:
    """Return the pod's response; `forward` is its portforward subresource with the port.

    `headers` go to the API server alone: the pod never sees the credential.
    """
    with _response(transport.open_websocket(forward, headers, (PROTOCOL,), call), request, call) as response:
        # In pieces, since one read would allocate as much as the pod announces.
        return Answer(response.status, {}, b"".join(iter(lambda: response.read(LARGEST_WRITE), b"")))


def probe(transport: Transport, forward: str, headers: Mapping[str, str], host: str, path: str, call: Call) -> Answer:
    """Return the status of a GET, and the start of an error's body: a page may be large, or never end."""
    target = quote(path, safe="/?&=%:@+,;")
    head = [f"GET {target} HTTP/1.1", f"Host: {host}", f"User-Agent: {PROBE_AGENT}", "Accept: */*", "Connection: close"]
    socket = transport.open_websocket(forward, headers, (PROTOCOL,), call)
    try:
        with _response(socket, "\r\n".join([*head, "", ""]).encode(), call) as response:
            is_error = response.status >= http.HTTPStatus.BAD_REQUEST
            return Answer(response.status, {}, response.read(PROBE_BYTES) if is_error else b"")
    except TimedOut as exc:
        raise Unreachable(f"No response came within {call.seconds:g} seconds.", code="pod.no_response") from exc
    except Unreachable as exc:
        if exc.code == "pod.port_closed":
            raise
        raise Unreachable("The connection ended without an HTTP response.", code="pod.no_response") from exc


@contextmanager
def _response(socket: websocket.WebSocket, request: bytes, call: Call) -> Iterator[http.client.HTTPResponse]:
    """Send the request, and yield the response once its head has arrived."""
    with call:
        try:
            for start in range(0, len(request), LARGEST_WRITE):
                socket.send_binary(bytes([DATA]) + request[start : start + LARGEST_WRITE])
            with http.client.HTTPResponse(_Received(socket)) as response:  # type: ignore[arg-type]  # needs makefile only
                response.begin()
                yield response
        except (websocket.WebSocketException, http.client.HTTPException, OSError) as exc:
            raise Unreachable(BROKEN) from exc
        finally:
            with suppress(GatewayError, websocket.WebSocketException, OSError):
                socket.send_close()
            socket.shutdown()


def encode(host: str, path: str, query: str, *, as_form: bool) -> bytes:
    """Return a GET with the query, or a POST with it as a form."""
    first = f"POST {path}" if as_form else f"GET {path}?{query}"
    form = ["Content-Type: application/x-www-form-urlencoded", f"Content-Length: {len(query)}"] if as_form else []
    head = [f"{first} HTTP/1.1", f"Host: {host}", "Accept: application/json", "Connection: close", *form]
    return "\r\n".join([*head, "", query if as_form else ""]).encode()
