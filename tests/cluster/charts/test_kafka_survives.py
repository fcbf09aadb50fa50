"""Three Kafka nodes survive an upgrade, a lost disk, a kill and a reinstall. The tests run in order."""

import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from itertools import chain

import pytest
from kubernetes import client

from tests.cluster.charts.kafka_client import free_ports, make_topic, voters
from tests.cluster.charts.kafka_ledger import check, numbering, read_all, wait_until_whole
from tests.cluster.charts.ledger import Ledger, found_again
from tests.cluster.charts.postgresql_client import chart_at
from tests.cluster.charts.release import Release, eventually

pytestmark = [pytest.mark.cluster, pytest.mark.alone, pytest.mark.release("kafka")]


@pytest.fixture(scope="module")
def three(release: Callable[[str, str], Release], tmp_path_factory) -> Release:
    """Return three nodes of the released chart and the earlier series, with a topic of three replicas."""
    made = release("three", "kafka")
    made.external = {"replicas": 3, **free_ports(made)}
    released = replace(made, chart=chart_at("d2877d16", tmp_path_factory.mktemp("released"), "kafka"))
    released.install({**made.external, "serverVersion": "4.2.1"}, pods=3)
    assert make_topic(made, "events") == 3
    return made


@pytest.fixture
def ledger(three: Release) -> Iterator[Ledger]:
    """Write to the topic while a test runs."""
    with numbering(three, "events") as begun:
        yield begun


def test_a_new_version_rolls_through_while_clients_write(three: Release, ledger: Ledger) -> None:
    with ledger.running():
        three.external["tls"] = {"enabled": True}  # the client stays with clear text
        seconds = three.bring_up(three.external, seconds=900)
    check(three, ledger, "kafka, 3 nodes: rolling upgrade 4.2.1 to 4.3.2", seconds)
    assert all(pod.spec.containers[0].image.endswith("kafka:4.3.2") for pod in three.pods())


def test_a_node_that_lost_its_disk_joins_again_and_copies_its_replicas(three: Release) -> None:
    """Node 0 is the hardest case: with an empty disk it could start a second cluster."""
    before = voters(three, 2)
    records = read_all(three, "events")
    three.api.delete_namespaced_persistent_volume_claim("data-three-0", three.namespace)
    three.delete_pod(0, grace=0)
    wait_until_whole(three, "events")
    eventually(lambda: voters(three, 2).get(0) not in {None, before[0]}, "the node votes again", 240)
    assert voters(three, 2).keys() == {0, 1, 2}
    assert read_all(three, "events") == records


def test_no_acknowledged_record_is_lost_when_a_broker_is_killed(three: Release) -> None:
    with numbering(three, "events") as ledger:
        with ledger.running(at_least=200):
            started = time.monotonic()
            three.delete_pod(1, grace=0)
            wait_until_whole(three, "events")
            seconds = time.monotonic() - started
        check(three, ledger, "kafka, 3 nodes: a node killed", seconds)


def test_scaling_from_three_nodes_to_one_is_refused(three: Release) -> None:
    message = three.refused({**three.external, "replicas": 1})
    assert "Kafka keeps replicas of its data on 3 brokers and cannot scale down to 1" in message


def test_adding_dedicated_controllers_later_is_refused(three: Release) -> None:
    answer = three.apply({**three.external, "controllers": 3})
    assert answer.returncode != 0
    assert "controllers was 0 when the data was created and cannot be changed to 3" in answer.stderr


def test_scaling_from_three_stopped_nodes_to_one_is_refused(three: Release) -> None:
    def scale(number: int) -> None:
        sets = client.AppsV1Api(three.api.api_client)
        sets.patch_namespaced_stateful_set_scale("three", three.namespace, {"spec": {"replicas": number}})

    scale(0)
    answer = three.apply({**three.external, "replicas": 1})
    scale(3)
    assert answer.returncode != 0
    assert "Kafka keeps replicas of its data on 3 brokers and cannot scale down to 1" in answer.stderr
    three.wait(3)


def test_three_nodes_find_their_records_after_a_new_install(three: Release) -> None:
    before = read_all(three, "events")
    three.uninstall()
    assert three.claims() == {"data-three-0", "data-three-1", "data-three-2"}
    answer = three.apply({**three.external, "replicas": 1})
    assert answer.returncode != 0 and "cannot scale down to 1" in answer.stderr
    seconds = three.bring_up(three.external)
    after = read_all(three, "events")
    found_again("kafka, 3 nodes: installed again", chain(*before.values()), chain(*after.values()), seconds)
    assert after == before
    killed = [number for number in range(3) if "no clean shutdown file was found" in three.log(number)]
    assert len(killed) <= 1, "only the last one has nobody to hand over to"
    with numbering(three, "events") as ledger, ledger.running():
        pass
