"""A volume that fills up is reported before and after the crash, and expanding it brings the database back.

The volume is a tmpfs on this machine, which the nodes share, and the test does the work of a storage driver's resizer.
"""

from __future__ import annotations

import json
import os
import shlex
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.cluster.path.chaos import Api
from tests.support.command_line import CommandLine
from tests.support.power import IS_KIND
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("alerts"),
    pytest.mark.optional,
    pytest.mark.skipif(IS_KIND or os.geteuid() != 0, reason="it mounts a volume as root, which the nodes must see"),
]
ROWS = "CREATE TABLE filling AS SELECT repeat(md5(n::text), 30) FROM generate_series(1, 100000) n"
NEXT_TRANSACTION = "SELECT pg_snapshot_xmax(pg_current_snapshot())"


@pytest.fixture
def disk(kubectl: Callable[..., str], name: str, tmp_path: Path) -> Iterator[Path]:
    """Return the folder of a volume of 400 MB, whose storage class has the test's name."""
    folder = tmp_path / "disk"
    folder.mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=400m,mode=777", "tmpfs", folder], check=True)
    named = {"metadata": {"name": name}}
    storage_class = {"provisioner": "example.com/disks", "allowVolumeExpansion": True}
    spec = {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": str(folder)}}
    items = [
        {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", **named, **storage_class},
        {"apiVersion": "v1", "kind": "PersistentVolume", **named, "spec": {**spec, "storageClassName": name}},
    ]
    try:
        kubectl("create", "-f", "-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        yield folder
    finally:
        kubectl("delete", "storageclass,persistentvolume", name, "--wait=false", check=False)
        subprocess.run(["umount", "--lazy", folder], check=True)


def _fill(disk: Path, file: str, leave: int) -> None:
    space = os.statvfs(disk)
    with (disk / file).open("wb") as filler:
        os.posix_fallocate(filler.fileno(), 0, space.f_bavail * space.f_frsize - leave)


def test_a_full_volume_is_announced_named_and_expanded(
    aw: CommandLine, api: Api, kubectl: Callable[..., str], name: str, disk: Path
) -> None:
    def alert(code: str) -> dict | None:
        found = api.call("GET", "organizations/home/alerts/")["results"]
        return next((one for one in found if one["code"] == code and name in one["title"]), None)

    claim, sql = f"data-{name}-0", ("-n", name, "exec", f"{name}-0", "--", "psql", "-XAtU", "postgres", "-c")
    _fill(disk, "most", leave=100 << 20)
    values = {"persistence": {"size": "1Gi", "storageClass": name}}
    ended = api.ended(api.install("postgresql", name, values=values)["id"], 300)
    assert ended["state"] == "succeeded", ended["error"]
    assert claim in wait_for(lambda: alert("storage.almost_full"), "the warning", 330)["detail"]

    _fill(disk, "rest", leave=1 << 20)
    for _ in range(3):  # until it is the log that finds no space, not the table
        kubectl(*sql, "SELECT pg_switch_wal()", "-c", ROWS, check=False)
    wait_for(lambda: aw.health(name)["code"] == "storage.full", lambda: aw.health(name), 120)
    assert aw.health(name)["verdict"] == "failed" and claim in aw.health(name)["reason"]
    command = shlex.split(wait_for(lambda: alert("storage.full"), "the alert", 90)["next"].partition("anywhere ")[2])

    operation = aw.json(*command)
    asked = ("-n", name, "get", "pvc", claim, "-o", "jsonpath={.spec.resources.requests.storage}")
    wait_for(lambda: kubectl(*asked) == "2Gi", "the claim asks for more", 120)
    subprocess.run(["mount", "-o", "remount,size=800m", disk], check=True)
    grown = json.dumps({"status": {"capacity": {"storage": "2Gi"}}})
    kubectl("-n", name, "patch", "pvc", claim, "--subresource=status", "--type=merge", "-p", grown)
    ended = api.ended(operation["id"], 120)
    assert ended["state"] == "succeeded", ended["error"]
    wait_for(lambda: aw.health(name)["verdict"] == "healthy", lambda: aw.health(name), 30)
    kubectl(*sql, "CREATE TABLE again ()")


def test_a_server_that_keeps_running_on_a_full_volume_has_failed_until_there_is_space(
    aw: CommandLine, api: Api, kubectl: Callable[..., str], name: str, disk: Path
) -> None:
    values = {"persistence": {"size": "1Gi", "storageClass": name}}
    ended = api.ended(api.install("postgresql", name, values=values)["id"], 300)
    assert ended["state"] == "succeeded", ended["error"]
    wait_for(lambda: aw.health(name)["verdict"] == "healthy", lambda: aw.health(name), 30)

    sql = ("-n", name, "exec", f"{name}-0", "--", "psql", "-XAtU", "postgres", "-c")
    _fill(disk, "all", leave=0)
    next_transaction = kubectl(*sql, NEXT_TRANSACTION)
    wait_for(lambda: aw.health(name)["verdict"] == "failed", lambda: aw.health(name), 90)
    assert "No space left on device" in aw.health(name)["reason"]
    assert kubectl(*sql, NEXT_TRANSACTION) == next_transaction, "a write could need a segment of WAL, and stop it"
    (disk / "all").unlink()
    wait_for(lambda: aw.health(name)["verdict"] == "healthy", lambda: aw.health(name), 60)
    restarts = kubectl("-n", name, "get", "pod", f"{name}-0", "-o", "jsonpath={..restartCount}")
    assert set(restarts.split()) == {"0"}
