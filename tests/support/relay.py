"""A TCP relay, as a load balancer or a shaky network is one: it leads to the first of several servers that answers."""

from __future__ import annotations

import socket
import socketserver
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress

Address = tuple[str, int]


@contextmanager
def relay(targets: Sequence[Address], host: str = "127.0.0.1", port: int = 0, *, loses: bytes = b"") -> Iterator[int]:
    """Return the port it listens at; the first answer to something with the bytes `loses` does not arrive."""
    lost: list[bytes] = []

    class Connection(socketserver.BaseRequestHandler):
        """One connection, and the one to a server that belongs to it."""

        def handle(self) -> None:
            """Copy both ways until both ends have finished sending."""
            there = first_that_answers(targets)
            if there is None:
                return
            self.is_cut = False
            with there:
                back = threading.Thread(target=self.copy, args=(there, self.request), daemon=True)
                back.start()
                self.copy(self.request, there)
                back.join()

        def copy(self, source: socket.socket, target: socket.socket) -> None:
            """Copy one way until the source ends."""
            with suppress(OSError):
                while data := source.recv(65536):
                    if loses and loses in data and target is not self.request and not lost:
                        lost.append(data)
                        self.is_cut = True
                    if self.is_cut and target is self.request:
                        source.shutdown(socket.SHUT_RDWR)
                        break
                    target.sendall(data)
            with suppress(OSError):
                target.shutdown(socket.SHUT_WR)

    class Server(socketserver.ThreadingTCPServer):
        """Connections that are still open do not hold up its end."""

        daemon_threads = True
        allow_reuse_address = True
        request_queue_size = 64

    with Server((host, port), Connection) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server.server_address[1]
        server.shutdown()


def first_that_answers(targets: Sequence[Address]) -> socket.socket | None:
    """Return a connection to the first server that takes one."""
    for target in targets:
        with suppress(OSError):
            found = socket.create_connection(target, 5)
            found.settimeout(None)  # a silent connection stays
            return found
    return None
