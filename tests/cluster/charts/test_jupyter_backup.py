"""Tests of backing up JupyterLab's home folder to a real object store while it changes, and restoring it."""

from collections.abc import Callable

import pytest

from tests.cluster.charts.release import Release
from tests.cluster.charts.s3_client import store

pytestmark = [pytest.mark.cluster, pytest.mark.release("notebooks"), pytest.mark.images("jupyter")]
HOME = "/home/jovyan"
BOUND = {
    "resources": {"cpu": "20m", "memory": "320Mi"},
    "bindings": {"objectStore": "lake-binding"},
    "backup": {"enabled": True, "keep": 2},
}
# Writes 40 MiB of incompressible data, so that the backup is a multipart upload.
FILL = f"""
mkdir -p {HOME}/work/deep {HOME}/.cache
echo hello >{HOME}/work/deep/notes.txt
echo lost >{HOME}/.cache/thrown-away
ln -s notes.txt {HOME}/work/deep/link
head -c 41943040 /dev/urandom >{HOME}/work/large
sha256sum <{HOME}/work/large
"""


def keys(lake: Release) -> set[str]:
    """Return the keys in the bucket."""
    s3 = store(f"{lake.pods()[0].status.pod_ip}:8333", lake.binding(), attempts=5)
    return {item["Key"] for item in s3.list_objects_v2(Bucket=lake.binding()["bucket"]).get("Contents", [])}


@pytest.fixture(scope="module")
def ada(release: Callable[[str, str], Release], lake: Release) -> Release:
    """Return a notebook server with files."""
    made = release("ada", "jupyter")
    made.bring_up(BOUND)
    return made


def test_a_backup_is_stored_and_restored_beside_existing_files(ada: Release, lake: Release) -> None:
    digest = ada.execute("ada-0", "sh", "-c", FILL).split()[0]
    output = ada.procedure("backup")
    (key,) = keys(lake)
    assert key in output and key.startswith(f"{ada.namespace}/ada/")
    ada.execute("ada-0", "sh", "-c", f"echo later >{HOME}/work/deep/notes.txt; rm {HOME}/work/large")
    output = ada.procedure("restore")
    back = output.split(" was restored to ")[1].split(":")[0]
    assert ada.execute("ada-0", "cat", f"{back}/work/deep/link") == "hello\n"
    assert ada.execute("ada-0", "sh", "-c", f"sha256sum <{back}/work/large").split()[0] == digest
    assert ada.execute("ada-0", "cat", f"{HOME}/work/deep/notes.txt") == "later\n"
    assert "thrown-away" not in ada.execute("ada-0", "find", back)
    assert "already exists" in refused(ada, "restore")


def refused(made: Release, verb: str) -> str:
    """Return the program's error message for a request that it refuses."""
    name = made.pods()[0].metadata.name
    command = ["exec", name, "--", "python", "/etc/anywhere/backup.py", verb]
    answer = made.run(made.kubectl, "-n", made.namespace, *command)
    assert answer.returncode != 0 and "Traceback" not in answer.stderr, answer.stderr
    return answer.stderr


def test_backups_beyond_the_retention_count_are_deleted(ada: Release, lake: Release) -> None:
    (first,) = keys(lake)
    ada.execute("ada-0", "sh", "-c", f"rm -rf {HOME}/restored-*")
    lines = f"date >>{HOME}/work/growing; echo x >{HOME}/work/passing; rm {HOME}/work/passing"
    ada.execute("ada-0", "sh", "-c", f"(while sleep 0.01; do {lines}; done) >/dev/null 2>&1 &")
    ada.procedure("backup")
    ada.procedure("backup")
    assert len(keys(lake)) == 2 and first not in keys(lake)


def test_another_notebook_restores_the_backup(
    ada: Release, lake: Release, release: Callable[[str, str], Release]
) -> None:
    newest = max(keys(lake))
    made = release("bea", "jupyter")
    made.bring_up({**BOUND, "backup": {"enabled": True, "from": f"{ada.namespace}/ada"}})
    output = made.procedure("restore")
    assert newest in output
    back = output.split(" was restored to ")[1].split(":")[0]
    assert made.execute("bea-0", "cat", f"{back}/work/deep/notes.txt") == "later\n"
    made.uninstall()
