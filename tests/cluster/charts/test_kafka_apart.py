"""Tests of Kafka with dedicated controllers: what a client with acks=all sees while nodes come, go and change.

The tests run in order on one release and take minutes.
"""

import re
import time
from collections.abc import Callable, Iterator
from itertools import chain

import pytest
from confluent_kafka.admin import AdminClient, ConfigResource

from catalog.rules.values import overlay
from tests.cluster.charts.kafka_client import QUORUM, free_ports, login, make_topic, partitions_of, voters
from tests.cluster.charts.kafka_ledger import PARTITIONS, check, numbering, read_all, wait_until_whole
from tests.cluster.charts.ledger import Ledger, found_again
from tests.cluster.charts.release import Release, eventually
from tests.cluster.charts.sizes import LESS

pytestmark = [pytest.mark.cluster, pytest.mark.alone, pytest.mark.release("kafka")]
TOPIC = "orders"
RUNNING = "/tmp/run/server.properties"
SMALL = {
    "auth": {"mechanism": "SCRAM-SHA-512"},
    "controllers": 3,
    "controller": {"resources": {"cpu": "50m", "memory": "448Mi"}, "persistence": {"size": "1Gi"}},
    "resources": {"cpu": "50m", "memory": "640Mi"},
    "persistence": {"size": "1Gi"},
    "settings": LESS["kafka"]["settings"],
    "topics": {"declared": [{"name": TOPIC, "partitions": PARTITIONS, "settings": {"retention.ms": 86400000}}]},
    "users": [{"name": "shop", "topics": [TOPIC], "may": ["read", "write"], "groups": ["shop"]}],
}


@pytest.fixture(scope="module")
def apart(release: Callable[[str, str], Release]) -> Release:
    """Return three controllers and three nodes of the earlier series, with a topic, reachable from outside."""
    made = release("apart", "kafka")
    made.external = {**SMALL, "replicas": 3, **free_ports(made)}
    made.bring_up({**made.external, "serverVersion": "4.2.1"}, seconds=900)
    return made


@pytest.fixture
def ledger(apart: Release) -> Iterator[Ledger]:
    """Write to the topic while a test runs."""
    with numbering(apart, TOPIC) as begun:
        yield begun


def seen_by(release: Release, user: str) -> set[str]:
    """Return the topics that a declared user sees when signed in with its binding."""
    own = release.secret(f"binding-{user}")
    who = {"sasl.username": own["username"], "sasl.password": own["password"], "sasl.mechanism": own["sasl-mechanism"]}
    return set(AdminClient(login(release, **who)).list_topics(timeout=20).topics)


def test_declared_topics_and_users_are_there(apart: Release) -> None:
    partitions = partitions_of(AdminClient(login(apart)), TOPIC)
    assert len(partitions) == PARTITIONS
    assert {len(partition.replicas) for partition in partitions.values()} == {3}
    assert seen_by(apart, "shop") == {TOPIC}, "a user sees the topics it has a right to"
    assert "Kafka passed the write and read test." in apart.test()


def test_each_node_reports_its_role_and_lag(apart: Release) -> None:
    assert set(apart.told("server").values()) == {"broker"}
    roles = apart.told("controller")
    assert sorted(roles.values()) == ["follower", "follower", "leader"]
    assert roles[f"apart-controller-{active_controller(apart)}"] == "leader"
    eventually(lambda: set(apart.told("server", "lag").values()) == {"0"}, "no node is behind", 60)
    assert all(0 <= int(records) < 100 for records in apart.told("controller", "lag").values())


def zones_of_nodes(release: Release) -> dict[int, str]:
    """Return the zone of the machine on which each node runs, by the node's id."""
    zones = {}
    for pod in release.pods():
        machine = release.api.read_node(pod.spec.node_name)
        number = int(pod.metadata.name.rpartition("-")[2])
        zones[100 + number] = machine.metadata.labels["topology.kubernetes.io/zone"]
    return zones


def zones_of_replicas(release: Release) -> dict[str, list[str]]:
    """Return the zones of the replicas of each partition of every topic."""
    zones = zones_of_nodes(release)
    topics = AdminClient(login(release)).list_topics(timeout=20).topics.values()
    return {
        f"{topic.topic}-{number}": sorted(zones[node] for node in partition.replicas)
        for topic in topics
        for number, partition in topic.partitions.items()
    }


def test_replicas_are_in_different_zones(apart: Release) -> None:
    zones = zones_of_nodes(apart)
    told = {node: apart.execute(f"apart-{node - 100}", "grep", "^broker.rack", RUNNING).strip() for node in zones}
    assert told == {node: f"broker.rack={zone}" for node, zone in zones.items()}
    in_three_zones(apart, {f"{TOPIC}-{number}" for number in range(PARTITIONS)})


def in_three_zones(release: Release, named: set[str]) -> None:
    """Assert that every partition, including these, has three replicas in three different zones."""
    found = zones_of_replicas(release)
    assert named <= found.keys()
    assert {name: zones for name, zones in found.items() if len(zones) != 3 or len(set(zones)) != 3} == {}


def test_a_new_version_rolls_through_while_a_client_writes(apart: Release, ledger: Ledger) -> None:
    with ledger.running():
        seconds = apart.bring_up(apart.external, seconds=900)
    check(apart, ledger, "kafka, 3 + 3: rolling upgrade 4.2.1 to 4.3.2", seconds)
    assert all(pod.spec.containers[0].image.endswith("kafka:4.3.2") for pod in apart.pods())


def active_controller(release: Release) -> int:
    """Return the id of the active controller, as a node of the release reports it."""
    output = release.execute(f"{release.name}-0", "bash", "-c", QUORUM)
    return int(re.search(r"^LeaderId:\s*(\d+)", output, re.MULTILINE)[1])


