"""Tests of a Kafka node's start script: how it treats its volume, and when a controller bootstraps a cluster."""

import contextlib
import os
import signal
import socket
import subprocess
import threading
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.charts.chart import ROOT

pytestmark = pytest.mark.release("upgrades")

SCRIPT = ROOT / "kafka/files/start.sh"
FOLDERS = ("/tmp/", "/etc/kafka", "/var/lib/kafka", "/opt/kafka")  # /tmp/ first: the replacement paths are under it
NOBODY_KNOWS = "kafka-1.nowhere.invalid:9093"

STUBBORN = "trap 'echo told' TERM; echo server; while :; do /bin/sleep 0.1; done"  # a server that waits for controllers
STORAGE = """echo "storage $*"
folder=$(sed -n 's/^log.dirs=//p' "$4" | tail -n 1)
mkdir -p "$folder" && echo node.id=0 >"$folder/meta.properties"
"""

Start = Callable[..., subprocess.CompletedProcess[str]]


def program(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/bash\n{text}\n")
    path.chmod(0o755)


def answer_on(server: socket.socket) -> None:
    with contextlib.suppress(OSError):  # closed
        while True:
            server.accept()[0].close()


@contextlib.contextmanager
def listening() -> Iterator[socket.socket]:
    """Yield a server that accepts and closes every connection."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        threading.Thread(target=answer_on, args=(server,), daemon=True).start()
        yield server


@pytest.fixture
def data(tmp_path: Path) -> Path:
    return tmp_path / "var/lib/kafka/data/log"


@pytest.fixture
def formatted(data: Path) -> None:
    data.mkdir(parents=True)
    (data / "meta.properties").write_text("node.id=0\n")


@pytest.fixture
def start(tmp_path: Path, inner: socket.socket) -> Start:
    """Return a function that runs the script in temporary folders, with stub Kafka programs and without waits."""
    script = SCRIPT.read_text()
    for folder in FOLDERS:
        script = script.replace(folder, f"{tmp_path}{folder}")
    for before, after in (("-ge 30", "-ge 3"), ("localhost/9094", f"127.0.0.1/{inner.getsockname()[1]}")):
        assert script.count(before) == 1
        script = script.replace(before, after)
    program(tmp_path / "start.sh", script)
    program(tmp_path / "opt/kafka/bin/kafka-storage.sh", STORAGE)
    program(tmp_path / "bin/sleep", "")
    (tmp_path / "etc/kafka/auth").mkdir(parents=True)
    for secret in ("internal-password", "cluster-id"):
        (tmp_path / "etc/kafka/auth" / secret).write_text("x" * 22)
    (tmp_path / "etc/kafka/auth/logins").write_text("app first\napp.b second\nshop third\n")

    def run(
        *others: str,
        replicas: int = 3,
        seconds: float = 20,
        role: str = "controller",
        server: str = "echo server",
        patience: float = 10,
        handed_over: bool = False,
    ) -> subprocess.CompletedProcess[str]:
        """Send SIGTERM to the script after `seconds`; kill all its processes (code -9) after `patience`."""
        program(tmp_path / "opt/kafka/bin/kafka-server-start.sh", server)
        if handed_over:
            inner.shutdown(socket.SHUT_RDWR)
        servers = ",".join(["kafka-0.here:9093", *others])
        settings = tmp_path / f"etc/kafka/settings/{role}.properties"
        settings.parent.mkdir(exist_ok=True)
        settings.write_text(f"controller.quorum.bootstrap.servers={servers}\n")
        path = f"{tmp_path / 'bin'}:{os.environ['PATH']}"
        known = {
            "HOSTNAME": "kafka-0",
            "DOMAIN": "here",
            "ROLE": role,
            "APP_USER": "app",
            "FIRST_ID": "0",
            "REPLICAS": str(replicas),
        }
        process = subprocess.Popen(
            ["bash", str(tmp_path / "start.sh")], env={"PATH": path, **known}, start_new_session=True, text=True,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE,
        )  # fmt: skip
        told = threading.Timer(seconds, process.terminate)
        over = threading.Timer(seconds + patience, os.killpg, [process.pid, signal.SIGKILL])
        for timer in (told, over):
            timer.start()
        outputs = process.communicate()
        for timer in (told, over):
            timer.cancel()
        return subprocess.CompletedProcess(process.args, process.returncode, *outputs)

    return run


@pytest.fixture
def refuses() -> Iterator[str]:
    """Return an address that refuses connections."""
    with socket.socket() as held:
        held.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{held.getsockname()[1]}"


@pytest.fixture
def listens() -> Iterator[str]:
    with listening() as server:
        yield f"127.0.0.1:{server.getsockname()[1]}"


@pytest.fixture
def silent() -> Iterator[str]:
    """Return an address whose listener neither accepts nor refuses further connections."""
    with contextlib.ExitStack() as stack:
        server = stack.enter_context(socket.create_server(("127.0.0.1", 0), backlog=0))
        for _ in range(4):
            waiting = stack.enter_context(socket.socket())
            waiting.setblocking(False)
            waiting.connect_ex(server.getsockname())
        yield f"127.0.0.1:{server.getsockname()[1]}"


@pytest.fixture
def inner() -> Iterator[socket.socket]:
    """Return the node's internal port, on which it listens until it has handed over."""
    with listening() as server:
        yield server


def test_a_single_controller_bootstraps_a_cluster_at_once(start: Start) -> None:
    answer = start(replicas=1)
    assert "--standalone" in answer.stdout
    assert answer.stdout.endswith("server\n")


def test_a_controller_bootstraps_a_cluster_when_all_others_refuse_connections(start: Start, refuses: str) -> None:
    answer = start(refuses)
    assert "--standalone" in answer.stdout
    assert answer.stdout.endswith("server\n")


def test_a_controller_bootstraps_a_cluster_at_once_when_all_others_have_no_data(
    start: Start, tmp_path: Path, refuses: str, listens: str
) -> None:
    script = (tmp_path / "start.sh").read_text()
    for before, after in (("no_data_port=9096", f"no_data_port={listens.split(':')[1]}"), ("= 60 ]", "= never ]")):
        assert script.count(before) == 1
        script = script.replace(before, after)
    (tmp_path / "start.sh").write_text(script)
    answer = start(refuses)
    assert "--standalone" in answer.stdout


def test_a_controller_without_data_joins_when_another_one_listens(start: Start, refuses: str, listens: str) -> None:
    answer = start(refuses, listens)
    assert "--no-initial-controllers" in answer.stdout
    assert answer.stdout.endswith("server\n")


def test_a_controller_does_not_bootstrap_while_another_one_does_not_resolve(start: Start, refuses: str) -> None:
    answer = start(refuses, NOBODY_KNOWS, seconds=4)
    assert answer.returncode == 128 + signal.SIGTERM, answer.stderr  # it was still waiting at SIGTERM
    assert answer.stdout == ""
    assert answer.stderr.count("waiting for all other controllers to respond") == 1


def test_orphaned_records_stop_the_start_and_are_not_deleted(start: Start, data: Path) -> None:
    records = data / "orders-0/00000000000000000000.log"
    records.parent.mkdir(parents=True)
    records.write_bytes(b"record")
    answer = start(replicas=1)
    assert answer.returncode == 1
    assert "Nothing was deleted" in answer.stderr
    assert records.read_bytes() == b"record"
    assert answer.stdout == ""


def test_an_interrupted_format_is_repeated(start: Start, data: Path) -> None:
    begun = data / "__cluster_metadata-0/00000000000000000000-0000000000.checkpoint"
    begun.parent.mkdir(parents=True)
    begun.write_bytes(b"begun")
    answer = start(replicas=1)
    assert answer.stdout.endswith("server\n")
    assert not begun.exists()


def test_a_format_counts_only_once_it_is_synced(start: Start, data: Path, tmp_path: Path) -> None:
    program(tmp_path / "bin/sync", "exit 1")
    assert "server" not in start(replicas=1).stdout.splitlines()
    assert not data.exists()
    program(tmp_path / "bin/sync", "")
    assert "--standalone" in start(replicas=1).stdout
    assert [path.name for path in data.parent.rglob("*")] == ["log", "meta.properties"]


def test_a_new_broker_starts_when_a_controller_listens(start: Start, refuses: str, listens: str) -> None:
    assert "server\n" not in start(refuses, role="broker", seconds=3).stdout
    assert start(refuses, listens, role="broker").stdout.endswith("server\n")


@pytest.mark.usefixtures("formatted")
def test_existing_data_is_used(start: Start) -> None:
    assert start(NOBODY_KNOWS).stdout == "server\n"


@pytest.mark.usefixtures("formatted")
def test_a_terminating_node_does_not_wait_for_stopped_controllers(start: Start, refuses: str) -> None:
    answer = start(refuses, role="broker", seconds=3, server=STUBBORN, patience=20)
    assert "told" in answer.stdout
    assert "all controllers have stopped" in answer.stderr
    assert answer.returncode == 128 + signal.SIGKILL, "it ended by itself, by the death of the server"


@pytest.mark.parametrize("why", ["a controller listens", "one is silent", "it has handed over", "it is a controller"])
@pytest.mark.usefixtures("formatted")
def test_a_terminating_server_gets_its_full_grace_period(
    start: Start, refuses: str, listens: str, silent: str, why: str
) -> None:
    other = {"a controller listens": listens, "one is silent": silent}.get(why, refuses)
    role = "controller" if why == "it is a controller" else "broker"
    over = why == "it has handed over"
    answer = start(other, role=role, replicas=1, seconds=3, server=STUBBORN, patience=7, handed_over=over)
    assert "told" in answer.stdout
    assert "all controllers have stopped" not in answer.stderr
    assert answer.returncode == -signal.SIGKILL, "it was still waiting"


def test_a_single_server_gets_its_full_grace_period(start: Start) -> None:
    answer = start(replicas=1, seconds=3, server=STUBBORN, patience=7)
    assert "told" in answer.stdout
    assert answer.returncode == -signal.SIGKILL, "it was still waiting"


def test_the_container_exits_when_the_server_exits_on_sigterm(start: Start) -> None:
    answer = start(replicas=1, seconds=2, server="trap 'exit 143' TERM; while :; do /bin/sleep 0.1; done", patience=20)
    assert answer.returncode == 128 + signal.SIGTERM


def test_a_server_that_fails_fails_the_container(start: Start) -> None:
    assert start(replicas=1, server="exit 7").returncode == 7
