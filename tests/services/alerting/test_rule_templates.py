"""Checking a package's expression once for all services gives the same rules as checking it for each."""

import pytest
import yaml

from anywhere.launcher.paths import ROOT
from services.alerting.rules import alert_rules
from services.alerting.rules.alert_rules import ServiceScope

UNUSUAL = (
    "up",
    '$release{namespace="$namespace"}',
    'up{namespace="$release"}',
    'up{namespace="$namespace-x"}',
    'up{namespace="$namespace"}',
    'up{namespace="$namespace", pod=~"[$release]"}',
    *(f'up{{namespace="{letter * 63}"}}' for letter in "ac"),
)


@pytest.mark.parametrize("place", [("shop", "up-a"), ("shop", "db", {"other"}), ('a"} or up{a="', "db")])
def test_the_rules_are_the_same(place, monkeypatch):
    alerts = yaml.safe_load((ROOT / "helm-charts/postgresql/monitoring/alerts.yaml").read_text())["alerts"]
    alerts += [{**alerts[0], "expression": expression} for expression in UNUSUAL]
    checked_once = alert_rules.of_package(alerts, ServiceScope(*place))
    monkeypatch.setattr(alert_rules, "_facts_for_any_name", lambda *_: None)
    assert checked_once == alert_rules.of_package(alerts, ServiceScope(*place))
