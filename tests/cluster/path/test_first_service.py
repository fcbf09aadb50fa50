"""From a wheel in an empty environment with a kubeconfig, three commands lead to a client that reads from Kafka."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from anywhere.launcher.paths import ROOT
from tests.cluster.path.commands import Kubectl
from tests.support.up import Newcomer, clean_environment

pytestmark = [pytest.mark.cluster, pytest.mark.release("lifecycle"), pytest.mark.images("kafka")]
WRITE_AND_READ = """kafka topics --create --topic greetings
echo hello | kafka console-producer --topic greetings
kafka console-consumer --topic greetings --from-beginning --max-messages 1
"""


@pytest.fixture
def person(tmp_path: Path, kubectl: Kubectl) -> Newcomer:
    """Return somebody who has installed the wheel and has a kubeconfig, but nothing of this checkout on PATH."""
    shell = clean_environment()
    pip = [tmp_path / "venv/bin/python", "-m", "pip", "--quiet"]
    subprocess.run([sys.executable, "-m", "venv", tmp_path / "venv"], env=shell, check=True)
    subprocess.run([*pip, "wheel", "--no-deps", "--wheel-dir", tmp_path, ROOT], env=shell, check=True)
    subprocess.run([*pip, "install", *tmp_path.glob("anywhere-*.whl")], env=shell, check=True)
    (tmp_path / "kubeconfig").write_text(kubectl("config", "view", "--raw", "--flatten", "--minify"))
    return Newcomer(tmp_path, (tmp_path / "venv/bin/anywhere",), shell)


def test_three_commands_lead_to_a_record_from_kafka(person: Newcomer, kubectl: Kubectl, name: str) -> None:
    context = kubectl("config", "current-context").strip()
    with person.up("--cluster", context, until="install kafka demo", PYTHONPATH="") as portal:
        try:
            person.run("install", "kafka", name, "--wait")
            assert person.run("console", name, stdin=WRITE_AND_READ).splitlines()[-1] == "hello"
        finally:
            person.run("uninstall", name, "--delete-data", "--confirm", name, "--wait")
            cluster = portal.output.partition("install kafka demo --cluster ")[2].split()[0]
            person.run("clusters", "remove", cluster, "--forget")
