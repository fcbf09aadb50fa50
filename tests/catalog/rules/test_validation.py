"""Schema validation gives plain messages that never contain a value."""

from __future__ import annotations

import time

import pytest

from catalog.rules.pattern import RANGE_NAMES, SYMBOL_NAMES
from catalog.rules.schema import MAX_DEPTH, likely_secret_paths, schema_problems, secret_paths
from catalog.rules.validation import TYPE_NAMES, InvalidSchema, check_schema, messages_by_path, problems

SCHEMA = {
    "$schema": "http://json-schema.org/draft-07/schema#",
    "type": "object",
    "additionalProperties": False,
    "required": ["name"],
    "properties": {
        "name": {"type": "string", "pattern": "^[a-z]+$", "minLength": 1, "maxLength": 8},
        "replicas": {"type": "integer", "minimum": 1, "maximum": 5},
        "mode": {"enum": ["a", "b"]},
        "fixed": {"const": 3},
        "list": {"type": "array", "minItems": 2, "uniqueItems": True, "items": {"type": "object", "required": ["x"]}},
        "either": {"anyOf": [{"type": "string"}, {"type": "integer"}]},
        "auth": {"type": "object", "properties": {"password": {"type": "string", "writeOnly": True, "minLength": 8}}},
    },
    "if": {"properties": {"mode": {"const": "b"}}, "required": ["mode"]},
    "then": {"required": ["replicas"]},
}


@pytest.mark.parametrize(
    ("values", "path", "code", "limit"),
    [
        ({}, "name", "required", ""),
        ({"name": 1}, "name", "type", TYPE_NAMES["string"]),
        ({"name": "A"}, "name", "pattern", RANGE_NAMES["a-z"]),
        ({"name": "abcdefghi"}, "name", "maxLength", "8"),
        ({"name": "a", "replicas": 0}, "replicas", "minimum", "1"),
        ({"name": "a", "replicas": 9}, "replicas", "maximum", "5"),
        ({"name": "a", "replicas": 1.5}, "replicas", "type", TYPE_NAMES["integer"]),
        ({"name": "a", "mode": "c"}, "mode", "enum", "a, b"),
        ({"name": "a", "mode": "b"}, "replicas", "required", ""),
        ({"name": "a", "fixed": 4}, "fixed", "const", "3"),
        ({"name": "a", "list": [{"x": 1}]}, "list", "minItems", "2"),
        ({"name": "a", "list": [{"x": 1}, {}]}, "list.1.x", "required", ""),
        ({"name": "a", "list": [{"x": 1}, {"x": 1}]}, "list", "uniqueItems", ""),
        ({"name": "a", "either": []}, "either", "type", TYPE_NAMES["integer"]),
        ({"name": "a", "zzz": 1}, "zzz", "unknown", ""),
        ({"name": "a", "auth": {"password": "short"}}, "auth.password", "minLength", "8"),
    ],
)
def test_a_wrong_value_has_a_path_a_code_and_a_message_with_the_limit(values, path, code, limit):
    (problem,) = problems(SCHEMA, values)
    assert (problem.path, problem.code) == (path, code)
    assert problem.message and limit in problem.message


def test_right_values_have_no_problems():
    assert problems(SCHEMA, {"name": "abc", "replicas": 3, "mode": "b"}) == []
    assert problems({}, {"anything": [1]}) == []


@pytest.mark.parametrize(
    ("pattern", "parts"),
    [
        ("^[a-z][a-z0-9_]{0,62}$", [RANGE_NAMES["a-z"], RANGE_NAMES["0-9"], SYMBOL_NAMES["_"], "63"]),
        ("^[A-Za-z_][A-Za-z0-9_]*$", [RANGE_NAMES["a-z"], RANGE_NAMES["A-Z"], SYMBOL_NAMES["_"]]),
        ("^[a-z0-9-]{1,20}$", [RANGE_NAMES["a-z"], SYMBOL_NAMES["-"], "20"]),
        ("^[a-z/]+$", ["^[a-z/]+$"]),
        ("^(1|2)$", ["^(1|2)$"]),
    ],
)
def test_a_simple_pattern_is_described_and_another_one_shown(pattern, parts):
    schema = {"properties": {"name": {"type": "string", "pattern": pattern}}}
    (problem,) = problems(schema, {"name": "ä"})
    assert all(part in problem.message for part in parts)
    assert (pattern in problem.message) == (pattern in parts)


def worded(pattern, words):
    return {"type": "string", "if": {"pattern": pattern}, "else": {"const": words, "not": {"const": words}}}


