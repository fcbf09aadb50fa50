"""Kafka's backup script: what it refuses as incomplete, and the retention that it gives restored records."""

import importlib
import io
import struct
import subprocess
import sys
from types import SimpleNamespace

import pytest

from tests.charts.chart import ROOT

pytestmark = pytest.mark.ci
RECORD = struct.pack(">qqiii", 7, 1000, -1, 5, 0) + b"hello"
PARTITION = b"topic\torders\t1\t1\nrecords\torders\t0\n" + 2 * RECORD + struct.pack(">qqiii", -1, 0, 0, 0, 0)


@pytest.fixture
def records(monkeypatch):
    monkeypatch.setattr("sys.dont_write_bytecode", True)
    monkeypatch.syspath_prepend(ROOT / "kafka/backup")
    return importlib.import_module("records")


@pytest.mark.parametrize(
    ("stream", "code", "output"),
    [
        (PARTITION, 0, "2"),
        (b"format\t2\n" + PARTITION + b"end\t2\n", 0, "2"),
        (b"format\t2\n" + PARTITION + b"end\t3\n", 1, "The backup has 2 of its 3 records."),
        (b"format\t2\n" + PARTITION, 1, "The backup breaks off before its end."),
        (PARTITION[:-30], 1, "The backup breaks off before its end."),
    ],
    ids=["the first format", "whole", "a record less", "no end", "half a record"],
)
def test_only_a_whole_backup_is_counted(stream, code, output):
    command = [sys.executable, "-c", (ROOT / "kafka/backup/records.py").read_text(), "count"]
    ran = subprocess.run(command, input=stream, capture_output=True, check=False, timeout=60)
    assert (ran.returncode, (ran.stdout + ran.stderr).decode().strip()) == (code, output)


@pytest.mark.parametrize(
    ("policy", "milliseconds", "size", "raised"),
    [
        ("delete", "-1", "-1", {}),
        ("delete", "900", "5000", {}),
        ("delete", "880", "-1", {"retention.ms": "930"}),
        ("compact,delete", "10", "4999", {"retention.ms": "900", "retention.bytes": "5000"}),
        ("compact", "10", "10", {}),
    ],
)
def test_a_limit_is_raised_only_where_it_would_delete_records(records, policy, milliseconds, size, raised):
    topic = records.RestoredTopic({}, oldest=100, size=5000)
    settings = {"cleanup.policy": policy, "retention.ms": milliseconds, "retention.bytes": size}
    assert topic.raised_limits(settings, until=1000, backup_age=50) == raised


@pytest.mark.parametrize(("bounds", "arrived"), [((0, 29), 19), ((15, 30), 15), ((40, 40), 0)])
def test_a_partition_that_lacks_restored_records_fails(records, bounds, arrived):
    with pytest.raises(records.ImportFault, match=f"partition 3 has {arrived} of the backup's 20 records"):
        records.compare(SimpleNamespace(bounds=lambda *_: bounds), "orders", {3: range(10, 30)})


def test_one_topic_is_read_without_the_groups_and_acls(records):
    stream = b"acl\tTOPIC\torders\n" + PARTITION.replace(b"orders", b"other") + b"offset\torders\t1\t\n" + PARTITION
    reader = records.TopicReader(io.BytesIO(stream), "orders", "again", set)
    lines = [(fields, len(list(reader.records)) if fields[0] == "records" else 0) for fields in reader.lines()]
    assert lines == [(["topic", "again", "1", "1"], 0), (["records", "again", "0"], 2)]


@pytest.mark.parametrize(("topic", "words"), [("logs", "the settings, but not the records"), ("gone", "no topic")])
def test_a_topic_whose_records_are_not_in_the_backup_is_not_created(records, topic, words):
    with pytest.raises(SystemExit, match=words):
        next(records.TopicReader(io.BytesIO(b"topic\tlogs\t1\t1\n" + PARTITION), topic, "again", set).lines())


def test_a_topic_that_was_created_meanwhile_is_left_alone(records):
    with pytest.raises(SystemExit, match="The topic again exists"):
        next(records.TopicReader(io.BytesIO(PARTITION), "orders", "again", [{"again"}, set()].pop).lines())
