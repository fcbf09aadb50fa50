"""The processes of the application, and the environment they share."""

from __future__ import annotations

import os
import shutil
import signal
import sys
from collections.abc import Mapping
from pathlib import Path

from anywhere.launcher import errors
from anywhere.launcher.commands import ListenConfig, commands
from anywhere.launcher.helm import NEEDED_MAJOR, major_of, provide_helm
from anywhere.launcher.keys import Keys
from anywhere.launcher.options import GATE, PRACTICE, TUNNELS, WEB, Options
from anywhere.launcher.paths import Home
from anywhere.launcher.program import MARK, Program
from anywhere.launcher.steps import Progress, StepFailed
from anywhere.lib.installation import ROOT, has_practice, python_path

LEFT_OUT = {
    "ANYWHERE_ADMIN_PASSWORD", "KUBECONFIG", "PYTHONDONTWRITEBYTECODE", "PYTHONHOME", "PYTHONPATH",
    "DJANGO_SETTINGS_MODULE",
}  # fmt: skip

NEEDED_FIRST = ("web", "worker", "events")


def shared_environment(
    options: Options, home: Home, keys: Keys, database_url: str, redis_url: str, given: Mapping[str, str] = os.environ
) -> dict[str, str]:
    """Return the environment of every process; the user's settings override our defaults."""
    kept = {name: value for name, value in given.items() if name not in LEFT_OUT}
    defaults = {
        "ANYWHERE_SECRET_KEY": keys.secret_key,
        "ANYWHERE_FIELD_KEYS": keys.field_keys,
        "ANYWHERE_PUBLIC_URL": options.address,
        "ANYWHERE_GATE_URL": options.gate_address,
        "ANYWHERE_PAGES_URL": f"http://apps.localhost:{options.port + GATE}",
        "ANYWHERE_ALLOW_LOOPBACK_CLUSTERS": "1",
        "ANYWHERE_LOG_FORMAT": "text",
        "ANYWHERE_FRONTEND_DIST": str(home.browser_app),
    }
    if not kept.get("ANYWHERE_HELM"):
        defaults["ANYWHERE_HELM"] = str(find_helm(home, kept.get("PATH", os.defpath)))
    fixed = {
        "ANYWHERE_HOME": str(home.path),
        "ANYWHERE_PORT": str(options.port),
        "ANYWHERE_WEB_URL": f"http://127.0.0.1:{options.port + WEB}",
        "ANYWHERE_TUNNEL_PROXY": f"http://127.0.0.1:{options.port + TUNNELS}",
        "DATABASE_URL": database_url,
        "REDIS_URL": redis_url,
        "DJANGO_SETTINGS_MODULE": "anywhere.web.settings",
        "PYTHONPATH": python_path(),
        "PYTHONUNBUFFERED": "1",
        "PATH": f"{home.bin}{os.pathsep}{kept.get('PATH', os.defpath)}",
        MARK: str(home.path),
    }
    return defaults | kept | fixed


def copy_browser_app(home: Home, build: Path = ROOT / "frontend" / "dist") -> None:
    """Copy the build for this run: the next build removes files that the running portal still serves."""
    shutil.rmtree(home.browser_app, ignore_errors=True)
    if build.is_dir():
        shutil.copytree(build, home.browser_app, ignore=shutil.ignore_patterns(".*"))


def find_helm(home: Home, path: str) -> Path:
    """Return the helm program to use: a bundled one, else the one on PATH, else a fetched one."""
    for bundled in (home.bin / "helm", ROOT / ".anywhere" / "bin" / "helm"):
        if bundled.exists():
            return bundled
    on_path = shutil.which("helm", path=path)
    if on_path and major_of(Path(on_path)) >= NEEDED_MAJOR:
        return Path(on_path)
    return fetched_helm(home)


def fetched_helm(home: Home) -> Path:
    """Return the pinned Helm, fetched into this home as `make run` does it."""
    progress = Progress("Helm")
    try:
        note = provide_helm(home.bin, Path(sys.executable), progress)
    except StepFailed as failure:
        progress.end("✗", failure.what)
        raise errors.helm_missing(failure.what, failure.output, failure.do) from None
    progress.end("✓", note or "")
    return home.bin / "helm"


def application_programs(options: Options, home: Home, environment: Mapping[str, str]) -> list[Program]:
    """Return the processes of the application; those needed to serve requests come first."""
    loopback = "127.0.0.1"
    at = ListenConfig(
        host=options.host,
        port=options.port,
        web_host=loopback,
        web_port=options.port + WEB,
        practice_host=loopback,
        practice_port=options.port + PRACTICE,
        gate_port=options.port + GATE,
        tunnels_port=options.port + TUNNELS,
        home=home.path,
    )
    command = commands(at)
    return [
        Program(
            name,
            command[name],
            environment,
            # A worker is killed as soon as its supervisor exits; the next worker resumes its work.
            death_signal=signal.SIGKILL if name == "worker" else signal.SIGTERM,
            waits_for_ready=name not in NEEDED_FIRST,
            folder=ROOT,
        )
        for name in (*NEEDED_FIRST, *(["practice"] if has_practice() else []), "watcher", "beat", "gate")
    ]
