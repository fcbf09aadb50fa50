"""Tests of changes with the CLI: unnamed values stay, no update is lost, and a superseding request is followed."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from anywhere.cli.lib.client import Client
from anywhere.cli.lib.config import Config
from anywhere.cli.lib.errors import REFUSED, CliError
from anywhere.cli.services import edits
from tests.support.command_line import CommandLine

pytestmark = pytest.mark.release("commands")


@pytest.fixture(scope="module", autouse=True)
def installed(aw: CommandLine) -> None:
    """Install a PostgreSQL called `db`."""
    aw.json("install", "postgresql", "db", "--cluster", "try", "--plan", "small", "--wait")


def replicas(aw: CommandLine) -> Any:
    return aw.json("services", "show", "db")["desired"]["replicas"]["server"]


def test_a_service_is_labelled_and_found_by_its_labels(aw: CommandLine):
    assert aw.run("services", "label", "db", "team=payments", "env=test") == "db: env=test team=payments\n"
    assert aw.json("services", "label", "db", "env-") == {"team": "payments"}
    assert [one["name"] for one in aw.json("services", "list", "--label", "team=payments")] == ["db"]
    assert aw.json("services", "list", "--label", "env") == []
    assert "Labels         team=payments" in aw.run("services", "show", "db")
    aw.run("services", "label", "db", "payments", code=2)


def test_a_scaled_service_keeps_its_size_until_that_of_a_plan_is_asked_for(aw: CommandLine):
    aw.json("services", "scale", "db", "2", "--wait")
    aw.json("services", "change", "db", "--set", "settings.maxConnections=77", "--wait")
    assert replicas(aw) == 2
    aw.run("services", "change", "db", "--plan", "standard", "--wait")
    assert replicas(aw) == 2, "nobody could answer, so it was kept"
    shown = aw.run("services", "change", "db", "--set", "settings.maxConnections=null", "--dry-run")
    assert "settings.maxConnections: 77 → 200" in shown
    aw.json("services", "change", "db", "--plan", "small", "--wait")
    aw.json("services", "change", "db", "--plan", "standard", "--plan-size", "--wait")
    assert replicas(aw) == 3


def test_a_change_is_made_on_top_of_another_one_unless_both_change_the_same(aw: CommandLine):
    config = json.loads(Path(aw.env["ANYWHERE_CONFIG"]).read_text())
    client = Client(Config(**config))
    seen = client.service("db")
    aw.json("services", "change", "db", "--set", "settings.maxConnections=81", "--wait")
    edits.patch(client, seen, {"values": {"settings": {"sharedBuffers": "64MB"}}})
    with pytest.raises(CliError) as refused:
        edits.patch(client, seen, {"values": {"settings": {"maxConnections": 90}}})
    assert refused.value.exit_code == REFUSED
    assert "settings.maxConnections: 77 → 81" in refused.value.detail


def test_a_new_image_is_pulled_before_the_only_server_stops(aw: CommandLine):
    aw.json("install", "postgresql", "single", "--cluster", "try", "--plan", "small", "--wait")  # `db` has grown
    changed = aw.json("services", "change", "single", "--set", "image.registry=mirror.example.org", "--wait")
    assert [step["state"] for step in changed["steps"] if step["name"] == "pull"] == ["done"]
    assert "could not be pulled" not in aw.run("operations", "show", changed["id"])


def running(aw: CommandLine) -> set[str]:
    return {one["id"] for one in aw.json("operations", "list", "--service", "db", "--state", "running")}


def test_waiting_follows_the_superseding_operation(aw: CommandLine):
    change = [sys.executable, "-m", "anywhere.cli", "services", "change", "db", "--set", "image.tag=missing", "--wait"]
    earlier = running(aw)
    with subprocess.Popen(change, env=aw.env, stderr=subprocess.PIPE, text=True) as waits:
        aw.wait_for(lambda: running(aw) - earlier, 60)
        aw.json("services", "change", "db", "--set", "image.tag=null", "--wait")
        _, stderr = waits.communicate(timeout=120)
    assert waits.returncode == 0, stderr
    assert "“" in stderr and "roll back" not in stderr.lower(), "it names the request that it follows"


def test_a_change_superseded_by_an_uninstall_exits_with_1(aw: CommandLine):
    change = [sys.executable, "-m", "anywhere.cli", "services", "change", "db", "--set", "image.tag=missing", "--wait"]
    earlier = running(aw)
    with subprocess.Popen(change, env=aw.env, stderr=subprocess.PIPE, text=True) as waits:
        aw.wait_for(lambda: running(aw) - earlier, 60)
        aw.json("services", "uninstall", "db", "--wait")
        _, stderr = waits.communicate(timeout=120)
    assert waits.returncode == 1
    assert "uninstalled" in stderr
