"""Publishing rejects commands, conditions and ranges that do not match the package."""

from __future__ import annotations

from typing import Any

import pytest

from catalog.rules.definition import inconsistencies

VALUES = {"replicas": 3, "version": "1.0", "size": "1Gi", "on": True, "confirmed": False, "parts": []}
ITEM = {"properties": {"own": {"type": "string"}, "copies": {"type": "integer"}}}
SCHEMA = {"properties": {"parts": {"type": "array", "items": ITEM}}}
NODES = [{"component": "node", "title": "Node", "workload": "{fullname}"}]


def command(**more: Any) -> dict[str, Any]:
    """Return a command."""
    return {"title": "Move", "pods": "each", "command": ["move"], **more}


def regular(**upkeep: Any) -> dict[str, Any]:
    """Return a procedure with upkeep."""
    return {"name": "repair", "upkeep": {"schedule": "0 3 * * 7", **upkeep}}


def wrong(**definition: Any) -> list[str]:
    """Return the errors in a definition."""
    return inconsistencies({"nodes": NODES, **definition}, VALUES, SCHEMA, [])


def test_a_consistent_definition_has_no_problems():
    scaling = [{
        "component": "node", "path": "replicas", "confirm": "confirmed", "when": {"path": "on", "equals": True},
        "beforeIn": [command(pods="leaving"), command(pods="each", component="node")],
        "afterOut": [command(pods="joining")],
    }]  # fmt: skip
    upgrades = [{"path": "version", "from": "1.x || 2", "to": ">=3 <4", "how": "rolling", "after": [command()]}]
    both = [{"path": "on", "equals": True}, {"path": "replicas", "above": 1}]
    costs = [
        {"unit": "disk", "path": "size", "times": "replicas"},
        {"unit": "disk", "path": "size", "times": 2, "when": both},
        {"unit": "disk", "per": "parts", "own": "own", "path": "size", "times": "copies"},
    ]
    assert wrong(scaling=scaling, upgrades=upgrades, costs=costs, procedures=[{"steps": [command(pods="one")]}]) == []


@pytest.mark.parametrize(("definition", "named"), [
    ({"procedures": [{"steps": [command(component="boss")]}]}, "boss"),
    ({"procedures": [{"steps": [command(pods="leaving")]}]}, "leaving"),
    ({"procedures": [regular() | {"danger": "Slow."}]}, "repair danger"),
    ({"procedures": [regular(), {"name": "repair"}]}, "repair name"),
    ({"procedures": [regular(when={"path": "nowhere", "above": 1})]}, "procedures nowhere"),
    *(({"procedures": [regular(schedule=text)]}, "cron") for text in ("", "* * * * *", "0 3 30 2 *", "0 0 3 * * 7")),
    ({"upgrades": [{"path": "version", "from": "1", "to": "2", "after": [command(pods="staying")]}]}, "staying"),
    ({"upgrades": [{"path": "version", "from": "old", "to": "2"}]}, "old"),
    ({"upgrades": [{"path": "nowhere", "from": "1", "to": "2"}]}, "upgrades nowhere"),
    ({"costs": [{"unit": "cpu", "path": "size", "times": "nowhere"}]}, "costs nowhere"),
    ({"costs": [{"unit": "cpu", "path": "size", "times": "copies"}]}, "costs copies"),
    ({"costs": [{"unit": "cpu", "path": "size", "per": "nowhere"}]}, "costs nowhere"),
    ({"costs": [{"unit": "cpu", "path": "size", "per": "parts", "own": "size"}]}, "costs parts.*.size"),
    ({"costs": [{"path": "size", "when": [{"path": "on", "equals": 1}, {"path": "off", "above": 1}]}]}, "costs off"),
    ({"scaling": [{"component": "node", "path": "replicas", "confirm": "nowhere"}]}, "scaling nowhere"),
    ({"guards": [{"path": "size", "when": {"path": "nowhere", "equals": 1}}]}, "guards nowhere"),
    ({"procedures": [{"showIf": {"path": "nowhere", "equals": 1}, "steps": []}]}, "procedures nowhere"),
    ({"backups": {"enabled": "on", "destination": "size", "restore": {"folder": "nowhere"}}}, "backups nowhere"),
    ({"failover": [{"when": {"path": "nowhere", "above": 1}}]}, "failover nowhere"),
    ({"role": [{"component": "node", "needs": {"path": "nowhere"}}]}, "role nowhere"),
    ({"role": [{"component": "node", "leader": {"is": "a", "label": "role", "per": {"path": "no"}}}]}, "role no,"),
    ({"role": [{"component": "boss"}]}, "role boss"),
    ({"role": [{"component": "node", "leader": {"is": "primary"}}]}, "node label command"),
    ({"probe": [{"command": ["ask", "{values.nowhere}"]}]}, "probe nowhere"),
    ({"probe": [{"command": ["ask"], "component": "boss"}]}, "probe boss"),
    ({"probe": [{"endpoint": "sql"}], "endpoints": [{"name": "sql", "protocol": "tcp"}]}, "probe sql"),
])  # fmt: skip
def test_inconsistencies_in_a_definition_are_named(definition, named):
    (sentence,) = wrong(**definition)
    assert all(one in sentence for one in named.split())


def test_a_command_cannot_target_leaving_pods_of_another_component():
    scaling = [
        {"component": "node", "path": "replicas", "beforeIn": [command(pods="leaving", component="boss")]},
        {"component": "boss", "path": "replicas"},
    ]
    (sentence,) = wrong(scaling=scaling)
    assert "boss" in sentence and "node" in sentence
