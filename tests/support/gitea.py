"""A real Gitea, which has to be on the PATH, with the users `acme` and `stranger`."""

from __future__ import annotations

import os
import signal
import subprocess
from base64 import b64encode
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import httpx2 as httpx

from anywhere.launcher.kernel import die_with_parent
from tests.support.portal import free_ports
from tests.support.waiting import wait_for

SETTINGS = """\
WORK_PATH = {root}
[server]
HTTP_ADDR = {host}
HTTP_PORT = {port}
ROOT_URL = http://{host}:{port}/
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
[security]
INSTALL_LOCK = true
[webhook]
ALLOWED_HOST_LIST = loopback
[cron.update_checker]
ENABLED = false
[log]
LEVEL = Warn
"""


class Gitea:
    """Its API, by default as `acme`."""

    def __init__(self, address: str, tokens: Mapping[str, str]) -> None:
        self.address, self.tokens = address, tokens

    def call(self, method: str, path: str, body: Any = None, user: str = "acme") -> Any:
        """Return the response to a request that has to succeed."""
        headers = {"Authorization": f"token {self.tokens[user]}"}
        url = f"{self.address}/api/v1/{path}"
        response = httpx.request(method, url, json=body, headers=headers, trust_env=False, timeout=60)
        assert response.is_success, response.text
        return response.json() if response.content else None

    def commit(self, repository: str, files: Mapping[str, str], **branches: str) -> str:
        """Commit files as the repository's owner, to a `branch` or a `new_branch`, and return the commit."""
        changes = [
            {"operation": "upload", "path": path, "content": b64encode(text.encode()).decode()}
            for path, text in files.items()
        ]
        body, owner = {"files": changes, **branches}, repository.partition("/")[0]
        return str(self.call("POST", f"repos/{repository}/contents", body, owner)["commit"]["sha"])

    def status(self, repository: str, commit: str) -> dict[str, Any]:
        """Return the newest status of a commit; empty without one."""
        return next(iter(self.call("GET", f"repos/{repository}/commits/{commit}/status")["statuses"] or []), {})


@contextmanager
def running_gitea(
    root: Path, host: str, configure: Callable[[str], str] = str, tokens: Mapping[str, str] | None = None
) -> Iterator[Gitea]:
    """Serve on an address of this machine. `configure` changes the settings; with `tokens`, its users exist already."""
    port = free_ports()
    (root / "app.ini").write_text(configure(SETTINGS.format(root=root, host=host, port=port)))
    program = ["gitea", "--config", str(root / "app.ini")]
    env = {"PATH": os.environ["PATH"], "HOME": str(root), "GITEA_I_AM_BEING_UNSAFE_RUNNING_AS_ROOT": "true"}

    def run(*arguments: str) -> str:
        return subprocess.run([*program, *arguments], env=env, capture_output=True, text=True, check=True).stdout

    run("migrate")
    new_user = ("admin", "user", "create", "--random-password", "--must-change-password=false", "--access-token")
    tokens = tokens or {
        name: run(*new_user, "--username", name, "--email", f"{name}@example.com").split("created... ")[1].split()[0]
        for name in ("acme", "stranger")
    }
    dies = die_with_parent(signal.SIGKILL)
    server = subprocess.Popen([*program, "web"], env=env, stdout=subprocess.DEVNULL, preexec_fn=dies)  # noqa: PLW1509
    try:
        gitea = Gitea(f"http://{host}:{port}", tokens)
        wait_for(lambda: gitea.call("GET", "version"), "Gitea answers", despite=httpx.TransportError)
        yield gitea
    finally:
        server.kill()
        server.wait()
