"""How an object store's server prepares its volume, and what it leaves for a rollback."""

import os
import subprocess
from pathlib import Path

import pytest

from tests.charts.chart import ROOT


@pytest.fixture
def data(tmp_path: Path) -> Path:
    (tmp_path / "data").mkdir()
    return tmp_path / "data"


def run(data: Path, *arguments: str, chattr: str = "", sync: str = "true") -> subprocess.CompletedProcess[str]:
    (tool := data.parent / "chattr").write_text(f"#!/bin/sh\n{chattr}\n")
    tool.chmod(0o755)
    script = (ROOT / "object-store/files/disk.sh").read_text().replace("cd /data", f"cd {data}")
    environment = {"PATH": f"{data.parent}:{os.environ['PATH']}", "FOLDERS": "volumes", "SYNC": sync}
    command = ["sh", "-c", script, "disk.sh", *arguments]
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=True, timeout=30)


def contents(folder: Path) -> dict[str, str]:
    return {path.name: path.read_text() for path in folder.glob("*.*")}


def test_both_layouts_have_the_latest_files(data: Path) -> None:
    (data / "a_1.dat").write_text("released")
    (data / "a_2.dat").write_text("deleted later")
    run(data, "start", "true")
    (data / "volumes/a_2.dat").unlink()
    (data / "volumes/a_3.dat").write_text("new")
    run(data, "link")
    assert contents(data) == contents(data / "volumes") == {"a_1.dat": "released", "a_3.dat": "new"}

    (data / "a_1.cpd").write_text("compacted after a rollback")
    (data / "a_1.cpd").replace(data / "a_1.dat")
    run(data, "start", "true")
    assert contents(data) == contents(data / "volumes") == {"a_1.dat": "compacted after a rollback", "a_3.dat": "new"}


@pytest.mark.parametrize(
    ("chattr", "sync", "is_warned"),
    [
        ("", "true", False),
        ("exit 1", "true", True),
        ("echo Not supported >&2", "true", True),
        ("exit 1", "false", False),
    ],
)
def test_a_file_system_that_cannot_sync_is_named_and_the_server_starts(
    data: Path, chattr: str, sync: str, is_warned: bool
) -> None:
    answer = run(data, "start", "echo", "server", chattr=chattr, sync=sync)
    assert (answer.stdout, "not synced" in answer.stderr) == ("server\n", is_warned)
