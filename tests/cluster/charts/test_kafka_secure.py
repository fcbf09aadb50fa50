"""Tests of Kafka with SCRAM, TLS and Prometheus metrics from outside the cluster: one node, then three. Slow."""

import re
import urllib.request
from collections.abc import Callable

import pytest
from confluent_kafka import Consumer, KafkaError, KafkaException, Producer
from confluent_kafka.admin import AdminClient
from kubernetes import client

from tests.cluster.charts import kafka_client, maven
from tests.cluster.charts.certificates import Authority
from tests.cluster.charts.kafka_client import free_ports, login, make_topic, voters
from tests.cluster.charts.release import Release, eventually, internal

pytestmark = [pytest.mark.cluster, pytest.mark.release("kafka"), pytest.mark.images("maven")]


@pytest.fixture(scope="module")
def authority() -> Authority:
    """Return the CA that signs the node's certificate."""
    return Authority()


@pytest.fixture(scope="module")
def secure(release: Callable[[str, str], Release], authority: Authority) -> Release:
    """Return one node with SCRAM, TLS, two declared topics, a declared user and metrics."""
    made = release("secure", "kafka")
    names = [f"*.secure-headless.{made.namespace}.svc.cluster.local"]
    machines = [internal(node) for node in made.api.list_node().items]
    body = client.V1Secret(
        metadata=client.V1ObjectMeta(name="kafka-tls"),
        type="kubernetes.io/tls",
        data=authority.secret_data(names, machines),
    )
    made.api.create_namespaced_secret(made.namespace, body)
    made.external = {
        **free_ports(made),
        "auth": {"mechanism": "SCRAM-SHA-512"},
        "tls": {"enabled": True, "secret": "kafka-tls"},
        **maven.jmx_metrics(made.api, made.namespace),
        "topics": {"declared": [{"name": name, "partitions": 1} for name in ("orders", "clicks-eu", "secrets")]},
        "users": [{"name": "shop", "topics": ["orders", "clicks*"], "may": ["read", "write"], "groups": ["shop"]}],
    }
    made.bring_up(made.external, seconds=900)
    return made


def as_shop(release: Release, **more: object) -> dict:
    """Return the client settings of the declared user, from that user's own binding."""
    own = release.secret("binding-shop")
    who = {"sasl.username": own["username"], "sasl.password": own["password"], "sasl.mechanism": own["sasl-mechanism"]}
    return login(release, **{"ssl.ca.pem": own["certificates"], **who, **more})


def write(settings: dict, topic: str, record: str) -> KafkaError | None:
    """Write a record and return the server's error, or None if it was acknowledged."""
    errors: list[KafkaError | None] = []
    producer = Producer({**settings, "acks": "all", "delivery.timeout.ms": 60000})
    producer.produce(topic, record, on_delivery=lambda error, _: errors.append(error))
    assert producer.flush(70) == 0
    return errors[0]


