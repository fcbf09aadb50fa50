"""The request and response types of the simulated API."""

from __future__ import annotations

import json
from collections.abc import AsyncIterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from anywhere.lib import helm_yaml
from practice import protobuf
from practice.access import Identity
from practice.kinds import Obj, ServedResource
from practice.resources import Write
from practice.status import bad_request
from practice.store import dumps


@dataclass
class Request:
    """An incoming HTTP request."""

    method: str
    path: str
    query: Mapping[str, str]
    headers: Mapping[str, str]
    body: bytes = b""
    prefix: str = ""
    user: Identity | None = None
    what: str = ""

    def document(self) -> Any:
        """Return the parsed body; raise 400 or 415 when it cannot be parsed."""
        kind = self.content_type
        try:
            if "protobuf" in kind or self.body.startswith(protobuf.MAGIC):
                return protobuf.read(self.body)
            if "yaml" in kind and not self.body.lstrip().startswith((b"{", b"[")):
                return helm_yaml.load(self.body.decode(), warnings=[])
            return json.loads(self.body)
        except (ValueError, RecursionError) as exc:
            raise bad_request("the object provided is unrecognized (must be of type json, yaml or protobuf)") from exc

    @property
    def content_type(self) -> str:
        """Return the media type without parameters."""
        return self.headers.get("Content-Type", "application/json").split(";")[0].strip()


@dataclass
class ApiAnswer:
    """An HTTP response: a body or a stream of bytes."""

    body: bytes = b""
    code: int = 200
    content_type: str = "application/json"
    stream: AsyncIterator[bytes] | None = None
    command: tuple[str, ...] = ()  # to be run in a container
    pod: dict[str, Any] = field(default_factory=dict)  # of that container
    port: int = 0  # to be forwarded
    is_open: bool = True  # whether anything listens on `port`
    headers: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class ApiTarget:
    """The resource, namespace, name and subresource that a request targets."""

    resource: ServedResource
    namespace: str | None
    name: str = ""
    sub: str = ""


def as_json(obj: Any, code: int = 200, content_type: str = "application/json") -> ApiAnswer:
    """Return a response with an object as its JSON body."""
    return ApiAnswer(dumps(obj), code, content_type)


def number(query: Mapping[str, str], name: str) -> int:
    """Return a numeric query parameter, 0 when there is none."""
    text = query.get(name, "")
    return int(text) if text.isdigit() else 0


def write_options(request: Request, user: Identity) -> Write:
    """Return the options of a write, from the query and headers."""
    query = request.query
    manager = query.get("fieldManager") or (
        "" if "apply" in request.content_type else request.headers.get("User-Agent", "unknown").split("/")[0][:128]
    )
    return Write(user, manager, "All" in query.get("dryRun", ""), query.get("force") == "true")


def object_of(request: Request) -> Obj:
    """Return the body as an object; raise 400 for anything else."""
    body = request.document()
    if not isinstance(body, dict):
        raise bad_request("the object provided is unrecognized (must be an object)")
    return body
