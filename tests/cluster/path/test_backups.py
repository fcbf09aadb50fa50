"""Services are backed up to the organization's storage, drilled, and restored as new services with their data."""

from __future__ import annotations

import re
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import httpx2 as httpx
import pytest

from services.backups.rules.jobs import FOLDER_MISSING
from tests.cluster.charts import s3_client
from tests.cluster.path.commands import SMALL, binding, done, first_backup
from tests.cluster.path.volume_charts import notes
from tests.support.command_line import CommandLine

pytestmark = [pytest.mark.cluster, pytest.mark.release("backups")]
Kubectl = Callable[..., str]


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
    rewrites = 'valkey-cli --user "$0" -r -1 -i 0.02 BGREWRITEAOF >/dev/null 2>&1 & echo $!'
    server, login = (
        ("-n", name, "exec", "-i", f"{name}-0", "-c", "valkey", "--", "sh", "-c"),
        binding(kubectl, name, f"{name}-binding"),
    )
    rewriter = kubectl(*server, f"export REDISCLI_AUTH=$(cat); {rewrites}", login["username"], stdin=login["password"])
    for _ in range(2):
        done(aw, "backups", "create", name)
        assert done(aw, "backups", "drill", name) == {"counted": {f"data-{name}-0": "12 000 keys"}}
    files = kubectl(*server, f"kill {rewriter.strip()} && ls -A /data && cat /data/appendonlydir/*.manifest")
    assert (".anywhere-backup" in files, int(re.findall(r"seq (\d+)", files)[0]) > 50) == (False, True)
    assert re.search("verified .* ago: 12 000 keys", aw.run("backups", "list", name))
    assert "drill-" not in kubectl("-n", name, "get", "all,pvc,secrets,configmaps", "-o", "name")

    before = aw.json("backups", "list", name)["results"][0]["taken_at"]
    ask(name, "DEL", "key7")
    done(aw, "backups", "create", name)
    node = kubectl("get", "nodes", "-o", "jsonpath={.items[-1:].metadata.name}")
    there = rf"nodeSelector.kubernetes\.io/hostname={node}"  # its volume has to be created on that node
    done(aw, "backups", "restore", name, "--as", "earlier", "--at", before, "--set", there)
    assert (ask("earlier", "DBSIZE"), ask("earlier", "GET", "key7"), ask(name, "DBSIZE")) == ("12000", "7", "11999")


def test_any_chart_is_restored_without_its_namespace_and_a_damaged_or_missing_backup_is_reported(
    aw: CommandLine, kubectl: Kubectl, store: str, name: str, package: Callable[..., str], forward: Callable[..., Any]
) -> None:
    done(aw, "install", f"others/{package(notes)}", name, "--cluster", "real")
    first_backup(aw, name)
    write = "mkdir /notes/a; echo kept >/notes/a/one; head -c 3000000 /dev/urandom >/notes/two; chown -R 70 /notes/a"
    kubectl("-n", name, "exec", f"deploy/{name}", "--", "sh", "-c", write)

    # The schedule's own job, as the cluster starts it; the portal learns of its backup from the job's listing.
    cron_job = kubectl("-n", name, "get", "cronjobs", "-o", "name").strip()
    kubectl("-n", name, "create", "job", "nightly", "--from", cron_job)
    kubectl("-n", name, "wait", "job/nightly", "--for=condition=Complete", "--timeout=80s")
    aw.run("backups", "schedule", name, "--cron", "30 2 * * *")
    aw.wait_for(lambda: len(aw.json("backups", "list", name)["results"]) == 2, 60, "the scheduled backup is listed")
    schedule = ("-n", name, "get", cron_job, "-o", "jsonpath={.spec.schedule}")
    aw.wait_for(lambda: kubectl(*schedule) == "30 2 * * *", 60, "the cluster has the schedule")
    assert done(aw, "backups", "drill", name) == {"counted": {f"{name}-notes": "2 files"}, "is_only_read": True}

    kubectl("delete", "namespace", name, "--wait=false")
    done(aw, "backups", "restore", name, "--as", "again", "--namespace", store)
    read = "cat /notes/a/one; stat -c %u /notes/a/one; wc -c </notes/two"
    assert kubectl("-n", store, "exec", "deploy/again", "--", "sh", "-c", read).split() == ["kept", "70", "3000000"]

    first_backup(aw, "again")
    folder = aw.json("backups", "list", "again")["results"][0]["folder"]
    login = binding(kubectl, store, f"{store}-binding")
    with forward(store, store, 8333) as port:
        s3, bucket = s3_client.store(f"127.0.0.1:{port}", login, attempts=5), login["bucket"]
        packs = s3.list_objects_v2(Bucket=bucket, Prefix=f"{folder}/data/")["Contents"]
        key = max(packs, key=lambda pack: pack["Size"])["Key"]
        content = bytearray(s3.get_object(Bucket=bucket, Key=key)["Body"].read())
        content[len(content) // 2] ^= 1
        s3.put_object(Bucket=bucket, Key=key, Body=bytes(content))
    assert aw.json("backups", "drill", "again", "--wait", code=None)["error"]["code"] == "backup.drill_failed"
    listed = aw.json("backups", "list", "again")
    assert listed["results"][0]["counted"] == ""
    assert "test restore of again-notes failed" in listed["status"]["detail"]

    with forward(store, store, 8333) as port:
        s3 = s3_client.store(f"127.0.0.1:{port}", login, attempts=5)
        for stored in s3.list_objects_v2(Bucket=bucket, Prefix=f"{folder}/")["Contents"]:
            s3.delete_object(Bucket=bucket, Key=stored["Key"])
    assert FOLDER_MISSING in aw.json("backups", "create", "again", "--wait", code=None)["error"]["detail"]
    done(aw, "backups", "create", "again")  # a person who has been told starts the folder again
    assert len(aw.json("backups", "list", "again")["results"]) == 1
    assert done(aw, "backups", "drill", "again")["counted"] == {"again-notes": "2 files"}


def test_a_download_breaks_off_when_its_command_fails(
    aw: CommandLine, kubectl: Kubectl, name: str, tmp_path: Path
) -> None:
    def sql(statement: str) -> str:
        return kubectl(
            "-n", name, "exec", f"{name}-0", "-c", "postgresql", "--", "psql", "-Upostgres", "app", "-Atc", statement
        )

    done(aw, "install", "postgresql", name, *SMALL)
    sql("CREATE TABLE noise AS SELECT pg_read_binary_file('/dev/urandom', 0, 100000) FROM generate_series(1, 600)")
    address = f"/api/v1/services/{aw.json('services', 'show', name)['id']}/volume-backups/download/"
    with aw.portal.client() as client:
        for _ in range(3):  # one that a client leaves does not count towards the limit
            with client.stream("GET", address) as response:
                assert response.status_code == 200, response.read()
            time.sleep(1)
        with client.stream("GET", address) as response:
            parts = response.iter_bytes()
            assert next(parts).startswith(b"PGDMP")
            sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'pg_dump'")
            with pytest.raises(httpx.RemoteProtocolError):
                list(parts)
    assert aw.json("backups", "download", name, "-o", str(tmp_path / "dump"))["bytes"] > 60_000_000
