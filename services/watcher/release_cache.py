"""A Valkey cache that survives watcher restarts; its only purpose is to avoid reading releases again."""

from __future__ import annotations

import json
import logging
from collections.abc import Mapping, Sequence
from dataclasses import astuple
from typing import Any
from uuid import UUID

import redis
from django.conf import settings

from services.watcher.object_cache import Manifest, Reference

logger = logging.getLogger(__name__)
KEEP_SECONDS = 7 * 24 * 3600
BATCH = 500


class ReleaseCache:
    """Caches each service's manifest and the digest of its last written objects."""

    def __init__(self, url: str | None = None) -> None:
        url = settings.REDIS_URL if url is None else url
        self.client = redis.Redis.from_url(url, socket_timeout=3, socket_connect_timeout=3) if url else None

    def load(self, services: Sequence[UUID]) -> dict[UUID, tuple[Manifest, str]]:
        """Return the cached manifest and digest of services."""
        found: dict[UUID, tuple[Manifest, str]] = {}
        for start in range(0, len(services), BATCH):
            some = services[start : start + BATCH]
            for service, raw in zip(some, self._get([_key(one) for one in some]), strict=True):
                if raw:
                    try:
                        data = json.loads(raw)
                        references = tuple(Reference(*entry) for entry in data["objects"])
                        found[service] = (Manifest(data["revision"], data["version"], references), data["digest"])
                    except ValueError, KeyError, TypeError:
                        continue
        return found

    def _get(self, keys: Sequence[str]) -> list[Any]:
        if self.client is None or not keys:
            return [None] * len(keys)
        try:
            return list(self.client.mget(keys))
        except redis.RedisError as error:
            logger.warning("watcher.memory_failed", extra={"error": type(error).__name__})
            return [None] * len(keys)

    def store(self, entries: Mapping[UUID, tuple[Manifest, str]]) -> None:
        """Cache the entries, unless Valkey is unavailable."""
        if self.client is None or not entries:
            return
        try:
            with self.client.pipeline(transaction=False) as pipe:
                for service, (manifest, digest) in entries.items():
                    references = [astuple(reference) for reference in manifest.references]
                    data = {"revision": manifest.revision, "version": manifest.resource_version, "objects": references}
                    pipe.set(_key(service), json.dumps(data | {"digest": digest}), ex=KEEP_SECONDS)
                pipe.execute()
        except redis.RedisError as error:
            logger.warning("watcher.memory_failed", extra={"error": type(error).__name__})


def _key(service: UUID) -> str:
    return f"aw:seen:{service}"
