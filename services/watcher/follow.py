"""Lists and watches one kind in one cluster, recovering from server errors."""

from __future__ import annotations

import asyncio
import logging
import random
from collections.abc import Mapping
from typing import Any, Protocol

from anywhere.kubernetes.errors import Forbidden, GatewayError, Invalid, NotFound, Unauthorized
from anywhere.kubernetes.health_inputs import Kept
from anywhere.kubernetes.watch import ClusterStream
from services.watcher.pacer import Pacer
from services.watcher.sources import ObjectSource

logger = logging.getLogger(__name__)

PAGE = 500
WATCH_SECONDS = 290
QUIET_SECONDS = 150.0
FIRST_WAIT, LONGEST_WAIT = 0.5, 30.0
STABLE_SECONDS = 5.0  # a watch that stayed open this long counts as successful, however it ended
LONGEST_FORBIDDEN_WAIT = 300.0
_LIST = "application/json"
_PARTIAL = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json"
_PARTIAL_LIST = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json"
INITIAL_END = "k8s.io/initial-events-end"


class ObjectSink(Protocol):
    """Receives the followed objects."""

    def is_relevant(self, kind: str, namespace: str) -> bool:
        """Return whether objects of a kind in a namespace matter."""
        ...

    def on_object(self, kind: str, obj: Kept) -> None:
        """Handle an object that was added or changed."""
        ...

    def on_deleted(self, kind: str, namespace: str, name: str) -> None:
        """Handle the deletion of an object."""
        ...

    def on_listed(self, kind: str, names: set[tuple[str, str]], namespace: str = "") -> None:
        """Handle a complete list: the names of all objects of a kind, or of those in one namespace."""
        ...

    def on_forbidden(self, kind: str) -> None:
        """Handle the credential not being allowed to list a kind."""
        ...


class Follower:
    """Follows one source: list and watch, or a streaming list if the server supports it."""

    def __init__(
        self, stream: ClusterStream, source: ObjectSource, sink: ObjectSink, pacer: Pacer, namespace: str = ""
    ) -> None:
        self.stream = stream
        self.source = source
        self.sink = sink
        self.pacer = pacer
        self.namespace = namespace
        self.version = ""
        self.streams_lists = True
        self._names: set[tuple[str, str]] | None = None

    async def run(self) -> None:
        """Follow until cancelled; retry after errors with jitter, backing off only after short-lived watches.

        A denial may be permanent or last only seconds: an API server that has just started denies every request until
        it has loaded its roles. So the request is retried soon, then with exponential backoff.
        """
        wait = forbidden_wait = FIRST_WAIT
        while True:
            await self.pacer.wait()
            started, is_expired = asyncio.get_running_loop().time(), False
            try:
                await self._follow()
                forbidden_wait = FIRST_WAIT
            except Forbidden, NotFound:
                self.version = ""
                self.sink.on_forbidden(self.source.kind)
                await asyncio.sleep(forbidden_wait * random.uniform(0.8, 1.2))
                forbidden_wait = min(forbidden_wait * 2, LONGEST_FORBIDDEN_WAIT)
                continue
            except Unauthorized:
                raise
            except GatewayError as error:
                is_expired = error.code == "cluster.gone"
                if is_expired or isinstance(error, Invalid):
                    self.version = ""
                logger.info(
                    "watcher.watch_ended", extra={"kind": self.source.kind, "code": error.code, "detail": error.detail}
                )
            # Without a version, not even the initial list was completed.
            was_stable = self.version != "" and asyncio.get_running_loop().time() - started > STABLE_SECONDS
            wait = FIRST_WAIT if was_stable or is_expired else min(wait * 2, LONGEST_WAIT)
            await asyncio.sleep(wait * random.uniform(0.5, 1.0))

    async def _follow(self) -> None:
        if self.version:
            await self._watch({"resourceVersion": self.version})
        elif self.streams_lists:
            try:
                await self._watch(
                    {"sendInitialEvents": "true", "resourceVersionMatch": "NotOlderThan", "resourceVersion": ""},
                    initial=True,
                )
            except Invalid:
                self.streams_lists = False
                await self._follow()
        else:
            await self._list()
            await self._watch({"resourceVersion": self.version})

    async def _watch(self, query: Mapping[str, str], *, initial: bool = False) -> None:
        self._names = set() if initial else None
        seconds = {"timeoutSeconds": str(WATCH_SECONDS + random.randint(0, 60)), "allowWatchBookmarks": "true"}
        accept = _PARTIAL if self.source.partial else _LIST
        path = self.source.resource.path(self.namespace)
        events = self.stream.watch(
            path, {**self.source.query, **seconds, **query}, accept=accept, quiet_seconds=QUIET_SECONDS
        )
        async for kind, obj in events:
            self._take(kind, obj)

    def _take(self, kind: str, obj: dict[str, Any]) -> None:
        meta = obj.get("metadata") or {}
        version = str(meta.get("resourceVersion") or "")
        if kind == "BOOKMARK":
            if self._names is not None and (meta.get("annotations") or {}).get(INITIAL_END) == "true":
                self.sink.on_listed(self.source.kind, self._names, self.namespace)
                self._names = None
            if self._names is None:
                self.version = version or self.version
            return
        key = (str(meta.get("namespace") or ""), str(meta.get("name") or ""))
        if self._names is not None and kind == "ADDED":
            if self.sink.is_relevant(self.source.kind, key[0]):
                self._names.add(key)
        else:
            self.version = version or self.version
        self._forward(kind, obj, key)

    def _forward(self, kind: str, obj: dict[str, Any], key: tuple[str, str]) -> None:
        if not self.sink.is_relevant(self.source.kind, key[0]):
            return
        if kind == "DELETED":
            self.sink.on_deleted(self.source.kind, *key)
        elif kind in ("ADDED", "MODIFIED"):
            self.sink.on_object(self.source.kind, self.source.trimmed(obj))

    async def _list(self) -> None:
        self.version = await list_all(self.stream, self.source, self.sink, self.namespace)


async def list_all(stream: ClusterStream, source: ObjectSource, sink: ObjectSink, namespace: str) -> str:
    """List a source page by page, pass its objects on, and return the list's resourceVersion."""
    names: set[tuple[str, str]] = set()
    token = version = ""
    while True:
        query = {**source.query, "limit": str(PAGE)} | ({"continue": token} if token else {})
        accept = _PARTIAL_LIST if source.partial else _LIST
        page = await stream.get(source.resource.path(namespace), query, accept=accept, seconds=60.0)
        meta = page.get("metadata") or {}
        version = version or str(meta.get("resourceVersion") or "")
        for item in page.get("items") or []:
            key = (str(item["metadata"].get("namespace") or ""), str(item["metadata"].get("name") or ""))
            if sink.is_relevant(source.kind, key[0]):
                names.add(key)
                sink.on_object(source.kind, source.trimmed(item))
        token = meta.get("continue") or ""
        await asyncio.sleep(0)
        if not token:
            sink.on_listed(source.kind, names, namespace)
            return version
