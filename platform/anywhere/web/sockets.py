"""Routes the API's WebSockets to their handlers."""

from __future__ import annotations

import re

from anywhere.web.apps import api_modules
from services.core.api.socket_requests import Receive, Scope, Send, is_from_here

PATH = re.compile(r"^/api/v1/services/([0-9a-fA-F-]{36})/([a-z]+)/?$", re.ASCII)
SERVED = {module.NAME: module.serve for module in api_modules("sockets")}


async def serve(scope: Scope, receive: Receive, send: Send) -> None:
    """Serve one WebSocket from its request to its end."""
    await receive()
    found = PATH.match(scope["path"])
    if found is None or found[2] not in SERVED or not is_from_here(scope):
        await send({"type": "websocket.close", "code": 1008})  # before it is accepted: 403
        return
    await send({"type": "websocket.accept"})
    await SERVED[found[2]](scope, found[1], receive, send)
