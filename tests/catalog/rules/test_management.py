"""What the bundled packages say that they manage."""

from pathlib import Path

import pytest
import yaml

from catalog.rules.definition import version_paths
from catalog.rules.management import Management, management_of
from tests.support.bundled import definition_of

CHARTS = Path(__file__).resolve().parents[3] / "helm-charts"
SIZES = ["small", "standard", "large"]


def read(chart: str, file: str) -> dict:
    return yaml.safe_load((CHARTS / chart / file).read_text()) or {}


@pytest.mark.parametrize(
    ("chart", "failover", "failover_plans", "refused"),
    [
        ("postgresql", "automatic", ["standard", "large"], {}),
        ("nats", "automatic", ["standard", "large"], {"small": ["standard", "large"]}),
        ("cassandra", "automatic", [*SIZES[1:], "zones"], {size: ["zones"] for size in SIZES}),
        ("jupyter", "none", [], {}),
    ],
)
def test_failover_and_growth_are_claimed_only_for_the_plans_that_have_them(chart, failover, failover_plans, refused):
    expected = Management("scheduled", failover, failover_plans, has_alert_rules=True, refused_plan_changes=refused)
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
