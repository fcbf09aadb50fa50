"""An HTTP server of a test, on a free port of this machine."""

from __future__ import annotations

import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path


@contextmanager
def listening(
    handler: Callable[..., BaseHTTPRequestHandler], host: str = "127.0.0.1", certificate: Path | None = None
) -> Iterator[str]:
    """Serve while the context is open, with TLS if there is a file with a certificate and its key; yield the URL."""
    server = ThreadingHTTPServer((host, 0), handler)
    if certificate:
        (tls := ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)).load_cert_chain(certificate)
        server.socket = tls.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    try:
        yield f"{'https' if certificate else 'http'}://{host}:{server.server_address[1]}"
    finally:
        server.shutdown()
        server.server_close()
