"""The current code opens the home of each release without losing anything, and serves its command and its tasks."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import sys
import sysconfig
import tempfile
import venv
from collections.abc import Iterator
from importlib.metadata import PackageNotFoundError, distribution
from pathlib import Path
from typing import Any, NamedTuple

import httpx2 as httpx
import pytest

from anywhere.launcher.paths import ROOT
from tests.support.history import released_source
from tests.support.portal import Portal, free_ports
from tests.support.waiting import wait_for

RELEASES = [
    pytest.param("9e4c5da", marks=pytest.mark.ci),  # the oldest, whose home takes the most migrations
    *(
        pytest.param(commit, marks=pytest.mark.release("upgrades"))
        for commit in ("1e0dbc52", "9e9de19f", "d2877d16", "e7e113ea")
    ),
]
ENDED = ("succeeded", "failed", "cancelled", "superseded")
# Prints the tasks of the code on the path, with their parameters, and those that beat sends.
TASKS = """
import importlib, inspect, json, django
from anywhere.launcher.commands import CELERY
module = importlib.import_module(CELERY)
django.setup()
module.app.loader.import_default_modules()
tasks = {name: task for name, task in module.app.tasks.items() if not name.startswith("celery.")}
parameters = {name: list(inspect.signature(task.run).parameters) for name, task in tasks.items()}
print(json.dumps([parameters, [entry["task"] for entry in module.app.conf.beat_schedule.values()]]))
"""


def is_installed(name: str) -> bool:
    try:
        distribution(name)
    except PackageNotFoundError:
        return False
    return True


def released_python(source: Path, folder: Path) -> Path:
    """Return a Python that has the current packages plus those that only the released version requires."""
    venv.create(folder, symlinks=True)  # a copied interpreter may not find its own libraries
    python = folder / "bin" / "python"
    (packages,) = folder.glob("lib/python*/site-packages")
    (packages / "today.pth").write_text(sysconfig.get_path("purelib") + "\n")
    required = re.findall(r"^([\w.-]+)(==.+) \\$", (source / "requirements/run.txt").read_text(), re.MULTILINE)
    missing = [name + version_and_marker for name, version_and_marker in required if not is_installed(name)]
    pip = [sys.executable, "-m", "pip", "--disable-pip-version-check", "install", "--quiet", "--no-deps"]
    if missing:
        subprocess.run([*pip, "--target", str(packages), *missing], check=True, timeout=300)
    return python


def done(client: httpx.Client, operation: dict[str, Any]) -> dict[str, Any]:
    address = f"/api/v1/operations/{operation['id']}/"
    operation = wait_for(lambda: (now := client.get(address).json())["state"] in ENDED and now, operation["kind"], 300)
    assert operation["state"] == "succeeded", json.dumps(operation)
    return operation


def ask(client: httpx.Client, path: str, **body: Any) -> dict[str, Any]:
    answer = client.post(f"/api/v1/{path}", json=body)
    assert answer.status_code == 202, answer.text
    return done(client, answer.json())


class Released(NamedTuple):
    """A release, the home that it left, the credentials of the service there, and a change of it in the queue."""

    python: Path
    source: Path
    home: Path
    credentials: Any
    queued: dict[str, Any]


@pytest.fixture(scope="module", params=RELEASES)
def released(request: pytest.FixtureRequest) -> Iterator[Released]:
    """Return the released version after it has made a practice cluster with a service on it, changed once."""
    with tempfile.TemporaryDirectory(prefix="anywhere-upgrade-", dir="/tmp") as name:
        folder = Path(name)
        folder.chmod(0o755)
        source = released_source(request.param, folder / "source")
        program = (released_python(source, folder / "python"), "-m", "anywhere.launcher")
        environment = {"ANYWHERE_HELM": os.environ["ANYWHERE_HELM"]}
        before = Portal(folder / "home", free_ports(), environment, root=source, program=program)
        try:
            before.start()
            wait_for((before.home / "practice/server.json").exists, "the simulator, which a release does not wait for")
            client = before.client()
            org = client.get("/api/v1/organizations/").json()["results"][0]["slug"]
            ask(client, f"organizations/{org}/clusters/practice/", name="lab")
            ask(client, f"organizations/{org}/services/", cluster="lab", package="valkey", name="cache")
            service = client.get(f"/api/v1/organizations/{org}/services/").json()["results"][0]
            ask(client, f"services/{service['id']}/change/", values={"settings": {"databases": 12}})
            reveal = f"/api/v1/services/{service['id']}/connect/reveal/"
            credentials = client.post(reveal, json={}).json()["credentials"]
            wait_for(lambda: [*before.home.glob("run/beat-schedule*")], "beat has stored its schedule")
            for worker in before.find(r"celery.* worker"):
                os.kill(worker, signal.SIGSTOP)  # the launcher kills it in the end
            change = {"values": {"settings": {"databases": 10}}}
            queued = client.post(f"/api/v1/services/{service['id']}/change/", json=change).json()
            assert queued["state"] == "queued"
        finally:
            before.stop()
        yield Released(program[0], source, folder / "home", credentials, queued)


def test_services_survive_a_portal_upgrade_and_can_be_changed_and_uninstalled(released: Released) -> None:
    now, beacon = Portal(released.home, free_ports()), released.home / "run" / "beacon-beat"
    beacon.unlink(missing_ok=True)
    # The released beat may have ended with a traceback: Celery closes its schedule in the handler of SIGTERM.
    (released.home / "logs" / "beat.log").unlink()
    try:
        now.start()
        client = now.client()
        done(client, released.queued)
        wait_for(beacon.exists, "beat has read its stored schedule")
        org = client.get("/api/v1/organizations/").json()["results"][0]["slug"]
        (service,) = client.get(f"/api/v1/organizations/{org}/services/").json()["results"]
        assert (service["name"], service["namespace"]) == ("cache", "cache")
        reveal = f"/api/v1/services/{service['id']}/connect/reveal/"
        revealed = client.post(reveal, json={}).json()["credentials"]
        assert revealed and released.credentials.items() <= revealed.items()
        ask(client, f"services/{service['id']}/change/", values={"settings": {"databases": 8}})
        assert client.post(reveal, json={}).json()["credentials"] == revealed
        assert len(client.get(f"/api/v1/services/{service['id']}/history/").json()["results"]) == 4
        ask(client, f"services/{service['id']}/uninstall/", delete_data=True, confirm="cache")
        assert client.get(f"/api/v1/organizations/{org}/services/").json()["results"] == []
        assert "Traceback" not in (released.home / "logs" / "beat.log").read_text()
    finally:
        now.stop()


def tasks_of(python: Path, source: Path) -> tuple[dict[str, list[str]], list[str]]:
    """Return the parameters of a version's tasks by their names, and the names of those that its beat sends."""
    environment = {**os.environ, "PYTHONPATH": f"{source / 'platform'}{os.pathsep}{source}"}
    del environment["DJANGO_SETTINGS_MODULE"]
    return json.loads(subprocess.check_output([python, "-c", TASKS], cwd=source, env=environment))


