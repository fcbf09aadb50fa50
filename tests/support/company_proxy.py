"""The route out of a corporate network: an authenticating HTTP proxy, then a TLS terminator."""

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
from urllib.parse import urlsplit

LOGIN = b"Basic " + b64encode(b"me:p@ss")


@contextmanager
def company_proxy(host: str, ports: Mapping[str, int], certificate: Path) -> Iterator[str]:
    """Yield the proxy's URL, including user name and password.

    The proxy connects only to the NAME:PORT keys of `ports`. It terminates TLS with the current content of the
    certificate file and forwards plain traffic to the mapped loopback port. It forwards `http://` requests too.
    """

    class Connection(socketserver.StreamRequestHandler):
        """One request, and all that follows it."""

        rbufsize = 0  # what follows the head is read from the socket

        def handle(self) -> None:
            """Reject the request, or copy data both ways until one end closes."""
            head = b""
            while (line := self.rfile.readline()).strip():
                head += line
            method, target, rest = head.decode().split(" ", 2)
            url = urlsplit(f"//{target}" if method == "CONNECT" else target)
            if LOGIN not in head:
                self.wfile.write(b"HTTP/1.1 407 Proxy Authentication Required\r\nContent-Length: 0\r\n")
                self.wfile.write(b'Proxy-Authenticate: Basic realm="company"\r\nConnection: close\r\n\r\n')
            elif (port := ports.get(f"{url.hostname}:{url.port or 80}")) is None:
                self.wfile.write(b"HTTP/1.1 403 Forbidden\r\n\r\n")
            elif method == "CONNECT":
                self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
                tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
                tls.load_cert_chain(certificate)
                with suppress(OSError), tls.wrap_socket(self.request, server_side=True) as client:
                    _carry(client, port)
            else:
                with suppress(OSError):
                    path = target.removeprefix(f"http://{url.netloc}")
                    _carry(self.request, port, f"{method} {path} {rest}\r\n".encode())

    with socketserver.ThreadingTCPServer((host, 0), Connection) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://me:p%40ss@{host}:{server.server_address[1]}"
        finally:
            server.shutdown()


def _carry(here: socket.socket, port: int, head: bytes = b"") -> None:
    with socket.create_connection(("127.0.0.1", port)) as there:
        there.sendall(head)
        while True:
            for source in select.select([here, there], [], [])[0]:
                if not (data := source.recv(65536)):  # more than a TLS record, so nothing stays buffered
                    return
                (there if source is here else here).sendall(data)