def test_a_topic_and_a_user_are_added_and_the_earlier_ones_stay(apart: Release, ledger: Ledger) -> None:
    before = {pod.metadata.name: pod.metadata.uid for pod in [*apart.pods(), *apart.pods("controller")]}
    shop = apart.secret("binding-shop")
    refunds = {"name": "refunds", "partitions": 2}
    desk = {"name": "desk", "topics": ["refunds"], "may": ["read"], "groups": ["desk"]}
    apart.external = {
        **apart.external,
        "topics": {"declared": [*SMALL["topics"]["declared"], refunds]},
        "users": [*SMALL["users"], desk],
    }
    with ledger.running():
        seconds = apart.bring_up(apart.external)
        added = partitions_of(AdminClient(login(apart)), "refunds")
        assert [len(partition.replicas) for partition in added.values()] == [3, 3]
        assert (seen_by(apart, "desk"), seen_by(apart, "shop")) == ({"refunds"}, {TOPIC})
    check(apart, ledger, "kafka, 3 + 3: a topic and a user added", seconds)
    assert apart.secret("binding-shop") == shop
    assert kept_for(apart, TOPIC) == "86400000"
    assert {pod.metadata.name: pod.metadata.uid for pod in [*apart.pods(), *apart.pods("controller")]} == before


def kept_for(release: Release, topic: str) -> str:
    """Return a topic's retention in milliseconds."""
    asked = ConfigResource(ConfigResource.Type.TOPIC, topic)
    admin = AdminClient(login(release))  # keep a reference, or the client stops answering
    return admin.describe_configs([asked])[asked].result(30)["retention.ms"].value


def nodes_of(release: Release) -> set[int]:
    """Return the nodes that hold a replica of the topic."""
    partitions = partitions_of(AdminClient(login(release)), TOPIC)
    return {node for partition in partitions.values() for node in partition.replicas}


@pytest.mark.parametrize(
    ("values", "words"),
    [
        ({"replicas": 3, "controllers": 0}, "controllers was 3 when the data was created and cannot be changed to 0"),
        (
            {"controller": {"persistence": {"size": "2Gi"}}},
            "controller.persistence.size is 1Gi and cannot be changed to 2Gi",
        ),
        ({"controller": {"persistence": {"storageClass": "other"}}}, 'controller.persistence.storageClass was ""'),
        ({"serverVersion": "6.0.0"}, "a version that this chart supports"),
        ({"replicas": 2, "controllers": 5}, "With 5 dedicated controllers, replicas is 2 but must be at least 3"),
    ],
)
def test_changes_that_would_lose_records_are_refused_with_specific_messages(
    apart: Release, values: dict, words: str
) -> None:
    assert words in apart.refused(overlay([apart.external, values]))


def test_a_fourth_node_takes_its_share_and_leaves_again_while_a_client_writes(apart: Release, ledger: Ledger) -> None:
    apart.external = {**apart.external, "replicas": 4}
    with ledger.running():
        started = time.monotonic()
        apart.bring_up(apart.external, seconds=600)
        # Four nodes span three zones, so only zone-aware placement separates the replicas of all twelve partitions.
        assert make_topic(apart, "zoned", 12) == 3
        apart.steps("afterOut", 3, 4)
        assert 103 in nodes_of(apart)
        in_three_zones(apart, {f"zoned-{number}" for number in range(12)})
        answer = apart.apply({**apart.external, "replicas": 3})
        assert "Kafka has data on 4 pods and cannot scale down to 3 directly" in answer.stderr
        apart.steps("beforeIn", 4, 3)
        assert nodes_of(apart) == {100, 101, 102}
        in_three_zones(apart, {f"zoned-{number}" for number in range(12)})
        apart.external = {**apart.external, "replicas": 3}
        apart.bring_up({**apart.external, "scaleIn": {"confirmed": True}}, seconds=600)
        apart.steps("afterIn", 4, 3)
        wait_until_whole(apart, TOPIC)
        seconds = time.monotonic() - started
        apart.api.delete_namespaced_persistent_volume_claim("data-apart-3", apart.namespace)
    check(apart, ledger, "kafka, 3 + 3: out to 4 nodes and in to 3", seconds)
    assert len(AdminClient(login(apart)).list_topics(timeout=20).brokers) == 3


def test_three_controllers_become_five_while_a_client_writes(apart: Release, ledger: Ledger) -> None:
    apart.external = {**apart.external, "controllers": 5}
    with ledger.running():
        started = time.monotonic()
        apart.bring_up(apart.external, seconds=900)
        eventually(lambda: sorted(voters(apart, 0)) == [0, 1, 2, 3, 4], "five controllers vote", 180)
        seconds = time.monotonic() - started
        active = active_controller(apart)
        for number in (active, 3 if active == 4 else 4):
            apart.api.delete_namespaced_pod(f"apart-controller-{number}", apart.namespace, grace_period_seconds=0)
        assert make_topic(apart, "after-two-controllers") == 3, "three of five decide"
        wait_until_whole(apart, TOPIC)
    check(apart, ledger, "kafka, 3 + 3: three controllers to five, then two of them killed", seconds)
    assert "cannot be changed to 3: the quorum" in apart.refused({**apart.external, "controllers": 3})


def test_a_reinstall_keeps_the_records(apart: Release) -> None:
    before = read_all(apart, TOPIC)
    apart.uninstall()
    seconds = apart.bring_up(apart.external, seconds=600)
    after = read_all(apart, TOPIC)
    found_again("kafka, 3 + 5: installed again", chain(*before.values()), chain(*after.values()), seconds)
    assert after == before
