"""One PostgreSQL and one Valkey for a whole test run, started before Django reads its settings.

A pytest plugin (`-p tests.support.embedded`): workers of pytest-xdist inherit the addresses. With DATABASE_URL or
REDIS_URL given, those servers are used instead.
"""

from __future__ import annotations

import atexit
import base64
import os
import secrets
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from anywhere.launcher.paths import ROOT, Home
from anywhere.launcher.ports import free_port
from anywhere.launcher.postgres import FAST_WITHOUT_DURABILITY, Postgres, embedded_postgres
from anywhere.launcher.program import Program
from anywhere.launcher.valkey import Valkey
from tests.support.workers import only_worker

MARK = "tests"
# Waits for EOF on stdin, then until the last process with the folder in its environment has exited.
# PostgreSQL overwrites its environment with its title, and may still write a file while the folder is removed.
REMOVE = """
read -r _
for _ in $(seq 60); do grep -qs "$0" /proc/[0-9]*/environ || break; sleep 0.5; done
for _ in $(seq 30); do rm -rf "$0" && break; sleep 0.5; done
"""
OURS = "ANYWHERE_TEST_DATABASE_URL"  # the server that was started here, not one that the user supplied
_own_postgres: Postgres | None = None  # of a worker of pytest-xdist


def pytest_configure() -> None:
    """Give Django its environment; the servers are started once, by the process that has no addresses yet."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "anywhere.web.settings")
    os.environ.setdefault("ANYWHERE_SECRET_KEY", "only-for-tests-" + "x" * 40)
    os.environ.setdefault("ANYWHERE_FIELD_KEYS", "t1:" + base64.urlsafe_b64encode(b"k" * 32).decode())


def start_servers() -> None:
    """Start the servers that no address was given for, and set their addresses."""
    pytest_configure()
    if os.environ.get("ANYWHERE_TEST_HOME"):
        _keep_apart(os.environ.get("PYTEST_XDIST_WORKER", ""))
        return
    # /tmp is open to every account, so the database server may run as `nobody` there.
    home = Home.of(Path(tempfile.mkdtemp(prefix="anywhere-test-", dir="/tmp")))
    home.path.chmod(0o755)
    _remove_in_the_end(home)
    os.environ["ANYWHERE_TEST_HOME"] = str(home.path)
    os.environ["ANYWHERE_HOME"] = str(home.path)
    bundled = ROOT / ".anywhere" / "bin" / "helm"
    if "ANYWHERE_HELM" not in os.environ:
        os.environ["ANYWHERE_HELM"] = str(bundled) if bundled.exists() else shutil.which("helm") or str(bundled)
    processes: list[tuple[Program, subprocess.Popen[bytes]]] = []
    atexit.register(_end, processes, os.getpid())
    if not os.environ.get("DATABASE_URL"):
        os.environ["DATABASE_URL"] = os.environ[OURS] = _start_postgres(home, processes).url
    if not os.environ.get("REDIS_URL"):
        os.environ["REDIS_URL"] = _start_valkey(home, processes).url


def _remove_in_the_end(home: Home) -> None:
    """Start a process that removes the folder when this process exits in any way, which closes the pipe."""
    waits = subprocess.Popen(
        ["sh", "-c", REMOVE, home.path],
        stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True,
    )  # fmt: skip
    atexit.register(waits.poll)  # keeps a reference until exit: garbage collection would close the pipe


def _keep_apart(worker: str) -> None:
    """Give a worker of pytest-xdist its own folder, its own numbered database of Valkey, and a PostgreSQL of its own.

    Transaction IDs are server-wide, so another worker's long transaction would affect what a test sees.
    """
    global _own_postgres
    number = worker.removeprefix("gw")
    if not number.isdigit():
        return
    home = Home.of(Path(os.environ["ANYWHERE_TEST_HOME"]) / worker)
    home.path.chmod(0o755)
    os.environ["ANYWHERE_HOME"] = str(home.path)
    os.environ["REDIS_URL"] = os.environ["REDIS_URL"].rsplit("/", 1)[0] + f"/{int(number) + 1}"
    if os.environ["DATABASE_URL"] == os.environ.get(OURS):
        processes: list[tuple[Program, subprocess.Popen[bytes]]] = []
        atexit.register(_end, processes, os.getpid())
        _own_postgres = _start_postgres(home, processes)
        os.environ["DATABASE_URL"] = _own_postgres.url


@contextmanager
def migrated_once(database: dict[str, Any]) -> Iterator[None]:
    """Wrap the creation of a worker's test database: the first worker migrates, the others start from its dump."""
    if _own_postgres is None:
        yield
        return
    server, dump = _own_postgres, Path(os.environ["ANYWHERE_TEST_HOME"]) / "migrated.dump"

    def call(program: str, name: str, *arguments: str) -> None:
        command = [server.binaries / program, "-h", "127.0.0.1", "-p", str(server.port), "-U", database["USER"]]
        environment = {**os.environ, "PGPASSWORD": server.password}
        subprocess.run([*command, "-d", name, *arguments], env=environment, check=True, stdout=subprocess.DEVNULL)

    with only_worker("migrations"):
        if dump.exists():
            call("psql", "postgres", "-X", "-c", "CREATE DATABASE migrated")
            call("pg_restore", "migrated", "--single-transaction", str(dump))
            database["TEST"]["TEMPLATE"] = "migrated"
        yield
        if not dump.exists():
            call("pg_dump", database["NAME"], "--format=custom", "--compress=0", f"--file={dump}")


def _start_postgres(home: Home, processes: list[tuple[Program, subprocess.Popen[bytes]]]) -> Postgres:
    server = embedded_postgres(home.postgres, free_port(), secrets.token_urlsafe(12), FAST_WITHOUT_DURABILITY)
    server.initialise()
    process = _start(server.program(MARK), home, processes)
    server.wait_until_ready(lambda: process.poll() is None)
    return server


def _start_valkey(home: Home, processes: list[tuple[Program, subprocess.Popen[bytes]]]) -> Valkey:
    server = Valkey(home.valkey, free_port(), secrets.token_urlsafe(12), is_kept=False)
    process = _start(server.program(MARK), home, processes)
    server.wait_until_ready(lambda: process.poll() is None)
    return server


def _start(
    program: Program, home: Home, processes: list[tuple[Program, subprocess.Popen[bytes]]]
) -> subprocess.Popen[bytes]:
    process = program.start(home.logs / f"{program.name}.log")
    processes.append((program, process))
    return process


def _end(processes: list[tuple[Program, subprocess.Popen[bytes]]], owner: int) -> None:
    if os.getpid() != owner:  # a forked child runs the same exit handlers
        return
    for _, process in processes:
        process.send_signal(signal.SIGQUIT if _.is_database and _.name == "postgresql" else signal.SIGTERM)
    deadline = time.monotonic() + 5
    for _, process in processes:
        try:
            process.wait(max(0.1, deadline - time.monotonic()))
        except subprocess.TimeoutExpired:
            process.kill()


start_servers()
