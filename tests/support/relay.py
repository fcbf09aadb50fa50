"""A TCP relay that simulates a load balancer or a flaky network; it connects to the first reachable server."""

from __future__ import annotations

import socket
import socketserver
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress

Address = tuple[str, int]


@contextmanager
def relay(targets: Sequence[Address], host: str = "127.0.0.1", port: int = 0, *, loses: bytes = b"") -> Iterator[int]:
    """Yield the listening port; the response to the first request that contains `loses` is dropped."""
    lost: list[bytes] = []

    class Connection(socketserver.BaseRequestHandler):
        """One client connection and its upstream connection."""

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
        """A server whose shutdown does not wait for open connections."""

        daemon_threads = True
        allow_reuse_address = True
        request_queue_size = 64

    with Server((host, port), Connection) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server.server_address[1]
        server.shutdown()


def first_that_answers(targets: Sequence[Address]) -> socket.socket | None:
    """Return a connection to the first server that accepts it."""
    for target in targets:
        with suppress(OSError):
            found = socket.create_connection(target, 5)
            found.settimeout(None)  # an idle connection stays open
            return found
    return None
