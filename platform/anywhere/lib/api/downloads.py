"""Files that are written while they are sent.

The WSGI server ends a response as if it were whole when its content raises. The ASGI server breaks it off, so the
reverse proxy sends these routes there: see `DOWNLOAD` in anywhere.web.reverse_proxy.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Generator
from typing import Any

from asgiref.sync import sync_to_async
from django.core.handlers.asgi import ASGIRequest
from django.db import connection
from django.http import StreamingHttpResponse
from rest_framework.request import Request

from anywhere.lib.api.views import ApiView


class PartsInThread:
    """A blocking generator as the content of an ASGI response. It holds no database connection between its parts."""

    def __init__(self, parts: Generator[bytes]) -> None:
        self.parts, self.close = parts, parts.close

    async def __aiter__(self) -> AsyncIterator[bytes]:
        try:
            while (part := await sync_to_async(self._next)()) is not None:
                yield part
        finally:
            await sync_to_async(self.close)()

    def _next(self) -> bytes | None:
        try:
            return next(self.parts, None)
        finally:
            connection.close()


class DownloadView(ApiView):
    """A view that answers with a file."""

    def perform_content_negotiation(self, request: Request, force: bool = False) -> Any:
        """Accept any media type."""
        return super().perform_content_negotiation(request, force=True)

    def file(self, parts: Generator[bytes], name: str, content_type: str) -> StreamingHttpResponse:
        """Return the response that sends the parts as they come."""
        is_asgi = isinstance(self.request._request, ASGIRequest)
        headers = {
            "Content-Disposition": f'attachment; filename="{name}"',
            "Cache-Control": "no-store",
            "X-Accel-Buffering": "no",
        }
        return StreamingHttpResponse(
            PartsInThread(parts) if is_asgi else parts, content_type=content_type, headers=headers
        )
