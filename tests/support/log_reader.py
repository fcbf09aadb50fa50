"""A client that reads a service's log stream as a browser does."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Callable
from typing import Any

from asgiref.sync import sync_to_async
from django.test import AsyncClient

from services.core.models import Service
from tests.support.waiting import PATIENCE


class Reader:
    """Reads the event stream, and resumes from the last event ID after a disconnect."""

    def __init__(self, service: Service, token: str, query: str = "") -> None:
        self.address = f"/api/v1/services/{service.pk}/logs/?{query}"
        self.token, self.last_id = token, ""
        self.events: list[str] = []
        self.lines: list[dict[str, str]] = []
        self.containers: list[dict[str, Any]] = []
        self.skipped, self.gaps, self.problems = 0, [], []
        self.answer: Any = None
        self.parts: AsyncIterator[bytes] | None = None

    async def ask(self, accept: str = "text/event-stream") -> Any:
        headers = {"Authorization": f"Bearer {self.token}", "Accept": accept}
        headers |= {"Last-Event-ID": self.last_id} if self.last_id else {}
        return await AsyncClient().get(self.address, headers=headers)

    async def cut(self) -> None:
        await sync_to_async(self.answer.close)()
        await asyncio.sleep(0.2)
        self.parts = None

    async def read(self, until: Callable[[], bool] = lambda: False, seconds: float = PATIENCE) -> None:
        """Read until the condition is true or the stream ends."""
        if self.parts is None:
            self.answer = await self.ask()
            assert self.answer.status_code == 200, self.answer.content
            self.parts = aiter(self.answer)
        async with asyncio.timeout(seconds):
            while not until() and "end" not in self.events:
                for event in (await anext(self.parts)).decode().removesuffix("\n\n").split("\n\n"):
                    self.take(dict(line.split(": ", 1) for line in event.splitlines() if not line.startswith(":")))

    def take(self, fields: dict[str, str]) -> None:
        self.last_id = fields.get("id", self.last_id)
        data = json.loads(fields.get("data", "{}"))
        if "event" in fields:
            self.events.append(fields["event"])
        if fields.get("event") == "problem":
            self.problems.append(data)
        self.containers = data.get("containers", self.containers)
        self.lines += data.get("lines", [])
        self.skipped += data.get("skipped", 0)
        self.gaps += data.get("gaps", [])

    async def more(self, count: int = 100) -> None:
        """Read at least `count` more lines."""
        seen = len(self.lines)
        await self.read(lambda: len(self.lines) > seen + count)
