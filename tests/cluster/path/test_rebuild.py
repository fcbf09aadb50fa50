"""Members whose disk or node is gone are rebuilt from the others, by the policy and by a person."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.cluster.charts import s3_client
from tests.cluster.charts.kafka_client import QUORUM
from tests.cluster.charts.sizes import LESS
from tests.cluster.path.commands import NOTHING
from tests.cluster.path.kafka_clients import Client
from tests.cluster.path.kafka_records import outside
from tests.support.command_line import CommandLine
from tests.support.power import off

pytestmark = [pytest.mark.cluster, pytest.mark.release("policies"), pytest.mark.images("etcd")]
Kubectl = Callable[..., str]


def install(aw: CommandLine, name: str, package: str, folder: Path, *more: str) -> None:
    (values := folder / "values.yaml").write_text(yaml.safe_dump(LESS[package]))
    options = ("--cluster", "real", "--plan", "standard", "--values", str(values), *more)
    aw.json("install", package, name, *options, "--wait", seconds=600)


def rebuilt(aw: CommandLine, name: str) -> dict[str, Any]:
    def ended() -> dict[str, Any] | None:
        last = aw.json("services", "show", name)["operation"]
        return last if last["kind"] == "heal" and last["state"] in ("succeeded", "failed") else None

    operation = aw.wait_for(ended, 400, "the rebuild ends")
    assert operation["state"] == "succeeded", operation
    print(operation)
    return operation


def lose_volume(kubectl: Kubectl, namespace: str, pod: str) -> None:
    volume = kubectl("-n", namespace, "get", "pvc", f"data-{pod}", "-o", "jsonpath={.spec.volumeName}")
    kubectl("delete", "pv", volume, "--wait=false")
    kubectl("patch", "pv", volume, "-p", '{"metadata": {"finalizers": null}}')
    kubectl("-n", namespace, "delete", "pod", pod, "--grace-period=1")


def test_the_policy_rebuilds_a_primary_whose_volume_is_gone(
    aw: CommandLine, kubectl: Kubectl, name: str, tmp_path: Path
) -> None:
    here = partial(kubectl, "-n", name)
    install(aw, name, "postgresql", tmp_path)
    assert aw.json("healing", "check", name) == NOTHING, "what Patroni writes is no drift"
    aw.json("healing", "set", name, "--act", "lost_member")
    pod = here("get", "pods", "-l", "anywhere/role=primary", "-o", "jsonpath={.items[0].metadata.name}")
    sql = partial(
        here, "exec", pod, "-c", "postgresql", "--", "psql", "-XAtq", "-U", "postgres", "-d", "postgres", "-c"
    )
    sql("CREATE TABLE numbers AS SELECT generate_series(1, 10000)")
    lose_volume(kubectl, name, pod)
    assert rebuilt(aw, name)["summary"] == f"Rebuild {pod}"
    assert sql("SELECT count(*), pg_is_in_recovery() FROM numbers").strip() == "10000|t"


@pytest.mark.alone
def test_a_broker_and_a_dedicated_controller_of_kafka_are_rebuilt(
    aw: CommandLine, kubectl: Kubectl, name: str, tmp_path: Path
) -> None:
    here, (port, exposed) = partial(kubectl, "-n", name), outside()
    install(aw, name, "kafka", tmp_path, *exposed)
    node = here("get", "pod", f"{name}-1", "-o", "jsonpath={.status.hostIP}")
    client = Client(f"{node}:{port + 1}", aw.json("services", "connect", name)["credentials"])
    client.make_topic()
    records = client.write([str(number) for number in range(300)])

    def voters() -> set[str]:
        output = here("exec", f"{name}-1", "-c", "kafka", "--", "bash", "-c", QUORUM)
        (line,) = re.findall(r"^CurrentVoters:(.*)", output, re.MULTILINE)
        return {voter["directoryId"] for voter in json.loads(line)}

    def lost() -> list[str]:
        return [one["pod"] for one in aw.json("healing", "check", name)["signs"] if one["repair"] == "Rebuild"]

    before = voters()
    for pod in (f"{name}-0", f"{name}-controller-0"):
        lose_volume(kubectl, name, pod)
        assert aw.wait_for(lost, 120, "the member is named") == [pod]
        aw.json("healing", "repair", name, "lost_member", seconds=400)
        rebuilt(aw, name)
    aw.wait_for(lambda: len(now := voters()) == 3 and len(now - before) == 1, 120, "the new controller votes")
    aw.wait_for(lambda: client.in_sync() == 3, 120, "the new broker has its replicas")
    assert client.read(300) == records


@pytest.mark.alone
@pytest.mark.usefixtures("on_cloud_disks")
def test_the_members_of_an_object_store_on_a_dead_node_are_rebuilt_once_a_person_confirms(
    aw: CommandLine, kubectl: Kubectl, name: str, tmp_path: Path, forward: Callable[..., Any]
) -> None:
    here = partial(kubectl, "-n", name)
    install(aw, name, "object-store", tmp_path)
    login = aw.json("services", "connect", name)["credentials"]
    with forward(name, name, 8333) as port:
        client = s3_client.store(f"127.0.0.1:{port}", login, 8)
        for number in range(100):
            client.put_object(Bucket="data", Key=f"numbers/{number}", Body=b"numbers/%d" % number)

    def copies() -> list[int]:
        return [
            here("exec", f"{name}-volume-{n}", "--", "find", "/data", "-name", "data_*.dat").count("\n")
            for n in range(3)
        ]

    def claims() -> set[str]:
        return set(here("get", "pvc", "-o", "jsonpath={.items[*].metadata.uid}").split())

    def lost() -> list[str]:
        return [one["pod"] for one in aw.json("healing", "check", name)["signs"] if one["repair"] == "Rebuild"]

    before, old = copies(), claims()
    node = here("get", "pod", f"{name}-volume-{before.index(max(before))}", "-o", "jsonpath={.spec.nodeName}")
    with off("node", node):
        here("delete", "pods", f"--field-selector=spec.nodeName={node}", "--wait=false", "--grace-period=20")  # sooner
        aw.wait_for(lambda: len(lost()) == 3, 120, "a master, a filer and a volume server are named")
        refused = aw.json("healing", "repair", name, "lost_member", code=None)
        assert refused["error"]["code"] == "healing.node_not_confirmed"
        aw.json("healing", "repair", name, "lost_member", "--confirm", node)
        rebuilt(aw, name)
        assert len(claims() - old) == 3 and sum(copies()) >= sum(before) and lost() == []
        with forward(name, name, 8333) as port:
            assert sorted(s3_client.numbers(s3_client.store(f"127.0.0.1:{port}", login, 8), "data")) == [*range(100)]
