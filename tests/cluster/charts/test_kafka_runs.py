"""Tests of one Kafka node on a real cluster with a real client. The tests run in order on one release."""

from collections.abc import Callable

import pytest
from confluent_kafka import KafkaException
from confluent_kafka.admin import AdminClient

from tests.cluster.charts.kafka_client import free_ports, login, make_topic, read, write
from tests.cluster.charts.ledger import found_again
from tests.cluster.charts.release import Release

pytestmark = [pytest.mark.cluster, pytest.mark.release("kafka")]


@pytest.fixture(scope="module")
def single(release: Callable[[str, str], Release]) -> Release:
    """Return one node in the small plan, reachable from outside the cluster."""
    made = release("single", "kafka")
    made.external = free_ports(made)
    made.install({**made.external, "serverVersion": "4.2.1"})
    return made


def test_one_node_writes_and_reads(single: Release) -> None:
    assert make_topic(single, "events") == 1
    assert len(write(single, "events", (f"{number}" for number in range(100)))) == 100
    assert sorted(map(int, read(single, "events", 100))) == list(range(100))


def test_a_wrong_password_gets_no_answer(single: Release) -> None:
    admin = AdminClient(login(single, **{"sasl.password": "not-the-password"}))
    with pytest.raises(KafkaException):
        admin.list_topics(timeout=5)


def test_an_upgrade_keeps_the_data_and_a_downgrade_is_refused(single: Release) -> None:
    single.install(single.external)
    assert single.pods()[0].spec.containers[0].image.endswith("kafka:4.3.2")
    assert len(read(single, "events", 100)) == 100
    message = single.refused({**single.external, "serverVersion": "4.2.1"})
    assert "Kafka 4.2.1 cannot read data written by Kafka 4.3.2" in message


def test_a_reinstall_keeps_the_records_and_password(single: Release) -> None:
    kept = single.secret("auth")
    single.uninstall()
    assert single.claims() == {"data-single-0"}
    answer = single.apply({**single.external, "clusterId": "MkU3OEVBNTcwNTJENDM2Qg"})
    assert answer.returncode != 0
    assert "clusterId cannot differ from the value that the data was created with" in answer.stderr
    seconds = single.bring_up(single.external)
    assert single.secret("auth") == kept
    report = found_again("kafka, one node: installed again", map(str, range(100)), read(single, "events", 100), seconds)
    assert (report.lost, report.duplicated) == (0, 0)
