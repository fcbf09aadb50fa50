"""An object store changes from Small to Standard, as boto3 sees it. The tests share the install, in their order."""

import json
import random
import re
import secrets
import time
from collections import Counter

import pytest

from tests.cluster.charts import s3_client
from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.sizes import LESS
from tests.cluster.path.commands import binding, done, forget, node_port
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.alone,
    pytest.mark.timeout(1200),
    pytest.mark.release("object-store-growth"),
    pytest.mark.images("etcd"),
]
NAME = f"files-{secrets.token_hex(3)}"
VALUES = {
    **LESS["object-store"],
    "buckets": [{"name": "data"}, {"name": "versions", "versioning": True}],
    "users": [{"name": "app", "buckets": ["data", "versions"]}],
    "service": {"type": "NodePort"},
    "networkPolicy": {"clients": "anywhere"},
}
SIZES = {"empty": 0, "Zürich/a b+c": 10, **{f"large/{number}": 20_000_000 for number in range(8)}}
STANDARD = ("services", "change", NAME, "--plan", "standard", "--set")


def content(key):
    return random.Random(key).randbytes(SIZES[key])


def differing(s3):
    return [key for key in SIZES if s3.get_object(Bucket="data", Key=key)["Body"].read() != content(key)]


@pytest.fixture(scope="module")
def s3(aw, kubectl, tmp_path_factory):
    values = tmp_path_factory.mktemp("store") / "values.yaml"
    values.write_text(json.dumps(VALUES))
    try:
        done(aw, "install", "object-store", NAME, "--cluster", "real", "--plan", "small", "-f", str(values))
        node, port = node_port(kubectl, NAME)
        client = s3_client.store(f"{node}:{port}", binding(kubectl, NAME, f"{NAME}-binding"))
        for key in SIZES:
            client.put_object(Bucket="data", Key=key, Body=content(key))
        yield client
    finally:
        kubectl("delete", "namespace", NAME, "--wait=false", "--ignore-not-found", check=False)
        forget(aw, NAME)


def test_the_preview_states_the_pause(aw, s3):
    assert "Requests fail until" in aw.run(*STANDARD, "volume.persistence.size=2Gi", "--dry-run", "--json")


def test_nothing_is_lost_although_the_job_is_interrupted(aw, kubectl, s3):
    versions = {s3.put_object(Bucket="versions", Key="a", Body=text)["VersionId"]: text for text in (b"old", b"new")}
    upload = {"Bucket": "data", "Key": "unfinished"}
    upload["UploadId"] = s3.create_multipart_upload(**upload)["UploadId"]
    part = {"PartNumber": 1, "ETag": s3.upload_part(**upload, PartNumber=1, Body=b"part")["ETag"]}
    job = ("-n", NAME, "-l", "app.kubernetes.io/component=growth")

    def files(pod):
        return kubectl("-n", NAME, "exec", pod, "--", "find", "/data/volumes", "-name", "*.dat").split()

    def stored():
        return [file for number in range(3) for file in files(f"{NAME}-volume-{number}")]

    moving = files(f"{NAME}-0")
    ledger = Ledger(lambda n: s3.put_object(Bucket="data", Key=f"numbers/{n}", Body=f"numbers/{n}"), 0.2, keyed=True)
    with ledger.running():
        began, change = time.monotonic(), aw.json(*STANDARD, "volume.persistence.size=2Gi")
        wait_for(lambda: "moving the objects" in kubectl("logs", *job, "--tail=-1", check=False), "objects move", 400)
        wait_for(lambda: any("data_" in file and file in moving for file in stored()), "a file is copied", 120)
        kubectl("delete", "pod", *job, "--grace-period=1")
        aw.run("operations", "watch", change["id"], seconds=600)
    report = ledger.report("object-store: Small to Standard", s3_client.numbers(s3, "data"), time.monotonic() - began)
    assert (report.lost, differing(s3)) == (0, [])
    assert {
        one: s3.get_object(Bucket="versions", Key="a", VersionId=one)["Body"].read() for one in versions
    } == versions
    s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": [part]})
    assert s3.get_object(Bucket="data", Key="unfinished")["Body"].read() == b"part"
    assert set(Counter(stored()).values()) == {2}
    listed = kubectl(
        "-n", NAME, "exec", f"{NAME}-volume-0", "--", "sh", "-c", ". /etc/anywhere/admin.sh; shell volume.list"
    )
    assert set(re.findall(r"ReadOnly:(\w+)", listed)) == {"false"}


def test_the_former_volume_can_go_after_the_next_change_and_there_is_no_way_back(aw, kubectl, s3):
    done(aw, "users", "create", NAME, "later")
    assert "growth" not in kubectl("-n", NAME, "get", "jobs", "-o", "name")
    kubectl("-n", NAME, "delete", "pvc", f"data-{NAME}-0", "--timeout=60s")
    assert differing(s3) == []
    wait_for(lambda: aw.health(NAME)["verdict"] == "healthy", "it is healthy", 60)
    assert "filer.replicas: 3" in aw.run("services", "change", NAME, "--plan", "small", "--json", code=None)
