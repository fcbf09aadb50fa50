"""Simulated commands: simple scripts behave as usual, and the probes of the bundled packages pass."""

from __future__ import annotations

import pytest
import yaml

from anywhere.launcher.paths import ROOT
from practice.simulated import simulate


@pytest.mark.parametrize(("script", "code"), [("echo no >&2; exit 3", 3), ("ask || { echo no; exit 3; }", 0)])
def test_a_script_exits_only_where_that_is_certain(script: str, code: int) -> None:
    assert simulate(["sh", "-c", script]).exit_code == code


@pytest.mark.parametrize("package", ["postgresql", "valkey", "kafka", "cassandra", "object-store"])
def test_the_probe_of_a_bundled_package_passes_at_once(package: str) -> None:
    probes = yaml.safe_load((ROOT / "helm-charts" / package / "package.yaml").read_text())["probe"]
    assert {(done.exit_code, done.seconds) for done in (simulate(one["command"]) for one in probes)} == {(0, 0)}
