"""Tests of CLI output on terminals that cannot encode every character."""

from __future__ import annotations

import json
import os
import subprocess
import sys

import pytest

from anywhere.launcher.paths import ROOT

PRINT = """
from anywhere.cli import output, terminal
terminal.prepare()
output.table(("NAME", ""), [("café → 東京", output.verdict({"health": {"verdict": "healthy"}}))], "")
output.document({"name": "café 東京"})
"""


@pytest.mark.parametrize(
    ("encoding", "row", "name"),
    [
        ("utf-8", "café → 東京  ● healthy", "café 東京"),
        ("ascii", "cafe -> ??  * healthy", "caf\\u00e9 \\u6771\\u4eac"),
        ("cp1252", "café -> ??  * healthy", "caf\\u00e9 \\u6771\\u4eac"),
    ],
)
def test_characters_fall_back_to_similar_ones_and_json_keeps_them(encoding, row, name):
    env = {**os.environ, "PYTHONPATH": str(ROOT / "platform"), "PYTHONIOENCODING": encoding}
    ended = subprocess.run([sys.executable, "-c", PRINT], env=env, capture_output=True, timeout=60, check=True)
    output = ended.stdout.decode(encoding)
    assert row.split() == output.splitlines()[1].split()
    assert f'"name": "{name}"' in output
    assert json.loads(output[output.index("{") :]) == {"name": "café 東京"}


def test_long_lines_are_not_wrapped_where_there_is_no_terminal():
    line = " ".join(["word"] * 60)
    program = f"from anywhere.cli import output; output.out.print({line!r}); output.err.print({line!r})"
    env = {**os.environ, "PYTHONPATH": str(ROOT / "platform"), "COLUMNS": "80"}
    ended = subprocess.run(
        [sys.executable, "-c", program], env=env, capture_output=True, text=True, timeout=60, check=True
    )
    assert (ended.stdout, ended.stderr) == (f"{line}\n", f"{line}\n")
