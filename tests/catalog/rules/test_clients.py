"""Tests of the client programs that a package declares for the user's machine."""

from __future__ import annotations

import pytest

from catalog.charts.reading import package_schema
from catalog.rules import definition, validation

PSQL = {"name": "psql", "install": "Install it.", "arguments": ["-h", "{host}", "{file}"]}
SQL = {"name": "sql", "service": "db", "port": 5432, "scope": "inside", "protocol": "tcp"}


@pytest.mark.parametrize(
    ("parts", "named"),
    [
        ({"clients": [PSQL, PSQL]}, ["clients", "psql"]),
        ({"clients": [PSQL, {**PSQL, "when": {"path": "on", "equals": True}}]}, []),
        ({"clients": [{**PSQL, "endpoint": "sql"}], "endpoints": [SQL]}, []),
        (
            {"clients": [{**PSQL, "endpoint": "other"}], "endpoints": [SQL]},
            ["psql", "other"],
        ),
        (
            {"endpoints": [{**SQL, "forward": {"port": 19092, "nodes": "replicas"}}]},
            ["endpoints", "replicas"],
        ),
    ],
)
def test_inconsistent_client_definitions_are_reported(parts, named):
    found = definition.inconsistencies(parts, {"on": False}, {}, [])
    assert len(found) == (1 if named else 0) and all(name in found[0] for name in named)


@pytest.mark.parametrize(("argument", "is_fine"), [("{username}", True), ("{password}", False), ("x={uri}", False)])
def test_secrets_are_refused_in_client_arguments(argument, is_fine):
    found = validation.problems(package_schema(), {"clients": [{**PSQL, "arguments": [argument]}]})
    assert any(problem.path.startswith("clients") for problem in found) != is_fine
