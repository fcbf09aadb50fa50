"""Kafka, installed with the CLI, serves clients inside and outside the cluster."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from tests.cluster.charts.kafka_client import SIGNED_IN
from tests.cluster.path.commands import binding, done
from tests.cluster.path.kafka_clients import TOPIC, Client
from tests.cluster.path.kafka_records import outside
from tests.support.command_line import CommandLine

pytestmark = [pytest.mark.cluster, pytest.mark.ci]
Kubectl = Callable[..., str]
PRODUCE = f"""{SIGNED_IN}
printf '%s\\n' security.protocol=SASL_SSL ssl.truststore.type=PEM ssl.truststore.location=/etc/kafka/auth/ca.crt |
  cat /tmp/client.properties - >/tmp/tls.properties
echo encrypted | /opt/kafka/bin/kafka-console-producer.sh --bootstrap-server "$1" \
  --command-config /tmp/tls.properties --command-property acks=all --topic {TOPIC}
echo inside | /opt/kafka/bin/kafka-console-producer.sh --bootstrap-server "$0" \
  --command-config /tmp/client.properties --command-property acks=all --topic {TOPIC}
"""


def test_a_client_reads_what_it_wrote_and_what_went_to_the_bindings_address(
    aw: CommandLine, kubectl: Kubectl, name: str
) -> None:
    port, exposed = outside()
    done(aw, "install", "kafka", name, "--cluster", "real", "--plan", "small", *exposed)
    node = kubectl("-n", name, "get", "pod", f"{name}-0", "-o", "jsonpath={.status.hostIP}")
    client = Client(f"{node}:{port}", aw.json("services", "connect", name)["credentials"])
    client.make_topic(copies=1)
    records = [f"record-{number}" for number in range(100)]
    assert client.write(records) == set(records)
    bound = binding(kubectl, name, f"{name}-binding")
    servers = bound["bootstrap-servers"], bound["tls-bootstrap-servers"]
    kubectl("-n", name, "exec", f"{name}-0", "--", "bash", "-c", PRODUCE, *servers)
    assert client.read(len(records) + 2) == {*records, "inside", "encrypted"}
