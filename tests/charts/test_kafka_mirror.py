"""The mirror's comparison, with the real client on librdkafka's mock brokers."""

import importlib
from types import SimpleNamespace

import confluent_kafka
import pytest
from confluent_kafka.admin import AclBinding

from tests.charts.chart import ROOT

pytestmark = pytest.mark.ci


@pytest.fixture
def mirror(monkeypatch):
    monkeypatch.setattr("sys.dont_write_bytecode", True)
    for folder in ("backup", "standby"):
        monkeypatch.syspath_prepend(ROOT / "kafka" / folder)
    return importlib.import_module("mirror")


@pytest.mark.parametrize("value", [b"one", b"", None])
def test_a_record_that_is_not_mirrored_is_no_gap(mirror, value):
    producer = confluent_kafka.Producer({"test.mock.num.brokers": 1, "log_level": 0})
    producer.produce("orders", value, b"key", 0)
    assert producer.flush(20) == 0
    (broker,) = producer.list_topics(timeout=20).brokers.values()
    settings = {"bootstrap.servers": f"{broker.host}:{broker.port}", "group.id": "any", "enable.partition.eof": True}
    source = SimpleNamespace(consumer=confluent_kafka.Consumer(settings))
    comparing = SimpleNamespace(source=source, kafka=confluent_kafka, passed={})
    mirror.Mirror.pass_gaps(comparing, [("orders", 0), ("orders", 1)])
    source.consumer.close()
    assert comparing.passed == {("orders", 0): 0, ("orders", 1): 0}


def test_another_kafka_at_the_address_of_the_source_is_refused(mirror, monkeypatch, tmp_path):
    monkeypatch.setattr(mirror, "STATE", tmp_path / "state")
    monkeypatch.setattr(mirror, "ASKED", tmp_path / "asked")
    mirror.MirrorState(complete=2**40, source="east", left=0).save()
    mirror.replayed("east,17")
    with pytest.raises(SystemExit, match="leads to another Kafka"):
        mirror.replayed("west,18")


def test_a_standby_keeps_its_own_list_of_declared_users_and_settings(mirror):
    entries = ("user/shop", "setting/orders/retention.ms", "acl/TOPIC/orders/LITERAL/User:shop/*/allow/READ")
    rule = ("literal", "User:anywhere.declared", "*", "describe", "deny")
    acls = [AclBinding("transactional_id", entry, *rule) for entry in entries]
    acls.append(AclBinding("topic", "orders", "literal", "User:shop", "*", "read", "allow"))
    acls.append(AclBinding("topic", "*", "literal", "User:*", "*", "write", "deny"))
    assert [mirror.is_mirrored(acl) for acl in acls] == [False, False, True, True, False]
