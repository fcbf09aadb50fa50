"""Every client accepts a private CA that lacks the optional extensions, and none accepts an unknown one."""

import socket
import ssl
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest
import redis
from celery import Celery
from django.conf import settings

from anywhere.accounts import mail
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.config import Config
from anywhere.lib.http_client import HttpClient
from anywhere.web import connections
from tests.support.odd_server import make_certificates


def by_portal(port):
    with HttpClient(5).request("GET", f"https://127.0.0.1:{port}/", limit=10):
        pass


def by_cli(port):
    Client(Config(server=f"https://127.0.0.1:{port}")).http.get("account/")


def by_mail(port):
    settings.MAIL_SERVER = connections.mail_server(f"smtps://127.0.0.1:{port}")
    mail.send_text("a@example.org", "subject", "text")


def by_redis(port):
    redis.Redis.from_url(connections.broker_url(f"rediss://127.0.0.1:{port}"), socket_timeout=5).ping()


def by_celery(port):
    url, tls = connections.celery_broker(connections.broker_url(f"rediss://127.0.0.1:{port}"))
    app = Celery(set_as_current=False, fixups=[], broker=url, broker_use_ssl=tls)
    with app.connection_for_write() as connection:
        connection.ensure_connection(max_retries=0)


def completes_handshake(listener: socket.socket, tls: ssl.SSLContext) -> bool:
    """Serve one connection; return whether the client has sent data after the handshake."""
    with listener, suppress(ssl.SSLError), tls.wrap_socket(listener.accept()[0], server_side=True) as connection:
        connection.sendall(b"220 a mail client waits for this\r\n")
        return bool(connection.recv(1))
    return False


@pytest.mark.parametrize("is_trusted", [True, False])
@pytest.mark.parametrize("connect", [by_portal, by_cli, by_mail, by_redis, by_celery])
def test_a_client_talks_only_to_a_server_of_a_trusted_ca(connect, is_trusted, tmp_path, monkeypatch, settings):
    settings.ALLOW_LOOPBACK_CLUSTERS = True
    ca, file = make_certificates(tmp_path, "server.example.org")
    (tmp_path / "ca.pem").write_bytes(ca if is_trusted else make_certificates(tmp_path, "other.example.org")[0])
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "ca.pem"))
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(file)
    listener = socket.create_server(("127.0.0.1", 0))
    listener.settimeout(30)
    with ThreadPoolExecutor() as pool:
        port, served = listener.getsockname()[1], pool.submit(completes_handshake, listener, tls)
        with pytest.raises(Exception):  # noqa: B017 - the server speaks none of their protocols
            connect(port)
        assert served.result() == is_trusted
