"""What the bundled packages say that they manage."""

from pathlib import Path

import pytest
import yaml

from catalog.rules.definition import version_paths
from catalog.rules.management import Management, management_of
from tests.support.bundled import definition_of

CHARTS = Path(__file__).resolve().parents[3] / "helm-charts"


def read(chart: str, file: str) -> dict:
    return yaml.safe_load((CHARTS / chart / file).read_text()) or {}


@pytest.mark.parametrize(
    ("chart", "expected"),
    [
        ("postgresql", Management("scheduled", "automatic", ["standard", "large"], has_alert_rules=True)),
        ("kafka", Management("scheduled", "automatic", ["standard", "large"], has_alert_rules=True)),
        ("cassandra", Management("scheduled", "automatic", ["standard", "large", "zones"], has_alert_rules=True)),
        ("jupyter", Management("scheduled", "none", [], has_alert_rules=True)),
    ],
)
def test_failover_is_claimed_only_for_the_plans_that_have_it(chart: str, expected: Management) -> None:
    definition = definition_of(chart)
    plans = [{"name": plan["name"], "values": read(chart, plan["values"])} for plan in definition["plans"]]
    assert management_of(definition, read(chart, "values.yaml"), plans) == expected


@pytest.mark.parametrize(
    ("definition", "expected"),
    [
        ({}, "none"),
        ({"requires": {"storage": True}}, "scheduled"),
        ({"requires": {"storage": True}, "volumeBackups": [{"unsupported": "It is a cache."}]}, "none"),
        ({"backups": {"enabled": "backup.enabled"}}, "on_demand"),
        ({"procedures": [{"name": "backup"}]}, "procedure"),
    ],
)
def test_the_portal_backs_up_volumes_unless_the_package_forbids_it(definition, expected):
    assert management_of(definition, {}, []).backups == expected


def test_the_value_that_chooses_the_server_version_is_named_once() -> None:
    assert version_paths(read("postgresql", "package.yaml")) == ["serverVersion"]
