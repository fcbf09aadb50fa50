"""ASGI middleware around MLflow."""

import re
import time

from prometheus_client import Gauge, Histogram
from starlette.types import ASGIApp, Message, Receive, Scope, Send

DURATION = Histogram("mlflow_request_duration_seconds", "The duration of requests.", ["status"])
IN_PROGRESS = Gauge("mlflow_requests_in_progress", "Requests that are being answered.")
DIRECT_ACCESS = re.compile(rb'("(?:multipart|presigned)_\w+":\s*)true')


def allow_own_origin(app: ASGIApp) -> ASGIApp:
    """Accept changes from the server's own pages under any host name; MLflow knows only a fixed list of origins."""

    async def handle(scope: Scope, receive: Receive, send: Send) -> None:
        headers = dict(scope.get("headers", ()))
        origin = headers.get(b"origin", b"").partition(b"://")[2]
        if origin == headers.get(b"host") or headers.get(b"sec-fetch-site") == b"same-origin":
            scope["headers"] = [pair for pair in scope["headers"] if pair[0] != b"origin"]
        await app(scope, receive, send)

    return handle


def proxy_all_files(app: ASGIApp) -> ASGIApp:
    """Tell clients not to use presigned URLs: those outside the cluster cannot reach the object store."""

    async def handle(scope: Scope, receive: Receive, send: Send) -> None:
        async def rewrite(message: Message) -> None:
            if "headers" in message:
                message["headers"] = [pair for pair in message["headers"] if pair[0] != b"content-length"]
            if "body" in message:
                message["body"] = DIRECT_ACCESS.sub(rb"\1false", message["body"])
            await send(message)

        await app(scope, receive, rewrite if scope.get("path", "").endswith("api/3.0/mlflow/server-info") else send)

    return handle


def measured(app: ASGIApp) -> ASGIApp:
    """Count and time all requests but probes; MLflow's own metrics are behind the login."""
    for status in ("2xx", "4xx", "5xx"):
        DURATION.labels(status)

    async def handle(scope: Scope, receive: Receive, send: Send) -> None:
        started = time.monotonic()

        async def observe(message: Message) -> None:
            if "status" in message:
                DURATION.labels(f"{message['status'] // 100}xx").observe(time.monotonic() - started)
            await send(message)

        if scope["type"] != "http" or scope["path"] == "/health":
            await app(scope, receive, send)
        else:
            with IN_PROGRESS.track_inprogress():
                await app(scope, receive, observe)

    return handle
