"""Run a command in a container over a WebSocket, and collect the tail of its output, or pass all of it on."""

from __future__ import annotations

import time
from collections.abc import Callable, Generator, Mapping, Sequence
from contextlib import closing, suppress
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
    stdin: bytes = b"",
) -> ExecResult:
    """Return the result of the command; `path` is the pod's exec subresource."""
    output = _Output(on_line)
    try:
        with closing(_messages(transport, path, command, headers, container, seconds, stdin)) as messages:
            while (message := next(messages))[0] != STATUS:
                output.add(*message)
    except _DeadlinePassed as exc:
        raise CommandTimedOut(f"The command did not end within {seconds:g} seconds.", output=output.text()) from exc
    return _result(message[1], output)


def stream(
    transport: Transport,
    path: str,
    command: Sequence[str],
    headers: Mapping[str, str],
    *,
    container: str | None,
    seconds: float,
) -> Generator[bytes]:
    """Yield the standard output of the command as it arrives."""
    errors = _Output(None)
    try:
        with closing(_messages(transport, path, command, headers, container, seconds)) as messages:
            while (message := next(messages))[0] != STATUS:
                if message[0] == STDERR:
                    errors.add(*message)
                elif message[1]:
                    yield message[1]
    except _DeadlinePassed as exc:
        raise CommandTimedOut(f"The command did not end within {seconds:g} seconds.", output=errors.text()) from exc
    if code := exit_code_of(message[1]):
        raise GatewayError(errors.errors().strip()[-500:] or f"It ended with exit code {code}.", code="command.failed")


class _DeadlinePassed(Exception):
    """The command had started, and has not ended in time."""


def _messages(
    transport: Transport,
    path: str,
    command: Sequence[str],
    headers: Mapping[str, str],
    container: str | None,
    seconds: float,
    stdin: bytes = b"",
) -> Generator[tuple[int, bytes]]:
    """Yield the channel and the data of each message of the output and the status."""
    query = [("command", word) for word in command] + [("stdout", "true"), ("stderr", "true")]
    if container:
        query.append(("container", container))
    if stdin:
        query.append(("stdin", "true"))
    call = _ExecCall(seconds, transport.cancelled)
    socket = transport.open_websocket(f"{path}?{urlencode(query)}", headers, PROTOCOLS, call)
    call.ping = socket.ping
    try:
        for start in range(0, len(stdin), MAX_OUTPUT):
            with call:
                socket.send_binary(b"\0" + stdin[start : start + MAX_OUTPUT])  # the channel of the input
        while True:
            with call:  # the limit of bytes holds for each message
                opcode, message = socket.recv_data()
            if opcode == websocket.ABNF.OPCODE_CLOSE:
                raise _disconnected("the server closed it")
            if message and message[0] in (STDOUT, STDERR, STATUS):
                yield message[0], message[1:]
    except TimedOut as exc:
        raise _DeadlinePassed from exc
    except websocket.WebSocketProtocolException as exc:
        raise BadResponse("The server's response is not valid WebSocket.") from exc
    except (websocket.WebSocketException, OSError) as exc:
        raise _disconnected(getattr(exc, "strerror", None) or "the server closed it") from exc
    finally:
        call.ping = None
        with call, suppress(GatewayError, websocket.WebSocketException, OSError):
            socket.send_close()
        socket.shutdown()


def _disconnected(reason: str) -> Unreachable:
    return Unreachable(f"The connection to the running command broke: {reason}.", outcome_unknown=True)


def _result(data: bytes, output: _Output) -> ExecResult:
    return ExecResult(exit_code_of(data), output.text(), output.is_cut, output.errors())
