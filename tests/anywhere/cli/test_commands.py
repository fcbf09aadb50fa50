"""Tests of the CLI's output and exit codes, from sign-in to uninstall on a practice cluster."""

from __future__ import annotations

import json
import stat
from pathlib import Path

import pytest

from anywhere.cli.lib.errors import cluster_needed
from tests.support import forked
from tests.support.command_line import CommandLine

pytestmark = pytest.mark.release("commands")


def test_the_token_file_is_readable_only_by_its_owner(aw: CommandLine):
    file = Path(aw.env["ANYWHERE_CONFIG"])
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    assert set(json.loads(file.read_text())) == {"server", "token", "organization"}


def test_a_wrong_password_is_refused(aw: CommandLine):
    arguments = ("login", "--server", aw.portal.address, "--email", "owner@example.com", "--password-stdin")
    assert aw.json(*arguments, stdin="wrong", code=4)["error"]["code"] == "auth.invalid_credentials"


def test_the_catalogue_forgives_typing_errors(aw: CommandLine):
    assert [p["name"] for p in aw.json("catalog", "search", "postgrse")][0] == "postgresql"
    shown = aw.json("catalog", "show", "kafka")
    assert {p["name"] for p in shown["plans"]} == {"small", "standard", "large"}
    assert "PLAN" in aw.run("catalog", "show", "kafka")


def test_status_lists_the_processes_of_the_portal(aw: CommandLine):
    found = aw.wait_for(lambda: (s := aw.json("status", code=None))["findings"] == [] and s, 60)
    assert {one["kind"] for one in found["processes"]} == {"web", "events", "gate", "worker", "watcher", "beat"}
    shown = aw.run("status")
    assert "Everything is running" in shown and "worker@" in shown
    assert aw.json("admin", "status").keys() == found.keys()


def test_clusters_refresh_updates_the_inventory(aw: CommandLine):
    before = aw.json("clusters", "show", "try")["inventory"]["observed_at"]
    assert aw.json("clusters", "refresh", "try")["state"] == "succeeded"
    assert aw.json("clusters", "show", "try")["inventory"]["observed_at"] > before


def test_a_service_from_install_to_uninstall(aw: CommandLine):
    operation = aw.json("install", "valkey", "cache", "--cluster", "try", "--wait")
    assert operation["state"] == "succeeded"
    aw.wait_for(lambda: aw.health("cache")["verdict"] == "healthy", 30)
    assert aw.json("services", "list")[0]["cluster"]["is_practice"] is True
    for command in (("list", "cache"), ("drift", "cache"), ("approve", "cache", "1")):
        assert aw.json("models", *command, code=4)["error"]["title"] == "cache is not a model server"
    assert aw.json("runs", "list", "cache", code=4)["error"]["title"] == "cache is not a job"
    logs = aw.run("logs", "cache", "--grep", "READY TO")
    assert logs.startswith("cache-0/") and "Ready to accept connections" in logs and logs.count("\n") == 1
    usage = {line.split("  ")[0] for line in aw.run("metrics", "cache").splitlines()}
    assert {"CPU", "Memory", "data-cache-0", "Restarts"} <= usage
    answer = aw.json("services", "connect", "cache")
    assert answer["endpoints"][0]["port"] == 6379
    assert answer["credentials"]["password"]
    assert answer["credentials"]["password"] not in aw.run("services", "connect", "cache")
    shown = aw.run("services", "connect", "cache", "--show").splitlines()
    credentials = answer["credentials"] | {"ca.crt": "run `anywhere connect cache --authority`"}
    assert {f"{key}: {value}" for key, value in credentials.items()} <= set(shown)

    plan = aw.json("services", "change", "cache", "--plan", "standard", "--set", "replicas=1", "--dry-run")
    assert any("Restarts 1 pod" in change["effect"] for change in plan["changes"])
    aw.json("services", "change", "cache", "--plan", "standard", "--wait")
    assert aw.json("services", "show", "cache")["desired"]["plan"] == "standard"
    assert aw.json("services", "rollback", "cache", "--wait")["state"] == "succeeded"
    desired = aw.json("services", "show", "cache")["desired"]
    assert desired["plan"] == "small"

    server = aw.json("services", "show", "cache")["server_version"]
    assert server.count(".") == 2
    for shown in (
        aw.run("services", "list"),
        aw.run("services", "show", "cache"),
        aw.run("services", "history", "cache"),
    ):
        assert server in shown
    assert {"operation"} <= {e["kind"] for e in aw.json("services", "events", "cache")}
    ended = aw.json("services", "uninstall", "cache", "--wait")
    assert [c["name"] for c in ended["result"]["data_kept"]] == ["data-cache-0"]
    aw.run("services", "show", "cache", code=3)


