"""What counts as managed, and that the bundled engines give a reason for the rest."""

import pytest

from catalog.rules.capabilities import NO_REASON, capabilities_of
from catalog.rules.conformance import content_of
from scripts import managed_table
from tests.support.bundled import CHARTS

PLANS = [{"name": name, "title": name, "values": {"replicas": count}} for name, count in (("s", 1), ("m", 3), ("l", 5))]
FAILOVER = {"failover": [{"when": {"path": "replicas", "above": 1}, "mode": "automatic"}]}
RECORDING = {"export": 'echo "Holds at least: $rows rows" >&2'}


@pytest.fixture(scope="module")
def engines():
    return managed_table.engines()


def test_a_bundled_engine_gives_a_reason_for_what_it_lacks(engines):
    assert engines.keys() == {path.parent.name for path in CHARTS.glob("*/conformance.json")}
    cells = [(name, cell) for name, cells in engines.items() for cell in cells]
    assert [(name, cell.name) for name, cell in cells if cell.detail == NO_REASON] == []
    assert [(name, cell.name) for name, cell in cells if cell.state != "no" and "Not built" in cell.detail] == []


@pytest.mark.parametrize(
    ("engine", "capability", "state"),
    [
        ("postgresql", "tls", "yes"),
        ("postgresql", "backups", "yes"),
        ("postgresql", "alerts", "yes"),
        ("postgresql", "upkeep", "not_needed"),
        ("cassandra", "upkeep", "yes"),
        ("rabbitmq", "backups", "partly"),
        ("valkey", "growth", "partly"),
        ("nats", "growth", "no"),
    ],
)
def test_a_cell_follows_from_the_declaration_and_its_stated_limit(engines, engine, capability, state):
    assert {cell.name: cell.state for cell in engines[engine]}[capability] == state


def test_the_manual_has_the_current_table(engines):
    assert managed_table.PAGE.read_text() == managed_table.page(engines), "run make schema"


@pytest.mark.parametrize(
    ("declared", "expected"),
    [
        ({}, {"growth"}),
        ({"guards": [{"path": "replicas", "rule": "no-change", "when": {"path": "replicas", "equals": 1}}]}, set()),
        ({"users": {}}, {"growth", "users", "rotation"}),
        ({"users": {"forBindings": True}}, {"growth", "users", "rotation", "bindingLogins"}),
        (FAILOVER | {"rebuild": [{"when": {"path": "replicas", "equals": 3}}]}, {"growth", "failover"}),
        (FAILOVER | {"rebuild": [{"when": {"path": "replicas", "above": 2}}]}, {"growth", "failover", "rebuild"}),
        ({"volumeBackups": [{"hooks": {"export": "dump", "count": "wc"}}]}, {"growth"}),
        ({"volumeBackups": [{"hooks": RECORDING}]}, {"growth"}),
        ({"volumeBackups": [{"hooks": RECORDING | {"count": "wc"}}]}, {"growth", "comparedRestore"}),
        ({"procedures": [{"name": "repair"}]}, {"growth"}),
    ],
)
def test_only_what_is_declared_is_managed(declared, expected):
    cells = capabilities_of({"conformance": {}, **declared}, {}, PLANS)
    assert {cell.name for cell in cells if cell.state == "yes"} == expected
    assert {cell.detail for cell in cells if cell.state == "no"} == {NO_REASON}


def test_a_reason_does_not_outdate_the_conformance_result_and_the_next_key_does():
    def digest(text):
        return content_of({"Chart.yaml": b"version: 1.0.0", "package.yaml": text})

    assert digest(b"unmanaged:\n  tls: None.\nprobe: a\n") == digest(b"probe: a\n")
    assert digest(b"unmanaged:\n  tls: None.\nprobe: b\n") != digest(b"probe: a\n")
