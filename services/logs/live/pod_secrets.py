"""The texts of the Secrets that pods use, whoever made them, so that their logs can be masked."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Iterable

from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, NotFound
from anywhere.kubernetes.watch import ClusterStream
from services.core.rules.values import found_secrets

FRESH_SECONDS = 2.0  # a container that starts later may have been given a new password


class PodSecrets:
    """Reads each Secret once for the containers that a reader opens together."""

    def __init__(self, stream: ClusterStream, namespace: str) -> None:
        self.stream, self.namespace = stream, namespace
        self._texts: set[str] = set()
        self._read_at: dict[str, float] = {}
        self._turn = asyncio.Lock()

    async def texts(self, names: Iterable[str]) -> set[str]:
        """Return the secret texts of these Secrets and of all that were read before."""
        for name in names:
            async with self._turn:
                if name not in self._read_at or time.monotonic() - self._read_at[name] > FRESH_SECONDS:
                    self._texts |= await self._read(name)
                    self._read_at[name] = time.monotonic()
        return self._texts

    async def _read(self, name: str) -> set[str]:
        try:
            secret = await self.stream.get(kinds.path("Secret", self.namespace, name))
        except Forbidden, NotFound:
            return set()
        return found_secrets.in_objects([{**secret, "kind": "Secret"}])
