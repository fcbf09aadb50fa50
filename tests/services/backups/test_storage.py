"""The storage is saved only after its trial: the operation on a cluster in memory, and the script with real curl."""

import os
import shutil
import subprocess

import pytest

from anywhere.accounts.models import Organization
from anywhere.clusters.models import Cluster
from anywhere.operations.models import Operation
from services.backups.models import Storage
from services.backups.rules import bucket as scripts
from services.core.operations import cluster_jobs
from tests.services.backups.jobs import STORAGE, cell, post
from tests.services.core.operations.conftest import work
from tests.support import s3_server
from tests.support.row_locks import request_at_each_fence

pytestmark = pytest.mark.ci

__all__ = ["cell"]
with_database = pytest.mark.django_db(transaction=True)


def tried(world, **more):
    world.cell.put({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "anywhere-system"}})
    response = post(world, f"organizations/{world.organization.slug}/backup-storage/trial/", STORAGE | more)
    assert response.status_code == 202, response.content
    work(Operation.objects.get(pk=response.json()["id"]))
    return Operation.objects.get(pk=response.json()["id"])


@with_database
def test_the_check_pulls_its_image_from_the_mirror_of_the_cluster(world):
    Cluster.objects.update(reachable=True, image_mirror="mirror.test/hub")
    world.cell.output = ["fr-par"]
    tried(world)
    assert world.cell.jobs[0]["containers"][0]["image"].startswith("mirror.test/hub/curlimages/curl:")


@with_database
def test_saving_does_not_deadlock_with_a_request(world, monkeypatch):
    Cluster.objects.update(reachable=True)
    world.cell.output, found = ["fr-par"], request_at_each_fence(monkeypatch, Organization)
    assert (tried(world).state, found) == ("succeeded", [("set_backup_storage", True)])


@with_database
def test_a_refusal_keeps_the_keys_that_work_and_shows_no_secret(world):
    Cluster.objects.update(reachable=True)
    world.cell.output = ["fr-par"]
    assert (tried(world).result, Storage.objects.get().region) == ({"checked_from": world.cluster.name}, "fr-par")
    assert STORAGE["secret_access_key"] not in str(world.cell.jobs)

    world.cell.output, world.cell.exit_code = ["Could not write to the bucket: status 403 for another-secret"], 1
    error = tried(world, secret_access_key="another-secret").error
    assert (error["code"], "status 403" in error["detail"]) == ("backup.storage_refused", True)
    assert "another-secret" not in str(error)
    world.cell.output = []
    assert "left no log" in tried(world, secret_access_key="another-secret").error["detail"]
    assert (Storage.objects.get().keys["secret_access_key"], world.cell.of("Job")) == ("s3-secret-1", [])


@with_database
@pytest.mark.parametrize("is_practice", [True, False])
def test_without_a_job_that_ran_it_is_saved_and_called_not_checked(world, is_practice, monkeypatch):
    Cluster.objects.update(reachable=True, is_practice=is_practice)
    monkeypatch.setattr(cluster_jobs, "has_ended", lambda _: False)
    monkeypatch.setattr(cluster_jobs.JobWait, "obstacle", lambda *_: ("Back-off pulling image", True))
    operation = tried(world)
    assert (operation.result, Storage.objects.get().bucket) == ({"checked_from": ""}, "copies")
    assert (operation.steps[0]["state"], operation.steps[0]["detail"][:11]) == ("skipped", "Not checked")


@with_database
def test_a_role_replaces_the_keys_and_is_refused_beside_them(world):
    address, role = f"organizations/{world.organization.slug}/backup-storage/", {"role": s3_server.ROLE}
    assert post(world, address, STORAGE | role).json()["fields"].keys() == {"access_key_id"}
    place = {"endpoint": "https://s3.eu-west-1.amazonaws.com", "bucket": "copies"}
    assert "ARN of a role" in str(post(world, address, place | {"role": "backups"}).json())
    assert post(world, address, place | role).json()["role"] == s3_server.ROLE
    variables = scripts.environment(place | Storage.objects.get().keys)
    assert (variables["AWS_REGION"], "AWS_ACCESS_KEY_ID" in variables) == ("eu-west-1", False)


def run_script(storage, folder, *arguments):
    if not all(map(shutil.which, ("curl", "xxd"))):
        pytest.skip("needs curl and xxd")
    command = [word.replace("/tmp/", f"{folder}/") for word in scripts.command(*arguments)]
    environment = {"PATH": os.environ["PATH"], **scripts.environment(storage)}
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)


def test_the_script_reads_every_page_of_a_folder(tmp_path):
    with s3_server.strict_bucket() as bucket:
        bucket.objects = {f"own/{number}": b"%d" % number for number in range(8)} | {"other/9": b"9"}
        storage = STORAGE | {"endpoint": bucket.endpoint, "access_key_id": s3_server.KEY_ID}
        assert run_script(storage, tmp_path, "get", "own/").stdout.split() == list("01234567")


@pytest.mark.parametrize(
    ("given", "denied", "last_line"),
    [
        ({}, "", s3_server.REGION),
        ({"access_key_id": 'other"\\'}, "", "Could not write to the bucket: status 403, InvalidAccessKeyId: The AWS"),
        ({"bucket": "other"}, "", "Could not write to the bucket: status 404, NoSuchBucket"),
        ({"endpoint": "http://127.0.0.1:1"}, "", "Could not write to the bucket: curl: (7) Failed to connect"),
        ({}, "GET", "Could not read from the bucket: status 403, AccessDenied: Access Denied"),
        ({}, "DELETE", "Could not delete from the bucket: status 403"),
        ({}, "LIST", "Could not list the bucket: status 403"),
    ],
)
def test_the_script_learns_the_region_outlasts_a_503_and_quotes_a_refusal(tmp_path, given, denied, last_line):
    with s3_server.strict_bucket() as bucket:
        bucket.denied, bucket.throttles_every = {denied}, 0 if denied else 4
        storage = STORAGE | {"endpoint": bucket.endpoint, "access_key_id": s3_server.KEY_ID} | given
        ended = run_script(storage, tmp_path, "trial")
    assert (ended.stdout or ended.stderr).startswith(last_line), ended
    if last_line == s3_server.REGION:
        assert (ended.returncode, bucket.objects, bucket.throttled) == (0, {}, 1)
    else:
        assert ended.returncode == 1
