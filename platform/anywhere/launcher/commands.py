"""The command line of each process of the application: the same under the supervisor and in a container."""

from __future__ import annotations

import sys
from dataclasses import dataclass
from pathlib import Path

CELERY = "anywhere.web.celery"


@dataclass(frozen=True)
class ListenConfig:
    """Where the processes listen, and the folder they may write to."""

    host: str
    port: int
    web_host: str
    web_port: int
    practice_host: str
    practice_port: int
    gate_port: int
    tunnels_port: int
    home: Path


def commands(at: ListenConfig) -> dict[str, list[str]]:
    """Return the command of each process by its name."""
    python = [sys.executable, "-m"]
    granian = [*python, "granian", "--workers", "1", "--http", "1", "--log-level", "warning"]
    celery = [*python, "celery", "-A", CELERY]
    web = [
        *granian,
        "--no-ws",
        "--interface",
        "wsgi",
        "--host",
        at.web_host,
        "--port",
        str(at.web_port),
        "--blocking-threads",
        "8",
    ]
    proxy = [*granian, "--interface", "asgi", "--host", at.host, "--port", str(at.port), "--loop", "asyncio"]
    worker = [*celery, "worker", "--pool", "threads"]
    gate = [*python, "anywhere.web.gate", "--host", at.host, "--port", str(at.gate_port)]
    schedule = str(at.home / "run" / "beat-schedule")
    return {
        "web": [*web, "--workers-kill-timeout", "3", "anywhere.web.wsgi:application"],
        "events": [*proxy, "--workers-kill-timeout", "2", "anywhere.web.reverse_proxy:application"],
        "worker": [*worker, "--without-gossip", "--without-mingle", "--loglevel", "INFO", "--hostname", "worker@%h"],
        "beat": [*celery, "beat", "--loglevel", "INFO", "--pidfile", "", "--schedule", schedule],
        "watcher": [*python, "services.watcher"],
        "gate": [*gate, "--proxy-host", at.web_host, "--proxy-port", str(at.tunnels_port)],
        "practice": [
            *python,
            "practice",
            "--home",
            str(at.home),
            "--host",
            at.practice_host,
            "--port",
            str(at.practice_port),
        ],
    }
