"""The supported platforms are those for which the locked packages have wheels, and the others are refused early."""

import os
import runpy
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest

from scripts.runner import ROOT

PLATFORMS = runpy.run_path(str(ROOT / "scripts/bootstrap/platforms.py"))
PYTHON = (ROOT / ".python-version").read_text().strip()
GLIBC, OTHER = ("glibc", "2.28"), ("", "")
# uv's name of a platform, what Python reports there, and our wheel's tag for it
SUPPORTED = [
    ("aarch64-apple-darwin", ("darwin", "arm64", OTHER), "macosx_11_0_arm64"),
    ("aarch64-manylinux_2_28", ("linux", "aarch64", GLIBC), "manylinux_2_28_aarch64"),
    ("x86_64-manylinux_2_28", ("linux", "x86_64", GLIBC), "manylinux_2_28_x86_64"),
]
REFUSED = [
    ("x86_64-apple-darwin", ("darwin", "x86_64", OTHER), "Intel Macs"),
    ("x86_64-pc-windows-msvc", ("win32", "AMD64", OTHER), "Windows"),
    ("x86_64-unknown-linux-musl", ("linux", "x86_64", OTHER), "glibc"),
    ("x86_64-manylinux_2_17", ("linux", "x86_64", ("glibc", "2.17")), "glibc"),
    ("riscv64-unknown-linux", ("linux", "riscv64", GLIBC), "riscv64"),
]
ON_AN_INTEL_MAC = """
import platform, runpy, sys
import setuptools.command.bdist_wheel, setuptools.command.build_py
sys.platform, platform.machine = "darwin", lambda: "x86_64"
sys.argv = sys.argv[1:]
runpy.run_path(sys.argv[0], run_name="__main__")
"""


def dry_run(target: str, folder: Path) -> subprocess.CompletedProcess[str]:
    command = [Path(sys.executable).with_name("uv"), "pip", "install", "--dry-run", "--no-deps", "--only-binary=:all:"]
    command += ["--python-platform", target, "--python-version", PYTHON, "--python", sys.executable]
    command += ["--target", folder, "-r", ROOT / "requirements/run.txt"]
    environment = {**os.environ, "MACOSX_DEPLOYMENT_TARGET": "11.0"}
    return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=200, check=False)


@pytest.mark.release("upgrades")
@pytest.mark.parametrize("target", [target for target, _, _ in SUPPORTED])
def test_every_locked_package_has_a_wheel_for_a_supported_platform(target, tmp_path):
    done = dry_run(target, tmp_path)
    assert done.returncode == 0, done.stderr


@pytest.mark.release("upgrades")
@pytest.mark.parametrize("target", [target for target, _, _ in REFUSED])
def test_a_refused_platform_lacks_a_wheel(target, tmp_path):
    done = dry_run(target, tmp_path)
    assert "No solution found" in done.stderr and "wheels" in done.stderr, done.stderr


def test_the_supported_platforms_are_accepted_and_the_wheel_is_for_them():
    assert [PLATFORMS["refusal"](*machine) for _, machine, _ in SUPPORTED] == [None] * 3
    assert list(PLATFORMS["TAGS"]) == [tag for _, _, tag in SUPPORTED]


@pytest.mark.parametrize(("machine", "word"), [(machine, word) for _, machine, word in REFUSED])
def test_a_refusal_names_the_platform(machine, word):
    assert word in PLATFORMS["refusal"](*machine).splitlines()[0]


@pytest.mark.parametrize("command", [("scripts/bootstrap", "run"), ("setup.py", "--version")])
def test_make_run_and_pip_refuse_before_they_write_anything(command, tmp_path):
    environment = {**os.environ, "ANYWHERE_HOME": str(tmp_path / "home"), "VENV": str(tmp_path / "venv")}
    done = subprocess.run(
        [sys.executable, "-c", ON_AN_INTEL_MAC, *command],
        cwd=ROOT, env=environment, capture_output=True, text=True, timeout=60, check=False,
    )  # fmt: skip
    assert done.returncode == 1 and "Intel Macs" in done.stderr, done.stderr
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize(
    ("arguments", "passed"),
    [
        ([], "run"),
        (["CLUSTER=arn:aws:eks:eu-west-1:1:cluster/a b"], "run|--cluster=arn:aws:eks:eu-west-1:1:cluster/a b"),
    ],
)
def test_make_run_connects_only_the_cluster_on_its_command_line(arguments, passed, tmp_path):
    environment = {"PATH": os.environ["PATH"], "CLUSTER": "exported-for-another-tool"}
    command = ["make", "-f", ROOT / "Makefile", "run", "PYTHON=printf '%s|'", *arguments]
    assert subprocess.check_output(command, cwd=tmp_path, env=environment, text=True) == f"scripts/bootstrap|{passed}|"


def test_the_files_that_name_the_portals_python_agree():
    needed = runpy.run_path(str(ROOT / "scripts/bootstrap/__main__.py"))["NEEDED"]
    assert ".".join(map(str, needed)) == PYTHON
    assert tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["requires-python"] == f">={PYTHON}"
    assert f"ARG BASE=docker.io/library/python:{PYTHON}-slim" in (ROOT / "Dockerfile").read_text()
