"""Validates values against a schema, with a plain message for each field. No message contains the value itself."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, replace
from functools import lru_cache
from typing import Any

import jsonschema_rs

from catalog.rules import pattern
from catalog.rules import schema as schemas
from catalog.rules.values import path_of

MAX_PROBLEMS = 100
TYPE_NAMES = {
    "string": "text",
    "integer": "a whole number",
    "number": "a number",
    "boolean": "true or false",
    "array": "a list",
    "object": "a group of values",
    "null": "nothing",
}


class InvalidSchema(ValueError):
    """The schema itself cannot be used; its text says why."""


@dataclass(frozen=True)
class FieldProblem:
    """One invalid value: its path, a stable error code, and the message to show beside the field."""

    path: str
    code: str
    message: str

    def as_dict(self) -> dict[str, str]:
        """Return the problem as a dict."""
        return asdict(self)


def _no_retrieval(uri: str) -> Any:
    raise ValueError(f"References outside of the schema are not followed: {uri[:80]}")


@lru_cache(maxsize=128)
def _compiled(text: str) -> Any:
    schema = json.loads(text)
    found = schemas.schema_problems(schema)
    if found:
        raise InvalidSchema(found[0])
    kind = {
        "http://json-schema.org/draft-04/schema": jsonschema_rs.Draft4Validator,
        "http://json-schema.org/draft-06/schema": jsonschema_rs.Draft6Validator,
        "https://json-schema.org/draft/2019-09/schema": jsonschema_rs.Draft201909Validator,
        "https://json-schema.org/draft/2020-12/schema": jsonschema_rs.Draft202012Validator,
    }.get(str(schema.get("$schema", "")).rstrip("#"), jsonschema_rs.Draft7Validator)
    linear = jsonschema_rs.RegexOptions(size_limit=2_000_000, dfa_size_limit=2_000_000)
    bounded = jsonschema_rs.FancyRegexOptions(backtrack_limit=20_000, size_limit=2_000_000, dfa_size_limit=2_000_000)
    for engine in (linear, bounded):
        try:
            return kind(schema, validate_formats=True, retriever=_no_retrieval, pattern_options=engine)
        except (ValueError, jsonschema_rs.ValidationError, jsonschema_rs.ReferencingError) as exc:
            reason = str(exc).splitlines()[0][:200]
    raise InvalidSchema(reason)


def check_schema(schema: Mapping[str, Any]) -> None:
    """Raise InvalidSchema when the schema cannot be used."""
    _compiled(json.dumps(schema, sort_keys=True))


def problems(schema: Mapping[str, Any], values: Mapping[str, Any]) -> list[FieldProblem]:
    """Return the validation errors, sorted by path; an empty list means valid. An empty schema accepts everything.

    Raises InvalidSchema when the schema itself cannot be used.
    """
    if not schema:
        return []
    found: dict[tuple[str, str], FieldProblem] = {}
    for error in _compiled(json.dumps(schema, sort_keys=True)).iter_errors(dict(values)):
        for problem in _problems_of(error):
            found.setdefault((problem.path, problem.code), problem)
        if len(found) >= MAX_PROBLEMS:
            break
    return sorted(found.values(), key=lambda problem: problem.path)


def described(found: list[FieldProblem]) -> str:
    """Return all the problems as one text; paths with the same message share it."""
    paths: dict[str, list[str]] = {}
    for problem in found:
        paths.setdefault(problem.message, []).append(problem.path[:200])
    text = " ".join(f"{', '.join(same)}: {message}" for message, same in paths.items())
    return f"{text} There may be more." if len(found) >= MAX_PROBLEMS else text


def messages_by_path(found: list[FieldProblem]) -> dict[str, list[str]]:
    """Return the problems as the `fields` of a problem document."""
    result: dict[str, list[str]] = {}
    for problem in found:
        result.setdefault(problem.path, []).append(problem.message)
    return result


def _problems_of(error: Any) -> list[FieldProblem]:
    """Translate one validator error into field problems."""
    keyword, limit, keys = error.kind.name, error.kind.value, list(error.instance_path)
    if keyword == "required":
        return [FieldProblem(path_of([*keys, str(limit)]), "required", "This is needed.")]
    if keyword in ("additionalProperties", "unevaluatedProperties"):
        return [
            FieldProblem(path_of([*keys, str(name)]), "unknown", "The package does not know this.") for name in limit
        ]
    if keyword in ("oneOf", "anyOf"):
        return [_branch_problem(keyword, limit, keys)]
    if keyword == "propertyNames":
        return [
            replace(each, path=path_of(keys), message=each.message.replace("This ", "Each name ", 1))
            for each in _problems_of(limit)
        ]
    if keyword == "const" and list(error.schema_path)[-2:] == ["else", "const"] and isinstance(limit, str):
        # Our convention for a custom error message: JSON Schema has no keyword for one that validators print.
        return [FieldProblem(path_of(keys), "pattern", f"This has to be {limit}.")]
    if keyword == "not" and not isinstance(error.instance, dict | list):
        return [FieldProblem(path_of(keys), keyword, "This value cannot be used here.")]
    return [FieldProblem(path_of(keys), keyword, _sentence(keyword, limit))]


def _branch_problem(keyword: str, branches: Any, keys: list[Any]) -> FieldProblem:
    """Return one problem for a failed oneOf or anyOf: the first non-type error, else the list of allowed types."""
    first = [branch[0] for branch in branches or [] if branch]
    wanted = [
        TYPE_NAMES.get(str(kind), str(kind))
        for error in first
        if error.kind.name == "type"
        for kind in _list(error.kind.value)
    ]
    if first and len(wanted) >= len(first):
        return FieldProblem(path_of(keys), "type", f"This has to be {' or '.join(dict.fromkeys(wanted))}.")
    for error in first:
        if error.kind.name != "type":
            return _problems_of(error)[0]
    return FieldProblem(path_of(keys), keyword, "This matches none of the allowed formats.")


def _list(value: Any) -> list[Any]:
    return list(value) if isinstance(value, list | tuple) else [value]


def _shown(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def _plural(count: Any, noun: str) -> str:
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"


def _sentence(keyword: str, limit: Any) -> str:
    simple: dict[str, Callable[[], str]] = {
        "minimum": lambda: f"This has to be at least {limit}.",
        "maximum": lambda: f"This has to be at most {limit}.",
        "exclusiveMinimum": lambda: f"This has to be more than {limit}.",
        "exclusiveMaximum": lambda: f"This has to be less than {limit}.",
        "multipleOf": lambda: f"This has to be a multiple of {limit}.",
        "minLength": lambda: "This is needed." if limit == 1 else f"This needs at least {_plural(limit, 'character')}.",
        "maxLength": lambda: f"This may have at most {_plural(limit, 'character')}.",
        "minItems": lambda: f"This list needs at least {_plural(limit, 'entry').replace('entrys', 'entries')}.",
        "maxItems": lambda: f"This list may have at most {_plural(limit, 'entry').replace('entrys', 'entries')}.",
        "minProperties": lambda: f"This needs at least {_plural(limit, 'value')}.",
        "maxProperties": lambda: f"This may have at most {_plural(limit, 'value')}.",
        "uniqueItems": lambda: "An entry appears twice.",
        "pattern": lambda: (
            pattern.describe_pattern(str(limit)) or f"This does not match the required format ({str(limit)[:120]})."
        ),
        "format": lambda: f"This is not a valid {limit}.",
        "const": lambda: f"This has to be {_shown(limit)}.",
        "enum": lambda: f"This has to be one of {', '.join(_shown(choice) for choice in _list(limit)[:20])}.",
        "type": lambda: f"This has to be {' or '.join(TYPE_NAMES.get(str(kind), str(kind)) for kind in _list(limit))}.",
        "falseSchema": lambda: "This is not allowed here.",
        "not": lambda: "This combination is not allowed.",
    }
    return simple.get(keyword, lambda: "The package does not allow this value.")()
