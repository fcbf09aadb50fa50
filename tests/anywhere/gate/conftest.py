"""A gate, agents and an API server in one process, connected over the loopback interface."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer
from django.conf import settings

from anywhere.gate.agent import Agent
from anywhere.gate.agents import Agents, ExpectedAgent
from anywhere.gate.holders import Holders
from anywhere.gate.manifest import user_name
from anywhere.gate.proxy import Proxy
from anywhere.gate.proxy_url import proxy_url
from anywhere.kubernetes.access import ClusterAccess
from tests.support.odd_server import Conversation, OddServer

GOOD, OTHERS = "token-of-the-agent", "token-of-somebody"
LARGE = 8 * 1024 * 1024


class Gate:
    """One gate; `expected` holds the clusters that have an agent."""

    def __init__(self, expected: dict[str, ExpectedAgent]) -> None:
        self.expected = expected
        self.changes: list[tuple[str, str]] = []

    async def start(self) -> Gate:
        self.server = await asyncio.start_server(self._connect, "127.0.0.1", 0)
        self.address = f"127.0.0.1:{self.server.sockets[0].getsockname()[1]}"
        self.holders = Holders(settings.REDIS_URL, self.address)
        self.agents = Agents(self._look_up, self._note, f"http://{self.address}", self.holders.find)
        self.proxy = Proxy(self.agents, self.holders)
        app = web.Application()
        app.router.add_get("/agent/{cluster}", self.agents.serve)
        self.web = TestServer(app)
        await self.web.start_server()
        return self

    async def _connect(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await self.proxy.serve(reader, writer)

    async def _look_up(self, cluster: str) -> ExpectedAgent | None:
        return self.expected.get(cluster)

    async def _note(self, cluster: str, digest: str) -> None:
        self.changes.append((cluster, digest))
        await (self.holders.take(cluster, digest) if digest else self.holders.leave(cluster))

    async def stop(self) -> None:
        for cluster in list(self.agents.tunnels):
            await self.agents.drop(cluster, "stopped")
        self.server.close()
        await self.web.close()
        await self.holders.close()


def answer(conversation: Conversation) -> None:
    """Respond like an API server to a SelfSubjectReview, a large list request and a version request."""
    while asked := conversation.hear():
        if b"selfsubjectreviews" in asked.split(b"\r\n")[0]:
            if GOOD.encode() in asked:
                body = {"status": {"userInfo": {"username": user_name("one", "")}}}
                conversation.answer("201 Created", json.dumps(body).encode())
            elif OTHERS.encode() in asked:
                body = {"status": {"userInfo": {"username": "system:serviceaccount:default:default"}}}
                conversation.answer("201 Created", json.dumps(body).encode())
            else:
                conversation.answer("401 Unauthorized", b"{}")
        elif b"/large" in asked.split(b"\r\n")[0]:
            conversation.answer("200 OK", json.dumps({"items": "x" * LARGE}).encode())
        else:
            conversation.answer("200 OK", b'{"gitVersion": "v1.36.3"}')


class World:
    """The API server, gates and agents of one test."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.api = OddServer(folder, answer)
        # The cluster's internal address, which is not reachable from here.
        self.access = ClusterAccess("https://10.96.0.1:443", self.api.ca, tls_server_name="odd.test")
        self.expected = {"one": ExpectedAgent(self.access, frozenset({user_name("one", "")}))}
        self.gates: list[Gate] = []
        self.running: list[asyncio.Task[None]] = []

    async def gate(self) -> Gate:
        self.gates.append(await Gate(self.expected).start())
        return self.gates[-1]

    def agent(self, gate: Gate, token: str = GOOD, **settings: str) -> Path:
        """Start an agent and return the file that exists while it is connected."""
        name = f"agent-{len(self.running)}"
        token_file, connected = self.folder / f"{name}-token", self.folder / f"{name}-connected"
        token_file.write_text(token)
        given = {"GATE": f"http://127.0.0.1:{gate.web.port}/agent/one", "KUBERNETES_SERVICE_HOST": "127.0.0.1"}
        given |= {"KUBERNETES_SERVICE_PORT": str(self.api.port), **settings}
        self.settings = given
        agent = Agent(given, token_file, connected)
        self.running.append(asyncio.create_task(agent.stay_connected()))
        return connected

    def via(self, gate: Gate, cluster: str = "one") -> ClusterAccess:
        return replace(self.access, token="the portal's", via=proxy_url(cluster, f"http://{gate.address}"))

    async def end(self) -> None:
        for task in self.running:
            task.cancel()
        await asyncio.gather(*self.running, return_exceptions=True)
        for gate in self.gates:
            with suppress(RuntimeError):
                await gate.stop()
        self.api.close()


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    made = World(tmp_path)
    yield made
    await made.end()
