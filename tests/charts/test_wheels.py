"""What the product installs with pip has wheels for both architectures, since its images have no compiler."""

import os
import shlex
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.charts.chart import ROOT
from tests.support.model_processes import image_python

pytestmark = [
    pytest.mark.release("upgrades"),
    pytest.mark.parametrize("machine", ["x86_64", "aarch64"]),
]  # needs the package index
FORM = yaml.safe_load((ROOT / "model-server/form.yaml").read_text())
PYTHONS = FORM["properties"]["models"]["items"]["properties"]["python"]["enum"]
# In place of `python`: an install with dependencies is only resolved, and for the other machine.
RESOLVING = """#!/bin/sh
case "$*" in *--no-deps* | "-m venv"*) exec {python} "$@" ;; esac
{python} "$@" {options} && echo resolved
"""


def resolving(machine: str, python: str, folder: Path) -> list[str]:
    """Return the options with which `pip install` chooses wheels for Debian 13, and installs none."""
    platforms = [f"--platform=manylinux{name}_{machine}" for name in ("2014", *(f"_2_{n}" for n in range(17, 42)))]
    options = ["-q", "--dry-run", "--ignore-installed", "--only-binary=:all:", f"--target={folder}"]
    return [*options, f"--python-version={python}", *platforms]


@pytest.mark.parametrize("python", [PYTHONS[0], PYTHONS[-1]])
def test_the_model_server_resolves(machine: str, python: str, tmp_path: Path) -> None:
    options = shlex.join(resolving(machine, python, tmp_path))
    (tmp_path / "python").write_text(RESOLVING.format(python=shlex.quote(str(image_python(tmp_path))), options=options))
    (tmp_path / "python").chmod(0o755)
    (tmp_path / "requirements.txt").write_text("mlflow\n")
    command = ["sh", ROOT / "model-server/files/install.sh", tmp_path / "venv", tmp_path / "requirements.txt"]
    env = os.environ | {"PATH": f"{tmp_path}{os.pathsep}{os.environ['PATH']}"}
    done = subprocess.run(command, env=env, capture_output=True, text=True, check=False)
    assert done.stdout.count("resolved") == 2, done.stderr  # the server, then the model


def test_each_pinned_list_has_the_digest_of_a_wheel(machine: str, tmp_path: Path) -> None:
    of_portal = [ROOT.parent / "requirements" / name for name in ("run.txt", "otel.txt")]
    for path in (*ROOT.glob("*/files/requirements.txt"), *of_portal):
        pip = [sys.executable, "-m", "pip", "install", "--no-deps", "--require-hashes", "-r", str(path)]
        python = (ROOT.parent / ".python-version").read_text().strip() if path in of_portal else "3.13"
        done = subprocess.run(pip + resolving(machine, python, tmp_path), capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stderr