def test_tasks_that_a_release_queued_or_scheduled_are_still_known(released: Released) -> None:
    tasks, scheduled = tasks_of(released.python, released.source)
    tasks_now, scheduled_now = tasks_of(Path(sys.executable), ROOT)
    assert "operations.run" in tasks and "operations.sweep" in scheduled
    assert {name: tasks_now.get(name) for name in tasks} == tasks
    assert set(scheduled) <= set(scheduled_now) <= set(tasks_now)


def test_the_released_command_works_with_todays_portal(released: Released, tmp_path: Path) -> None:
    now = Portal(released.home, free_ports())
    try:
        now.start()
        environment = {
            "PYTHONPATH": str(released.source / "platform"), "ANYWHERE_CONFIG": str(tmp_path / "config"),
            "ANYWHERE_SERVER": now.address, "ANYWHERE_TOKEN": now.token(),
        }  # fmt: skip

        def python(*arguments: str) -> str:
            ended = subprocess.run(
                [released.python, *arguments],
                env=environment,
                cwd=tmp_path,
                capture_output=True,
                text=True,
                timeout=120,
                check=False,
            )
            assert ended.returncode == 0, ended.stdout + ended.stderr
            return ended.stdout

        def anywhere(command: str) -> str:
            return python("-m", "anywhere.cli", *command.split())

        assert python("-c", "import anywhere; print(anywhere.__file__)").startswith(str(released.source))
        assert "valkey" in anywhere("catalog search valkey")
        assert "lab" in anywhere("clusters list")
        anywhere("install valkey sessions --cluster lab --wait")
        anywhere("services change sessions --set settings.databases=4 --wait")
        assert "sessions" in anywhere("services list")
        assert json.loads(anywhere("services show sessions --json"))["name"] == "sessions"
        anywhere("services uninstall sessions --wait")
        assert "sessions" not in anywhere("services list")
    finally:
        now.stop()
