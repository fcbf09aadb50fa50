"""Several SeaweedFS servers survive an upgrade, killed pods, scaling out and in, and lost names.

The tests run in order on one release and take minutes.
"""

import re
import socket
import ssl
import time
from collections.abc import Callable

import pytest

from catalog.rules.values import overlay
from tests.cluster.charts.assigned_ids import ASSIGNED, assert_runs_with_assigned_ids
from tests.cluster.charts.ledger import Ledger, found_again
from tests.cluster.charts.release import Release, eventually
from tests.cluster.charts.s3_client import connected, free_port, numbers, writer

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("object-store"),
    pytest.mark.images("etcd"),
    pytest.mark.usefixtures("assigned_ids"),
]
BUCKETS = ["data", *(f"more-{number}" for number in range(8))]
SMALL = {"cpu": "20m", "memory": "256Mi"}


@pytest.fixture(scope="module")
def objects(release: Callable[[str, str], Release]) -> Release:
    """Return the standard plan, shrunk and in the earlier version, exposed on a node port."""
    made = release("many", "object-store")
    made.external = {
        "users": [{"name": "app", "buckets": BUCKETS}],
        "buckets": [{"name": name} for name in BUCKETS],
        "resources": SMALL,
        "persistence": {"size": "1Gi"},
        "volume": {"resources": SMALL, "persistence": {"size": "2Gi"}},
        "filer": {"resources": SMALL},
        "etcd": {"resources": SMALL},
        "master": {"resources": {"cpu": "20m", "memory": "128Mi"}, "persistence": {"size": "1Gi"}},
        "tls": {"enabled": True},
        **free_port(made),
        **ASSIGNED,
    }
    made.bring_up({**made.external, "serverVersion": "4.47"}, "standard")
    return made


def kill(release: Release, name: str) -> float:
    """Kill a pod without a grace period and return the seconds until the release has recovered."""
    started = time.monotonic()
    release.api.delete_namespaced_pod(name, release.namespace, grace_period_seconds=0)
    time.sleep(2)
    release.wait_for_all()
    return time.monotonic() - started


def test_each_s3_server_has_a_certificate_for_the_host_of_the_binding(objects: Release) -> None:
    context, pods = ssl.create_default_context(cadata=objects.binding()["ca.crt"]), objects.pods()
    assert len(pods) == 2
    for pod in pods:
        plain = socket.create_connection((pod.status.pod_ip, 8334), 20)
        with context.wrap_socket(plain, server_hostname=objects.binding()["host"]) as secure:
            secure.sendall(b"GET /healthz HTTP/1.0\r\n\r\n")
            assert secure.recv(100).split()[1] == b"200"


def test_nothing_is_lost_while_a_new_version_rolls_through(objects: Release) -> None:
    ledger = Ledger(writer(objects), between=0.1, keyed=True)
    with ledger.running():
        seconds = objects.bring_up(objects.external, "standard")
    report = ledger.report("object-store, 4.47 to 4.55", numbers(connected(objects), "data"), seconds)
    assert report.lost == 0
    for component in ("server", "master", "volume", "filer"):
        images = {pod.spec.containers[0].image.rpartition(":")[2] for pod in objects.staying(component)}
        assert images == {"4.55"}, component


def test_several_servers_run_with_platform_assigned_user_ids(objects: Release) -> None:
    assert_runs_with_assigned_ids(objects)


def shell(objects: Release, command: str) -> str:
    return objects.execute("many-volume-0", "sh", "-c", '. /etc/anywhere/admin.sh; shell "$0"', command)


def room(objects: Release) -> int:
    """Return the total number of volumes that the volume servers may hold; nothing else reveals an empty server."""
    found = re.search(r"volume:\d+/(\d+)", shell(objects, "volume.list"))
    return int(found[1]) if found else 0


