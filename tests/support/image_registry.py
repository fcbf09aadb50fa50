"""A real image registry of a test, in memory."""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.support.waiting import wait_for

HUSH = "$2a$10$iFGbuJj0fRAWZQWhgo/0m.Dqmn65p.NVsboucvA8B/I6FnJINAXoK"  # the hash of the password hush


@contextmanager
def registry_server(folder: Path, user: str, host: str = "127.0.0.1", certificate: Path | None = None) -> Iterator[int]:
    """Yield its port. With a user, it needs that login; `certificate` is a PEM file that has the key too."""
    folder.mkdir()
    tls = {"tls": {"certificate": str(certificate), "key": str(certificate)}} if certificate else {}
    config = {"version": "0.1", "storage": {"inmemory": {}}, "http": {"addr": f"{host}:0", "relativeurls": True, **tls}}
    (folder / "users").write_text(f"{user}:{HUSH}\n")
    login = {"auth": {"htpasswd": {"realm": "images", "path": str(folder / "users")}}} if user else {}
    (folder / "config").write_text(json.dumps(config | login))
    with (log := folder / "log").open("w") as output:
        process = subprocess.Popen(["docker-registry", "serve", folder / "config"], stdout=output, stderr=output)
    try:
        wait_for(lambda: "listening on" in log.read_text(), log.read_text)
        yield int(re.findall(r"listening on [\d.]+:(\d+)", log.read_text())[0])
    finally:
        process.kill()
        process.wait()
