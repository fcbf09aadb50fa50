"""Validation of the `clients` in package.yaml: programs that run on the user's machine."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any


def problems(definition: Mapping[str, Any]) -> Iterator[str]:
    """Yield the problems with the clients: duplicate names and unknown endpoints."""
    endpoints = {entry["name"] for entry in definition.get("endpoints") or []}
    seen: set[str] = set()
    for client in definition.get("clients") or []:
        if client["name"] in seen and "when" not in client:
            yield f"clients has {client['name']} twice."
        seen.add(client["name"])
        if client.get("endpoint", "") not in {"", *endpoints}:
            yield f"The client {client['name']} names the endpoint {client['endpoint']}, which does not exist."
