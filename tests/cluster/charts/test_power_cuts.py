"""Every engine through power cuts of all its servers, on volumes that lose what was not synced. No portal runs.

All servers of a test are on one node, so that they lose their power together, and the clients are on another.
"""

import os
import time
from contextlib import ExitStack
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest
from boto3.s3.transfer import TransferConfig
from kubernetes import client

from tests.cluster.catalogue import ENGINES
from tests.cluster.charts import s3_client
from tests.cluster.charts.ledger import Report, keep
from tests.cluster.charts.package_ledger import IMAGES, PAIRS, PackageLedger, values_for
from tests.cluster.charts.postgresql_client import chart_at
from tests.cluster.charts.release import Release, eventually
from tests.support.power import IS_KIND, off

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("power-cuts"),
    pytest.mark.alone,
    pytest.mark.images(*IMAGES),
    pytest.mark.usefixtures("on_cloud_disks"),
    pytest.mark.optional,
    pytest.mark.skipif(IS_KIND, reason="the volumes of kind keep what was not synced"),
]
# What an engine may lose by its README: the writes of so many seconds before the cut.
MAY_LOSE = {("valkey", "small"): 2, ("valkey", "standard"): 2, ("kafka", "standard"): 35}
START_SECONDS = 600


@pytest.fixture(scope="module")
def nodes(api) -> list[str]:
    """Return the node of the clients, and that of the servers."""
    return [node.metadata.name for node in api.list_node(label_selector="type!=kwok").items][-2:]


def cut_power(node: str) -> datetime:
    """Turn a node off and on; return a moment in between."""
    with off("node", node):
        time.sleep(1)  # Kubernetes records whole seconds
        return datetime.now(UTC).replace(microsecond=0)


def is_ready(release: Release, since: datetime) -> bool:
    """Return whether all servers are ready, and have started since then: a node that is off leaves its pods ready."""
    labels = f"app.kubernetes.io/instance={release.name}"
    sets = client.AppsV1Api(release.api.api_client).list_namespaced_stateful_set(
        release.namespace, label_selector=labels
    )
    pods = release.api.list_namespaced_pod(release.namespace, label_selector=labels).items
    servers = [pod for pod in pods if pod.metadata.owner_references[0].kind == "StatefulSet"]
    return len(servers) == sum(item.spec.replicas for item in sets.items) and all(
        pod.status.container_statuses
        and all(
            state.ready and state.state.running and state.state.running.started_at >= since
            for state in pod.status.container_statuses
        )
        for pod in servers
    )


def wait_until_ready(releases: list[Release], since: datetime) -> None:
    for release in releases:
        eventually(lambda: is_ready(release, since), f"{release.name} has started by itself", START_SECONDS)  # noqa: B023
        release.wait_for_all(START_SECONDS)


def cut_first_starts(releases: list[Release], node: str, since: datetime) -> datetime:
    """Cut the power whenever an engine is ready for the first time, before its new files are written back.

    The slower engines are then still in their first start. Return the moment of the last cut.
    """
    waiting = releases
    while waiting:
        ready = eventually(
            lambda: [release for release in waiting if is_ready(release, since)],  # noqa: B023
            f"one of {[release.name for release in waiting]} has started by itself",
            START_SECONDS,
        )
        since = cut_power(node)
        waiting = [release for release in waiting if release not in ready]
    return since


@pytest.mark.parametrize(
    ("plan", "engines"),
    [("small", ENGINES), *(("standard", pair) for pair in PAIRS)],
    ids=lambda part: part if isinstance(part, str) else "+".join(part),
)
def test_engines_start_again_with_what_they_have_acknowledged(release, nodes, plan, engines):
    clients, servers = nodes
    releases = [release(f"{engine}-{plan}", engine) for engine in engines]
    ledgers = [PackageLedger(made) for made in releases]
    with ExitStack() as stack:
        since = datetime.now(UTC).replace(microsecond=0)
        for engine, made in zip(engines, releases, strict=True):
            values = {**values_for(engine), "nodeSelector": {"kubernetes.io/hostname": servers}}
            stack.enter_context(made.removed_afterwards())
            answer = made.apply(values, plan)
            assert answer.returncode == 0, answer.stderr
        if plan == "small":
            since = cut_first_starts(releases, servers, since)
        wait_until_ready(releases, since)

        for ledger in ledgers:
            ledger.start(clients)
        for ledger in ledgers:
            ledger.wait_for_writes(10)
        cut_began = time.clock_gettime(time.CLOCK_BOOTTIME)
        wait_until_ready(releases, cut_power(servers))

        too_many = {}
        for engine, ledger in zip(engines, ledgers, strict=True):
            ledger.wait_for_writes(3)
            record, stored = ledger.stop(), ledger.read()
            lost = [at for at, number in record if number not in stored]
            what = f"{engine}, {plan}: a power cut of all servers"
            if lost:
                what += f", which lost the last {max(lost) - min(lost):.1f} s"
            keep(Report(what, len(record), None, len(lost), None, None))
            if lost and ((engine, plan) not in MAY_LOSE or min(lost) < cut_began - MAY_LOSE[engine, plan]):
                too_many[engine] = len(lost)
        assert not too_many


def test_the_object_store_keeps_every_kind_of_write_through_an_upgrade_a_cut_and_a_rollback(release, nodes, tmp_path):
    """Backups upload in parts and copy objects, which SeaweedFS writes in other ways than a plain upload."""
    store, written = release("objects", "object-store"), {}
    store.external = s3_client.free_port(store)
    values = {**s3_client.STORE, **store.external, "nodeSelector": {"kubernetes.io/hostname": nodes[1]}}

    def write(bucket: str, stage: str) -> None:
        s3, file = s3_client.connected(store), Path(tmp_path, stage)
        small, large = os.urandom(100), os.urandom(11 << 20)
        file.write_bytes(large)
        s3.put_object(Bucket=bucket, Key=f"{stage}/small", Body=small)
        in_parts = TransferConfig(multipart_threshold=5 << 20, multipart_chunksize=5 << 20)
        s3.upload_file(str(file), bucket, f"{stage}/parts", Config=in_parts)
        s3.copy_object(Bucket=bucket, Key=f"{stage}/copy", CopySource=f"{bucket}/{stage}/parts")
        for key, content in (("small", small), ("parts", large), ("copy", large)):
            written[bucket, f"{stage}/{key}"] = content

    def assert_whole() -> None:
        s3 = s3_client.connected(store)
        read = {(bucket, key): s3.get_object(Bucket=bucket, Key=key)["Body"].read() for bucket, key in written}
        assert [name for name in written if read[name] != written[name]] == []

    buckets = ["data", "later"]  # the second gets its first volume file after the upgrade
    values |= {"buckets": [{"name": name} for name in buckets], "users": [{"name": "app", "buckets": buckets}]}
    with store.removed_afterwards():
        replace(store, chart=chart_at("d2877d16", tmp_path, "object-store")).bring_up(values)
        write("data", "released")
        store.bring_up(values)
        for bucket in buckets:
            write(bucket, "upgraded")
        wait_until_ready([store], cut_power(nodes[1]))
        assert_whole()

        answer = store.run(store.helm, "rollback", store.name, "1", "--namespace", store.namespace)
        assert answer.returncode == 0, answer.stderr
        store.wait_for_all()
        write("later", "rolled-back")
        assert_whole()
        store.bring_up(values)
        assert_whole()