def test_the_only_cluster_needs_no_name(aw: CommandLine):
    aw.run("organizations", "create", "small")
    install = ("--org", "small", "install", "valkey", "sessions")
    assert aw.json(*install, code=2)["error"]["title"] == cluster_needed([]).title
    for name in ("one", "two"):
        aw.json("--org", "small", "clusters", "add", name, "--practice")
        if name == "one":
            assert aw.json(*install)["kind"] == "install"
    assert "one, two" in aw.json(*install, code=2)["error"]["detail"]


def test_kafka_scales_out_and_not_in(aw: CommandLine):
    aw.json("install", "kafka", "log", "--cluster", "try", "--plan", "small", "--wait")
    error = aw.json("services", "scale", "log", "2", code=4)["error"]
    assert error["code"] == "service.cannot_scale"
    aw.json("services", "scale", "log", "3", "--wait")
    assert aw.json("services", "show", "log")["desired"]["replicas"] == {"server": 3}
    assert [one["name"] for one in aw.json("services", "run", "log")] == ["rebalance", "replicate", "finalize-upgrade"]
    ran = aw.json("services", "run", "log", "rebalance", "--wait")
    assert (ran["kind"], ran["state"]) == ("procedure", "succeeded")
    aw.run("services", "run", "log", "backup", code=3)
    assert [node["name"] for node in aw.json("services", "nodes", "log")] == ["log-0", "log-1", "log-2"]
    assert "log-2" in aw.run("services", "nodes", "log")
    refused = aw.json("services", "scale", "log", "1", code=4)["error"]
    assert refused["code"] in ("service.cannot_scale", "service.change_refused")
    aw.run("services", "uninstall", "log", "--wait")


def test_cassandra_grows_by_two_servers_although_its_chart_takes_one_at_a_time(aw: CommandLine):
    small = ("--plan", "small", "--set", "resources.cpu=100m")
    aw.json("install", "cassandra", "rows", "--cluster", "try", *small, "--wait")
    assert aw.json("services", "change", "rows", "--set", "replicas=3", "--dry-run")["refusals"] == []
    grown = aw.json("services", "scale", "rows", "3", "--wait")
    assert [step["title"] for step in grown["steps"]].count("Replicate the keyspaces to the new server") == 2
    assert [node["name"] for node in aw.json("services", "nodes", "rows")] == ["rows-0", "rows-1", "rows-2"]
    aw.run("services", "uninstall", "rows", "--wait")


def test_a_failed_install_says_why_and_exits_with_1(aw: CommandLine):
    arguments = ("install", "valkey", "broken", "--cluster", "try", "--set", "image.tag=missing", "--wait")
    operation = aw.json(*arguments, code=1)
    assert operation["error"]["code"] == "image.not_found"
    listed = aw.json("operations", "list", "--service", "broken")
    assert [o["state"] for o in listed] == ["failed"]
    [line] = [line for line in aw.run("operations", "list", "--service", "broken").splitlines() if "failed" in line]
    assert line.startswith(listed[0]["id"])
    assert line.rstrip().endswith(operation["error"]["title"])
    aw.run("operations", "show", listed[0]["id"], code=1)
    aw.run("services", "uninstall", "broken", "--wait")


