"""A released object store with one filer moves to three in place, and then survives the loss of that filer's node.

The tests run in order on one release.
"""

import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest

from tests.cluster.charts.ledger import Ledger
from tests.cluster.charts.postgresql_client import chart_at
from tests.cluster.charts.release import Release
from tests.cluster.charts.s3_client import connected, free_port, numbers, store, writer
from tests.cluster.charts.sizes import LESS

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("object-store"),
    pytest.mark.images("etcd"),
    pytest.mark.alone,
    pytest.mark.usefixtures("on_cloud_disks"),
]
PART = bytes(range(256)) * 40_000


@pytest.fixture(scope="module")
def objects(release: Callable[[str, str], Release]) -> Release:
    made = release("moved", "object-store")
    made.external = {
        **{key: value for key, value in LESS["object-store"].items() if key != "etcd"},
        "tools": {"image": {"tag": "8.22.0"}},  # the released chart names a tag that has no stand-in
        "users": [{"name": "app", "buckets": ["data", "versions"]}],
        "buckets": [{"name": "data"}, {"name": "versions", "versioning": True}],
        **free_port(made),
    }
    return made


def test_one_filer_becomes_three_with_its_objects_versions_uploads_and_keys(objects: Release, tmp_path: Path) -> None:
    replace(objects, chart=chart_at("1e0dbc52", tmp_path, "object-store")).bring_up(objects.external, "standard")
    keys, client = objects.binding(), connected(objects)
    page, large = {"Bucket": "versions", "Key": "a b/ü"}, {"Bucket": "data", "Key": "large"}
    versions = {client.put_object(**page, Body=body)["VersionId"]: body for body in (b"first", b"second")}
    upload = {**large, "UploadId": client.create_multipart_upload(**large)["UploadId"]}
    part = {"PartNumber": 1, "ETag": client.upload_part(**upload, PartNumber=1, Body=PART)["ETag"]}
    ledger = Ledger(writer(objects), between=0.1, keyed=True)
    with ledger.running():
        seconds = objects.bring_up(objects.external, "standard")
    assert ledger.report("object-store, one filer to three", numbers(client, "data"), seconds).lost == 0
    assert {one: client.get_object(**page, VersionId=one)["Body"].read() for one in versions} == versions
    client.complete_multipart_upload(**upload, MultipartUpload={"Parts": [part]})
    assert client.get_object(**large)["Body"].read() == PART
    assert objects.binding() == keys and len(objects.places("filer")) == 3
    assert "a single filer cannot read it" in objects.refused(objects.external | {"filer": {"replicas": 1}}, "standard")


def test_each_s3_server_reads_and_lists_at_once_what_another_has_written(objects: Release) -> None:
    servers = [store(f"{pod.status.pod_ip}:8333", objects.binding()) for pod in objects.staying()]
    for number in range(50):
        one, other, where = servers[number % 2], servers[1 - number % 2], {"Bucket": "data", "Key": f"now/{number}"}
        for body in (b"old", b"new"):
            one.put_object(**where, Body=body)
            assert other.get_object(**where)["Body"].read() == body
        listed = other.list_objects_v2(Bucket="data", Prefix="now/")["Contents"]
        assert [item["Key"] for item in listed] == [where["Key"]]
        with pytest.raises(other.exceptions.ClientError, match="PreconditionFailed"):
            other.put_object(**where, Body=b"second", IfNoneMatch="*")
        one.delete_object(**where)


def test_every_object_is_read_and_more_are_written_while_a_node_has_no_power(
    objects: Release, power: Callable[[str, str], None]
) -> None:
    node, *others = (pod.spec.node_name for pod in objects.pods("filer"))
    prefix = f"without-{node}"
    survivors = [pod.status.pod_ip for pod in objects.staying() if pod.spec.node_name != node]
    ledger = Ledger(writer(objects, prefix), between=0.1, keyed=True)
    try:
        with ledger.running():
            power("off", node)
            ledger.wait_for(100, 150)
        for survivor in survivors:  # the ledger needs only one that works, which may be a replacement
            store(f"{survivor}:8333", objects.binding(), 3).put_object(Bucket="data", Key=survivor, Body=b"written")
        address = f"{objects.machine(others[0])}:{objects.external['service']['nodePort']}"
        found = numbers(store(address, objects.binding(), 8), "data", prefix)
    finally:
        power("on", node)
    started = time.monotonic()
    objects.wait_for_all()
    assert ledger.report(f"object-store, {node} without power", found, time.monotonic() - started).lost == 0
