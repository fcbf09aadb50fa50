"""Revoked access ends what is open on a real notebook server within five seconds; `-s` prints the times."""

from __future__ import annotations

import os
import signal
import socket
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial

import httpx2 as httpx
import pytest
import websocket

from tests.support.command_line import CommandLine
from tests.support.portal import EMAIL, PASSWORD, Portal

# Alone: it asserts how long the portal takes.
pytestmark = [pytest.mark.cluster, pytest.mark.release("access"), pytest.mark.images("jupyter"), pytest.mark.alone]
PROMISED_SECONDS, OPEN_SECONDS, GIVE_UP_SECONDS = 5, 6, 40


def read_stream(url: str, headers: dict[str, str]) -> float:
    """Return when the event stream ended."""
    deadline = time.monotonic() + GIVE_UP_SECONDS
    with httpx.stream("GET", url, headers=headers | {"Accept": "text/event-stream"}, timeout=GIVE_UP_SECONDS) as stream:
        for _ in stream.raise_for_status().iter_raw():
            assert time.monotonic() < deadline
    return time.monotonic()


def read_socket(url: str, headers: dict[str, str]) -> float:
    """Return when the WebSocket was closed."""
    deadline = time.monotonic() + GIVE_UP_SECONDS
    with socket.create_connection(("127.0.0.1", httpx.URL(url).port), GIVE_UP_SECONDS) as connection:
        opened = websocket.create_connection(url.replace("http", "ws", 1), header=headers, socket=connection)
        with suppress(websocket.WebSocketConnectionClosedException, ConnectionError):
            while opened.recv_data(control_frame=True)[0] != websocket.ABNF.OPCODE_CLOSE:
                assert time.monotonic() < deadline
    return time.monotonic()


def readers(portal: Portal, service: str, headers: dict[str, str]) -> dict[str, Callable[[], float]]:
    api = f"{portal.address}/api/v1"
    return {
        "events": partial(read_stream, f"{api}/organizations/home/events/", headers),
        "logs": partial(read_stream, f"{api}/services/{service}/logs/", headers),
        "console": partial(read_socket, f"{api}/services/{service}/console/", headers),
        "forward": partial(read_socket, f"{api}/services/{service}/forward/", headers),
    }


def page_reader(browser: httpx.Client, service: str) -> Callable[[], float]:
    [page] = browser.get(f"/api/v1/services/{service}/pages/").json()["results"]
    url = httpx.URL(browser.get(page["open_path"]).headers["Location"])
    entered = httpx.get(url.copy_with(host="127.0.0.1"), headers={"Host": url.netloc.decode()}, timeout=GIVE_UP_SECONDS)
    cookie = entered.headers["Set-Cookie"].partition(";")[0]
    return partial(read_socket, str(url.join("/api/events/subscribe")), {"Cookie": cookie})


def assert_ended(what: str, reading: dict[str, Callable[[], float]], revoke: Callable[[], httpx.Response]) -> None:
    with ThreadPoolExecutor(len(reading)) as pool:
        ends = {name: pool.submit(read) for name, read in reading.items()}
        time.sleep(OPEN_SECONDS)
        begun = time.monotonic()
        revoke().raise_for_status()
        seconds = {name: round(end.result() - begun, 3) for name, end in ends.items()}
    print(what, seconds)
    assert all(0 < value < PROMISED_SECONDS for value in seconds.values()), (what, seconds)


def sign_out(portal: Portal, service: str, what: str, killed: list[int]) -> None:
    session = "/api/v1/auth/session/"
    with httpx.Client(base_url=portal.address, timeout=GIVE_UP_SECONDS) as browser:
        browser.headers["X-CSRFToken"] = browser.get(session).json()["csrf_token"]
        signed_in = browser.post(session, json={"email": EMAIL, "password": PASSWORD})
        browser.headers["X-CSRFToken"] = signed_in.json()["csrf_token"]

        def revoke() -> httpx.Response:
            for pid in killed:
                os.kill(pid, signal.SIGKILL)
            return browser.delete(session)

        reading = readers(portal, service, {"Cookie": f"sessionid={browser.cookies['sessionid']}"})
        assert_ended(what, reading | {"page": page_reader(browser, service)}, revoke)


def test_open_connections_end_with_their_access(portal: Portal, aw: CommandLine, name: str) -> None:
    service = aw.json("install", "jupyter", name, "--cluster", "real", "--namespace", name, "--wait")["subject"]["id"]
    account = aw.json("service-accounts", "create", "revoked")["id"]
    token = aw.json("service-accounts", "token", "revoked", "one", "--scope", "credentials")
    with portal.client() as owner:
        revoke = partial(owner.delete, f"/api/v1/service-accounts/{account}/tokens/{token['id']}/")
        assert_ended("token revoked", readers(portal, service, {"Authorization": f"Bearer {token['token']}"}), revoke)
    sign_out(portal, service, "signed out", [])
    [valkey] = portal.find("(valkey|redis)-server")
    sign_out(portal, service, "signed out as Valkey is killed", [valkey])
    aw.wait_for(portal.is_ready)