def test_a_failed_change_has_its_cause_once_and_is_undone_by_the_command_that_it_prints(aw: CommandLine):
    aw.json("install", "postgresql", "orders", "--cluster", "try", "--wait")
    aw.json("services", "change", "orders", "--set", "resources.cpu=150m", "--wait")
    worked = aw.json("services", "values", "orders")["values"]
    aw.run("clusters", "simulate", "try", "image_pull")
    try:
        failed = forked.run(("services", "change", "orders", "--set", "replicas=2", "--wait"), aw.env, "", 240)
    finally:
        aw.run("clusters", "simulate", "try", "none")
    error = aw.json("operations", "list", "--service", "orders")[0]["error"]
    assert (failed.returncode, failed.stderr.count(error["title"])) == (1, 1)
    commands = [line.split()[1:] for line in failed.stderr.splitlines() if line.startswith("  anywhere ")]
    retry, rollback, skip = commands
    assert (retry, skip) == (["services", "retry", "orders"], ["services", "retry", "orders", "--skip-hooks"])
    aw.run(*rollback, "--wait")
    assert aw.json("services", "values", "orders")["values"] == worked
    aw.run("uninstall", "orders", "--wait")


def test_the_commands_of_other_tools_work(aw: CommandLine):
    aw.json("install", "valkey", "habit", "--cluster", "try", "--wait")
    for words in ("list", "ls", "ps", "get services", "service list", "services ls"):
        assert "habit" in [one["name"] for one in aw.json(*words.split())]
    assert aw.json("describe", "habit")["name"] == "habit"
    assert [one["name"] for one in aw.json("list", "clusters")] == ["try"]
    assert aw.json("restart", "habit", "--wait")["kind"] == "restart"
    assert aw.json("scale", "habit", "0", code=4) == aw.json("services", "scale", "habit", "0", code=4)
    assert aw.json("whoami") == aw.json("account")
    assert all(part in aw.run("whoami") for part in (aw.portal.address, "owner@example.com", "organization commands"))
    for words in ("delete habit", "rm habit", "service uninstall habit", "uninstal habit"):
        aw.run(*words.split(), code=2)
    assert aw.json("operations", "list", "--service", "habit")[0]["kind"] == "restart"
    aw.run("uninstall", "habit", "--wait")


def test_an_operation_is_cancelled(aw: CommandLine):
    operation = aw.json("install", "valkey", "stopped", "--cluster", "try", "--set", "image.tag=missing")
    aw.json("operations", "cancel", operation["id"])
    ended = aw.json("operations", "watch", operation["id"], code=1)
    assert ended["state"] == "cancelled"
    aw.run("services", "uninstall", "stopped", "--wait")


def test_a_wait_timeout_exits_with_5(aw: CommandLine):
    values = ("--set", "image.tag=missing", "--wait", "--timeout", "1")
    aw.run("install", "valkey", "slow", "--cluster", "try", *values, code=5)
    aw.run("services", "uninstall", "slow", "--wait")


def test_usage_errors_exit_with_2_and_missing_resources_with_3(aw: CommandLine):
    aw.run("services", "change", code=2)
    aw.run("clusters", "add", "x", code=2)
    aw.run("bogus", code=2)
    aw.run("clusters", "show", "nowhere", code=3)
    aw.run("catalog", "show", "nothing", code=3)
    error = aw.json("install", "nothing", "x", "--cluster", "try", code=3)["error"]
    assert "nothing" in error["detail"]
    aw.run("operations", "show", "00000000-0000-0000-0000-000000000000", code=3)


def test_an_unreachable_server_exits_with_1(aw: CommandLine):
    aw.run("--server", "http://127.0.0.1:9", "clusters", "list", code=1)


def test_data_is_deleted_only_with_its_name_typed(aw: CommandLine):
    aw.json("install", "postgresql", "gone", "--cluster", "try", "--wait")
    aw.run("services", "uninstall", "gone", "--delete-data", code=4)
    ended = aw.json("services", "uninstall", "gone", "--delete-data", "--confirm", "gone", "--wait")
    assert ended["result"] == {"data_kept": [], "data_deleted": True}
