"""Receivers of messages on the loopback address: a mail server and an HTTP server that record what they receive."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from email import message_from_bytes, policy
from email.message import EmailMessage
from http.server import BaseHTTPRequestHandler
from typing import Any

from aiosmtpd.controller import Controller

from tests.support.http_server import listening


@dataclass
class Mailbox:
    """A mail server; if set, `refuses` is the reply that rejects each message."""

    port: int = 0
    mails: list[EmailMessage] = field(default_factory=list)
    refuses: str = ""

    def last_link(self) -> str:
        """Return the link that has a line of its own in the newest mail."""
        return next(line for line in self.mails[-1].get_content().splitlines() if line.startswith("http"))

    async def handle_RCPT(self, server: Any, session: Any, envelope: Any, address: str, options: Any) -> str:  # noqa: N802
        """Accept every address but those of the mailbox `gone`."""
        if address.startswith("gone@"):
            return "550 no such mailbox"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server: Any, session: Any, envelope: Any) -> str:  # noqa: N802
        """Accept or reject a message."""
        if self.refuses:
            return self.refuses
        self.mails.append(message_from_bytes(envelope.content, policy=policy.default))
        return "250 OK"


class _Controller(Controller):
    """Finds a free port by itself."""

    def _trigger_server(self) -> None:
        self.port = self.server.sockets[0].getsockname()[1]
        super()._trigger_server()


@contextmanager
def mailbox(**options: Any) -> Iterator[Mailbox]:
    """Return a running mail server; `options` are those of aiosmtpd."""
    box = Mailbox()
    controller = _Controller(box, hostname="127.0.0.1", port=0, **options)
    controller.start()
    box.port = controller.port
    try:
        yield box
    finally:
        controller.stop()


@dataclass(frozen=True)
class Request:
    """One request."""

    method: str
    path: str
    headers: dict[str, str]
    body: bytes


@dataclass
class Hook:
    """An HTTP server; it responds with `status` and `answer`, after calling `on_request`."""

    url: str = ""
    requests: list[Request] = field(default_factory=list)
    status: int = 200
    answer: bytes = b"{}"
    on_request: Callable[[], None] = lambda: None


@contextmanager
def hook() -> Iterator[Hook]:
    """Return a running HTTP server."""
    kept = Hook()

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:  # noqa: N802
            body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
            headers = {name.lower(): value for name, value in self.headers.items()}
            kept.requests.append(Request(self.command, self.path, headers, body))
            kept.on_request()
            self.send_response(kept.status)
            self.send_header("Location", f"{kept.url}/elsewhere")
            self.end_headers()
            self.wfile.write(kept.answer)

        do_GET = do_POST  # noqa: N815

        def log_message(self, *args: Any) -> None:
            pass

    with listening(Handler) as kept.url:
        yield kept
