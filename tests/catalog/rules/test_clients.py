"""Clients that a package names for a person's own machine."""

from __future__ import annotations

import pytest

from catalog.reading import package_schema
from catalog.rules import definition, validation

PSQL = {"name": "psql", "install": "Install it.", "arguments": ["-h", "{host}", "{file}"]}
SQL = {"name": "sql", "service": "db", "port": 5432, "scope": "inside", "protocol": "tcp"}


@pytest.mark.parametrize(
    ("parts", "sentence"),
    [
        ({"clients": [PSQL, PSQL]}, "clients has psql twice."),
        ({"clients": [PSQL, {**PSQL, "when": {"path": "on", "equals": True}}]}, ""),
        ({"clients": [{**PSQL, "endpoint": "sql"}], "endpoints": [SQL]}, ""),
        (
            {"clients": [{**PSQL, "endpoint": "other"}], "endpoints": [SQL]},
            "The client psql names the endpoint other, which is not there.",
        ),
        (
            {"endpoints": [{**SQL, "forward": {"port": 19092, "nodes": "replicas"}}]},
            "endpoints names replicas, which the chart's values do not have.",
        ),
    ],
)
def test_what_does_not_fit_is_reported(parts, sentence):
    assert definition.inconsistencies(parts, {"on": False}, {}, []) == ([sentence] if sentence else [])


@pytest.mark.parametrize(("argument", "is_fine"), [("{username}", True), ("{password}", False), ("x={uri}", False)])
def test_no_secret_stands_among_the_arguments(argument, is_fine):
    found = validation.problems(package_schema(), {"clients": [{**PSQL, "arguments": [argument]}]})
    assert any(problem.path.startswith("clients") for problem in found) != is_fine
