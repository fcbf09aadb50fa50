"""An HTTP proxy that connects Helm to one API server and to nothing else.

Helm follows redirects and has no option against that. So a cluster could send it to any address that the portal
reaches, and read the response in Helm's error.
"""

from __future__ import annotations

import socket
import threading
from contextlib import suppress
from urllib.parse import urlsplit

CONNECT_SECONDS = 10
MAX_HEAD = 8192
CHUNK = 65536


class PinnedProxy:
    """Listens on loopback until it is closed. `server` is a URL with a checked IP address and a port."""

    def __init__(self, server: str) -> None:
        self._server = urlsplit(server)
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self._listener.getsockname()[1]}"
        threading.Thread(target=self._accept, name="helm-proxy", daemon=True).start()

    def close(self) -> None:
        """Stop listening; open connections end with Helm."""
        _shut_down(self._listener)
        self._listener.close()

    def _accept(self) -> None:
        with suppress(OSError):
            while True:
                threading.Thread(target=self._serve, args=(self._listener.accept()[0],), daemon=True).start()

    def _serve(self, helm: socket.socket) -> None:
        with helm, suppress(OSError):
            helm.settimeout(CONNECT_SECONDS)
            head = b""
            while b"\r\n\r\n" not in head and len(head) < MAX_HEAD and (part := helm.recv(MAX_HEAD)):
                head += part
            if not head.startswith(f"CONNECT {self._server.netloc} ".encode()):
                helm.sendall(b"HTTP/1.1 403 Redirects are not followed\r\nContent-Length: 0\r\n\r\n")
                return
            with socket.create_connection((self._server.hostname, self._server.port or 443), CONNECT_SECONDS) as server:
                for end in (helm, server):
                    end.settimeout(None)
                    end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                helm.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
                responses = threading.Thread(target=_copy, args=(server, helm), daemon=True)
                responses.start()
                _copy(helm, server)
                responses.join()


def _copy(source: socket.socket, target: socket.socket) -> None:
    with suppress(OSError):
        while data := source.recv(CHUNK):
            target.sendall(data)
    _shut_down(target)


def _shut_down(connection: socket.socket) -> None:
    with suppress(OSError):
        connection.shutdown(socket.SHUT_RDWR)
