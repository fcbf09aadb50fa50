"""Run a command in a container over a WebSocket, and collect the tail of its output and its exit code."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from urllib.parse import urlencode

import websocket

from anywhere.kubernetes.connection import Call
from anywhere.kubernetes.errors import (
    BadResponse,
    CommandTimedOut,
    GatewayError,
    TimedOut,
    Unreachable,
)
from anywhere.kubernetes.exec_protocol import (
    MAX_LINE,
    MAX_MESSAGE,
    PING_SECONDS,
    PROTOCOLS,
    STATUS,
    STDERR,
    STDOUT,
    exit_code_of,
)
from anywhere.kubernetes.gateway import ExecResult
from anywhere.kubernetes.transport import Transport
from anywhere.lib import redact

MAX_OUTPUT = 64 * 1024
MAX_ERRORS = 8 * 1024

OnLine = Callable[[str], None]


class _ExecCall(Call):
    """A call that sends pings while it waits: load balancers close silent connections."""

    def __init__(self, seconds: float, cancelled: Callable[[], bool]) -> None:
        super().__init__(seconds, cancelled, MAX_MESSAGE)
        self.ping: Callable[[], None] | None = None
        self._next_ping = time.monotonic() + PING_SECONDS

    def remaining(self) -> float:
        """Return the seconds left."""
        seconds = super().remaining()
        if self.ping is not None and time.monotonic() >= self._next_ping:
            self._next_ping = time.monotonic() + PING_SECONDS
            self.ping()
        return seconds


class _Output:
    """The tail of the output; each complete line is reported as it arrives."""

    def __init__(self, on_line: OnLine | None) -> None:
        self.on_line, self.is_cut = on_line, False
        self._both = self._errors = b""
        self._incomplete = {STDOUT: b"", STDERR: b""}

    def add(self, channel: int, data: bytes) -> None:
        """Add bytes of one channel."""
        self._both += data
        if len(self._both) > 2 * MAX_OUTPUT:
            self._both, self.is_cut = self._both[-MAX_OUTPUT:], True
        if channel == STDERR:
            self._errors = (self._errors + data)[-2 * MAX_ERRORS :]
        if self.on_line is None:
            return
        *lines, rest = (self._incomplete[channel] + data).split(b"\n")
        self._incomplete[channel] = rest[-MAX_LINE:]
        for line in lines[-20:]:
            if line.strip():
                self.on_line(redact.text(line.decode("utf-8", "replace").rstrip(), limit=MAX_LINE))

    def text(self) -> str:
        """Return the tail of the output. A truncated first line is dropped, because it may hold part of a secret."""
        data = self._both
        if len(data) > MAX_OUTPUT:
            data, self.is_cut = data[-MAX_OUTPUT:], True
        if self.is_cut:
            data = data.partition(b"\n")[2]
        return _text(data, MAX_OUTPUT)

    def errors(self) -> str:
        """Return the end of stderr."""
        data = self._errors
        if len(data) > MAX_ERRORS:
            data = data[-MAX_ERRORS:].partition(b"\n")[2]
        return _text(data, MAX_ERRORS)


def _text(data: bytes, limit: int) -> str:
    return redact.text(data.decode("utf-8", "replace").replace("\r\n", "\n"), limit=limit)


def run(
    transport: Transport,
    path: str,
    command: Sequence[str],
    headers: Mapping[str, str],
    *,
    container: str | None,
    seconds: float,
    on_line: OnLine | None,
) -> ExecResult:
    """Return the result of the command; `path` is the pod's exec subresource."""
    query = [("command", word) for word in command] + [("stdout", "true"), ("stderr", "true")]
    if container:
        query.append(("container", container))
    call = _ExecCall(seconds, transport.cancelled)
    socket = transport.open_websocket(f"{path}?{urlencode(query)}", headers, PROTOCOLS, call)
    output = _Output(on_line)
    with call:
        call.ping = socket.ping
        try:
            return _read(socket, call, output)
        except TimedOut as exc:
            raise CommandTimedOut(f"The command did not end within {seconds:g} seconds.", output=output.text()) from exc
        except websocket.WebSocketProtocolException as exc:
            raise BadResponse("The server's response is not valid WebSocket.") from exc
        except (websocket.WebSocketException, OSError) as exc:
            raise _disconnected(getattr(exc, "strerror", None) or "the server closed it") from exc
        finally:
            call.ping = None
            with suppress(GatewayError, websocket.WebSocketException, OSError):
                socket.send_close()
            socket.shutdown()


def _read(socket: websocket.WebSocket, call: Call, output: _Output) -> ExecResult:
    """Read the messages of both output channels until the status comes."""
    while True:
        opcode, message = socket.recv_data()
        call.received = 0  # the limit holds for each message
        if opcode == websocket.ABNF.OPCODE_CLOSE:
            raise _disconnected("the server closed it")
        channel, data = (message[0], message[1:]) if message else (0, b"")
        if channel in (STDOUT, STDERR):
            output.add(channel, data)
        elif channel == STATUS:
            return _result(data, output)


def _disconnected(reason: str) -> Unreachable:
    return Unreachable(f"The connection to the running command broke: {reason}.", outcome_unknown=True)


def _result(data: bytes, output: _Output) -> ExecResult:
    return ExecResult(exit_code_of(data), output.text(), output.is_cut, output.errors())
