"""The command that turns a node off for the conformance suite also turns it on again."""

from __future__ import annotations

import pytest

from anywhere.cli.clusters.node_power import NodePower
from anywhere.cli.lib.errors import CliError
from anywhere.lib import node_requests


def asks(power, node="node2"):
    return {"detail": node_requests.text(power, node)}


@pytest.fixture
def log(tmp_path):
    return tmp_path / "calls"


def recording(log, then=""):
    return NodePower(f"""sh -c 'echo "$@" >>{log}; {then}' power""")


@pytest.mark.parametrize("end", [[asks("on")], []])
def test_a_node_is_turned_off_and_on_once_however_the_suite_ends(log, end):
    power = recording(log)
    for step in [{"detail": "Waiting"}, asks("off", "--all"), asks("off"), asks("off"), *end]:
        power.on_step(step)
    power.restore()
    assert log.read_text().splitlines() == ["off node2", "on node2"]


def test_a_drained_node_is_uncordoned_when_the_soak_ends_early(log):
    power = recording(log)
    for step in [asks("drain"), asks("uncordon"), asks("drain")]:
        power.on_step(step)
    power.restore()
    assert log.read_text().splitlines() == ["drain node2", "uncordon node2"] * 2


def test_a_command_that_fails_is_quoted_and_its_node_is_turned_on(log):
    power = recording(log, '[ "$1" = on ] || { echo no power switch >&2; exit 1; }')
    with pytest.raises(CliError) as failed:
        power.on_step(asks("off"))
    power.restore()
    assert "no power switch" in failed.value.detail and log.read_text().splitlines() == ["off node2", "on node2"]
