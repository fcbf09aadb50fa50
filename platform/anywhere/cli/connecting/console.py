"""`anywhere console` and `anywhere run`: a program in a container of a service, at a terminal or in a pipe."""

from __future__ import annotations

import json
import os
import signal
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress
from typing import Annotated, Any

import httpx2 as httpx
import typer
import websocket

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import Namespace, ServiceName
from anywhere.cli.lib.errors import FAILED
from anywhere.cli.lib.session import connected
from anywhere.cli.services.services import Cluster
from anywhere.lib import tls_client

SILENT_SECONDS = 45.0  # the server sends a heartbeat every ten seconds
CHUNK = 32 * 1024
ENDS = {
    "idle": "The console was closed, as it was idle for too long.",
    "longest": "The console was closed: it reached the time limit.",
    "cut": "The connection to the container was lost.",
}


def console(
    name: ServiceName,
    program: Annotated[
        str, typer.Argument(metavar="CONSOLE", help="psql, shell, …; by default, the package's first console.")
    ] = "",
    pod: Annotated[str, typer.Option(help="In this pod.")] = "",
    container: Annotated[str, typer.Option(help="In this container; without a CONSOLE a shell.")] = "",
    cluster: Cluster = "",
    namespace: Namespace = "",
) -> int:
    """Open a console of a service, such as psql, or a shell in one of its containers.

    It is signed in already. Input can be piped: echo 'select 1' | anywhere console orders psql. The exit code is the
    program's.
    """
    return _open(name, cluster, namespace, {"console": program, "pod": pod, "container": container})


def run(
    name: ServiceName,
    command: Annotated[list[str] | None, typer.Argument(help="After --. By default, a shell.")] = None,
    cluster: Cluster = "",
    namespace: Namespace = "",
) -> int:
    """Run a command in a new pod with the app's image, variables and bindings, also when the app cannot start.

    The pod has no volume, and ends with the command, whose exit code is returned.
    """
    return _open(name, cluster, namespace, {"one_off": "true"}, command or [])


def _open(name: str, cluster: str, namespace: str, query: dict[str, Any], command: list[str] | None = None) -> int:
    client = connected()
    service = client.service(name, cluster, namespace)
    is_terminal = sys.stdin.isatty() and sys.stdout.isatty()
    if is_terminal and os.name != "posix":
        raise errors.no_terminal_here()
    query |= {"tty": "true", **_size()} if is_terminal else {"tty": "false"}
    session = _Session(client, f"services/{service['id']}/console/", query)
    if command is not None:
        session.send_control(command=command)
    return session.run()


def _size() -> dict[str, int]:
    """Ask the terminal itself: the variables COLUMNS and LINES do not follow a resize."""
    columns, rows = os.get_terminal_size(sys.stdout.fileno())
    return {"cols": columns or 80, "rows": rows or 24}


class _Session:
    """One WebSocket, between this terminal and the container."""

    def __init__(self, client: Client, path: str, query: dict[str, Any]) -> None:
        self.is_terminal = query["tty"] == "true"
        address = client.http.base_url.join(path).copy_merge_params({k: v for k, v in query.items() if v != ""})
        context = tls_client.context(httpx.create_ssl_context()) if address.scheme == "https" else None
        try:
            self.socket = websocket.create_connection(
                str(address).replace("http", "ws", 1),
                timeout=SILENT_SECONDS,
                header=[f"Authorization: {client.http.headers.get('Authorization', '')}"],
                suppress_origin=True,
                redirect_limit=0,
                sslopt={"context": context} if context else None,
            )
        except (websocket.WebSocketException, OSError) as exc:
            raise errors.server_unreachable(client.config.server, exc, FAILED) from None

    def run(self) -> int:
        """Return the exit code of the program."""
        with _raw_terminal(self.resize) if self.is_terminal else nullcontext():
            ended = self._talk()
        if ended.get("problem"):
            raise errors.of_problem(int(ended["problem"].get("status", 500)), ended["problem"])
        if ended["why"] != "exited":
            output.err.print(ENDS.get(ended["why"], ENDS["cut"]))
            return FAILED
        return int(ended["exit_code"] or 0)

    def _talk(self) -> dict[str, Any]:
        """Print the console's output until it ends; return the reason it ended."""
        while True:
            try:
                kind, data = self.socket.recv_data()
            except (websocket.WebSocketException, OSError):
                return {"why": "cut"}
            if kind == websocket.ABNF.OPCODE_CLOSE:
                return {"why": "cut"}
            if kind == websocket.ABNF.OPCODE_BINARY:
                stream = sys.stderr if data[0] == 2 else sys.stdout
                stream.buffer.write(data[1:])
                stream.buffer.flush()
                continue
            event = json.loads(data)
            if event["event"] == "end":
                return dict(event)
            self._take(event)

    def _take(self, event: dict[str, Any]) -> None:
        if event["event"] == "open":
            threading.Thread(target=self._read_input, daemon=True).start()
        elif event["event"] == "here":
            self.send_control(here=True)
        elif event["event"] == "closing":
            stay = "Press a key to keep it open." if self.is_terminal else "Input or output keeps it open."
            way = stay if event["why"] == "idle" else "It is reaching the time limit."
            sys.stderr.write(f"\r\nThis console closes in {event['seconds']} seconds. {way}\r\n")
            sys.stderr.flush()

    def _read_input(self) -> None:
        with suppress(websocket.WebSocketException, OSError):
            while data := os.read(sys.stdin.fileno(), CHUNK):
                self.socket.send_binary(data)
            self.send_control(end=True)

    def send_control(self, **facts: Any) -> None:
        """Send a control message."""
        with suppress(websocket.WebSocketException, OSError):
            self.socket.send(json.dumps(facts))

    def resize(self, *_: object) -> None:
        """Send the terminal size from a thread, since the signal may interrupt a send in progress."""
        threading.Thread(target=self.send_control, kwargs=_size(), daemon=True).start()


@contextmanager
def _raw_terminal(on_resize: Any) -> Iterator[None]:
    """Put the terminal in raw mode (Ctrl-C is passed on too) and report resizes; restore it on exit."""
    import termios
    import tty

    before = termios.tcgetattr(sys.stdin)
    former = signal.signal(signal.SIGWINCH, on_resize)
    try:
        tty.setraw(sys.stdin)
        yield
    finally:
        signal.signal(signal.SIGWINCH, former)
        termios.tcsetattr(sys.stdin, termios.TCSADRAIN, before)
