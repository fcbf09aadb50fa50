"""A Service is queried by port forwarding where the API server's proxy does not reach it."""

from __future__ import annotations

import base64
import hashlib
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from anywhere.kubernetes import service_routes
from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.client import KubernetesClient
from anywhere.kubernetes.errors import Forbidden, Invalid, TooLarge, Unreachable
from anywhere.lib.addresses import AddressPolicy
from tests.support.odd_server import Conversation, OddServer

SERVICE = {"spec": {"ports": [{"name": "web", "port": 80}]}}
SLICE = {"ports": [{"name": "web", "port": 9090}], "endpoints": [{"targetRef": {"kind": "Pod", "name": "p-0"}}]}
CHUNKED = b'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n{"by"\r\n7\r\n:"pod"}\r\n0\r\n\r\n'


def status(message: str) -> bytes:
    return json.dumps({"kind": "Status", "message": message}).encode()


class Cluster:
    """An API server whose proxy responds with `proxy`, after `delay` seconds, and whose pod with `pod`."""

    def __init__(self, folder: Path) -> None:
        self.proxy, self.delay, self.pod, self.may_forward = ("200 OK", b'{"by": "proxy"}'), 0.0, CHUNKED, True
        self.proxied, self.heard = 0, b""
        self.server = OddServer(folder, self.speak)

    def speak(self, conversation: Conversation) -> None:
        while asked := conversation.hear():
            path = asked.split()[1]
            if b"/proxy/" in path:
                self.proxied += 1
                self.server.ended.wait(self.delay)
                conversation.answer(*self.proxy)
            elif not path.endswith(b"/pods/p-0/portforward?ports=9090"):
                conversation.answer("200 OK", json.dumps({"items": [SLICE]} if b"slices" in path else SERVICE).encode())
            elif self.may_forward:
                self.forward(conversation)
            else:
                conversation.answer("403 Forbidden", status("no port forwarding"))

    def forward(self, conversation: Conversation) -> None:
        key = re.findall(rb"Sec-WebSocket-Key: (\S+)", conversation.request)[0]
        accept = base64.b64encode(hashlib.sha1(key + b"258EAFA5-E914-47DA-95CA-C5AB0DC85B11").digest()).decode()
        head = ("Upgrade: websocket", "Connection: Upgrade", "Sec-WebSocket-Protocol: v4.channel.k8s.io")
        conversation.answer("101 Switching Protocols", b"", *head, f"Sec-WebSocket-Accept: {accept}")
        frame = conversation.sock.recv(65536)
        start = 4 if frame[1] & 0x7F == 126 else 2
        self.heard = bytes(byte ^ frame[start + at % 4] for at, byte in enumerate(frame[start + 4 :]))[1:]
        pieces = [b"\0" + self.pod[at : at + 40] for at in range(0, len(self.pod), 40)]
        for message in (b"\0\x82\x23", b"\1\x82\x23", *pieces):
            conversation.sock.sendall(bytes([0x82, len(message)]) + message)
        conversation.sock.sendall(b"\x88\x00")

    def client(self) -> KubernetesClient:
        policy = AddressPolicy(allow_loopback=True)
        return KubernetesClient(ClusterAccess(self.server.url, self.server.ca, "a-token", policy=policy))

    def ask(self, **options: Any) -> Any:
        return self.client().ask_service("shop", "http:p:80", "/query", {"q": "up"}, **options)


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[Cluster]:
    made = Cluster(tmp_path)
    yield made
    made.server.close()


@pytest.mark.parametrize(
    ("proxy", "delay"),
    [
        (("403 Forbidden", status("no proxy")), 0),
        (("503 Unavailable", status("error trying to reach service: dial tcp 10.0.0.9:9090: i/o timeout")), 0),
        (("200 OK", b"{}"), 60),
    ],
    ids=["forbidden", "refused", "dropped"],
)
def test_a_blocked_proxy_is_tried_once(cluster: Cluster, proxy: tuple[str, bytes], delay: float) -> None:
    cluster.proxy, cluster.delay = proxy, delay
    assert cluster.ask() == {"by": "pod"} and cluster.heard.startswith(b"GET /query?q=up HTTP/1.1\r\n")
    assert cluster.ask(as_form=True) == {"by": "pod"} and cluster.heard.endswith(b"\r\n\r\nq=up")
    assert cluster.proxied == 1 and b"a-token" not in cluster.heard


def test_a_slow_proxy_is_used_where_forwarding_is_forbidden(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(service_routes, "PROBE_SECONDS", 0.2)
    cluster.delay, cluster.may_forward = 0.4, False
    assert cluster.ask() == {"by": "proxy"}
    before = cluster.proxied
    assert cluster.ask() == {"by": "proxy"} and cluster.proxied == before + 1


def test_an_error_of_the_service_itself_is_no_reason_to_forward(cluster: Cluster) -> None:
    cluster.proxy = ("503 Unavailable", b'{"error": "query timed out"}')
    with pytest.raises(Unreachable, match="query timed out"):
        cluster.ask()
    assert not cluster.heard


def test_errors_and_limits_hold_for_a_forwarded_port(cluster: Cluster) -> None:
    cluster.proxy, cluster.pod = ("403 Forbidden", status("no proxy")), b"HTTP/1.1 400 Bad Request\r\n\r\nparse error"
    with pytest.raises(Invalid, match="parse error"):
        cluster.ask()
    cluster.pod = b"HTTP/1.1 200 OK\r\n\r\n" + b" " * 9000
    with pytest.raises(TooLarge):
        cluster.ask(max_bytes=2000)
    cluster.may_forward = False
    with pytest.raises(Forbidden, match="no proxy"):
        cluster.ask()


@pytest.mark.parametrize(
    ("response", "wanted"),
    [
        (b"HTTP/1.1 200 OK\r\nContent-Length: 999999999\r\n\r\nendless", (200, b"")),
        (b"HTTP/1.0 503 Busy\r\n\r\nNo model", (503, b"No model")),
    ],
)
def test_a_pod_is_asked_for_its_status_and_only_an_error_is_read(cluster, response, wanted):
    cluster.pod = response
    answer = cluster.client().ask_pod("shop", "p-0", 9090, "/up?a=b c", host="shop.example.com")
    assert (answer.status, answer.body) == wanted
    assert cluster.heard.startswith(b"GET /up?a=b%20c HTTP/1.1\r\nHost: shop.example.com\r\n")
    assert b"a-token" not in cluster.heard


def test_a_pod_that_speaks_no_http_gives_no_response(cluster):
    cluster.pod = b"SSH-2.0\r\n"
    with pytest.raises(Unreachable) as caught:
        cluster.client().ask_pod("shop", "p-0", 9090, "/", host="localhost")
    assert caught.value.code == "pod.no_response"
