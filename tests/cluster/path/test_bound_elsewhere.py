"""A database backs up to an object store in another namespace, also after the store's keys change, and is restored."""

from __future__ import annotations

import secrets
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.cluster.charts import s3_client
from tests.cluster.path.backup_storage import wait_for_mounted
from tests.cluster.path.commands import binding, done
from tests.cluster.path.statements import UTC_NOW
from tests.support.command_line import CommandLine

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql-backups")]
Kubectl = Callable[..., str]


def test_backups_arrive_in_an_object_store_of_another_namespace(
    aw: CommandLine, kubectl: Kubectl, name: str, files: str, forward: Callable[..., Any], tmp_path: Path
) -> None:
    def installed(*arguments: str) -> None:
        ended = aw.json("install", *arguments, "--cluster", "real", "--plan", "small", "--wait", seconds=950)
        assert ended["state"] == "succeeded", ended["error"]

    def backed_up() -> set[str]:
        """Run another backup and return what the store holds of the database."""
        done(aw, "backups", "create", name)
        login = binding(kubectl, files, f"{files}-binding")
        with forward(files, files, 8333) as port:
            listed = s3_client.store(f"127.0.0.1:{port}", login, attempts=5).list_objects_v2(Bucket=login["bucket"])
        return {item["Key"] for item in listed["Contents"]}

    def sql(service: str, *statements: str) -> str:
        """Run statements with psql and return the last line."""
        commands = [word for statement in statements for word in ("-c", statement)]
        return aw.run("connect", service, "--exec", "--", "psql", "-At", *commands).strip().rpartition("\n")[2]

    only = f"networkPolicy.clients=namespace,networkPolicy.namespaces={{{name}}}"
    installed("object-store", files, "--set", f"resources.cpu=50m,{only}")
    installed("postgresql", name, "--set", "resources.cpu=50m,backup.enabled=true", "--bind", files)
    first = backed_up()
    assert any(key.startswith(f"{name}/{name}/") for key in first)

    key = {"accessKeyId": secrets.token_hex(8), "secretAccessKey": secrets.token_hex(16)}
    (tmp_path / "users.yaml").write_text(yaml.safe_dump({"users": [{"name": "app", "buckets": ["data"], **key}]}))
    ended = aw.json("services", "change", files, "-f", str(tmp_path / "users.yaml"), "--wait", seconds=400)
    assert ended["state"] == "succeeded", ended["error"]
    copied = binding(kubectl, name, f"{files}-binding.{files}")
    assert copied == binding(kubectl, files, f"{files}-binding")
    assert copied["secret-access-key"] == key["secretAccessKey"]

    wait_for_mounted(kubectl, name, f"{name}-0", "/bindings/object-store/secret-access-key", key["secretAccessKey"])
    assert backed_up() > first

    listed = aw.json("backups", "list", name)
    assert listed["is_complete"] and len(listed["results"]) >= 2, listed
    moment = sql(name, "CREATE TABLE kept AS SELECT 1; SELECT pg_sleep(1)", UTC_NOW)
    sql(name, "DELETE FROM kept")
    backed_up()  # its log has the deletion, and is archived when it ends
    done(aw, "backups", "restore", name, "--as", "restored", "--at", moment)
    assert (sql("restored", "SELECT count(*) FROM kept"), sql(name, "SELECT count(*) FROM kept")) == ("1", "0")
    aw.json("services", "uninstall", "restored", "--wait", seconds=300)

    aw.json("services", "uninstall", name, "--wait", seconds=300)
    assert kubectl("-n", name, "get", "secrets", "-l", "anywhere/copy-of", "-o", "name") == ""
