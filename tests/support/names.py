"""A name server for one test, so that no query leaves the machine."""

from __future__ import annotations

import socket
from typing import Any

import pytest

from anywhere.lib.addresses import literal


def resolve_only(monkeypatch: pytest.MonkeyPatch, answers: dict[str, list[str]]) -> list[str]:
    """Make these names the only ones that resolve; return the list in which each query is recorded."""
    real, queries = socket.getaddrinfo, []

    def getaddrinfo(host: str, *arguments: Any, **options: Any) -> list[Any]:
        if literal(host):
            return real(host, *arguments, **options)
        queries.append(host)
        if host not in answers:
            raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
        return [info for address in answers[host] for info in real(address, *arguments, **options)]

    monkeypatch.setattr(socket, "getaddrinfo", getaddrinfo)
    return queries
