"""Requests per second through the reverse proxy and web, compared with one ASGI process that serves Django by itself.

Eight clients ask for a page of the catalogue, in turns of five seconds. Both use the same database and settings.
"""

from __future__ import annotations

import asyncio
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import median

import aiohttp

from anywhere.launcher.ports import is_free
from tests.bench.result import Result
from tests.support.portal import Portal, free_ports, running_portal
from tests.support.waiting import wait_for

PATH = "/api/v1/catalog/packages/"
CLIENTS, SECONDS, ROUNDS = 8, 5, 5


@contextmanager
def single_process(portal: Portal) -> Iterator[str]:
    """Return the address of one ASGI process that has the settings of the portal's web process."""
    variables = Path(f"/proc/{portal.find('anywhere.web.wsgi')[0]}/environ").read_text().split("\0")
    environment = dict(variable.split("=", 1) for variable in variables if variable)
    port = free_ports()
    options = ["--interface", "asginl", "--loop", "asyncio", "--http", "1", "--log-level", "warning"]
    options += ["--workers-kill-timeout", "2"]
    command = [sys.executable, "-m", "granian", *options, "--port", str(port), "anywhere.web.asgi:application"]
    with subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL) as process:
        try:
            wait_for(lambda: not is_free(port), "the ASGI process listens", 60)
            yield f"http://127.0.0.1:{port}"
        finally:
            process.terminate()


async def rate(address: str, token: str) -> float:
    """Return the requests per second."""
    started = time.monotonic()

    async def ask(session: aiohttp.ClientSession) -> int:
        answered = 0
        while time.monotonic() - started < SECONDS:
            async with session.get(address + PATH, raise_for_status=True) as answer:
                await answer.read()
            answered += 1
        return answered

    async with aiohttp.ClientSession(headers={"Authorization": f"Bearer {token}"}) as session:
        answered = await asyncio.gather(*(ask(session) for _ in range(CLIENTS)))
    return sum(answered) / (time.monotonic() - started)


def measure() -> Iterator[Result]:
    """Yield the median of the rounds after one warm-up round."""
    with running_portal() as portal, single_process(portal) as alone:
        token = portal.token()
        rounds = [[asyncio.run(rate(at, token)) for at in (portal.address, alone)] for _ in range(ROUNDS + 1)]
    ours, peer = (median(rates) for rates in zip(*rounds[1:], strict=True))
    yield Result("reverse proxy and web", ours, peer, "requests/s", "≥ one ASGI process", ours >= peer)