@pytest.mark.parametrize(
    ("values", "path", "described"),
    [
        ({"heap": "512"}, "heap", "an amount such as 512m"),
        ({"names": ["a", "A"]}, "names.1", "a name"),
        ({"extra": {"a": "b\nc"}}, "extra.a", "one line"),
        ({"extra": {"A": "b"}}, "extra", "the name of a setting"),
    ],
)
def test_the_description_of_a_value_in_the_schema_is_its_message(values, path, described):
    extra = {
        "propertyNames": worded("^[a-z]+$", "the name of a setting"),
        "additionalProperties": worded("^.*$", "one line"),
    }
    names = {"items": worded("^[a-z]+$", "a name")}
    schema = {"properties": {"heap": worded("^[0-9]+m$", "an amount such as 512m"), "names": names, "extra": extra}}
    assert problems(schema, {"heap": "512m", "names": ["a"], "extra": {"a": "b"}}) == []
    (problem,) = problems(schema, values)
    assert (problem.path, problem.code) == (path, "pattern") and described in problem.message


def test_the_description_of_a_pattern_is_not_itself_a_valid_value():
    assert problems({"properties": {"name": worded("^[a-z]+$", "a name")}}, {"name": "a name"})


def test_a_value_that_is_reserved_is_reported_as_reserved():
    schema = {"properties": {"name": {"not": {"anyOf": [{"const": "root"}, {"pattern": "^pg_"}]}}}}
    assert [problem.code for problem in problems(schema, {"name": "root"})] == ["not"]


def test_no_message_holds_the_value():
    secret = "hunter2-canary"
    schema = {
        "properties": {
            "p": {"type": "string", "pattern": "^x", "maxLength": 3, "not": {"const": secret}, "enum": ["x"]}
        }
    }
    found = problems(schema, {"p": secret})
    assert found
    assert secret not in str(found)


def test_problems_become_the_fields_of_a_problem_document():
    found = problems(SCHEMA, {"name": "A", "replicas": 9})
    assert messages_by_path(found) == {problem.path: [problem.message] for problem in found}
    assert {problem.path for problem in found} == {"name", "replicas"}


@pytest.mark.parametrize(
    "schema",
    [
        {"$ref": "http://169.254.169.254/latest"},
        {"properties": {"a": {"$ref": "file:///etc/passwd"}}},
        {"allOf": [{"$ref": "other.json#/a"}]},
        {"properties": {"a": {"pattern": "x" * 600}}},
        {"type": "nonsense"},
        {"properties": {"a": {"pattern": "("}}},
    ],
)
def test_a_schema_that_has_external_references_or_is_invalid_is_refused(schema):
    with pytest.raises(InvalidSchema):
        check_schema(schema)


def test_a_schema_that_is_too_deep_is_refused():
    schema = {}
    for _ in range(200):
        schema = {"properties": {"a": schema}}
    (problem,) = schema_problems(schema)
    assert str(MAX_DEPTH) in problem


def test_a_hostile_pattern_takes_no_time():
    started = time.thread_time()
    found = problems({"properties": {"a": {"type": "string", "pattern": "^(a+)+$"}}}, {"a": "a" * 5000 + "!"})
    assert [p.code for p in found] == ["pattern"]
    assert time.thread_time() - started < 2


def test_a_recursive_schema_is_used_and_its_secrets_are_found_once():
    schema = {
        "definitions": {
            "node": {"properties": {"secret": {"writeOnly": True}, "next": {"$ref": "#/definitions/node"}}}
        },
        "$ref": "#/definitions/node",
    }
    assert secret_paths(schema) == ["secret"]
    check_schema(schema)


def test_secret_paths_are_found_in_conditions_lists_and_maps():
    schema = {
        "properties": {
            "auth": {"properties": {"password": {"writeOnly": True}, "user": {}}},
            "users": {"items": {"properties": {"key": {"format": "password"}}}},
            "extra": {"additionalProperties": {"x-form": {"widget": "password"}}},
        },
        "then": {"properties": {"tls": {"properties": {"key": {"writeOnly": True}}}}},
    }
    assert secret_paths(schema) == ["auth.password", "users.*.key", "extra.*", "tls.key"]


def test_without_a_schema_secrets_are_told_by_their_names():
    values = {
        "auth": {"password": "", "existingSecret": "", "username": "x", "passwordKey": ""},
        "apiKey": "",
        "token": "",
    }
    assert likely_secret_paths(values) == ["auth.password", "apiKey", "token"]
