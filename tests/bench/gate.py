"""A gate and agents as processes of their own, for measurements. This gate knows its clusters from a file.

`python -m tests.bench.gate serve FILE PORT` and `python -m tests.bench.gate agents FILE PORT NUMBER`; the file says how
the API server is reached, and what the token of its agents is.
"""

from __future__ import annotations

import asyncio
import json
import os
import sys
import tempfile
import time
import uuid
from pathlib import Path
from typing import Any

from anywhere.gate.agent import Agent


def cluster_id(number: int) -> str:
    """Return the ID of one of the clusters."""
    return str(uuid.UUID(int=number))


def serve(told: dict[str, Any], port: int) -> None:
    """Serve agents at a port, and the proxy at the next one."""
    import django
    from aiohttp import web

    django.setup()
    from anywhere.gate.agents import ExpectedAgent
    from anywhere.kubernetes.access import ClusterAccess
    from anywhere.web import tunnels

    access = ClusterAccess(told["server"], told["ca"].encode(), tls_server_name=told["name"])
    expected = ExpectedAgent(access, frozenset({told["user"]}))
    tunnels.expected_agent = lambda _: expected
    tunnels.without_agent = lambda _: set()
    app = web.Application()
    tunnels.Tunnels(os.environ["REDIS_URL"], "127.0.0.1", port + 1).add_to(app)
    web.run_app(app, host="127.0.0.1", port=port, access_log=None, print=None, shutdown_timeout=1)


async def agents(told: dict[str, Any], port: int, number: int) -> None:
    """Run agents; each time all are connected, print how many seconds that took."""
    with tempfile.TemporaryDirectory() as folder:
        token = Path(folder) / "token"
        token.write_text(told["token"])
        running = []
        for index in range(number):
            settings = {"GATE": f"http://127.0.0.1:{port}/agent/{cluster_id(index)}", **told["api"]}
            running.append(Agent(settings, token, Path(folder) / str(index)))
        tasks = [asyncio.create_task(one.stay_connected()) for one in running]
        while True:
            began = time.monotonic()
            while not all(one.tunnel for one in running):
                await asyncio.sleep(0.01)
            print(f"{time.monotonic() - began:.3f}", flush=True)
            while all(one.tunnel for one in running):
                await asyncio.sleep(0.01)
            assert not any(task.done() for task in tasks)


if __name__ == "__main__":
    given = json.loads(Path(sys.argv[2]).read_text())
    if sys.argv[1] == "serve":
        serve(given, int(sys.argv[3]))
    else:
        asyncio.run(agents(given, int(sys.argv[3]), int(sys.argv[4])))
