"""The paths and request metrics that KServe's server needs to stand beside MLServer behind one router."""

import time

from prometheus_client import Counter, Gauge, Histogram
from starlette.responses import JSONResponse
from starlette.types import ASGIApp, Message, Receive, Scope, Send

INVOCATIONS = "/invocations"  # the path of MLflow's own server
LABELS = ["version", "method"]
REQUESTS = Counter("rest_server_requests", "Answered requests.", [*LABELS, "status_code"])
DURATION = Histogram("rest_server_request_duration_seconds", "Time to answer a request.", LABELS)
IN_PROGRESS = Gauge("rest_server_requests_in_progress", "Requests being answered.", LABELS)


class VersionMiddleware:
    """Serves the version's own paths, which KServe lacks, hides its other protocols, and measures inference."""

    def __init__(self, app: ASGIApp, model: str, version: str) -> None:
        self.app, self.version = app, version
        self.model_path = f"/v2/models/{model}"
        self.version_path = f"{self.model_path}/versions/{version}"
        self.duration, self.in_progress = DURATION.labels(version, "POST"), IN_PROGRESS.labels(version, "POST")
        for status in (200, 400, 500):  # Prometheus sees no increase in the first sample of a series
            REQUESTS.labels(version, "POST", status)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self.app(scope, receive, send)
        path = scope["path"]
        if not path.startswith(("/v2", "/openapi.json", INVOCATIONS)) or path.startswith("/v2/repository"):
            return await JSONResponse({"error": "There is no such path."}, 404)(scope, receive, send)
        if f"{path}/".startswith(f"{self.version_path}/"):
            path = self.model_path + path.removeprefix(self.version_path)
        path = {"/v2/docs": "/docs", self.model_path + INVOCATIONS: INVOCATIONS}.get(path, path)
        scope = {**scope, "path": path}
        is_inference = scope["method"] == "POST" and path in (f"{self.model_path}/infer", INVOCATIONS)
        return await (self._infer if is_inference else self.app)(scope, receive, send)

    async def _infer(self, scope: Scope, receive: Receive, send: Send) -> None:
        headers = dict(scope["headers"])
        if b"inference-header-content-length" not in headers:  # Triton's client and curl do not say that it is JSON
            scope["headers"] = list({**headers, b"content-type": b"application/json"}.items())
        status, started = 500, time.perf_counter()

        async def send_and_note(message: Message) -> None:
            nonlocal status
            status = int(message.get("status", status))
            await send(message)

        try:
            with self.in_progress.track_inprogress():
                await self.app(scope, receive, send_and_note)
        finally:
            self.duration.observe(time.perf_counter() - started)
            REQUESTS.labels(self.version, "POST", status).inc()