def test_adding_and_removing_a_volume_server_and_an_s3_server_loses_nothing(objects: Release) -> None:
    four = {**objects.external, "volume": {**objects.external["volume"], "replicas": 4}}
    before = room(objects)
    ledger = Ledger(writer(objects, "scaled"), between=0.1, keyed=True)
    with ledger.running():
        seconds = objects.bring_up({**four, "replicas": 3}, "standard")
        assert len(objects.staying()) == 3
        eventually(lambda: room(objects) > before, "the masters know of the new server", 240)
        # The masters choose servers at random, and could leave the new one empty.
        added = f"many-volume-3.many-volume-headless.{objects.namespace}.svc.cluster.local:8080"
        shell(objects, f"volume.grow -collection=data -count=1 -dataNode={added}")
        ledger.wait_for(50)
        client = connected(objects)
        for bucket in BUCKETS[1:]:
            client.put_object(Bucket=bucket, Key="word", Body=bucket.encode())
        files = ["sh", "-c", "ls /data/volumes/data_*.dat | wc -l"]
        assert int(objects.execute("many-volume-3", *files)) > 0, "the new server holds nothing"
        answer = objects.apply(objects.external, "standard")
        assert answer.returncode != 0
        assert "has data on 4 pods and cannot scale down to 3" in answer.stderr
        outputs = objects.steps("beforeIn", 4, 3, "volume")
        assert "nothing is left on many-volume-3" in outputs[-1]
        assert "nothing is left on many-volume-3" in objects.steps("beforeIn", 4, 3, "volume")[-1]
        seconds += objects.bring_up({**objects.external, "scaleIn": {"confirmed": True}}, "standard")
        eventually(lambda: len(objects.pods()) == 2, "the third S3 server is gone")
    what = "object-store, a volume server and an S3 server added and removed"
    report = ledger.report(what, numbers(connected(objects), "data", "scaled"), seconds)
    assert report.lost == 0
    for bucket in BUCKETS[1:]:
        assert client.get_object(Bucket=bucket, Key="word")["Body"].read() == bucket.encode()
    claim = objects.api.read_namespaced_persistent_volume_claim("objects-many-volume-3", objects.namespace)
    objects.api.delete_namespaced_persistent_volume_claim(claim.metadata.name, objects.namespace)
    objects.bring_up(objects.external, "standard")


def test_the_lost_volumes_of_all_filers_are_restored_from_saved_metadata(objects: Release) -> None:
    client = connected(objects)
    client.put_object(Bucket="data", Key="kept", Body=b"kept")
    keep = ("sh", "/etc/anywhere/keep-names.sh")
    for pod in objects.staying("volume"):
        assert "saved the filer metadata as of" in objects.execute(pod.metadata.name, *keep, "save")
    for number in range(3):
        objects.api.delete_namespaced_persistent_volume_claim(f"names-many-filer-{number}", objects.namespace)
    for number in (1, 2):
        objects.api.delete_namespaced_pod(f"many-filer-{number}", objects.namespace, grace_period_seconds=0)
    kill(objects, "many-filer-0")
    with pytest.raises(Exception, match="NoSuchBucket|NoSuchKey"):
        client.get_object(Bucket="data", Key="kept")
    assert "the filer loaded the metadata saved at" in objects.execute("many-volume-0", *keep, "load")

    def found() -> bool:
        try:
            return client.get_object(Bucket="data", Key="kept")["Body"].read() == b"kept"
        except client.exceptions.ClientError:
            return False

    eventually(found, "the object is found again", 60)
    for bucket in BUCKETS[1:]:
        assert client.get_object(Bucket=bucket, Key="word")["Body"].read() == bucket.encode()


@pytest.mark.parametrize(
    ("values", "words"),
    [
        ({"volume": {"persistence": {"size": "1Gi"}}}, "volume.persistence.size is 2Gi and cannot be changed to 1Gi"),
        ({"volume": {"persistence": {"storageClass": "other"}}}, "volume.persistence.storageClass was"),
        ({"master": {"persistence": {"storageClass": "other"}}}, "master.persistence.storageClass was"),
        ({"master": {"replicas": 1}}, "master.replicas was 3 when the masters elected their first leader"),
        ({"copies": 1}, "copies was 2 when the data was created and cannot be changed to 1"),
        ({"apart": "zones"}, "apart was servers when the data was created and cannot be changed to zones"),
        ({"serverVersion": "6.1"}, "a version that this chart supports"),
        ({"serverVersion": "4.47"}, "SeaweedFS 4.47 cannot read data written by"),
    ],
)
def test_changes_that_would_lose_objects_are_refused_with_specific_messages(
    objects: Release, values: dict, words: str
) -> None:
    assert words in objects.refused(overlay([objects.external, values]), "standard")


def test_a_reinstall_keeps_the_objects_and_keys(objects: Release) -> None:
    connected(objects).put_object(Bucket="data", Key="numbers/1000000", Body=b"numbers/1000000")
    before, claims, found = objects.binding(), objects.claims(), numbers(connected(objects), "data")
    objects.uninstall()
    assert objects.claims() == claims
    seconds = objects.bring_up(objects.external, "standard")
    assert objects.binding() == before
    after = numbers(connected(objects), "data")
    assert found_again("object store, replicated: installed again", found, after, seconds, keyed=True).lost == 0
    assert after == found


def test_the_standard_plan_becomes_the_large_one_while_a_client_writes(objects: Release) -> None:
    ledger = Ledger(writer(objects, "large"), between=0.1, keyed=True)
    with ledger.running():
        seconds = objects.bring_up(objects.external, "large", 900)
    report = ledger.report("object-store, standard to large", numbers(connected(objects), "data", "large"), seconds)
    assert report.lost == 0
    assert [len(objects.staying(each)) for each in ("server", "volume", "filer", "master")] == [4, 6, 3, 3]