def read(settings: dict, topic: str, group: str) -> str | KafkaError:
    """Return the first record of a topic for a new consumer group, or the server's error."""
    consumer = Consumer({**settings, "group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False})
    try:
        consumer.subscribe([topic])
        message = eventually(lambda: consumer.poll(1), f"an answer for {group}", 60)
        return message.error() or message.value().decode()
    finally:
        consumer.close()


def refusal(settings: dict) -> list[str]:
    """Return the error of a client that gets no response; fail if it gets one."""
    errors: list[str] = []
    admin = AdminClient({**settings, "error_cb": lambda error: errors.append(error.str())})
    with pytest.raises(KafkaException):
        admin.list_topics(timeout=10)
    admin.poll(1)
    return errors


def test_a_client_that_verifies_the_ca_writes_and_reads(secure: Release, authority: Authority) -> None:
    binding = secure.binding()
    assert (binding["security-protocol"], binding["sasl-mechanism"]) == ("SASL_SSL", "SCRAM-SHA-512")
    assert binding["certificates"] == authority.certificate
    assert write(login(secure), "secrets", "kept") is None
    assert read(login(secure), "secrets", "all") == "kept"


def test_a_client_without_the_ca_rejects_the_server(secure: Release) -> None:
    errors = refusal(login(secure, **{"ssl.ca.pem": Authority("another").certificate}))
    assert any("certificate verify failed" in words for words in errors), errors


def test_a_client_without_encryption_gets_no_answer(secure: Release) -> None:
    assert refusal(login(secure, **{"security.protocol": "SASL_PLAINTEXT"}))


@pytest.mark.parametrize("wrong", [{"sasl.password": "not-the-password"}, {"sasl.mechanism": "PLAIN"}])
def test_a_wrong_password_or_mechanism_is_refused(secure: Release, wrong: dict) -> None:
    errors = refusal(login(secure, **wrong))
    assert any("Authentication failed" in words or "mechanism" in words for words in errors), errors


def test_a_user_writes_and_reads_what_its_acls_allow(secure: Release) -> None:
    for topic in ("orders", "clicks-eu"):
        assert write(as_shop(secure), topic, f"for {topic}") is None
    assert read(as_shop(secure), "orders", "shop") == "for orders"


def test_a_user_is_denied_what_its_acls_do_not_allow(secure: Release) -> None:
    refused = write(as_shop(secure), "secrets", "mine")
    assert refused is not None and refused.code() == KafkaError.TOPIC_AUTHORIZATION_FAILED
    other = read(as_shop(secure), "orders", "another-group")
    assert isinstance(other, KafkaError) and other.code() == KafkaError.GROUP_AUTHORIZATION_FAILED


def test_a_client_in_the_cluster_writes_and_reads(secure: Release) -> None:
    assert "Kafka passed the write and read test." in secure.test()


def test_the_exporter_serves_every_required_metric(secure: Release) -> None:
    texts = [(secure.chart / "monitoring" / name).read_text() for name in ("alerts.yaml", "dashboard.yaml")]
    asked = {name for text in texts for name in re.findall(r"\b((?:kafka|jvm)_\w+)\{", text)}
    asked.remove("kafka_consumer_lag_records")  # another pod exports it
    page = f"http://{secure.pods()[0].status.pod_ip}:9404/metrics"
    found = urllib.request.urlopen(page, timeout=120).read().decode()
    values = {name: float(value) for name, value in re.findall(r"^(\w+)(?:\{[^}]*\})? (\S+)$", found, re.MULTILINE)}
    assert len(asked) >= 9 and asked <= values.keys(), sorted(asked - values.keys())
    assert values["kafka_controller_offlinepartitionscount"] == 0
    assert values["kafka_replica_manager_underreplicatedpartitions"] == 0
    assert values["kafka_broker_messagesin_total"] >= 3
    assert 'kafka_log_size_bytes{partition="0",topic="orders"}' in found


def test_a_failed_download_of_the_exporter_costs_the_metrics_only(
    secure: Release, release: Callable[[str, str], Release]
) -> None:
    repository = secure.external["metrics"]["download"]["repository"] + "/empty"
    made = release("unmeasured", "kafka")
    made.bring_up({"metrics": {"enabled": True, "download": {"repository": repository}}}, seconds=900)
    log = made.api.read_namespaced_pod_log("unmeasured-0", made.namespace, container="metrics")
    assert f"not downloaded from {repository}" in log and "404" in log
    made.uninstall()


def test_the_log_of_the_job_holds_no_password(secure: Release) -> None:
    labels = "app.kubernetes.io/instance=secure,app.kubernetes.io/component=declare"
    (pod,) = secure.api.list_namespaced_pod(secure.namespace, label_selector=labels).items
    log = secure.api.read_namespaced_pod_log(pod.metadata.name, secure.namespace)
    assert "all declarations are applied" in log and "user shop" in log
    assert secure.binding()["password"] not in log and secure.secret("binding-shop")["password"] not in log


def test_one_node_grows_to_three_voters_and_keeps_its_records(secure: Release) -> None:
    secure.bring_up({**secure.external, "replicas": 3}, seconds=900)
    eventually(lambda: voters(secure, 0).keys() == {0, 1, 2}, "three voters", 240)
    assert kafka_client.read(secure, "secrets", 1) == ["kept"]
    assert make_topic(secure, "replicated") == 3
    assert write(login(secure), "replicated", "new") is None
    assert kafka_client.read(secure, "replicated", 1) == ["new"]
