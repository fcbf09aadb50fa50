"""Cassandra's backup scripts: which streams are whole, who may ask a server, and when one may be missing."""

import importlib
import subprocess
import sys
import threading
from http.client import HTTPConnection
from http.server import HTTPServer
from types import SimpleNamespace

import pytest

from tests.charts.chart import ROOT

pytestmark = pytest.mark.ci
PART = b'{"format":2}\n{"part":["app","t"],"server":0,"mirrors":1,"files":{"oa-1-big-Data.db":4}}\n\n\xff{\n'


@pytest.fixture
def load(monkeypatch):
    monkeypatch.setattr("sys.dont_write_bytecode", True)
    monkeypatch.syspath_prepend(ROOT / "cassandra/files")
    return importlib.import_module


@pytest.mark.parametrize(
    ("stream", "code", "output"),
    [
        (b'{"table":"t"}\n[]\n[]\n', 0, "1"),
        (PART + b'{"end":4}\n', 0, "1"),
        (PART + b'{"end":9}\n', 1, "The backup has 4 of its 9 bytes."),
        (PART, 1, "The backup breaks off before its end."),
        (PART[:-2], 1, "The backup breaks off before its end."),
    ],
    ids=["the first format", "whole", "a part less", "no end", "half a file"],
)
def test_only_a_whole_backup_is_counted(stream, code, output):
    command = [sys.executable, "-c", (ROOT / "cassandra/backup/hooks.py").read_text(), "count"]
    ran = subprocess.run(command, input=stream, capture_output=True, check=False, timeout=60)
    assert (ran.returncode, (ran.stdout + ran.stderr).decode().strip()) == (code, output)


@pytest.mark.parametrize(
    ("token", "path", "status", "files"),
    [
        ("right", "/staged/app/t/f", 200, [f"staged/app/t-{0:032}/f"]),
        ("", "/staged/app/t/f", 403, []),
        ("right", "/staged/../t/f", 500, []),
    ],
)
def test_a_file_needs_the_token_and_stays_in_its_folder(load, monkeypatch, tmp_path, token, path, status, files):
    module = load("snapshot_server")
    monkeypatch.setattr(module, "token", lambda: "right")
    monkeypatch.setattr(module, "STAGED", tmp_path / "staged")
    with HTTPServer(("127.0.0.1", 0), module.SnapshotHandler) as server:
        threading.Thread(target=server.handle_request).start()
        connection = HTTPConnection(*server.server_address, timeout=20)
        connection.request("PUT", path, headers={"Authorization": token})
        with connection.getresponse() as response:
            assert (response.status, bool(response.read())) == (status, True)
    assert [str(file.relative_to(tmp_path)) for file in tmp_path.rglob("f")] == files


def test_one_server_may_be_missing_where_others_have_its_rows(load, capsys):
    def check(missing, **replicas):
        snapshot = SimpleNamespace(servers=[0, 1, 2], failures=["rows-2 does not answer"] * missing)
        load("sstables").RingSnapshot.check(snapshot, replicas)

    check(1, app=3)
    assert capsys.readouterr().err.startswith("Warning: ")
    pytest.raises(SystemExit, check, 2, app=3)
    pytest.raises(SystemExit, check, 1, app=3, lone=1)
