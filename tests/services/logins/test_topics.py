"""Requests for topics: what reaches the server, and what reaches the values."""

from __future__ import annotations

import pytest

from anywhere.accounts.models import AuditEntry
from anywhere.operations import actions as operations
from practice.simulated import STDERR, STDOUT, SimulatedResult
from services.backups.models import BackupSchedule
from services.logins.topics import rules
from tests.services.logins.conftest import with_pod, with_topics

pytestmark = pytest.mark.ci
ORDERS = {"name": "orders", "replicas": 1, "settings": {"flush.ms": 5}}


@pytest.fixture
def events(team):
    with_topics(team.world.version)
    service, team.ran = team.world.installed("db", values={"topics": {"declared": [ORDERS]}}), []
    with_pod(team)
    team.world.cell.commands = lambda namespace, pod, command: team.ran.append(command[1:]) or SimulatedResult(0, 0, [])
    return service


def test_only_a_declared_topic_changes_the_values(team, events):
    change = {"partitions": 6, "settings": {"flush.ms": None, "retention.ms": "7"}}
    assert (team.post(events, "change-topic", name="clicks", **change).state, events.generation) == ("succeeded", 1)
    assert team.post(events, "change-topic", name="orders", **change).state == "succeeded"
    assert events.values["topics"]["declared"] == [ORDERS | {"partitions": 6, "settings": {"retention.ms": "7"}}]
    assert team.ran == [["change", name, "6", "flush.ms", "retention.ms=7"] for name in ("clicks", "orders")]


def test_a_setting_that_the_server_refuses_stays_out_of_the_values(team, events):
    team.world.cell.commands = lambda *_: SimulatedResult(1, 0, [(STDERR, "Unknown topic config name: flash.ms")])
    ended = team.post(events, "change-topic", name="orders", settings={"flash.ms": "1"})
    assert (ended.error["detail"], events.generation) == ("Unknown topic config name: flash.ms", 1)


def test_a_deletion_needs_the_name_and_a_word_on_the_backup(team, events):
    asked = {"name": "orders", "confirm": "orders", "skip_backup": True}
    assert team.post(events, "delete-topic", **asked | {"skip_backup": False}) == "access.not_possible"
    assert isinstance(team.post(events, "delete-topic", **asked | {"confirm": ""}), str)
    assert team.post(events, "delete-topic", **asked).state == "succeeded"
    assert (team.ran, events.values) == ([["delete", "orders"]], {"topics": {"declared": []}})


def test_a_backup_that_would_leave_the_topic_out_does_not_count(team, events):
    BackupSchedule.objects.update_or_create(service=events, defaults={"enabled": True, "saved_at": events.created_at})
    body = {"name": "clicks", "confirm": "clicks"}
    answer = team.client.post(f"/api/v1/services/{events.pk}/delete-topic/", body, format="json")
    assert "leave out the records of clicks" in answer.json()["detail"]


@pytest.mark.parametrize(
    ("path", "body"),
    [
        ("delete-topic", {"name": ".*"}),
        ("delete-topic", {"name": "__consumer_offsets"}),
        ("topics", {"name": "a", "settings": {"--topic": "b"}}),
        ("change-topic", {"name": "a", "settings": {"flush.ms": "1\nretention.ms=1"}}),
        ("change-topic", {"name": "a"}),
        ("reset-offsets", {"name": "a", "group": "b", "to": "-1"}),
    ],
)
def test_bad_input_is_refused(team, events, path, body):
    assert team.client.post(f"/api/v1/services/{events.pk}/{path}/", body, format="json").status_code == 400


def test_nothing_changes_during_a_move(team, events):
    given = {"services": [{"id": str(events.pk)}], "cluster": str(events.cluster_id)}
    subject = ("move", events.pk, events.name)
    operations.request(kind="move", organization=events.organization, subject=subject, requested_by=None, input=given)
    assert team.post(events, "topics", name="a") == "operation.in_progress"


def test_a_time_reaches_the_server_in_utc(team, events):
    team.post(events, "reset-offsets", name="a", group="b c", to="2027-01-01T02:00+01:00", partition=0)
    assert team.ran == [["reset-offsets", "a", "0", "b c", "2027-01-01T01:00:00.000Z"]]


def test_a_read_of_records_is_audited(team, events):
    team.world.cell.commands = lambda _, __, words: SimulatedResult(
        0, 0, [(STDOUT, f"record\t0\t7\t0\t{words[2:]}\t\n")]
    )
    answer = team.client.get(f"/api/v1/services/{events.pk}/topics/records/?name=orders&partition=0&count=4").json()
    assert [(one["key"], one["value"]) for one in answer["results"]] == [("['orders', '0', '4']", "")]
    assert AuditEntry.objects.get(action="service.read_records").detail["topic"] == "orders"


def test_records_with_any_time_and_bytes_are_text():
    output = f"record\t0\t7\t-1\t\\N\tZ\\xC3\\xBC\\x1B\\xFF\nunread\t4\nrecord\t1\t8\t{2**63 - 1}\t\\x5CN\t"
    assert rules.records(output) == [
        {"partition": 1, "offset": 8, "at": None, "key": "\\N", "value": ""},
        {"partition": 0, "offset": 7, "at": None, "key": None, "value": "Zü\\x1b\\xff"},
    ]
    assert rules.unread_partitions(output) == [4]
