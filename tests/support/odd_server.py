"""A TLS server whose responses, including faulty ones, are scripted by the test."""

from __future__ import annotations

import contextlib
import datetime
import ipaddress
import socket
import ssl
import threading
from collections.abc import Callable
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID

Speak = Callable[["Conversation"], None]


class Conversation:
    """One accepted connection: its latest request, and methods to respond."""

    def __init__(self, sock: ssl.SSLSocket, number: int) -> None:
        self.sock = sock
        self.number = number
        self.request = b""

    def hear(self) -> bytes:
        """Return the raw head and body of the next request; empty when the connection is closed."""
        data = b""
        while b"\r\n\r\n" not in data:
            part = self.sock.recv(65536)
            if not part:
                return b""
            data += part
        head, _, body = data.partition(b"\r\n\r\n")
        length = 0
        for line in head.split(b"\r\n"):
            if line.lower().startswith(b"content-length:"):
                length = int(line.split(b":")[1])
        while len(body) < length:
            body += self.sock.recv(65536)
        self.request = head + b"\r\n\r\n" + body
        return self.request

    def answer(self, status: str, body: bytes, *headers: str, kind: str = "application/json") -> None:
        """Send a well-formed HTTP response."""
        head = [f"HTTP/1.1 {status}", f"Content-Type: {kind}", f"Content-Length: {len(body)}", *headers]
        self.sock.sendall("\r\n".join(head).encode() + b"\r\n\r\n" + body)


class OddServer:
    """Listens on the loopback address; `speak` handles each connection."""

    def __init__(self, folder: Path, speak: Speak, name: str = "odd.test", address: str = "127.0.0.1") -> None:
        self.ca, certificate = make_certificates(folder, name)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certificate)
        self.context = context
        self.speak = speak
        self.connections = 0
        self.requests: list[bytes] = []
        family = socket.AF_INET6 if ":" in address else socket.AF_INET
        self.address = f"[{address}]" if ":" in address else address
        self.listener = socket.create_server((address, 0), family=family)
        self.port = self.listener.getsockname()[1]
        self.ended = threading.Event()
        threading.Thread(target=self._serve, daemon=True).start()

    @property
    def url(self) -> str:
        """Return the server's URL."""
        return f"https://{self.address}:{self.port}"

    def _serve(self) -> None:
        while not self.ended.is_set():
            try:
                raw, _ = self.listener.accept()
            except OSError:
                return
            self.connections += 1
            threading.Thread(target=self._talk, args=(raw, self.connections), daemon=True).start()

    def _talk(self, raw: socket.socket, number: int) -> None:
        with contextlib.suppress(OSError, ValueError):
            sock = self.context.wrap_socket(raw, server_side=True)
            conversation = Conversation(sock, number)
            with contextlib.suppress(OSError):
                self.speak(conversation)
            self.requests.append(conversation.request)
            sock.close()
        raw.close()

    def drip(self, conversation: Conversation, data: bytes, seconds: float) -> None:
        """Send one byte at a time until the test is over."""
        for byte in data:
            if self.ended.wait(seconds):
                return
            conversation.sock.sendall(bytes([byte]))

    def close(self) -> None:
        """Stop the server."""
        self.ended.set()
        self.listener.close()


def make_certificates(folder: Path, name: str, issuer: str = "") -> tuple[bytes, Path]:
    """Return a CA's certificate (PEM) and the file with a server's certificate and key it signed.

    With an issuer, the CA is an intermediate, signed by a root that is not returned.
    """
    now = datetime.datetime.now(datetime.UTC)
    ca_key, key = ec.generate_private_key(ec.SECP256R1()), ec.generate_private_key(ec.SECP256R1())
    ca_name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "odd ca")])

    def build(
        subject: x509.Name, public: ec.EllipticCurvePublicKey, signed_by: x509.Name = ca_name
    ) -> x509.CertificateBuilder:
        start, end = now - datetime.timedelta(hours=1), now + datetime.timedelta(days=1)
        made = x509.CertificateBuilder().subject_name(subject).issuer_name(signed_by).public_key(public)
        return made.serial_number(x509.random_serial_number()).not_valid_before(start).not_valid_after(end)

    root = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, issuer)]) if issuer else ca_name
    root_key = ec.generate_private_key(ec.SECP256R1()) if issuer else ca_key
    ca = build(ca_name, ca_key.public_key(), root).add_extension(x509.BasicConstraints(True, None), critical=True)
    names = x509.SubjectAlternativeName([x509.DNSName(name), x509.IPAddress(ipaddress.ip_address("127.0.0.1"))])
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, name)])
    leaf = build(subject, key.public_key()).add_extension(names, critical=False).sign(ca_key, hashes.SHA256())
    path = folder / f"{name}.pem"
    path.write_bytes(
        leaf.public_bytes(serialization.Encoding.PEM)
        + key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    )
    return ca.sign(root_key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM), path
