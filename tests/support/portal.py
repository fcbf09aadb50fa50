"""A whole portal as a person starts it: the launcher in a process of its own, with a home and ports of its own."""

from __future__ import annotations

import json
import os
import re
import secrets
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path

import httpx2 as httpx

from anywhere.launcher.kernel import die_with_parent
from anywhere.launcher.paths import ROOT
from anywhere.launcher.ports import is_free
from tests.support.waiting import PATIENCE, wait_for
from tests.support.workers import only_worker, own_share

EMAIL, PASSWORD = "owner@example.com", "correct-horse-battery"
READY = "Anywhere is ready at"
OF_THE_TEST_RUN = ("DATABASE_URL", "REDIS_URL", "ANYWHERE_SECRET_KEY", "ANYWHERE_FIELD_KEYS", "ANYWHERE_TEST_HOME")


@dataclass
class Portal:
    """One portal; `start` returns when the launcher reports that it is ready."""

    home: Path
    port: int
    environment: dict[str, str] = field(default_factory=dict)
    process: subprocess.Popen[str] | None = None
    started_in: float = 0.0
    root: Path = ROOT  # the checkout whose code it runs
    program: Sequence[str | Path] = (sys.executable, "-m", "anywhere.launcher")
    shell: Mapping[str, str] | None = None  # the environment to inherit, instead of this run's

    @property
    def address(self) -> str:
        """Return the address to open."""
        return f"http://127.0.0.1:{self.port}"

    @property
    def output(self) -> str:
        """Return what the launcher has printed so far."""
        return (self.home / "output").read_text() if (self.home / "output").exists() else ""

    def start(self, seconds: float = 300) -> Portal:
        """Start the portal and wait until it is ready."""
        self.home.mkdir(parents=True, exist_ok=True)
        inherited = os.environ if self.shell is None else self.shell
        given = {name: value for name, value in inherited.items() if name not in OF_THE_TEST_RUN}
        settings = {
            "ANYWHERE_HOME": str(self.home),
            "ANYWHERE_PORT": str(self.port),
            "ANYWHERE_REQUESTS_PER_MINUTE": "10000000",  # load tests use one account; requests are still counted
            "ANYWHERE_ADMIN_EMAIL": EMAIL,
            "ANYWHERE_ADMIN_PASSWORD": PASSWORD,
            "PYTHONPATH": f"{self.root / 'platform'}{os.pathsep}{self.root}",
        }
        begun = time.monotonic()
        with (self.home / "output").open("w") as output:
            self.process = subprocess.Popen(
                self.program,
                cwd=self.root, env={**given, **settings, **self.environment}, stdin=subprocess.DEVNULL,
                stdout=output, stderr=subprocess.STDOUT, text=True,
                preexec_fn=die_with_parent(signal.SIGTERM),  # noqa: PLW1509 (no other thread works by then)
            )  # fmt: skip
        process = self.process
        wait_for(
            lambda: READY in self.output or process.poll() is not None, lambda: self.output, seconds, longest_pause=0.05
        )
        assert READY in self.output, f"the portal is not ready:\n{self.output}"
        self.started_in = time.monotonic() - begun
        return self

    def run_files(self) -> dict[Path, bytes]:
        """Return the content of each file in the home's folder `run`, where files and folders come and go."""
        files = {}
        for folder, _, names in os.walk(self.home / "run"):
            for file in filter(Path.is_file, (Path(folder, name) for name in names)):
                with suppress(FileNotFoundError):
                    files[file] = file.read_bytes()
        return files

    def stop(self, number: int = signal.SIGINT, seconds: float = PATIENCE) -> float:
        """Stop the portal as Ctrl-C does; return the seconds it took."""
        if self.process is None or self.process.poll() is not None:
            return 0.0
        begun = time.monotonic()
        self.process.send_signal(number)
        self.process.wait(seconds)
        return time.monotonic() - begun

    def processes(self) -> dict[int, str]:
        """Return id and command line of every process of this portal."""
        mark = f"ANYWHERE_SUPERVISED={self.home}".encode()
        found = {}
        for entry in Path("/proc").iterdir():
            if not entry.name.isdigit():
                continue
            try:
                state, parent = (entry / "stat").read_text().rsplit(")", 1)[1].split()[:2]
                ours = mark in (entry / "environ").read_bytes().split(b"\0")
                ours = ours or os.readlink(entry / "cwd") == str(self.home / "valkey")  # Valkey overwrites its environ
                if ours and state != "Z":
                    command = (entry / "cmdline").read_bytes()
                    if b"--multiprocessing-fork" in command:  # granian's worker, which does not name its server
                        command = Path(f"/proc/{parent}/cmdline").read_bytes() + command
                    found[int(entry.name)] = command.replace(b"\0", b" ").decode().strip()
            except OSError:
                continue
        return found

    def find(self, pattern: str) -> list[int]:
        """Return the ids of the processes whose command line matches, the oldest first."""
        return sorted(pid for pid, command in self.processes().items() if re.search(pattern, command))

    def is_ready(self) -> bool:
        """Return whether the portal's /readyz succeeds."""
        try:
            return httpx.get(f"{self.address}/readyz", timeout=PATIENCE).is_success
        except httpx.TransportError:
            return False

    def token(self, email: str = EMAIL, password: str = PASSWORD) -> str:
        """Return an API token, by default of the administrator."""
        login = {"email": email, "password": password}
        answer = httpx.post(f"{self.address}/api/v1/auth/tokens/", json=login, timeout=PATIENCE)
        assert answer.status_code == 201, f"{answer.text}\n{self.output}"
        token: str = answer.json()["token"]
        return token

    def client(self, email: str = EMAIL, password: str = PASSWORD) -> httpx.Client:
        """Return an HTTP client that is signed in, by default as the administrator."""
        return httpx.Client(
            base_url=self.address, headers={"Authorization": f"Bearer {self.token(email, password)}"}, timeout=PATIENCE
        )


@contextmanager
def running_portal(*, is_first_start: bool = False, **environment: str) -> Iterator[Portal]:
    """Yield a running portal with its own temporary home, which is removed afterwards.

    The home is copied from a portal that has started once, as creating the database takes most of a first start.
    Portals that share a cluster need `is_first_start`, because copies have the same organization IDs.
    """
    home = Path(os.environ["ANYWHERE_TEST_HOME"]) / f"portal-{secrets.token_hex(4)}"
    if not is_first_start:
        subprocess.run(["cp", "-a", _home_after_a_start(), home], check=True)
    portal = Portal(home, free_ports(), environment)
    try:
        yield portal.start()
    finally:
        portal.stop()
        shutil.rmtree(portal.home, ignore_errors=True)


def _home_after_a_start() -> Path:
    """Return the home of a portal that was started and stopped once; all processes of a test run copy it."""
    home = Path(os.environ["ANYWHERE_TEST_HOME"]) / "portal"
    with only_worker("portal"):
        if not home.exists():
            begun = Portal(home.with_suffix(".begun"), free_ports())
            begun.start()
            begun.stop()
            state = begun.home / "state.json"  # without the ports: two copies may run at the same time
            state.write_text(json.dumps({"prepared": json.loads(state.read_text())["prepared"]}))
            begun.home.rename(home)
    return home


def free_ports() -> int:
    """Return a port whose neighbours, which the portal uses too, are free; parallel runs look at different ones."""
    ports = own_share(range(18_000, 28_000, 10))
    start = os.getpid() % len(ports)
    for port in (*ports[start:], *ports[:start]):
        if all(is_free(port + distance) for distance in range(5)):
            return port
    raise AssertionError("no free ports")
