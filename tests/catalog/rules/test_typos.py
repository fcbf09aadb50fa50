"""Tests of detecting misspelt value names."""

import pytest

from catalog.rules.typos import find_typos

SCHEMA = {"properties": {"extra": {}, "service": {"properties": {"ports": {}}}}}
DEFAULTS = {"replicaCount": 1, "service": {"port": 80, "type": "ClusterIP"}, "env": {"HOST": "a"}, "labels": {}}


@pytest.mark.parametrize(
    ("given", "told"),
    [
        ({"replicaCont": 2}, [("replicaCont", "replicaCount")]),
        ({"service": {"tpye": "NodePort"}}, []),  # not similar enough
        ({"service": {"types": "NodePort"}}, [("service.types", "service.type")]),
        ({"service": {"ports": 1}}, []),  # defined in the schema
        ({"env": {"HOSTS": "b"}}, []),  # variable names are user-defined
        ({"labels": {"label": "b"}, "extra": 1, "other": 1}, []),
        ({"service": "replicaCount", "replicaCount": {"a": 1}}, []),
    ],
)
def test_misspelt_values_get_a_suggestion(given, told):
    assert find_typos(SCHEMA, DEFAULTS, given) == told
