"""The read of Kafka's ledger, with a stand-in for the console consumer."""

import re
import subprocess
from pathlib import Path

import pytest

from tests.charts.chart import ROOT


@pytest.mark.parametrize(
    ("consumer", "expected"),
    [
        pytest.param("echo 1000.1", (0, "1001\n"), id="a quiet topic"),
        pytest.param("echo 1000.1; exec sleep 60", (0, "1001\n"), id="a topic that is being written"),
        pytest.param("echo 1000.1; exit 1", (1, ""), id="a failed consumer"),
        pytest.param("echo Authentication failed.", (1, ""), id="a refused login"),
    ],
)
def test_a_read_ends_and_prints_only_records(tmp_path: Path, consumer: str, expected: tuple[int, str]) -> None:
    (tool := tmp_path / "kafka-console-consumer.sh").write_text(f"#!/bin/sh\n{consumer}\n")
    tool.chmod(0o755)
    script = re.sub("/binding|/tmp|/opt/kafka/bin", str(tmp_path), (ROOT / "kafka/ledger.sh").read_text())
    command = ["sh", "-c", re.sub(r"timeout \d+", "timeout 2", script), "ledger", "read"]
    answer = subprocess.run(command, capture_output=True, text=True, check=False, timeout=30)
    assert (answer.returncode, answer.stdout) == expected
