"""The script at the service's end of the pipe."""

import os
import subprocess

import pytest

from services.backups.rules import hooks

pytestmark = pytest.mark.ci


def test_a_failed_import_does_not_break_the_pipe_of_restic(tmp_path):
    os.mkfifo(tmp_path / "stream")
    script = hooks.SCRIPT.replace("/pipe/", f"{tmp_path}/")
    with subprocess.Popen(["sh", "-c", script, "hook.sh", "import", "exit 3"]) as hook:
        (tmp_path / "stream").write_bytes(bytes(2**22))
    assert (hook.returncode, (tmp_path / "status").read_text()) == (3, "3\n")
