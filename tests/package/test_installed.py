"""Tests of the Python package as users install it: in an empty environment, outside any checkout, through its CLI."""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from zipfile import ZipFile

import httpx2 as httpx
import pytest

from anywhere.cli.lib.errors import portal_not_installed
from anywhere.launcher.paths import ROOT
from tests.support.command_line import CommandLine
from tests.support.portal import Portal, free_ports
from tests.support.up import clean_environment
from tests.support.waiting import PATIENCE

pytestmark = pytest.mark.release("upgrades")
REPOSITORY = f"git+file://{ROOT}"


@dataclass(frozen=True)
class Environment:
    """A virtual environment outside any checkout."""

    folder: Path

    @property
    def command(self) -> Path:
        """Return the installed `anywhere`."""
        return self.folder / "venv" / "bin" / "anywhere"

    def pip(self, *arguments: str | Path, **environment: str) -> str:
        """Return the output of pip."""
        return self.run(self.folder / "venv" / "bin" / "python", "-m", "pip", *arguments, **environment).stdout

    def run(self, *command: str | Path, code: int = 0, **environment: str) -> subprocess.CompletedProcess[str]:
        """Run a command in the folder and assert its exit code."""
        done = subprocess.run(
            command, cwd=self.folder, env=clean_environment(**environment), capture_output=True, text=True, check=False
        )
        assert done.returncode == code, f"{command}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
        return done


@pytest.fixture(scope="module")
def new_environment() -> Iterator[Callable[[], Environment]]:
    """Return a factory of empty environments that every account can read."""
    with tempfile.TemporaryDirectory(prefix="anywhere-package-", dir="/tmp") as top:
        Path(top).chmod(0o755)

        def make() -> Environment:
            folder = Path(tempfile.mkdtemp(dir=top))
            folder.chmod(0o755)
            subprocess.run([sys.executable, "-m", "venv", folder / "venv"], check=True)
            return Environment(folder)

        yield make


@pytest.fixture(scope="module")
def from_git(new_environment: Callable[[], Environment]) -> Environment:
    """Return an environment with the package installed from the repository's URL."""
    made = new_environment()
    made.pip("install", REPOSITORY)
    return made


def started(environment: Environment) -> Portal:
    """Return a portal started by `anywhere up`, with its data in the user's default location."""
    data = environment.folder / "data"
    return Portal(
        data / "anywhere",
        free_ports(),
        {"ANYWHERE_HOME": "", "PYTHONPATH": ""},
        root=environment.folder,
        program=(environment.command, "up"),
        shell=clean_environment(XDG_DATA_HOME=str(data), XDG_CONFIG_HOME=str(data / "config")),
    ).start(300)


def use(portal: Portal, environment: Environment, folder: Path) -> None:
    """Install PostgreSQL on a practice cluster with the installed CLI, and inspect it."""
    anywhere = CommandLine(portal, folder, environment.command)
    assert anywhere.json("clusters", "add", "try", "--practice")["is_practice"] is True
    anywhere.run("install", "postgresql", "orders", "--cluster", "try", "--wait")
    anywhere.wait_for(lambda: anywhere.health("orders")["verdict"] == "healthy")
    shown = anywhere.run("services", "connect", "orders", "--show")
    assert "5432" in shown and re.search("password", shown, re.IGNORECASE)


def stop(portal: Portal) -> None:
    """Stop the portal as Ctrl-C does; nothing of it may be left."""
    portal.stop()
    assert portal.process and portal.process.returncode == 0
    assert portal.processes() == {}


def wheel_of(environment: Environment, name: str, **settings: str) -> Path:
    """Return a wheel built from this checkout, in a folder of this name."""
    environment.pip("wheel", "--no-deps", "--wheel-dir", environment.folder / name, ROOT, **settings)
    return next((environment.folder / name).glob("anywhere-*.whl"))


def test_a_package_installed_from_git_runs_and_installs_a_service(from_git: Environment, tmp_path: Path) -> None:
    portal = started(from_git)
    try:
        assert (portal.home / "bin" / "helm").exists() or shutil.which("helm", path=clean_environment()["PATH"])
        script = re.search(r'src="(/assets/[^"]+\.js)"', httpx.get(portal.address, timeout=PATIENCE).text)
        assert script and httpx.get(portal.address + script[1], timeout=PATIENCE).status_code == 200
        assert "practice.unavailable" in httpx.get(f"{portal.address}/docs/errors", timeout=PATIENCE).text
        assert 'href="/docs/how-to/connect"' in httpx.get(f"{portal.address}/docs/", timeout=PATIENCE).text
        use(portal, from_git, tmp_path)
    finally:
        stop(portal)


def test_a_built_wheel_runs_and_installs_a_service(new_environment: Callable[[], Environment], tmp_path: Path) -> None:
    environment = new_environment()
    wheel = wheel_of(environment, "with")
    for other in ("macosx_14_0_x86_64", "win_amd64"):
        pip = (environment.folder / "venv/bin/pip", "install", "--dry-run", "--no-deps", "--target", "none")
        assert "not a supported wheel" in environment.run(*pip, "--platform", other, wheel, code=1).stderr
    environment.pip("install", wheel)
    portal = started(environment)
    try:
        use(portal, environment, tmp_path)
    finally:
        stop(portal)


def test_without_its_package_no_practice_cluster_is_offered(from_git: Environment, tmp_path: Path) -> None:
    """This portal had a practice cluster before; its remains can still be seen and removed."""
    wheel = wheel_of(from_git, "without", ANYWHERE_PRACTICE="0")
    assert not [name for name in ZipFile(wheel).namelist() if name.startswith("practice/")]
    from_git.pip("uninstall", "--yes", "anywhere")
    from_git.pip("install", "--no-deps", wheel)
    portal = started(from_git)
    try:
        assert portal.find("practice") == []
        anywhere = CommandLine(portal, tmp_path, from_git.command)
        assert (
            httpx.get(f"{portal.address}/api/v1/auth/session/", timeout=PATIENCE).json()["features"]["practice"]
            is False
        )
        assert anywhere.json("clusters", "add", "more", "--practice", code=4)["error"]["code"] == "practice.unavailable"
        assert "practice" not in anywhere.json("clusters", "add", "more", code=2)["error"]["detail"]
        anywhere.run("clusters", "remove", "try", "--forget")
        assert anywhere.json("clusters", "list") == []
    finally:
        stop(portal)


def test_the_client_only_install_does_not_include_the_portal(new_environment: Callable[[], Environment]) -> None:
    environment = new_environment()
    environment.pip("install", f"{REPOSITORY}#subdirectory=platform")
    assert "install" in environment.run(environment.command, "--help").stdout
    assert "django" not in environment.pip("list").lower()
    refused = environment.run(environment.command, "up", code=2)
    assert portal_not_installed("").title in refused.stdout + refused.stderr
