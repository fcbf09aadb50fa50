"""The user's settings for a run, read from the environment and validated."""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from anywhere.launcher import errors
from anywhere.lib import installation

DEFAULT_EMAIL = "admin@anywhere.local"
WEB, GATE, PRACTICE, TUNNELS = 1, 2, 3, 4  # offsets of the other ports from the public port
LAST = TUNNELS
SHORTEST_PASSWORD = 10


@dataclass(frozen=True)
class Options:
    """The settings of a run."""

    port: int
    host: str
    home: Path
    admin_email: str
    admin_password: str | None
    database_url: str | None
    redis_url: str | None

    @property
    def address(self) -> str:
        """Return the address to open in a browser."""
        return f"http://127.0.0.1:{self.port}"

    @property
    def gate_address(self) -> str:
        """Return the address that agents on this machine dial."""
        return f"http://127.0.0.1:{self.port + GATE}"


def read_options(environment: Mapping[str, str] = os.environ) -> Options:
    """Return the run's settings; raise CannotStart for an invalid setting."""
    text = environment.get("ANYWHERE_PORT") or "8000"
    if not text.isdigit() or not 1 <= int(text) <= 65535 - LAST:
        raise errors.invalid_port(text, 65535 - LAST)
    password = environment.get("ANYWHERE_ADMIN_PASSWORD") or None
    if password is not None and len(password) < SHORTEST_PASSWORD:
        raise errors.short_password(SHORTEST_PASSWORD)
    return Options(
        port=int(text),
        host=environment.get("ANYWHERE_HOST") or "127.0.0.1",
        home=installation.home_of(environment),
        admin_email=environment.get("ANYWHERE_ADMIN_EMAIL") or DEFAULT_EMAIL,
        admin_password=password,
        database_url=environment.get("DATABASE_URL") or None,
        redis_url=environment.get("REDIS_URL") or None,
    )
