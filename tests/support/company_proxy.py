"""The route from a corporate network to a portal: an authenticating HTTP proxy, then a TLS terminator."""

from __future__ import annotations

import select
import socket
import socketserver
import ssl
import threading
from base64 import b64encode
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path

LOGIN = b"Basic " + b64encode(b"me:p@ss")


@contextmanager
def company_proxy(host: str, ports: Mapping[str, int], certificate: Path) -> Iterator[str]:
    """Yield the proxy's URL, including user name and password.

    The proxy connects only to the NAME:PORT keys of `ports`. It terminates TLS with the current content of the
    certificate file and forwards plain traffic to the mapped loopback port.
    """

    class Connection(socketserver.StreamRequestHandler):
        """One CONNECT, and all that follows it."""

        def handle(self) -> None:
            """Reject the request, or copy data both ways until one end closes."""
            head = b""
            while (line := self.rfile.readline()).strip():
                head += line
            if LOGIN not in head:
                self.wfile.write(b"HTTP/1.1 407 Proxy Authentication Required\r\n\r\n")
            elif (port := ports.get(head.split()[1].decode())) is None:
                self.wfile.write(b"HTTP/1.1 403 Forbidden\r\n\r\n")
            else:
                self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
                with suppress(OSError):
                    _carry(self.request, port, certificate)

    with socketserver.ThreadingTCPServer((host, 0), Connection) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://me:p%40ss@{host}:{server.server_address[1]}"
        finally:
            server.shutdown()


def _carry(client: socket.socket, port: int, certificate: Path) -> None:
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate)
    with tls.wrap_socket(client, server_side=True) as here, socket.create_connection(("127.0.0.1", port)) as there:
        while True:
            for source in select.select([here, there], [], [])[0]:
                if not (data := source.recv(65536)):  # more than a TLS record, so nothing stays buffered
                    return
                (there if source is here else here).sendall(data)
