"""Producing and consuming with TLS and acks=all, beside a broker with the image's defaults.

On the cluster of $KUBECONFIG. Both have a heap of 1 GB and leave flushing to the system. The peer has no logins.
"""

from __future__ import annotations

import json
import os
import re
import statistics
from collections.abc import Iterator

from tests.bench.cluster import install, kubectl, portal_on_cluster, some_namespace
from tests.bench.result import Result
from tests.cluster.path.commands import address, binding
from tests.support.waiting import wait_for

GOAL, RECORDS, PAIRS = 0.9, 500_000, 3
BARE = """
cd /tmp
keytool -genkeypair -keyalg EC -dname CN=bare -keystore keys.p12 -storepass of-the-bench
keytool -exportcert -rfc -keystore keys.p12 -storepass of-the-bench >bare.crt
printf '%s\\n' listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093,SSL://:9097 \
  "advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093,SSL://$(hostname -i):9097" \
  log.dirs=/var/lib/kafka/data/log ssl.keystore.location=/tmp/keys.p12 ssl.keystore.password=of-the-bench |
  cat /opt/kafka/config/server.properties - >server.properties
/opt/kafka/bin/kafka-storage.sh format --standalone -t MkU3OEVBNTcwNTJENDM2Qg -c server.properties
exec /opt/kafka/bin/kafka-server-start.sh server.properties
"""
ROUND = f"""
echo "$1" >/tmp/ca.crt
printf '%s\\n' ssl.truststore.type=PEM ssl.truststore.location=/tmp/ca.crt ssl.endpoint.identification.algorithm= \
  acks=all "${{@:2}}" >/tmp/client
kafka() {{ "/opt/kafka/bin/kafka-$1.sh" --bootstrap-server "$0" --command-config /tmp/client --topic t$$ "${{@:2}}"; }}
kafka topics --create --partitions 3
sync
kafka producer-perf-test --num-records {RECORDS} --record-size 1000 --throughput -1 | tail -n 1
kafka consumer-perf-test --num-records {RECORDS} --timeout 60000 | tail -n 1
"""
PASSWORD = "of-the-bench"
LOGIN = (
    "security.protocol=SASL_SSL",
    "sasl.mechanism=PLAIN",
    "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required "
    f'username="app" password="{PASSWORD}";',
)


def measure() -> Iterator[Result]:
    """Return the medians of alternating runs, after one of each that warms the brokers up."""
    if not os.environ.get("KUBECONFIG"):
        print("  kafka: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    with portal_on_cluster() as (_, client), some_namespace() as space:
        values = {"resources": {"memory": "2Gi"}, "auth": {"password": PASSWORD}, "settings": {"sync": "never"}}
        install(client, "kafka", "log", space, plan="small", values=values)
        spec = json.loads(kubectl("-n", space, "get", "pod", "log-0", "-o", "json"))["spec"]
        like_ours = (
            "--image",
            spec["containers"][0]["image"],
            "--overrides",
            json.dumps({"spec": {"nodeName": spec["nodeName"]}}),
        )
        for name, script in (("bare", BARE), ("client", "sleep 3600")):
            kubectl("-n", space, "run", name, *like_ours, "--command", "--", "bash", "-ec", script)
        kubectl("-n", space, "wait", "pod/bare", "pod/client", "--for=condition=Ready", "--timeout=50s")
        wait_for(lambda: "Kafka Server started" in kubectl("-n", space, "logs", "bare"), "the peer has started", 120)
        bound = binding(kubectl, space, "log-binding")
        ours = (bound["tls-bootstrap-servers"], bound["ca.crt"], *LOGIN)
        certificate = kubectl("-n", space, "exec", "bare", "--", "cat", "/tmp/bare.crt")
        peer = (f"{address(kubectl, space, 'bare')}:9097", certificate, "security.protocol=SSL")
        pairs = [(_rates(space, *ours), _rates(space, *peer)) for _ in range(1 + PAIRS)][1:]
    note = f"peer: a bare broker with TLS; {PAIRS} pairs; load {os.getloadavg()[0]:.1f}"
    for name in ("Producing", "Consuming"):
        own, bare = (statistics.median(rates[name] for rates in side) for side in zip(*pairs, strict=True))
        yield Result(name, own, bare, "MB/s", f"ratio ≥ {GOAL}", own / bare >= GOAL, note)


def _rates(space: str, *client: str) -> dict[str, float]:
    output = kubectl("-n", space, "exec", "client", "--", "bash", "-ec", ROUND, *client, seconds=600)
    (sent,) = re.findall(rf"^{RECORDS} records sent, ([0-9.]+) records/sec", output, re.MULTILINE)
    consumed = output.splitlines()[-1].split(", ")
    assert int(consumed[4]) == RECORDS, output
    return {"Producing": float(sent) / 1000, "Consuming": float(consumed[-1]) / 1000}  # without the time to join
