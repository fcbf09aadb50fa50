"""A mismatch with an inferred type is a warning, never an error."""

from __future__ import annotations

import pytest

from catalog.rules.derived_form import schema_of
from catalog.rules.type_warnings import type_warnings
from catalog.rules.validation import problems

VALUES = {
    "replicas": 2,
    "on": True,
    "name": "web",
    "hosts": ["a"],
    "labels": {"a": "b"},
    "more": {},
    "limit": {"cpu": 1},
}


@pytest.mark.parametrize(
    ("given", "told"),
    [
        ({"replicas": "two"}, [("replicas", "a number")]),
        ({"replicas": "3", "on": "false", "name": 7, "limit": {"cpu": "500m"}}, []),
        ({"replicas": None, "on": None, "hosts": None, "more": {"a": 1}}, []),
        ({"on": "maybe", "hosts": "a"}, [("hosts", "a list"), ("on", "true or false")]),
        ({"name": {"first": "a"}, "limit": {"cpu": [1]}}, [("limit.cpu", "a number"), ("name", "text")]),
    ],
)
def test_values_of_another_type_are_accepted_with_a_warning(given, told):
    schema = schema_of(VALUES)
    assert sorted(type_warnings(schema, given)) == told
    assert problems(schema, given) == []


def test_a_type_that_the_chart_states_is_no_guess():
    assert list(type_warnings({"properties": {"a": {"type": "integer", "default": 1}}}, {"a": "x"})) == []
