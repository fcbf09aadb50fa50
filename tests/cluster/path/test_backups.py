"""Services are backed up to the organization's storage, drilled, and restored as new services with their data."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from typing import Any

import pytest

from tests.cluster.path.test_bound_elsewhere import UTC_NOW, binding
from tests.support.command_line import CommandLine

pytestmark = [pytest.mark.cluster, pytest.mark.slow, pytest.mark.timeout(600)]
Kubectl = Callable[..., str]
SMALL = ("--cluster", "real", "--plan", "small", "--set", "resources.cpu=50m")


def done(aw: CommandLine, *arguments: str) -> Any:
    """Run a command to the end of its operation, which must succeed, and return the result."""
    ended = aw.json(*arguments, "--wait", seconds=300, code=None)
    assert ended.get("state") == "succeeded", ended.get("error", ended)
    return ended["result"]


def first_backup(aw: CommandLine, name: str) -> None:
    """Wait for the backup that a new service gets without being asked."""
    listed = aw.wait_for(lambda: aw.json("backups", "list", name)["operation"], 90, "the first backup begins")
    aw.run("operations", "watch", listed["id"])


@pytest.fixture(scope="module")
def store(aw: CommandLine, kubectl: Kubectl) -> Iterator[str]:
    """Return the name of the object store that is the organization's backup storage."""
    name = f"store-{time.time_ns() % 10**6}"
    try:
        done(aw, "install", "object-store", name, *SMALL)
        aw.run("backups", "storage", "set", "--service", name)
        yield name
    finally:
        kubectl("delete", "namespace", name, "--wait=false", "--ignore-not-found", check=False)


def test_valkey_is_backed_up_drilled_and_restored_to_a_time(
    aw: CommandLine, kubectl: Kubectl, store: str, name: str
) -> None:
    def ask(service: str, *command: str) -> str:
        login = binding(kubectl, name, f"{service}-binding")
        lines = f"AUTH {login['username']} {login['password']}\n{' '.join(command)}\n"
        return kubectl(
            "-n", name, "exec", "-i", f"{service}-0", "-c", "valkey", "--", "valkey-cli", stdin=lines
        ).split()[-1]

    done(aw, "install", "valkey", name, *SMALL)
    ask(name, "MSET", *(f"key{number} {number}" for number in range(12000)))
    first_backup(aw, name)
    done(aw, "backups", "create", name)
    assert done(aw, "backups", "drill", name) == {"counted": {f"data-{name}-0": "12 000 keys"}}
    assert "ago: 12 000 keys" in aw.run("backups", "list", name)

    before = aw.json("backups", "list", name)["results"][0]["taken_at"]
    ask(name, "DEL", "key7")
    done(aw, "backups", "create", name)
    done(aw, "backups", "restore", name, "--as", "earlier", "--at", before)
    assert (ask("earlier", "DBSIZE"), ask("earlier", "GET", "key7"), ask(name, "DBSIZE")) == ("12000", "7", "11999")


def test_postgresql_is_restored_to_the_moment_before_a_wrong_delete(aw: CommandLine, store: str, name: str) -> None:
    def sql(service: str, *statements: str) -> str:
        commands = [word for statement in statements for word in ("-c", statement)]
        return aw.run("connect", service, "--exec", "--", "psql", "-At", *commands).strip().rpartition("\n")[2]

    done(aw, "install", "postgresql", name, *SMALL, "--set", "backup.enabled=true", "--bind", store)
    done(aw, "backups", "create", name)
    moment = sql(name, "CREATE TABLE kept AS SELECT generate_series(1, 5000); SELECT pg_sleep(1)", UTC_NOW)
    sql(name, "DELETE FROM kept")
    done(aw, "backups", "create", name)  # the log with the deletion is archived when it ends
    assert len(aw.json("backups", "list", name)["results"]) == 2
    done(aw, "backups", "restore", name, "--as", "before", "--at", moment)
    assert (sql("before", "SELECT count(*) FROM kept"), sql(name, "SELECT count(*) FROM kept")) == ("5000", "0")
