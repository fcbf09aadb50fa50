"""Simulated exec in containers: the output is made up, the protocol is real."""

from __future__ import annotations

import asyncio
import json
from typing import Any

from aiohttp import web

from practice import consoles, model_registry, simulated, topics
from practice.cluster import SimulatedCluster
from practice.kinds import Obj

PROTOCOLS = ("v5.channel.k8s.io", "v4.channel.k8s.io")
STATUS = 3


async def serve(
    raw: web.Request, cluster: SimulatedCluster, pod: Obj, command: tuple[str, ...]
) -> web.WebSocketResponse:
    """Serve an exec request: send the command's output and exit status over a WebSocket."""
    socket = web.WebSocketResponse(protocols=PROTOCOLS)
    await socket.prepare(raw)
    if raw.transport is not None:
        cluster.connections.add(raw.transport)
    try:
        done = _result(cluster, pod, command)
        if raw.query.get("stdin") == "true" and simulated.has_program(command) and not done.exit_code:
            code = await consoles.talk(socket, tty=raw.query.get("tty") == "true")
            done = simulated.SimulatedResult(code)
        for stream, text in done.output:
            await socket.send_bytes(bytes([stream]) + text.encode())
        await _wait(socket, done.seconds)
        if not socket.closed:
            await socket.send_bytes(bytes([STATUS]) + json.dumps(_status(command, done)).encode())
            await socket.close()
    except ConnectionResetError:
        pass  # the client has disconnected
    finally:
        cluster.connections.discard(raw.transport)
    return socket


def _result(cluster: SimulatedCluster, pod: Obj, command: tuple[str, ...]) -> simulated.SimulatedResult:
    if cluster.settings.fail == "command":
        return simulated.SimulatedResult(1, 0, [(simulated.STDERR, "The practice cluster is set to fail commands.\n")])
    if printed := model_registry.answer(command):
        return simulated.SimulatedResult(output=[(simulated.STDOUT, printed)])
    return topics.answer(cluster, pod, command) or simulated.simulate(command)


async def _wait(socket: web.WebSocketResponse, seconds: float) -> None:
    """Wait for some seconds or until the client disconnects; pings are answered meanwhile."""
    try:
        async with asyncio.timeout(seconds):
            async for _ in socket:
                pass
    except TimeoutError:
        return


def _status(command: tuple[str, ...], done: simulated.SimulatedResult) -> dict[str, Any]:
    if not simulated.has_program(command):
        message = f'error executing command in container: exec: "{command[0]}": executable file not found in $PATH'
        return {"kind": "Status", "status": "Failure", "reason": "InternalError", "message": message, "code": 500}
    if not done.exit_code:
        return {"kind": "Status", "status": "Success", "metadata": {}}
    causes = [{"reason": "ExitCode", "message": str(done.exit_code)}]
    return {
        "kind": "Status", "status": "Failure", "reason": "NonZeroExitCode", "details": {"causes": causes},
        "message": f"command terminated with non-zero exit code: exit status {done.exit_code}",
    }  # fmt: skip
